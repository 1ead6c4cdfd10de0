import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SignalingSocket } from '../../route.ts';
import { type Caller, createCaller, handleCalls } from './calls.ts';

/**
 * Lets a simulated student in a worker use the signalling server that runs in its page. `SignalingSocket` is the part
 * of a socket.io socket that a tab needs, and the worker gets a proxy for one.
 */

/** What the worker calls in the page. */
interface PageEnd {
  listen(event: string): void;
  connect(): void;
  disconnect(): void;
  /** @param timeoutMs null if no answer is expected */
  emit(timeoutMs: Milliseconds | null, event: string, ...args: unknown[]): void;
}

/** What the page calls in the worker. */
interface WorkerEnd {
  /** Passes on an event of the socket. `id` is the socket's id at that moment, or undefined if it wasn't connected. */
  onEvent(id: string | undefined, event: string, ...args: unknown[]): void;
}

export class RemoteServerLink implements SignalingSocket {
  id: string | undefined;
  readonly #call: Caller<PageEnd>;
  readonly #listeners = new Map<string, (...args: unknown[]) => void>();

  /** @param port its other end has gone to `serveServerLink` */
  constructor(port: MessagePort) {
    this.#call = createCaller<PageEnd>(port);
    handleCalls<WorkerEnd>(port, {
      onEvent: (id, event, ...args) => {
        this.id = id;
        this.#listeners.get(event)?.(...args);
      },
    });
  }

  get connected(): boolean {
    return this.id !== undefined;
  }

  on(event: string, listener: (...args: unknown[]) => void): void {
    this.#listeners.set(event, listener);
    this.#call('listen', event);
  }

  connect(): void {
    this.#call('connect');
  }

  disconnect(): void {
    this.#call('disconnect');
  }

  emit(event: string, ...args: unknown[]): void {
    this.#call('emit', null, event, ...args);
  }

  timeout(ms: Milliseconds) {
    return { emit: (event: string, ...args: unknown[]) => this.#call('emit', ms, event, ...args) };
  }
}

/** Runs in the page, and serves `link` to the `RemoteServerLink` at the port's other end. */
export function serveServerLink(port: MessagePort, link: SignalingSocket): void {
  const call = createCaller<WorkerEnd>(port);
  handleCalls<PageEnd>(port, {
    listen: (event) => link.on(event, (...args) => call('onEvent', link.id, event, ...args)),
    connect: () => link.connect(),
    disconnect: () => link.disconnect(),
    emit: (timeoutMs, event, ...args) => (timeoutMs === null ? link : link.timeout(timeoutMs)).emit(event, ...args),
  });
}
