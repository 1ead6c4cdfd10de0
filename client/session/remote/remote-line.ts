import type { RemoteAnswer } from '#src/lesson/lead/prompter.ts';
import type { RemoteMessage, RemoteRequest } from '#src/room/remote.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { type ServerReply, SIGNALING_VERSION } from '#src/node/wire/signaling-messages.ts';
import { linkToServer } from '../../platform/signaling/signaling-client.ts';
import type { SignalingSocket } from '../../route.ts';

/** Longer than the server waits for the leading page, so a silent page isn't taken for a silent server. */
const ANSWER_TIMEOUT_MS: Milliseconds = 5_000;

export type RemoteReply = ServerReply<{ readonly answer: RemoteAnswer }>;

/**
 * The remote's socket to the server. A socket that has failed once is thrown away, because socket.io would keep a press
 * and send it after reconnecting, when the teacher no longer expects it.
 */
export class RemoteLine {
  readonly #room: RoomCode;
  readonly #key: string;
  #socket: SignalingSocket | null = null;

  constructor(room: RoomCode, key: string) {
    this.#room = room;
    this.#key = key;
  }

  /** Connects, unless it's connected. Resolves once that has worked or failed. */
  async open(): Promise<void> {
    if (this.#socket?.connected) return;
    this.close();
    const socket = (this.#socket = linkToServer(this.#room));
    socket.on('disconnect', () => this.#discard(socket));
    await new Promise<void>((resolve) => {
      setTimeout(resolve, ANSWER_TIMEOUT_MS);
      for (const event of ['connect', 'connect_error']) socket.on(event, () => resolve());
      socket.connect();
    });
    if (!socket.connected) this.#discard(socket);
  }

  close(): void {
    if (this.#socket) this.#discard(this.#socket);
  }

  /** Sends the request now or never. Null if the line isn't open, or the server doesn't answer. */
  async ask(request: RemoteRequest): Promise<RemoteReply | null> {
    const socket = this.#socket;
    if (!socket?.connected) return null;
    const message: RemoteMessage = { version: SIGNALING_VERSION, room: this.#room, key: this.#key, request };
    const reply = await new Promise<RemoteReply | null>((resolve) => {
      const onReply = (error: Error | null, answer: RemoteReply) => resolve(error ? null : answer);
      socket.timeout(ANSWER_TIMEOUT_MS).emit('remote', message, onReply);
    });
    if (reply === null) this.#discard(socket);
    return reply;
  }

  #discard(socket: SignalingSocket): void {
    if (this.#socket !== socket) return;
    this.#socket = null;
    socket.disconnect();
  }
}
