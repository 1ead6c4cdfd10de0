import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { TabLink } from '../../route.ts';
import { type Caller, callerOf, handleCalls } from './calls.ts';

/** Lets a tab in a worker use the signaling server that runs in its page. */

interface PageEnd {
  listen(event: string): void;
  connect(): void;
  disconnect(): void;
  /** @param timeoutMs null if no answer is expected */
  emit(timeoutMs: Milliseconds | null, event: string, ...args: unknown[]): void;
}

interface WorkerEnd {
  /** @param id that of the connection at the time; undefined if there was none */
  hear(id: string | undefined, event: string, ...args: unknown[]): void;
}

export class RemoteServerLink implements TabLink {
  id: string | undefined;
  readonly #call: Caller<PageEnd>;
  readonly #listeners = new Map<string, (...args: unknown[]) => void>();

  /** @param port its other end has gone to `serveServerLink` */
  constructor(port: MessagePort) {
    this.#call = callerOf<PageEnd>(port);
    handleCalls<WorkerEnd>(port, {
      hear: (id, event, ...args) => {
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

export function serveServerLink(port: MessagePort, link: TabLink): void {
  const call = callerOf<WorkerEnd>(port);
  handleCalls<PageEnd>(port, {
    listen: (event) => link.on(event, (...args) => call('hear', link.id, event, ...args)),
    connect: () => link.connect(),
    disconnect: () => link.disconnect(),
    emit: (timeoutMs, event, ...args) => (timeoutMs === null ? link : link.timeout(timeoutMs)).emit(event, ...args),
  });
}
