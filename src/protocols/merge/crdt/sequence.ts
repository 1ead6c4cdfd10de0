import { compareAtoms, type Atom } from '../engine.ts';
import { hasSeenId, type EditId } from '../edit.ts';
import type { VersionVector } from '../../../node/replica.ts';

/**
 * The sequence CRDT of texts and lists: Fugue, with Kleppmann's move operation for list items. An element's id is an
 * `Atom`: the edit that inserted it, and its index among that edit's elements.
 */

export type ChildSide = 'lefts' | 'rights';

/** A new element's place in the tree. Without a parent, it's below the root, which only has right children. */
export interface TreePosition {
  readonly parent: Atom | null;
  readonly side: ChildSide;
}

/** A letter of a text, or one place of a list item. Moving an item inserts another element for it. */
export interface SequenceElement {
  readonly id: Atom;
  readonly content: string;
  isVisible: boolean;
  /** Null unless the item has ever moved. All of its elements then share this list of its present places. */
  movedItem: { places: readonly SequenceElement[] } | null;
  /** The left and the right children, both sorted by id. */
  lefts: readonly SequenceElement[];
  rights: readonly SequenceElement[];
  block: Block;
}

/** Shared by all elements without children on a side, because a text has an element for every letter. */
const NO_ELEMENTS: readonly SequenceElement[] = [];

/** Elements that follow each other. A search for a position skips whole blocks, so it never reads a whole text. */
interface Block {
  readonly elements: SequenceElement[];
  visibleCount: number;
  /** Caches the visible elements as text. Null until somebody reads it, and again after each change. */
  cachedText: BlockText | null;
}

/** The visible text of one block, with the id of each letter. */
interface BlockText {
  readonly text: string;
  readonly ids: readonly Atom[];
}

/**
 * An edit scans the list of blocks, and then one block. With this length, both scans take about equally long in a text
 * of ten pages.
 */
const MAX_BLOCK_LENGTH = 128;

/**
 * Fugue (Weidner and Kleppmann, 2023): the elements are nodes of a tree, and the sequence is the
 * tree read from left to right: left children, the element, right children. To insert after an
 * element, make the new one its right child. If it has one already, make it a left child of the
 * next element. Children on the same side are sorted by id.
 *
 * So a word typed in one go, forward or backward, is a chain below its first letter. Anything typed
 * there at the same time comes before or after all of it, but never inside.
 *
 * Elements never leave the tree, because others may depend on them. Erased ones are hidden. Changes
 * must come in causal order, each once.
 */
export class Sequence {
  readonly #root: Pick<SequenceElement, ChildSide> = { lefts: NO_ELEMENTS, rights: NO_ELEMENTS };
  /** The tree from left to right. Only an empty sequence has an empty block. */
  readonly #blocks: Block[] = [{ elements: [], visibleCount: 0, cachedText: null }];
  readonly #elementsByEdit = new Map<EditId, readonly SequenceElement[]>();

  /** All elements in order, including the hidden ones (tombstones). */
  get allElements(): readonly SequenceElement[] {
    return this.#blocks.flatMap(({ elements }) => elements);
  }

  get visible(): readonly SequenceElement[] {
    return this.slice(0, Infinity);
  }

  /** The visible text, block by block. Only blocks that have changed since the last call are read letter by letter. */
  get blockTexts(): readonly BlockText[] {
    return this.#blocks.map((block) => (block.cachedText ??= blockTextOf(block)));
  }

  /** How many elements are visible. */
  get length(): number {
    return this.#blocks.reduce((sum, { visibleCount }) => sum + visibleCount, 0);
  }

  /** The visible elements from one position up to another, as in an array. */
  slice(from: number, to: number): SequenceElement[] {
    const found: SequenceElement[] = [];
    let position = 0;
    for (const { elements, visibleCount } of this.#blocks) {
      if (position >= to) break;
      if (visibleCount === 0 || position + visibleCount <= from) {
        position += visibleCount;
        continue;
      }
      for (const element of elements) {
        if (!element.isVisible) continue;
        if (position >= to) return found;
        if (position >= from) found.push(element);
        position += 1;
      }
    }
    return found;
  }

  insertedBy(editId: EditId): readonly SequenceElement[] {
    return this.#elementsByEdit.get(editId) ?? [];
  }

  find({ edit, index }: Atom): SequenceElement | undefined {
    return this.insertedBy(edit)[index];
  }

