import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Limits how many calls a tab makes at once. A call is an attempt to set up a WebRTC connection to another tab. */

/** A class of up to this size is linked sooner if all its tabs call each other at once, even on one machine. */
const SMALL_CLASS_SIZE = 12;

/**
 * Connecting is mostly cryptography. If two dozen tabs on one old laptop all call each other at once, every call times
 * out, and they retry for minutes.
 */
const MAX_CALLS_IN_A_LARGE_CLASS = 4;

export function maxConcurrentCalls(otherTabCount: number): number {
  return otherTabCount < SMALL_CLASS_SIZE ? SMALL_CLASS_SIZE : MAX_CALLS_IN_A_LARGE_CLASS;
}

/** One call may be to a tab that never answers, and mustn't hold up the others. */
const MIN_CALLS_AT_ONCE = 2;

/** A call that takes longer than this has had to queue, because other tabs need the same machine. */
export const SLOW_CALL_MS: Milliseconds = 1_500;

/** Starts a few calls at a time, in order. The limit adapts like TCP's congestion window (AIMD). */
export class Pacer {
  readonly #maxCalls: () => number;
  readonly #now: () => Milliseconds;
  /** The adaptive limit on calls at once: it halves after a slow call, and grows after a quick one. */
  #window = Infinity;
  #runningCount = 0;
  #queue: { readonly start: () => void; readonly isAwaited: () => boolean }[] = [];

  /** @param maxCalls the limit while all calls are quick */
  constructor(maxCalls: () => number, now: () => Milliseconds) {
    this.#maxCalls = maxCalls;
    this.#now = now;
  }

  /**
   * Runs `begin` as soon as a slot is free.
   *
   * @param isAwaited whether the other tab has asked for this call. If so, it goes before calls that may never be
   * answered.
   * @returns a function that frees the slot. Call it when the call has ended, or is no longer needed.
   */
  request(begin: () => void, isAwaited = () => false): Cancel {
    let state: 'queued' | 'running' | 'ended' = 'queued';
    let startedAt: Milliseconds = 0;
    const start = (): void => {
      state = 'running';
      this.#runningCount++;
      startedAt = this.#now();
      begin();
    };
    if (this.#hasFreeSlot()) start();
    else this.#queue.push({ start, isAwaited });
    return () => {
      if (state === 'queued') this.#queue = this.#queue.filter((each) => each.start !== start);
      else if (state === 'running') this.#release(this.#now() - startedAt);
      state = 'ended';
    };
  }

  get #limit(): number {
    return Math.min(this.#window, this.#maxCalls());
  }

  #hasFreeSlot(): boolean {
    return this.#runningCount < Math.floor(this.#limit);
  }

  #release(durationMs: Milliseconds): void {
    this.#runningCount--;
    const limit = this.#limit;
    this.#window = durationMs > SLOW_CALL_MS ? Math.max(MIN_CALLS_AT_ONCE, limit / 2) : limit + 1 / limit;
    while (this.#queue.length > 0 && this.#hasFreeSlot()) {
      const awaitedIndex = this.#queue.findIndex(({ isAwaited }) => isAwaited());
      this.#queue.splice(Math.max(0, awaitedIndex), 1)[0]!.start();
    }
  }
}
