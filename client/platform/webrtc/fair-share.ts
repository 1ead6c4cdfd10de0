import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timers } from '../time/timers.ts';

/** A neighbour may take half of the tab's time. The rest is for other neighbours, and keeps the page responsive. */
const MAX_TIME_SHARE = 0.5;

/** How much of the tab's time a neighbour may take in one go. */
const MAX_BURST_MS: Milliseconds = 50;

/** A message that waits takes memory besides its bytes. */
const MESSAGE_OVERHEAD_BYTES = 256;

/**
 * Limits the share of this tab's processor time that one neighbour's messages take, so that no neighbour can keep the
 * page busy. It's a leaky bucket of time: messages wait while the bucket is full.
 */
export class FairShare {
  readonly #timers: Timers;
  readonly #maxWaitingBytes: number;
  #waiting: { readonly costBytes: number; readonly handle: () => void }[] = [];
  #waitingBytes = 0;
  /** When the bucket will be empty. Each message moves this on by its handling time, divided by `MAX_TIME_SHARE`. */
  #bucketEmptyAt: Milliseconds = 0;

  /** @param maxWaitingBytes 0 if nothing may wait */
  constructor(timers: Timers, maxWaitingBytes: number) {
    this.#timers = timers;
    this.#maxWaitingBytes = maxWaitingBytes;
  }

  /** Handles a message now, or queues it. Returns false, and drops it, if too much is waiting already. */
  submit(bytes: number, handle: () => void): boolean {
    if (this.#waiting.length === 0 && this.#hasBudget()) {
      this.#handleAndCharge(handle);
      return true;
    }
    const costBytes = bytes + MESSAGE_OVERHEAD_BYTES;
    if (this.#waitingBytes + costBytes > this.#maxWaitingBytes) return false;
    this.#waitingBytes += costBytes;
    if (this.#waiting.push({ costBytes, handle }) === 1) this.#drainLater();
    return true;
  }

  #hasBudget(): boolean {
    return this.#bucketEmptyAt - this.#timers.now() < MAX_BURST_MS;
  }

  #handleAndCharge(handle: () => void): void {
    const startedAt = this.#timers.now();
    handle();
    this.#bucketEmptyAt = Math.max(startedAt, this.#bucketEmptyAt) + (this.#timers.now() - startedAt) / MAX_TIME_SHARE;
  }

  #drainLater(): void {
    this.#timers.after(MAX_BURST_MS, () => {
      let handledCount = 0;
      try {
        while (handledCount < this.#waiting.length && this.#hasBudget()) {
          const { costBytes, handle } = this.#waiting[handledCount++]!;
          this.#waitingBytes -= costBytes;
          this.#handleAndCharge(handle);
        }
      } finally {
        this.#waiting.splice(0, handledCount);
        if (this.#waiting.length > 0) this.#drainLater();
      }
    });
  }
}
