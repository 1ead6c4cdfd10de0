import { compareAtoms, type Atom } from '../engine.ts';
import { knowsId, type EditId, type Seen } from '../edit.ts';

export type ChildSide = 'lefts' | 'rights';

/**
 * A new element's place in the tree. Without a parent, it's below the root, which only has right
 * children.
 */
export interface TreePosition {
  readonly parent: Atom | null;
  readonly side: ChildSide;
}

/** A letter of a text, or a place in a list. */
export interface Element {
  readonly id: Atom;
  readonly content: string;
  isVisible: boolean;
  /** The present places of the item, if it has ever moved. All its elements share this. */
  item: { places: readonly Element[] } | null;
  /** The left and the right children, both sorted by id. */
  lefts: readonly Element[];
  rights: readonly Element[];
  block: Block;
}

/** Shared by all elements without children on a side, because a text has an element for every letter. */
const NONE: readonly Element[] = [];

/** Elements that follow each other. A search for a position skips whole blocks, so it never reads a whole text. */
interface Block {
  readonly elements: Element[];
  /** How many of them are visible. */
  visible: number;
  /** What the visible ones read as. Null until somebody reads it, and again after each change. */
  reading: Reading | null;
}

/** A stretch of a text, with the id of each letter. */
interface Reading {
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
  private readonly root: Pick<Element, ChildSide> = { lefts: NONE, rights: NONE };
  /** The tree from left to right. Only an empty sequence has an empty block. */
  private readonly blocks: Block[] = [{ elements: [], visible: 0, reading: null }];
  private readonly byEdit = new Map<EditId, readonly Element[]>();

  /** Includes hidden ones. */
  get all(): readonly Element[] {
    return this.blocks.flatMap(({ elements }) => elements);
  }

  get visible(): readonly Element[] {
    return this.slice(0, Infinity);
  }

  /** The visible text, in stretches. Only those that have changed since the last call are read letter by letter. */
  get readings(): readonly Reading[] {
    return this.blocks.map((block) => (block.reading ??= readingOf(block)));
  }

  /** How many elements are visible. */
  get length(): number {
    return this.blocks.reduce((sum, { visible }) => sum + visible, 0);
  }

