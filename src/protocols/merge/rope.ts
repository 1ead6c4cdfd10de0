import { atomKey, missingFrom, type Atom, type FieldDifference } from './engine.ts';

/** An edit copies one chunk and the list of chunks. At this length, both take about as long in a ten-page text. */
const MAX_CHUNK_LENGTH = 128;

/**
 * An immutable list of atoms (letters or items, each named by the edit that added it), cut into chunks. An edited rope
 * shares all untouched chunks with the old one. So a keystroke doesn't copy a whole text, and two versions of a text
 * are compared without reading what they share.
 */
export class Rope<Item extends Atom> {
  /** No chunk is empty. */
  readonly #chunks: readonly (readonly Item[])[];
  readonly length: number;
  /** Whether an atom may be in the rope twice, as after `concat`. */
  readonly #mayRepeat: boolean;

  private constructor(chunks: readonly (readonly Item[])[], length: number, mayRepeat: boolean) {
    this.#chunks = chunks;
    this.length = length;
    this.#mayRepeat = mayRepeat;
  }

  /**
   * @param items must not change afterwards
   * @param mayRepeat whether an atom can be among them twice
   */
  static of<Item extends Atom>(items: readonly Item[], mayRepeat = false): Rope<Item> {
    return new Rope(splitIntoChunks(items), items.length, mayRepeat);
  }

  /** Concatenates ropes. An atom that is in several of them is repeated. */
  static concat<Item extends Atom>(ropes: readonly Rope<Item>[]): Rope<Item> {
    return Rope.of(concatChunks(ropes.map((rope) => rope.toArray())), ropes.length > 0);
  }

  /** Concatenates ropes, but keeps only the first occurrence of each atom. */
  static union<Item extends Atom>([first = Rope.of<Item>([]), ...others]: readonly Rope<Item>[]): Rope<Item> {
    const base = first.#mayRepeat ? Rope.of(distinct(first.toArray())) : first;
    const additions = others.flatMap((other) => {
      const { removed: fromOther, added: fromBase } = other.differenceTo(base);
      // What `other` has, and `base` lacks.
      return missingFrom(fromBase, fromOther);
    });
    return base.spliced(base.length, 0, distinct(additions));
  }

  toArray(): Item[] {
    return concatChunks(this.#chunks);
  }

  at(position: number): Item | undefined {
    const { chunkIndex, start } = this.#chunkAt(position);
    return this.#chunks[chunkIndex]?.[position - start];
  }

  filter(isKept: (item: Item) => boolean): Rope<Item> {
    const kept = this.toArray().filter(isKept);
    return kept.length === this.length ? this : Rope.of(kept, this.#mayRepeat);
  }

  /**
   * Replaces `count` items. Positions past the end mean the end. Returns the same rope if there's nothing to do.
   * @param inserted atoms that aren't in the rope yet
   */
  spliced(position: number, count: number, inserted: readonly Item[]): Rope<Item> {
    const from = Math.min(position, this.length);
    const to = Math.min(position + count, this.length);
    if (from === to && inserted.length === 0) return this;
    const [first, last] = [this.#chunkAt(from), this.#chunkAt(to)];
    const head = this.#chunks[first.chunkIndex]?.slice(0, from - first.start) ?? [];
    const tail = this.#chunks[last.chunkIndex]?.slice(to - last.start) ?? [];
    const chunks = this.#chunks.toSpliced(
      first.chunkIndex,
      last.chunkIndex - first.chunkIndex + 1,
      ...splitIntoChunks(head.concat(inserted, tail)),
    );
    return new Rope(chunks, this.length - (to - from) + inserted.length, this.#mayRepeat);
  }

  /**
   * The atoms that only this rope has (`removed`), and those that only `other` has (`added`). An atom in both lists
   * counts as unchanged.
   */
  differenceTo(other: Rope<Item>): FieldDifference<Item> {
    const [oldChunks, newChunks] = withoutSharedObjects(this.#chunks, other.#chunks);
    const [removed, added] = withoutSharedObjects(concatChunks(oldChunks), concatChunks(newChunks));
    if (!this.#mayRepeat || removed.length === 0) return { removed, added };
    // A removed atom may still be there a second time, in a chunk that both ropes share. Listing it as added too makes
    // it count as unchanged.
    const removedEdits = new Set(removed.map(({ edit }) => edit));
    return { removed, added: added.concat(other.toArray().filter(({ edit }) => removedEdits.has(edit))) };
  }

  /** The chunk that holds this position, or else the last chunk. `start` is the position of its first item. */
  #chunkAt(position: number): { readonly chunkIndex: number; readonly start: number } {
    const chunks = this.#chunks;
    let [chunkIndex, start] = [0, 0];
    while (chunkIndex < chunks.length - 1 && start + chunks[chunkIndex]!.length <= position)
      start += chunks[chunkIndex++]!.length;
    return { chunkIndex, start };
  }
}

/** Cuts items into chunks of equal length, so that a chunk that overflows leaves room in both halves. */
function splitIntoChunks<Item>(items: readonly Item[]): (readonly Item[])[] {
  const count = Math.ceil(items.length / MAX_CHUNK_LENGTH);
  if (count === 1) return [items];
  const startOf = (chunkIndex: number) => Math.floor((chunkIndex * items.length) / count);
  return Array.from({ length: count }, (_, chunkIndex) => items.slice(startOf(chunkIndex), startOf(chunkIndex + 1)));
}

/** Concatenates chunks. This is many times faster than `flat`. */
export function concatChunks<Item>(chunks: readonly (readonly Item[])[]): Item[] {
  return ([] as Item[]).concat(...chunks);
}

/** Returns both lists without their common prefix and common suffix. Objects are compared by identity. */
export function withoutCommonEnds<Part>(a: readonly Part[], b: readonly Part[]): [Part[], Part[]] {
  const shortest = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shortest && a[head] === b[head]) head++;
  while (head + tail < shortest && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  return [a.slice(head, a.length - tail), b.slice(head, b.length - tail)];
}

/** Both lists without the objects that are in both. */
function withoutSharedObjects<Part>(a: readonly Part[], b: readonly Part[]): [Part[], Part[]] {
  // Most edits leave both ends alone, and skipping the ends is quicker than putting them into sets.
  const [restOfA, restOfB] = withoutCommonEnds(a, b);
  if (restOfA.length === 0 || restOfB.length === 0) return [restOfA, restOfB];
  const [inA, inB] = [new Set(restOfA), new Set(restOfB)];
  return [restOfA.filter((part) => !inB.has(part)), restOfB.filter((part) => !inA.has(part))];
}

function distinct<Item extends Atom>(items: readonly Item[]): Item[] {
  return [...new Map(Array.from(new Set(items), (item) => [atomKey(item), item])).values()];
}
