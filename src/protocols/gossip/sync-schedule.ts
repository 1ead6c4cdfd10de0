import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Periods are longer by up to this share, so that nodes don't fall into step. */
const JITTER = 0.1;

/** Says when a node syncs next, and with which neighbour. */
export class SyncSchedule {
  /** The neighbour of the last sync. The caller sets it, and `pickPartner` avoids it. */
  lastPartner: NodeId | null = null;
  private readonly host: Host<never>;
  private readonly sync: () => Milliseconds;
  private nextAt: Milliseconds = Infinity;
  private cancel: Cancel | null = null;

  /** @param sync syncs, and returns the time until the next round */
  constructor(host: Host<never>, sync: () => Milliseconds) {
    this.host = host;
    this.sync = sync;
  }

  get isRunning(): boolean {
    return this.cancel !== null;
  }

  start(delay: Milliseconds): void {
    this.cancel?.();
    const wait = delay * (1 + JITTER * this.host.random());
    this.nextAt = this.host.monotonic() + wait;
    this.cancel = this.host.after(wait, () => this.start(this.sync()));
  }

  stop(): void {
    this.cancel?.();
    this.cancel = null;
    this.nextAt = Infinity;
  }

  /** The next round comes after this time, if it isn't earlier anyway. */
  bringForward(delay: Milliseconds): void {
    if (this.isRunning && this.host.monotonic() + delay * (1 + JITTER) < this.nextAt) this.start(delay);
  }

  /** Any neighbour but the last one, if there are others. */
  pickPartner(isEligible: (id: NodeId) => boolean = () => true): NodeId | undefined {
    const neighbours = this.host.neighbours().filter(isEligible);
    const others = neighbours.length > 1 ? neighbours.filter((id) => id !== this.lastPartner) : neighbours;
    return others[Math.floor(this.host.random() * others.length)];
  }
}
