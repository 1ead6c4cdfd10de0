import { listOf } from './list.ts';

/** How long a screen reader takes for one sentence. A new one would cut it off. */
const MIN_GAP_MS = 4000;
/** With more names than this, a sentence only gives their number. */
const MAX_NAMES = 3;

/**
 * Tells screen readers what happens to nodes, such as ‘Ada and Bo joined.’, at most once in `MIN_GAP_MS`. Put
 * `sentence` into an element with `aria-live="polite"`.
 */
export class Announcer {
  sentence = $state('');
  #namesByEvent = new Map<string, string[]>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param event for example 'joined'; events of one kind become one sentence */
  announce(name: string, event: string): void {
    const names = this.#namesByEvent.get(event) ?? [];
    names.push(name);
    this.#namesByEvent.set(event, names);
    this.#timer ??= setTimeout(() => this.#speak(), this.sentence === '' ? 0 : MIN_GAP_MS);
  }

  /** Drops what has been said, and what is waiting. */
  clear(): void {
    this.sentence = '';
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#namesByEvent.clear();
  }

  #speak(): void {
    this.#timer = undefined;
    this.sentence = [...this.#namesByEvent].map(([event, names]) => `${namesOrCount(names)} ${event}.`).join(' ');
    this.#namesByEvent.clear();
  }
}

function namesOrCount(names: readonly string[]): string {
  if (names.length > MAX_NAMES) return `${names.length} nodes`;
  return listOf(names);
}
