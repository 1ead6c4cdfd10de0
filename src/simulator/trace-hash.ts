import type { TraceEvent } from '../node/trace/event.ts';

/** Runs with equal hashes did the same. It's FNV-1a, twice with different starting values, so it has 64 bits. */
export class TraceHash {
  private high = 0x811c9dc5;
  private low = 0x9e3779b9;

  readonly event = (event: TraceEvent): void => this.text(JSON.stringify(event));

  text(text: string): void {
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      this.high = Math.imul(this.high ^ code, 0x01000193);
      this.low = Math.imul(this.low ^ code, 0x01000193) ^ (this.low >>> 15);
    }
  }

  get hex(): string {
    return [this.high, this.low].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
  }
}
