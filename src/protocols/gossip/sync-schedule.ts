import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Periods are longer by up to this share, so that nodes don't all sync at the same moments. */
const JITTER = 0.1;

/** The timer of anti-entropy: says when a node next syncs with a neighbour, and with which. */
export class SyncSchedule {
  /** The neighbour of the last sync. The caller sets it, and `pickPartner` avoids it. */
  lastPartner: NodeId | null = null;
  readonly #host: Host<never>;
  readonly #sync: () => Milliseconds;
  #nextSyncAt: Milliseconds = Infinity;
  #cancelTimer: Cancel | null = null;

  /** @param sync starts one sync, and returns the time until the next */
  constructor(host: Host<never>, sync: () => Milliseconds) {
    this.#host = host;
    this.#sync = sync;
  }

  get isRunning(): boolean {
    return this.#cancelTimer !== null;
  }

  start(delayMs: Milliseconds): void {
    this.#cancelTimer?.();
    const waitMs = delayMs * (1 + JITTER * this.#host.random());
    this.#nextSyncAt = this.#host.monotonic() + waitMs;
    this.#cancelTimer = this.#host.after(waitMs, () => this.start(this.#sync()));
  }

  stop(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#nextSyncAt = Infinity;
  }

  /** Moves the next sync forward to `delayMs` from now, unless it's due earlier anyway. */
  bringForward(delayMs: Milliseconds): void {
    if (this.isRunning && this.#host.monotonic() + delayMs * (1 + JITTER) < this.#nextSyncAt) this.start(delayMs);
  }

  /** A random eligible neighbour. It's only `lastPartner` if there is no other. */
  pickPartner(isEligible: (id: NodeId) => boolean = () => true): NodeId | undefined {
    const neighbours = this.#host.neighbours().filter(isEligible);
    const others = neighbours.length > 1 ? neighbours.filter((id) => id !== this.lastPartner) : neighbours;
    return others[Math.floor(this.#host.random() * others.length)];
  }
}
