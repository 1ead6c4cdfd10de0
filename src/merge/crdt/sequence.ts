import { compareAtoms, type Atom } from '../engine.ts';
import { knowsId, type IntentId, type Seen } from '../intent.ts';

export type Side = 'lefts' | 'rights';

/**
 * A new element's place in the tree. Without a parent, it's below the root, which only has right
 * children.
 */
export interface Place {
  readonly parent: Atom | null;
  readonly side: Side;
}

/** A letter of a text, or a place in a list. */
export interface Element {
  readonly id: Atom;
  readonly content: string;
  isVisible: boolean;
  /** The present places of the item, if it has ever moved. All its elements share this. */
  item: { places: readonly Element[] } | null;
  /** Both sorted by id. */
  readonly lefts: Element[];
  readonly rights: Element[];
}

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
  private readonly root: Pick<Element, Side> = { lefts: [], rights: [] };
  /** The tree from left to right. */
  private readonly elements: Element[] = [];
  private readonly byIntent = new Map<IntentId, readonly Element[]>();

  /** Includes hidden ones. */
  get all(): readonly Element[] {
    return this.elements;
  }

  get visible(): readonly Element[] {
    return this.elements.filter(({ isVisible }) => isVisible);
  }

  find({ intent, index }: Atom): Element | undefined {
    return this.byIntent.get(intent)?.[index];
  }

  /** Includes hidden ones. */
  between(first: Element, last: Element): readonly Element[] {
    if (first === last) return [first];
    return this.elements.slice(this.elements.indexOf(first), this.elements.indexOf(last) + 1);
  }

  /** The place for inserting at a visible position. Past the end means the end. */
  placeAt(position: number): Place {
    const before = this.visible.slice(0, position).at(-1);
    if ((before ?? this.root).rights.length === 0) return { parent: before?.id ?? null, side: 'rights' };
    const next = this.elements[before === undefined ? 0 : this.elements.indexOf(before) + 1]!;
    return { parent: next.id, side: 'lefts' };
  }

  has({ parent, side }: Place): boolean {
    return parent === null ? side === 'rights' : this.find(parent) !== undefined;
  }

  /** Inserts elements at an existing place, each as the right child of the previous one. */
  insert(intent: IntentId, { parent, side }: Place, contents: readonly string[]): readonly Element[] {
    const node = parent === null ? this.root : this.find(parent)!;
    const fresh = contents.map((content, index): Element => {
      return { id: { intent, index }, content, isVisible: true, item: null, lefts: [], rights: [] };
    });
    for (const [i, element] of fresh.slice(1).entries()) fresh[i]!.rights.push(element);
    this.byIntent.set(intent, fresh);

    const siblings = node[side];
    const later = siblings.findIndex(({ id }) => compareAtoms(id, fresh[0]!.id) > 0);
    const at = later === -1 ? siblings.length : later;
    this.elements.splice(this.indexOfChild(node, side, at), 0, ...fresh);
    siblings.splice(at, 0, fresh[0]!);
    return fresh;
  }

  /** The index in the sequence for a new child, the `at`th on its side. */
  private indexOfChild(parent: Pick<Element, Side>, side: Side, at: number): number {
    // The root isn't in the list, so its index is -1, and the first place after it is 0.
    const indexOf = (element: object) => this.elements.indexOf(element as Element);
    if (at > 0) return indexOf(outermost(parent[side][at - 1]!, 'rights')) + 1;
    return side === 'rights' ? indexOf(parent) + 1 : indexOf(outermost(parent, 'lefts'));
  }
}

/** The first or last element of this subtree, in the order of the sequence. */
function outermost(node: Pick<Element, Side>, side: Side): object {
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
export function settle(element: Element, seen: Seen, fresh: readonly Element[] = []): void {
  const item = element.item ?? { places: [element] };
  const unseen = item.places.filter(({ id }) => !knowsId(seen, id.intent));
  for (const place of [...item.places, ...fresh]) {
    place.isVisible = false;
    place.item = item;
  }
  item.places = [...unseen, ...fresh].sort((a, b) => compareAtoms(a.id, b.id));
  const shown = item.places.at(-1);
  if (shown) shown.isVisible = true;
}
