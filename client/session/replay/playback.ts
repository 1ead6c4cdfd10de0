import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Multiples of real time. At 0.25 you can follow a single message, and at 4 a whole lesson. */
export const SPEEDS = [0.25, 1, 4] as const;
export type Speed = (typeof SPEEDS)[number];

/**
 * The position in a recording, as it's played, paused and moved. Positions are times of the recording's events, while
 * `now` is the viewer's clock.
 */
export class Playback {
  readonly startTime: Milliseconds;
  readonly endTime: Milliseconds;
  #traceIndex: TraceIndex;
  #now: () => Milliseconds;
  #speed: Speed = 1;
  /** The position at which playback was last started, paused or moved. */
  #basePosition: Milliseconds;
  /** When that was, by `now`. Null while paused. */
  #playingSince: Milliseconds | null = null;

  constructor(traceIndex: TraceIndex, now: () => Milliseconds) {
    const { from, to } = traceIndex.timeRange ?? { from: 0, to: 0 };
    this.startTime = from;
    this.endTime = to;
    this.#traceIndex = traceIndex;
    this.#now = now;
    this.#basePosition = from;
  }

  get position(): Milliseconds {
    if (this.#playingSince === null) return this.#basePosition;
    return Math.min(this.endTime, this.#basePosition + (this.#now() - this.#playingSince) * this.#speed);
  }

  get isPlaying(): boolean {
    return this.#playingSince !== null && this.position < this.endTime;
  }

  get speed(): Speed {
    return this.#speed;
  }

  /** At the end of the recording, this starts again from the beginning. */
  play(): void {
    this.#moveTo(this.position < this.endTime ? this.position : this.startTime, { shouldPlay: true });
  }

  pause(): void {
    this.#moveTo(this.position, { shouldPlay: false });
  }

  setSpeed(speed: Speed): void {
    this.#moveTo(this.position);
    this.#speed = speed;
  }

  seek(position: Milliseconds): void {
    this.#moveTo(position);
  }

  /** Pauses at the next event or the previous one. */
  step(direction: 1 | -1): void {
    const { position } = this;
    const event = direction === 1 ? this.#traceIndex.after(position) : this.#traceIndex.before(position);
    this.#moveTo(event?.at ?? (direction === 1 ? this.endTime : this.startTime), { shouldPlay: false });
  }

  #moveTo(position: Milliseconds, { shouldPlay = this.isPlaying } = {}): void {
    this.#basePosition = Math.min(this.endTime, Math.max(this.startTime, position));
    this.#playingSince = shouldPlay ? this.#now() : null;
  }
}