  /** The visible elements from one position up to another, as in an array. */
  slice(from: number, to: number): Element[] {
    const found: Element[] = [];
    let position = 0;
    for (const { elements, visible } of this.blocks) {
      if (position >= to) break;
      if (visible === 0 || position + visible <= from) {
        position += visible;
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

  insertedBy(editId: EditId): readonly Element[] {
    return this.byEdit.get(editId) ?? [];
  }

  find({ edit, index }: Atom): Element | undefined {
    return this.insertedBy(edit)[index];
  }

  /** Removes the elements from one to another, as far as whoever has seen these edits knew them. */
  remove(first: Element, last: Element, seen: Seen): void {
    const [from, to] = [this.blocks.indexOf(first.block), this.blocks.indexOf(last.block)];
    // Letters come in runs of one edit, so most needn't be looked up.
    let known = { edit: '', isSeen: false };
    for (const block of this.blocks.slice(from, to + 1)) {
      const end = block === last.block ? indexOf(last) + 1 : block.elements.length;
      for (let index = block === first.block ? indexOf(first) : 0; index < end; index++) {
        const element = block.elements[index]!;
        if (element.item !== null) relocate(element, seen);
        else if (element.isVisible) {
          const { edit } = element.id;
          if (edit !== known.edit) known = { edit, isSeen: knowsId(seen, edit) };
          if (known.isSeen) setVisible(element, false);
        }
      }
    }
  }

  /** The place for inserting at a visible position. Past the end means the end. */
  placeAt(position: number): TreePosition {
    const [before] = this.slice(position - 1, position);
    if (!before && position > 0) return this.placeAt(this.length);
    if ((before ?? this.root).rights.length === 0) return { parent: before?.id ?? null, side: 'rights' };
    const { block, index } = this.gapAfter(before);
    const next = block.elements[index] ?? this.blocks[this.blocks.indexOf(block) + 1]!.elements[0]!;
    return { parent: next.id, side: 'lefts' };
  }

  has({ parent, side }: TreePosition): boolean {
    return parent === null ? side === 'rights' : this.find(parent) !== undefined;
  }

  /** Inserts elements at an existing place, each as the right child of the previous one. */
  insert(editId: EditId, { parent, side }: TreePosition, contents: readonly string[]): readonly Element[] {
    const node = parent === null ? undefined : this.find(parent)!;
    const siblings = (node ?? this.root)[side];
    const later = siblings.findIndex(({ id }) => compareAtoms(id, { edit: editId, index: 0 }) > 0);
    const at = later === -1 ? siblings.length : later;
    const { block, index } = this.gapOfChild(node, side, at > 0 ? siblings[at - 1] : undefined);

    const fresh = contents.map((content, index): Element => {
      return { id: { edit: editId, index }, content, isVisible: true, item: null, lefts: NONE, rights: NONE, block };
    });
    for (let i = 1; i < fresh.length; i++) fresh[i - 1]!.rights = [fresh[i]!];
    this.byEdit.set(editId, fresh);
    (node ?? this.root)[side] = siblings.toSpliced(at, 0, fresh[0]!);
    block.elements.splice(index, 0, ...fresh);
    block.visible += fresh.length;
    block.reading = null;
    while (block.elements.length > MAX_BLOCK_LENGTH) this.split(block);
    return fresh;
  }

  /**
   * Where a new child goes in the sequence.
   *
   * @param parent undefined for the root
   * @param sibling the child before it on its side, if there is one
   */
  private gapOfChild(parent: Element | undefined, side: ChildSide, sibling: Element | undefined): Gap {
    if (sibling) return this.gapAfter(outermost(sibling, 'rights'));
    if (!parent || side === 'rights') return this.gapAfter(parent);
    const next = outermost(parent, 'lefts');
    return { block: next.block, index: indexOf(next) };
  }

  /** The gap after an element, or the beginning of the sequence if there's no element. */
  private gapAfter(element: Element | undefined): Gap {
    return element ? { block: element.block, index: indexOf(element) + 1 } : { block: this.blocks[0]!, index: 0 };
  }

  /** Moves the end of a block into a new one. */
  private split(block: Block): void {
    const elements = block.elements.splice(-MAX_BLOCK_LENGTH / 2);
    const next = { elements, visible: elements.filter(({ isVisible }) => isVisible).length, reading: null };
    for (const element of elements) element.block = next;
    block.visible -= next.visible;
    this.blocks.splice(this.blocks.indexOf(block) + 1, 0, next);
  }
}

/** The place before the element with this index, or the end of the block. */
interface Gap {
  readonly block: Block;
  readonly index: number;
}

/** The element's index in its block. */
function indexOf(element: Element): number {
  return element.block.elements.indexOf(element);
}

function setVisible(element: Element, isVisible: boolean): void {
  element.block.visible += Number(isVisible) - Number(element.isVisible);
  element.block.reading = null;
  element.isVisible = isVisible;
}

function readingOf({ elements }: Block): Reading {
  const visible = elements.filter(({ isVisible }) => isVisible);
  return { text: visible.map(({ content }) => content).join(''), ids: visible.map(({ id }) => id) };
}

/** The first or last element of this subtree, in the order of the sequence. */
function outermost(node: Element, side: ChildSide): Element {
  let outer = node;
  for (;;) {
    const next = outer[side].at(side === 'lefts' ? 0 : -1);
    if (next === undefined) return outer;
    outer = next;
  }
}

/**
 * Moves an item to a new place, or drops it (Kleppmann, 2020). If a move were a deletion and an
 * insertion, two people at once would double the item. So each item stores its place, like a
 * register. A change only removes the places that its author had seen, so an item that is moved at
 * the same time stays. Of several places, people see the last.
 */
export function relocate(element: Element, seen: Seen, fresh = NONE): void {
  const item = element.item ?? { places: [element] };
  if (item.places.length === 0 && fresh.length === 0) return;
  const unseen = item.places.filter(({ id }) => !knowsId(seen, id.edit));
  for (const place of [...item.places, ...fresh]) {
    setVisible(place, false);
    place.item = item;
  }
  item.places = [...unseen, ...fresh].sort((a, b) => compareAtoms(a.id, b.id));
  const shown = item.places.at(-1);
  if (shown) setVisible(shown, true);
}
