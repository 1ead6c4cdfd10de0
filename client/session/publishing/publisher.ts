import type { Milliseconds } from '#src/node/vocabulary.ts';
import { randomUnit } from '../../platform/random.ts';
import { setStalled, stalledSources } from './stalled.svelte.ts';

/** How often to redraw durations that grow without any event, such as a node's silence. */
export const TICK_MS: Milliseconds = 250;

/** People can't follow more than ten redraws a second. */
const MIN_GAP_MS: Milliseconds = 100;

/** The largest share of its time that an observer's tab spends drawing. */
const OBSERVER_SHARE = 1 / 40;

/**
 * The largest share of its time that a node's tab spends drawing: on a slow or crowded machine, the node comes first.
 */
export const NODE_SHARE = 1 / 200;

/**
 * A gap between redraws is shortened at random by up to this share, so that a machine's pages don't all draw at once.
 */
const JITTER = 0.5;

/** No change waits longer than this to be drawn. */
export const MAX_GAP_MS: Milliseconds = 2_000;

export interface PublisherOptions {
  /** The largest share of the tab's time that drawing may take. */
  readonly share?: number;
  /** How long until the page must be redrawn even if nothing happens. */
  readonly staleIn?: () => Milliseconds;
}

/** Redraws after a change, as often as the machine can afford, and never while the page is hidden. */
export class Publisher {
  #draw: () => void;
  #share: number;
  #staleIn: () => Milliseconds;
  #drawAgainAt: Milliseconds = -Infinity;
  /** When the next redraw was first requested. */
  #requestedAt: Milliseconds | null = null;
  #afterPaint = new MessageChannel();
  #frame: number | null = null;
  #delayTimer: ReturnType<typeof setTimeout> | null = null;
  #staleTimer: ReturnType<typeof setTimeout> | null = null;
  #isStopped = false;

  constructor(draw: () => void, { share = OBSERVER_SHARE, staleIn = () => TICK_MS }: PublisherOptions = {}) {
    this.#draw = draw;
    this.#share = share;
    this.#staleIn = staleIn;
  }

  // Uses the browser's timers, which may slow down in the background. The node's timers must not.

  start(): void {
    this.soon();
  }

  /** This is final, so work that ends later, such as a download, can't start the redraws again. */
  stop(): void {
    this.#isStopped = true;
    if (this.#staleTimer !== null) clearTimeout(this.#staleTimer);
    if (this.#delayTimer !== null) clearTimeout(this.#delayTimer);
    if (this.#frame !== null) cancelAnimationFrame(this.#frame);
    this.#staleTimer = null;
    this.#delayTimer = null;
    this.#frame = null;
    setStalled(this, false);
  }

  /** Requests a redraw, as soon as the time budget allows. */
  soon(minWaitMs: Milliseconds = 0): void {
    if (this.#isStopped || this.#delayTimer !== null || this.#frame !== null) return;
    const now = performance.now();
    this.#requestedAt ??= now;
    const wait = Math.min(this.#requestedAt + MAX_GAP_MS - now, Math.max(minWaitMs, this.#drawAgainAt - now));
    if (wait <= 0) return this.#nextFrame();
    this.#delayTimer = setTimeout(() => {
      this.#delayTimer = null;
      this.#nextFrame();
    }, wait);
  }

  /** Like `soon`, but it also moves a redraw that is waiting already, to a later time or an earlier one. */
  reschedule(minWaitMs: Milliseconds): void {
    if (this.#delayTimer !== null) clearTimeout(this.#delayTimer);
    this.#delayTimer = null;
    this.soon(minWaitMs);
  }

  /** Redraws in the next frame, to answer something that the user has just done. */
  publishNextFrame(): void {
    this.#drawAgainAt = -Infinity;
    this.reschedule(0);
  }

  /** Redraws without waiting for a frame, for a caller that goes on with what is drawn. */
  publishNow(): void {
    if (!this.#isStopped) this.#tryToDraw();
  }

  #nextFrame(): void {
    this.#frame = requestAnimationFrame(() => {
      this.#frame = null;
      this.#requestedAt = null;
      const startedAt = performance.now();
      this.#drawAgainAt = startedAt + MIN_GAP_MS;
      // A message posted within a frame arrives after it has been painted, and painting costs most.
      this.#afterPaint.port1.onmessage = () => {
        const costMs = performance.now() - startedAt;
        const fairGapMs = Math.min(MAX_GAP_MS, costMs / this.#share);
        const gapMs = fairGapMs * (1 - JITTER * randomUnit());
        this.#drawAgainAt = startedAt + Math.max(MIN_GAP_MS, gapMs);
      };
      this.#tryToDraw();
      this.#afterPaint.port2.postMessage(null);
      if (this.#staleTimer !== null) clearTimeout(this.#staleTimer);
      this.#staleTimer = setTimeout(() => this.soon(), this.#staleIn());
    });
  }

  /** A drawing that throws is repeated like any other, so the page recovers by itself when the cause has gone. */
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
