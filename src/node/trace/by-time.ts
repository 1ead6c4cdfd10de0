import type { Milliseconds } from '../vocabulary.ts';

/** Half of a chunk's largest size. Moving this many entries in an array costs less than finding the chunk. */
const CHUNK = 256;

/**
 * Items sorted by time, added in any order. Adding, removing and finding take O(log n + a chunk). A single long array
 * would have to be moved whenever its oldest item goes.
 */
export class ByTime<T> {
  private readonly timeOf: (item: T) => Milliseconds;
  /** Sorted, and never empty. */
  private readonly chunks: T[][] = [];
  size = 0;

  constructor(timeOf: (item: T) => Milliseconds) {
    this.timeOf = timeOf;
  }

  get first(): T | undefined {
    return this.chunks[0]?.[0];
  }

  get last(): T | undefined {
    return this.chunks.at(-1)?.at(-1);
  }

  /** Inserts an item, after any others with the same time. */
  add(item: T): void {
    const time = this.timeOf(item);
    this.size += 1;
    const index = this.chunkOf(time);
    const chunk = this.chunks[index];
    if (chunk === undefined) {
      this.chunks.push([item]);
      return;
    }
    const at = firstIndex(chunk.length, (i) => this.timeOf(chunk[i]!) > time);
    if (at === chunk.length) chunk.push(item);
    else chunk.splice(at, 0, item);
    if (chunk.length > 2 * CHUNK) this.chunks.splice(index + 1, 0, chunk.splice(CHUNK));
  }

  remove(item: T): void {
    const time = this.timeOf(item);
    for (let index = this.chunkBefore(time); index < this.chunks.length; index++) {
      const chunk = this.chunks[index]!;
      if (this.timeOf(chunk[0]!) > time) return;
      const from = firstIndex(chunk.length, (i) => this.timeOf(chunk[i]!) >= time);
      const at = chunk.indexOf(item, from);
      if (at < 0) continue;
      chunk.splice(at, 1);
      if (chunk.length === 0) this.chunks.splice(index, 1);
      this.size -= 1;
      return;
    }
  }

  /** The items after `from`, up to and including `to`. */
  between(from: Milliseconds, to: Milliseconds): T[] {
    const found: T[] = [];
    for (let index = this.chunkOf(from); index < this.chunks.length; index++) {
      const chunk = this.chunks[index]!;
      if (this.timeOf(chunk[0]!) > to) break;
      const start = firstIndex(chunk.length, (i) => this.timeOf(chunk[i]!) > from);
      for (let i = start; i < chunk.length && this.timeOf(chunk[i]!) <= to; i++) {
        found.push(chunk[i]!);
      }
    }
    return found;
  }

  after(time: Milliseconds): T | undefined {
    const index = this.chunkOf(time);
    const chunk = this.chunks[index];
    if (chunk === undefined) return undefined;
    const at = firstIndex(chunk.length, (i) => this.timeOf(chunk[i]!) > time);
    return chunk[at] ?? this.chunks[index + 1]?.[0];
  }

  before(time: Milliseconds): T | undefined {
    const chunk = this.chunks[this.chunkBefore(time)];
    if (chunk === undefined) return undefined;
    return chunk[firstIndex(chunk.length, (i) => this.timeOf(chunk[i]!) >= time) - 1];
  }

  /** Items of that time or later are in this chunk, or after it. */
  private chunkBefore(time: Milliseconds): number {
    return Math.max(0, firstIndex(this.chunks.length, (i) => this.startOf(i) >= time) - 1);
  }

  /** The place for a new item of that time. */
  private chunkOf(time: Milliseconds): number {
    return Math.max(0, firstIndex(this.chunks.length, (i) => this.startOf(i) > time) - 1);
  }

  private startOf(index: number): Milliseconds {
    return this.timeOf(this.chunks[index]![0]!);
  }
}

/** Binary search: the first number from `start` to `end` where `predicate` is true. It must stay true after that. */
export function firstIndex(end: number, predicate: (index: number) => boolean, start = 0): number {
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
    const place = firstIndex(changes.length, (i) => {
      const there = changes[i]!;
      return there.at > at || (there.at === at && there.order > order);
    });
    if (place === changes.length) changes.push({ at, order, value });
    else changes.splice(place, 0, { at, order, value });
    if (changes.length > MAX_CHANGES) changes.shift();
  }

  at(time: Milliseconds): T | undefined {
    return this.changeAt(time)?.value;
  }

  changeAt(time: Milliseconds): TimedValue<T> | undefined {
    const { changes } = this;
    return changes[firstIndex(changes.length, (i) => changes[i]!.at > time) - 1];
  }
}
