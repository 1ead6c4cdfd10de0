import { listOf } from './list.ts';

/** How long a screen reader takes for one sentence. A new one would cut it off. */
const MIN_GAP_MS = 4000;
const MAX_NAMED = 3;

/** At most one sentence per MIN_GAP_MS. Put `sentence` into an element with `aria-live="polite"`. */
export class Announcer {
  sentence = $state('');
  #waiting = new Map<string, string[]>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param event for example 'joined'; events of one kind become one sentence */
  note(name: string, event: string): void {
    const names = this.#waiting.get(event) ?? [];
    names.push(name);
    this.#waiting.set(event, names);
    this.#timer ??= setTimeout(() => this.#speak(), this.sentence === '' ? 0 : MIN_GAP_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waiting.clear();
  }

  #speak(): void {
    this.#timer = undefined;
    this.sentence = [...this.#waiting].map(([event, names]) => `${listed(names)} ${event}.`).join(' ');
    this.#waiting.clear();
  }
}

function listed(names: readonly string[]): string {
  if (names.length > MAX_NAMED) return `${names.length} nodes`;
  return listOf(names);
}
