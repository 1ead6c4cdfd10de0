import type { TraceEvent } from '../node/trace/event.ts';

const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
/** Any other start would do. This one is 2³² divided by the golden ratio. */
const SECOND_OFFSET_BASIS = 0x9e3779b9;

/**
 * A running hash of a simulation's events, to check that two runs did the same. Its 64 bits are a 32-bit FNV-1a hash,
 * and a variant of it with another start and an extra shift. It isn't cryptographic.
 */
export class TraceHash {
  #high = FNV_OFFSET_BASIS;
  #low = SECOND_OFFSET_BASIS;

  readonly addEvent = (event: TraceEvent): void => this.addText(JSON.stringify(event));

  addText(text: string): void {
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      this.#high = Math.imul(this.#high ^ code, FNV_PRIME);
      this.#low = Math.imul(this.#low ^ code, FNV_PRIME) ^ (this.#low >>> 15);
    }
  }

  get hex(): string {
    return [this.#high, this.#low].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
  }
}
