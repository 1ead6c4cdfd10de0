import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** A class of up to this size is linked sooner if all its tabs call each other at once, even on one machine. */
const SMALL_CLASS = 12;

/**
 * Connecting is mostly cryptography. If two dozen tabs on one old laptop all call each other at once, every call times
 * out, and they retry for minutes.
 */
const CALLS_IN_A_LARGE_CLASS = 4;

export function callsAtOnce(others: number): number {
  return others < SMALL_CLASS ? SMALL_CLASS : CALLS_IN_A_LARGE_CLASS;
}

/** At least two, because one call may be to a tab that never answers, and mustn't hold up the others. */
const MIN_CALLS_AT_ONCE = 2;

/** A call that takes longer than this has had to queue, because other tabs need the same machine. */
export const SLOW_CALL_MS: Milliseconds = 1_500;

/** Starts a few calls at a time, in order. The limit adapts like TCP's congestion window. */
export class Pacer {
  readonly #maxCalls: () => number;
  readonly #now: () => Milliseconds;
  /** The adaptive limit on calls at once: it halves after a slow call, and grows after a quick one. */
  #window = Infinity;
  #running = 0;
  #queue: { readonly enter: () => void; readonly isAwaited: () => boolean }[] = [];

  /** @param maxCalls the limit while all calls are quick */
  constructor(maxCalls: () => number, now: () => Milliseconds) {
    this.#maxCalls = maxCalls;
    this.#now = now;
  }

  /**
   * @param isAwaited whether the other tab has asked for it. Then it goes before calls that may never be answered.
   * @returns call this when the call has ended, or is no longer needed
   */
  enter(begin: () => void, isAwaited = () => false): Cancel {
    let state: 'queued' | 'inside' | 'left' = 'queued';
    let enteredAt: Milliseconds = 0;
    const enter = (): void => {
      state = 'inside';
      this.#running++;
      enteredAt = this.#now();
      begin();
    };
    if (this.#mayEnter()) enter();
    else this.#queue.push({ enter, isAwaited });
    return () => {
      if (state === 'queued') this.#queue = this.#queue.filter((each) => each.enter !== enter);
      else if (state === 'inside') this.#leave(this.#now() - enteredAt);
      state = 'left';
    };
  }

  get #limit(): number {
    return Math.min(this.#window, this.#maxCalls());
  }

  #mayEnter(): boolean {
    return this.#running < Math.floor(this.#limit);
  }

  #leave(tookMs: Milliseconds): void {
    this.#running--;
    const limit = this.#limit;
    this.#window = tookMs > SLOW_CALL_MS ? Math.max(MIN_CALLS_AT_ONCE, limit / 2) : limit + 1 / limit;
    while (this.#queue.length > 0 && this.#mayEnter()) {
      const awaited = this.#queue.findIndex(({ isAwaited }) => isAwaited());
      this.#queue.splice(Math.max(0, awaited), 1)[0]!.enter();
    }
  }
}