  /** Hides the elements from `first` to `last`, but only those of edits that the removal's author had `seen`. */
  remove(first: SequenceElement, last: SequenceElement, seen: VersionVector): void {
    const [from, to] = [this.#blocks.indexOf(first.block), this.#blocks.indexOf(last.block)];
    // Consecutive letters are mostly from one edit, so the latest lookup in `seen` is remembered.
    let lastLookup = { edit: '', isSeen: false };
    for (const block of this.#blocks.slice(from, to + 1)) {
      const end = block === last.block ? indexInBlock(last) + 1 : block.elements.length;
      for (let index = block === first.block ? indexInBlock(first) : 0; index < end; index++) {
        const element = block.elements[index]!;
        if (element.movedItem !== null) moveOrDropItem(element, seen);
        else if (element.isVisible) {
          const { edit } = element.id;
          if (edit !== lastLookup.edit) lastLookup = { edit, isSeen: hasSeenId(seen, edit) };
          if (lastLookup.isSeen) setVisible(element, false);
        }
      }
    }
  }

  /** The place for inserting at a visible position. Past the end means the end. */
  placeAt(position: number): TreePosition {
    const [before] = this.slice(position - 1, position);
    if (!before && position > 0) return this.placeAt(this.length);
    if ((before ?? this.#root).rights.length === 0) return { parent: before?.id ?? null, side: 'rights' };
    const { block, index } = this.#gapAfter(before);
    const next = block.elements[index] ?? this.#blocks[this.#blocks.indexOf(block) + 1]!.elements[0]!;
    return { parent: next.id, side: 'lefts' };
  }

  hasPlace({ parent, side }: TreePosition): boolean {
    return parent === null ? side === 'rights' : this.find(parent) !== undefined;
  }

  /** Inserts elements at an existing place, each as the right child of the previous one. */
  insert(editId: EditId, { parent, side }: TreePosition, contents: readonly string[]): readonly SequenceElement[] {
    const parentElement = parent === null ? undefined : this.find(parent)!;
    const siblings = (parentElement ?? this.#root)[side];
    const laterIndex = siblings.findIndex(({ id }) => compareAtoms(id, { edit: editId, index: 0 }) > 0);
    const siblingIndex = laterIndex === -1 ? siblings.length : laterIndex;
    const { block, index } = this.#gapOfChild(
      parentElement,
      side,
      siblingIndex > 0 ? siblings[siblingIndex - 1] : undefined,
    );

    const inserted = contents.map((content, index): SequenceElement => {
      return {
        id: { edit: editId, index },
        content,
        isVisible: true,
        movedItem: null,
        lefts: NO_ELEMENTS,
        rights: NO_ELEMENTS,
        block,
      };
    });
    for (let i = 1; i < inserted.length; i++) inserted[i - 1]!.rights = [inserted[i]!];
    this.#elementsByEdit.set(editId, inserted);
    (parentElement ?? this.#root)[side] = siblings.toSpliced(siblingIndex, 0, inserted[0]!);
    block.elements.splice(index, 0, ...inserted);
    block.visibleCount += inserted.length;
    block.cachedText = null;
    while (block.elements.length > MAX_BLOCK_LENGTH) this.#split(block);
    return inserted;
  }

  /**
   * Where a new child goes in the sequence.
   *
   * @param parent undefined for the root
   * @param sibling the child before it on its side, if there is one
   */
  #gapOfChild(parent: SequenceElement | undefined, side: ChildSide, sibling: SequenceElement | undefined): Gap {
    if (sibling) return this.#gapAfter(outermost(sibling, 'rights'));
    if (!parent || side === 'rights') return this.#gapAfter(parent);
    const next = outermost(parent, 'lefts');
    return { block: next.block, index: indexInBlock(next) };
  }

  /** The gap after an element, or the beginning of the sequence if there's no element. */
  #gapAfter(element: SequenceElement | undefined): Gap {
    return element ? { block: element.block, index: indexInBlock(element) + 1 } : { block: this.#blocks[0]!, index: 0 };
  }

  /** Moves the end of a block into a new one. */
  #split(block: Block): void {
    const elements = block.elements.splice(-MAX_BLOCK_LENGTH / 2);
    const next = { elements, visibleCount: elements.filter(({ isVisible }) => isVisible).length, cachedText: null };
    for (const element of elements) element.block = next;
    block.visibleCount -= next.visibleCount;
    this.#blocks.splice(this.#blocks.indexOf(block) + 1, 0, next);
  }
}

/** A point between two elements: before the block's element with this index, or at the end of the block. */
interface Gap {
  readonly block: Block;
  readonly index: number;
}

function indexInBlock(element: SequenceElement): number {
  return element.block.elements.indexOf(element);
}

function setVisible(element: SequenceElement, isVisible: boolean): void {
  element.block.visibleCount += Number(isVisible) - Number(element.isVisible);
  element.block.cachedText = null;
  element.isVisible = isVisible;
}

function blockTextOf({ elements }: Block): BlockText {
  const visible = elements.filter(({ isVisible }) => isVisible);
  return { text: visible.map(({ content }) => content).join(''), ids: visible.map(({ id }) => id) };
}

/** The first or last element of this subtree, in the order of the sequence. */
function outermost(node: SequenceElement, side: ChildSide): SequenceElement {
  let outer = node;
  for (;;) {
    const next = outer[side].at(side === 'lefts' ? 0 : -1);
    if (next === undefined) return outer;
    outer = next;
  }
}

/**
 * Moves an item to a new place, or drops it (Kleppmann, 2020). If a move were a deletion and an insertion, two
 * concurrent moves would double the item. So each item stores its place, like a register. A change only removes the
 * places that its author had seen, so a concurrently moved item stays. Of several places, the highest id is shown.
 *
 * @param newPlaces the element that a move has inserted, or none to drop the item
 */
export function moveOrDropItem(element: SequenceElement, seen: VersionVector, newPlaces = NO_ELEMENTS): void {
  const item = element.movedItem ?? { places: [element] };
  if (item.places.length === 0 && newPlaces.length === 0) return;
  const unseen = item.places.filter(({ id }) => !hasSeenId(seen, id.edit));
  for (const place of [...item.places, ...newPlaces]) {
    setVisible(place, false);
    place.movedItem = item;
  }
  item.places = [...unseen, ...newPlaces].sort((a, b) => compareAtoms(a.id, b.id));
  const visiblePlace = item.places.at(-1);
  if (visiblePlace) setVisible(visiblePlace, true);
}
