import type { Milliseconds } from '#src/node/vocabulary.ts';
import { randomUnit } from '../../platform/random.ts';
import { setStalled, stalledSources } from './stalled.svelte.ts';

/** How often to redraw durations that grow without any event, such as a node's silence. */
export const REFRESH_EVERY_MS: Milliseconds = 250;

/** People can't follow more than ten redraws a second. */
const MIN_GAP_MS: Milliseconds = 100;

/** The largest share of its time that a tab which only observes, such as the teacher's, spends drawing. */
const OBSERVER_TIME_SHARE = 1 / 40;

/** The largest share of its time that a node's tab spends drawing. On a busy machine, the node comes first. */
export const NODE_TIME_SHARE = 1 / 200;

/** A gap between redraws shrinks at random by up to this share, so that a machine's pages don't all draw at once. */
const JITTER = 0.5;

/** No change waits longer than this to be drawn. */
export const MAX_GAP_MS: Milliseconds = 2_000;

export interface PublisherOptions {
  readonly maxTimeShare?: number;
  /** How long until the page must be redrawn even if nothing happens. */
  readonly staleInMs?: () => Milliseconds;
}

/**
 * Throttles a page's redraws. After a change it calls `draw`, which publishes a new snapshot to the components, as
 * often as the machine can afford, and never while the page is hidden. It uses the browser's own timers, which may be
 * slowed down in the background, unlike the node's.
 */
export class Publisher {
  #draw: () => void;
  #maxTimeShare: number;
  #staleInMs: () => Milliseconds;
  #earliestDrawAt: Milliseconds = -Infinity;
  /** When the next redraw was first requested. */
  #requestedAt: Milliseconds | null = null;
  #afterPaintChannel = new MessageChannel();
  #frameRequest: number | null = null;
  #delayTimer: ReturnType<typeof setTimeout> | null = null;
  #staleTimer: ReturnType<typeof setTimeout> | null = null;
  #isStopped = false;

  constructor(
    draw: () => void,
    { maxTimeShare = OBSERVER_TIME_SHARE, staleInMs = () => REFRESH_EVERY_MS }: PublisherOptions = {},
  ) {
    this.#draw = draw;
    this.#maxTimeShare = maxTimeShare;
    this.#staleInMs = staleInMs;
  }

  start(): void {
    this.publishSoon();
  }

  /** This is final, so work that ends later, such as a download, can't start the redraws again. */
  stop(): void {
    this.#isStopped = true;
    if (this.#staleTimer !== null) clearTimeout(this.#staleTimer);
    if (this.#delayTimer !== null) clearTimeout(this.#delayTimer);
    if (this.#frameRequest !== null) cancelAnimationFrame(this.#frameRequest);
    this.#staleTimer = null;
    this.#delayTimer = null;
    this.#frameRequest = null;
    setStalled(this, false);
  }

  /** Requests a redraw, as soon as the time budget allows. */
  publishSoon(minWaitMs: Milliseconds = 0): void {
    if (this.#isStopped || this.#delayTimer !== null || this.#frameRequest !== null) return;
    const now = performance.now();
    this.#requestedAt ??= now;
    const waitMs = Math.min(this.#requestedAt + MAX_GAP_MS - now, Math.max(minWaitMs, this.#earliestDrawAt - now));
    if (waitMs <= 0) return this.#drawInNextFrame();
    this.#delayTimer = setTimeout(() => {
      this.#delayTimer = null;
      this.#drawInNextFrame();
    }, waitMs);
  }

  /** Like `publishSoon`, but it also moves a redraw that is waiting already, to a later time or an earlier one. */
  reschedule(minWaitMs: Milliseconds): void {
    if (this.#delayTimer !== null) clearTimeout(this.#delayTimer);
    this.#delayTimer = null;
    this.publishSoon(minWaitMs);
  }

  /** Redraws in the next frame, to answer something that the user has just done. */
  publishNextFrame(): void {
    this.#earliestDrawAt = -Infinity;
    this.reschedule(0);
  }

  #drawInNextFrame(): void {
    this.#frameRequest = requestAnimationFrame(() => {
      this.#frameRequest = null;
      this.#requestedAt = null;
      const startedAt = performance.now();
      this.#earliestDrawAt = startedAt + MIN_GAP_MS;
      // Painting costs most, so the time is taken after it: a message posted within a frame arrives only then.
      this.#afterPaintChannel.port1.onmessage = () => {
        const costMs = performance.now() - startedAt;
        const affordableGapMs = Math.min(MAX_GAP_MS, costMs / this.#maxTimeShare);
        const gapMs = affordableGapMs * (1 - JITTER * randomUnit());
        this.#earliestDrawAt = startedAt + Math.max(MIN_GAP_MS, gapMs);
      };
      this.#tryToDraw();
      this.#afterPaintChannel.port2.postMessage(null);
      if (this.#staleTimer !== null) clearTimeout(this.#staleTimer);
      this.#staleTimer = setTimeout(() => this.publishSoon(), this.#staleInMs());
    });
  }

  /** If `draw` throws, the page warns that it's stalled. Redraws go on, so it recovers once the cause has gone. */
  #tryToDraw(): void {
    try {
      this.#draw();
      setStalled(this, false);
    } catch (error) {
      if (!stalledSources().includes(this)) reportError(error);
      setStalled(this, true);
    }
  }
}
