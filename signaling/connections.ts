import type { Server } from 'node:http';
import type { Socket as TcpSocket } from 'node:net';
import type { TabSocket } from './tabs.ts';

/**
 * When there are too many TCP connections, the next one replaces the one that has been open for longest without a tab
 * in a room. So silent connections can't keep a class out.
 */
export class Connections {
  #all = new Set<TcpSocket>();
  /** The oldest first. A tab that has joined stays in this list until its turn comes. */
  #strangers = new Map<TcpSocket, TabSocket | null>();

  constructor(http: Server, most: number) {
    const forget = (socket: TcpSocket): void => {
      this.#all.delete(socket);
      this.#strangers.delete(socket);
    };
    function onClose(this: TcpSocket): void {
      forget(this);
    }
    http.on('connection', (socket) => {
      this.#all.add(socket);
      this.#strangers.set(socket, null);
      socket.once('close', onClose);
      if (this.#all.size <= most) return;
      const stranger = this.#longestStranger();
      forget(stranger);
      stranger.destroy();
    });
  }

  carries(socket: TcpSocket, tab: TabSocket): void {
    if (this.#strangers.has(socket)) this.#strangers.set(socket, tab);
  }

  /** It carries a relayed link, so the relay's limits count for it from now on, and the relay closes it. */
  handOver(socket: TcpSocket): void {
    this.#all.delete(socket);
    this.#strangers.delete(socket);
  }

  /** Node doesn't close connections that have become WebSockets. */
  closeAll(): void {
    for (const socket of this.#all) socket.destroy();
  }

  /** There's always one: the newest connection. */
  #longestStranger(): TcpSocket {
    for (const [socket, tab] of this.#strangers) {
      if (!tab?.data.place) return socket;
      this.#strangers.delete(socket);
    }
    throw new Error('a new connection can’t have a tab yet');
  }
}
