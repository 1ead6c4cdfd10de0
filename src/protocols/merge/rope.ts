import { atomKey, missingFrom, type Atom, type Difference } from './engine.ts';

/**
 * An edit copies one chunk, and the list of chunks. With this length, both copies take about equally long in a text of
 * ten pages.
 */
const MAX_CHUNK_LENGTH = 128;

/**
 * A list that never changes, cut into chunks. An edited rope shares all untouched chunks with the old one. So a
 * keystroke doesn't copy a whole text, and two versions of a text are compared without reading what they share.
 */
export class Rope<Item extends Atom> {
  /** No chunk is empty. */
  private readonly chunks: readonly (readonly Item[])[];
  readonly length: number;
  /** If this is false, no atom is in it twice. */
  private readonly mayRepeat: boolean;

  private constructor(chunks: readonly (readonly Item[])[], length: number, mayRepeat: boolean) {
    this.chunks = chunks;
    this.length = length;
    this.mayRepeat = mayRepeat;
  }

  /**
   * @param items must not change afterwards
   * @param mayRepeat whether an atom can be among them twice
   */
  static of<Item extends Atom>(items: readonly Item[], mayRepeat = false): Rope<Item> {
    return new Rope(inChunks(items), items.length, mayRepeat);
  }

  /** One rope after the other. */
  static concat<Item extends Atom>(ropes: readonly Rope<Item>[]): Rope<Item> {
    return Rope.of(joined(ropes.map((rope) => rope.toArray())), ropes.length > 0);
  }

  /** One rope after the other, but each atom only where it comes first. */
  static union<Item extends Atom>([first = Rope.of<Item>([]), ...others]: readonly Rope<Item>[]): Rope<Item> {
    const start = first.mayRepeat ? Rope.of(distinct(first.toArray())) : first;
    const rest = others.flatMap((other) => {
      const { removed, added } = other.differenceTo(start);
      return missingFrom(added, removed);
    });
    return start.spliced(start.length, 0, distinct(rest));
  }

  toArray(): Item[] {
    return joined(this.chunks);
  }

  at(position: number): Item | undefined {
    const { nth, start } = this.chunkAt(position);
    return this.chunks[nth]?.[position - start];
  }

  filter(isKept: (item: Item) => boolean): Rope<Item> {
    const kept = this.toArray().filter(isKept);
    return kept.length === this.length ? this : Rope.of(kept, this.mayRepeat);
  }

  /**
   * Replaces `count` items. Positions past the end mean the end. Returns the same rope if there's nothing to do.
   *
   * @param fresh atoms that aren't in it yet
   */
  spliced(position: number, count: number, fresh: readonly Item[]): Rope<Item> {
    const from = Math.min(position, this.length);
    const to = Math.min(position + count, this.length);
    if (from === to && fresh.length === 0) return this;
    const [first, last] = [this.chunkAt(from), this.chunkAt(to)];
    const head = this.chunks[first.nth]?.slice(0, from - first.start) ?? [];
    const tail = this.chunks[last.nth]?.slice(to - last.start) ?? [];
    const chunks = this.chunks.toSpliced(first.nth, last.nth - first.nth + 1, ...inChunks(head.concat(fresh, tail)));
    return new Rope(chunks, this.length - (to - from) + fresh.length, this.mayRepeat);
  }

  differenceTo(other: Rope<Item>): Difference<Item> {
    const [ours, theirs] = unshared(this.chunks, other.chunks);
    const [removed, added] = unshared(joined(ours), joined(theirs));
    if (!this.mayRepeat || removed.length === 0) return { removed, added };
    // A removed atom may still be there a second time, in a chunk that both share.
    const edits = new Set(removed.map(({ edit }) => edit));
    return { removed, added: added.concat(other.toArray().filter(({ edit }) => edits.has(edit))) };
  }

  /** The chunk with this position, or else the last one, and the position at which it starts. */
  private chunkAt(position: number): { readonly nth: number; readonly start: number } {
    const { chunks } = this;
    let [nth, start] = [0, 0];
    while (nth < chunks.length - 1 && start + chunks[nth]!.length <= position) start += chunks[nth++]!.length;
    return { nth, start };
  }
}

/** Cuts items into chunks of equal length, so that a chunk that overflows leaves room in both halves. */
function inChunks<Item>(items: readonly Item[]): (readonly Item[])[] {
  const count = Math.ceil(items.length / MAX_CHUNK_LENGTH);
  if (count === 1) return [items];
  const startOf = (nth: number) => Math.floor((nth * items.length) / count);
  return Array.from({ length: count }, (_, nth) => items.slice(startOf(nth), startOf(nth + 1)));
}

/** Concatenates chunks. This is many times faster than `flat`. */
export function joined<Item>(chunks: readonly (readonly Item[])[]): Item[] {
  return ([] as Item[]).concat(...chunks);
}

/** Both lists without the objects that both begin with, and those that both end with. */
export function withoutCommonEnds<Part>(a: readonly Part[], b: readonly Part[]): [Part[], Part[]] {
  const shortest = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shortest && a[head] === b[head]) head++;
  while (head + tail < shortest && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  return [a.slice(head, a.length - tail), b.slice(head, b.length - tail)];
}

/** Both lists without the objects that are in both. */
function unshared<Part>(a: readonly Part[], b: readonly Part[]): [Part[], Part[]] {
  // Most edits leave both ends alone, and skipping these is quicker than putting them into sets.
  const [restOfA, restOfB] = withoutCommonEnds(a, b);
  if (restOfA.length === 0 || restOfB.length === 0) return [restOfA, restOfB];
  const [inA, inB] = [new Set(restOfA), new Set(restOfB)];
  return [restOfA.filter((part) => !inB.has(part)), restOfB.filter((part) => !inA.has(part))];
}

function distinct<Item extends Atom>(items: readonly Item[]): Item[] {
  return [...new Map(Array.from(new Set(items), (item) => [atomKey(item), item])).values()];
}
