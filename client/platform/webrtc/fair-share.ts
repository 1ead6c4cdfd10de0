import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timers } from '../time/timers.ts';

/** A neighbour may take half of the tab's time. The rest is for other neighbours, and keeps the page responsive. */
const MAX_TIME_SHARE = 0.5;

/** How much of the tab's time a neighbour may take in one go. */
const MAX_BURST_MS: Milliseconds = 50;

/** A message that waits takes memory besides its bytes. */
const MESSAGE_OVERHEAD_BYTES = 256;

/** A neighbour that has taken too much of the tab's time has to wait, so none can keep the page busy. */
export class FairShare {
  readonly #timers: Timers;
  readonly #maxWaitingBytes: number;
  #waiting: { readonly bytes: number; readonly handle: () => void }[] = [];
  #waitingBytes = 0;
  /** The moment from which the time that the neighbour has used is within its share again. */
  #debtPaidAt: Milliseconds = 0;

  /** @param maxWaitingBytes 0 if nothing may wait */
  constructor(timers: Timers, maxWaitingBytes: number) {
    this.#timers = timers;
    this.#maxWaitingBytes = maxWaitingBytes;
  }

  /** Handles a message now, or queues it. Returns false, and drops it, if too much is waiting already. */
  submit(bytes: number, handle: () => void): boolean {
    if (this.#waiting.length === 0 && this.#hasBudget()) {
      this.#spend(handle);
      return true;
    }
    const costBytes = bytes + MESSAGE_OVERHEAD_BYTES;
    if (this.#waitingBytes + costBytes > this.#maxWaitingBytes) return false;
    this.#waitingBytes += costBytes;
    if (this.#waiting.push({ bytes: costBytes, handle }) === 1) this.#drainLater();
    return true;
  }

  #hasBudget(): boolean {
    return this.#debtPaidAt - this.#timers.now() < MAX_BURST_MS;
  }

  #spend(handle: () => void): void {
    const startedAt = this.#timers.now();
    handle();
    this.#debtPaidAt = Math.max(startedAt, this.#debtPaidAt) + (this.#timers.now() - startedAt) / MAX_TIME_SHARE;
  }

  #drainLater(): void {
    this.#timers.after(MAX_BURST_MS, () => {
      let done = 0;
      try {
        while (done < this.#waiting.length && this.#hasBudget()) {
          const { bytes, handle } = this.#waiting[done++]!;
          this.#waitingBytes -= bytes;
          this.#spend(handle);
        }
      } finally {
        this.#waiting.splice(0, done);
        if (this.#waiting.length > 0) this.#drainLater();
      }
    });
  }
}
