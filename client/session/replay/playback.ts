import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** At 0.25 you can follow a single message, at 4 the course of a lesson. */
export const SPEEDS = [0.25, 1, 4] as const;
export type Speed = (typeof SPEEDS)[number];

/** The position in a recording, as it's played, paused and moved. All times are those of the trace. */
export class Playback {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  #traceIndex: TraceIndex;
  #now: () => Milliseconds;
  #speed: Speed = 1;
  /** The position at `#playingSince`, which is null while paused. */
  #basePosition: Milliseconds;
  #playingSince: Milliseconds | null = null;

  constructor(traceIndex: TraceIndex, now: () => Milliseconds) {
    const { from, to } = traceIndex.span ?? { from: 0, to: 0 };
    this.from = from;
    this.to = to;
    this.#traceIndex = traceIndex;
    this.#now = now;
    this.#basePosition = from;
  }

  get position(): Milliseconds {
    if (this.#playingSince === null) return this.#basePosition;
    return Math.min(this.to, this.#basePosition + (this.#now() - this.#playingSince) * this.#speed);
  }

  get playing(): boolean {
    return this.#playingSince !== null && this.position < this.to;
  }

  get speed(): Speed {
    return this.#speed;
  }

  /** Restarts from the beginning if it's at the end. */
  play(): void {
    this.#move(this.position < this.to ? this.position : this.from, true);
  }

  pause(): void {
    this.#move(this.position, false);
  }

  setSpeed(speed: Speed): void {
    this.#move(this.position, this.playing);
    this.#speed = speed;
  }

  seek(position: Milliseconds): void {
    this.#move(position, this.playing);
  }

  /** Pauses at the next event or the previous one. */
  step(direction: 1 | -1): void {
    const { position } = this;
    const event = direction === 1 ? this.#traceIndex.after(position) : this.#traceIndex.before(position);
    this.#move(event?.at ?? (direction === 1 ? this.to : this.from), false);
  }

  #move(position: Milliseconds, plays: boolean): void {
    this.#basePosition = Math.min(this.to, Math.max(this.from, position));
    this.#playingSince = plays ? this.#now() : null;
  }
}
