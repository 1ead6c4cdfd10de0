import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import type { SignalingSocket } from '../../route.ts';

/** Far more than arrive in one freeze. At this limit the tab thaws, because dropping events would break its links. */
export const MAX_FROZEN_EVENTS = 100_000;

/**
 * Freezes a simulated student's tab, as a phone does when its screen locks. No code runs, and its connections stay
 * open. Timers and messages wait, and come in order when it thaws.
 */
export class Freezer {
  /** Null unless the tab is frozen. */
  #queuedEvents: (() => void)[] | null = null;

  get isFrozen(): boolean {
    return this.#queuedEvents !== null;
  }

  freeze(): void {
    this.#queuedEvents ??= [];
  }

  thaw(): void {
    const events = this.#queuedEvents ?? [];
    this.#queuedEvents = null;
    for (const event of events)
      try {
        event();
      } catch (error) {
        reportError(error);
      }
  }

  /** Returns a function whose calls wait while the tab is frozen. */
  gated<Args extends unknown[]>(listener: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (this.#queuedEvents === null) listener(...args);
      else if (this.#queuedEvents.push(() => listener(...args)) >= MAX_FROZEN_EVENTS) this.thaw();
    };
  }

  /** Like `timers.after`, but the callback waits while the tab is frozen. */
  after(timers: Timers, delayMs: Milliseconds, callback: () => void): Cancel {
    let isCancelled = false;
    const cancel = timers.after(
      delayMs,
      this.gated(() => isCancelled || callback()),
    );
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  /** Wraps a network so that its connections' events wait while the tab is frozen. */
  gateNetwork(network: PeerNetwork): PeerNetwork {
    return {
      ...network,
      connectTo: (peer) => (isCaller, configuration, listener) =>
        network.connectTo(peer)(isCaller, configuration, {
          signal: this.gated(listener.signal),
          trying: this.gated(listener.trying),
          open: this.gated(listener.open),
          message: this.gated(listener.message),
          close: this.gated(listener.close),
        }),
    };
  }

  /** Changes the socket in place, so that the server's events wait while the tab is frozen. */
  gateServer(socket: SignalingSocket): SignalingSocket {
    const on = socket.on.bind(socket);
    return Object.assign(socket, {
      on: (event, listener) => on(event, this.gated(listener)),
    } satisfies Partial<SignalingSocket>);
  }
}
