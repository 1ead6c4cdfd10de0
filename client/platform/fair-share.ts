import type { Milliseconds } from '#src/vocabulary.ts';
import type { Timers } from './timers.ts';

/** A neighbour may take half of the tab's time. The rest is for the page, which never stands still, and for others. */
const SHARE = 0.5;

/** How much it may take at once. */
const TURN_MS: Milliseconds = 50;

/** A message that waits takes memory besides its bytes. */
const BYTES_BESIDE_A_MESSAGE = 256;

/** A neighbour that has taken too much of the tab's time has to wait, so none can keep the page busy. */
export class FairShare {
  readonly #timers: Timers;
  readonly #maxWaitingBytes: number;
  #waiting: { readonly bytes: number; readonly handle: () => void }[] = [];
  #waitingBytes = 0;
  /** When what it has taken so far will be no more than its share. */
  #evenAt: Milliseconds = 0;

  /** @param maxWaitingBytes 0 if nothing may wait */
  constructor(timers: Timers, maxWaitingBytes: number) {
    this.#timers = timers;
    this.#maxWaitingBytes = maxWaitingBytes;
  }

  /** @returns false if too much waits already. Then the message is never handled. */
  take(bytes: number, handle: () => void): boolean {
    if (this.#waiting.length === 0 && this.#isItsTurn()) {
      this.#spend(handle);
      return true;
    }
    const takes = bytes + BYTES_BESIDE_A_MESSAGE;
    if (this.#waitingBytes + takes > this.#maxWaitingBytes) return false;
    this.#waitingBytes += takes;
    if (this.#waiting.push({ bytes: takes, handle }) === 1) this.#goOnLater();
    return true;
  }

  #isItsTurn(): boolean {
    return this.#evenAt - this.#timers.now() < TURN_MS;
  }

  #spend(handle: () => void): void {
    const begun = this.#timers.now();
    handle();
    this.#evenAt = Math.max(begun, this.#evenAt) + (this.#timers.now() - begun) / SHARE;
  }

  #goOnLater(): void {
    this.#timers.after(TURN_MS, () => {
      let done = 0;
      try {
        while (done < this.#waiting.length && this.#isItsTurn()) {
          const { bytes, handle } = this.#waiting[done++]!;
          this.#waitingBytes -= bytes;
          this.#spend(handle);
        }
      } finally {
        this.#waiting.splice(0, done);
        if (this.#waiting.length > 0) this.#goOnLater();
      }
    });
  }
}
