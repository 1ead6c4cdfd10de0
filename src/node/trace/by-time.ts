import type { Milliseconds } from '../vocabulary.ts';

/** Two collections that are sorted by time but can be filled in any order, since trace events arrive out of order. */

/** A chunk with over twice this many items is split. Moving so few items costs less than finding their chunk. */
const HALF_CHUNK = 256;

/**
 * Items sorted by time, and stored in chunks. Adding, removing and finding take O(log n) plus the size of a chunk. A
 * single long array would have to be moved whenever its oldest item is removed.
 */
export class ByTime<T> {
  readonly #timeOf: (item: T) => Milliseconds;
  /** In order of time. No chunk is empty. */
  readonly #chunks: T[][] = [];
  size = 0;

  constructor(timeOf: (item: T) => Milliseconds) {
    this.#timeOf = timeOf;
  }

  get first(): T | undefined {
    return this.#chunks[0]?.[0];
  }

  get last(): T | undefined {
    return this.#chunks.at(-1)?.at(-1);
  }

  /** Inserts an item, after any others with the same time. */
  add(item: T): void {
    const time = this.#timeOf(item);
    this.size += 1;
    const index = this.#chunkForInsert(time);
    const chunk = this.#chunks[index];
    if (chunk === undefined) {
      this.#chunks.push([item]);
      return;
    }
    const position = firstIndexWhere(chunk.length, (i) => this.#timeOf(chunk[i]!) > time);
    if (position === chunk.length) chunk.push(item);
    else chunk.splice(position, 0, item);
    if (chunk.length > 2 * HALF_CHUNK) this.#chunks.splice(index + 1, 0, chunk.splice(HALF_CHUNK));
  }

  remove(item: T): void {
    const time = this.#timeOf(item);
    for (let index = this.#chunkForSearch(time); index < this.#chunks.length; index++) {
      const chunk = this.#chunks[index]!;
      if (this.#timeOf(chunk[0]!) > time) return;
      const from = firstIndexWhere(chunk.length, (i) => this.#timeOf(chunk[i]!) >= time);
      const position = chunk.indexOf(item, from);
      if (position < 0) continue;
      chunk.splice(position, 1);
      if (chunk.length === 0) this.#chunks.splice(index, 1);
      this.size -= 1;
      return;
    }
  }

  /** The items after `from`, up to and including `to`. */
  between(from: Milliseconds, to: Milliseconds): T[] {
    const items: T[] = [];
    for (let index = this.#chunkForInsert(from); index < this.#chunks.length; index++) {
      const chunk = this.#chunks[index]!;
      if (this.#timeOf(chunk[0]!) > to) break;
      const start = firstIndexWhere(chunk.length, (i) => this.#timeOf(chunk[i]!) > from);
      for (let i = start; i < chunk.length && this.#timeOf(chunk[i]!) <= to; i++) {
        items.push(chunk[i]!);
      }
    }
    return items;
  }

  /** The first item that is later than `time`. */
  after(time: Milliseconds): T | undefined {
    const index = this.#chunkForInsert(time);
    const chunk = this.#chunks[index];
    if (chunk === undefined) return undefined;
    const position = firstIndexWhere(chunk.length, (i) => this.#timeOf(chunk[i]!) > time);
    return chunk[position] ?? this.#chunks[index + 1]?.[0];
  }

  /** The last item that is earlier than `time`. */
  before(time: Milliseconds): T | undefined {
    const chunk = this.#chunks[this.#chunkForSearch(time)];
    if (chunk === undefined) return undefined;
    return chunk[firstIndexWhere(chunk.length, (i) => this.#timeOf(chunk[i]!) >= time) - 1];
  }

  /** The index of the first chunk that may hold items of this time or later. */
  #chunkForSearch(time: Milliseconds): number {
    return Math.max(0, firstIndexWhere(this.#chunks.length, (i) => this.#chunkStart(i) >= time) - 1);
  }

  /** The index of the chunk in which a new item of this time belongs. */
  #chunkForInsert(time: Milliseconds): number {
    // Most items are recent.
    const lastIndex = this.#chunks.length - 1;
    if (lastIndex >= 0 && this.#chunkStart(lastIndex) <= time) return lastIndex;
    return Math.max(0, firstIndexWhere(this.#chunks.length, (i) => this.#chunkStart(i) > time) - 1);
  }

  #chunkStart(index: number): Milliseconds {
    return this.#timeOf(this.#chunks[index]![0]!);
  }
}

/**
 * Binary search: the first index from `start` up to `end` at which `predicate` is true, or `end` if there's none. The
 * predicate must stay true for all later indexes.
 */
export function firstIndexWhere(end: number, predicate: (index: number) => boolean, start = 0): number {
  while (start < end) {
    const middle = (start + end) >> 1;
    if (predicate(middle)) end = middle;
    else start = middle + 1;
  }
  return start;
}

/** How many changes of a value are kept: many times what happens to one node or link in a lesson of several hours. */
export const MAX_CHANGES = 1_000;

export interface TimedValue<T> {
  readonly at: Milliseconds;
  /** Orders changes at the same time. */
  readonly order: number;
  readonly value: T;
}

/** A value that changes now and then. Changes can come in any order, and the newest are kept. */
export class ValueOverTime<T> {
  /** The earliest first. */
  readonly changes: TimedValue<T>[] = [];

  set(at: Milliseconds, order: number, value: T): void {
    const { changes } = this;
    const index = firstIndexWhere(changes.length, (i) => {
      const other = changes[i]!;
      return other.at > at || (other.at === at && other.order > order);
    });
    if (index === changes.length) changes.push({ at, order, value });
    else changes.splice(index, 0, { at, order, value });
    if (changes.length > MAX_CHANGES) changes.shift();
  }

  /** The value of the last change at or before `time`. */
  at(time: Milliseconds): T | undefined {
    const { changes } = this;
    return changes[firstIndexWhere(changes.length, (i) => changes[i]!.at > time) - 1]?.value;
  }
}
