import * as v from 'valibot';
import { encodeBody, decoderOf } from '../../../node/wire/frame.ts';
import {
  atomSchema,
  compareAtoms,
  MergeEngine,
  type Atom,
  type FieldContent,
  type EngineOperation,
  type EditOutcome,
} from '../engine.ts';
import { fieldIdOf, editIdOf, hasSeenId, type Edit, type FieldKind } from '../edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import { concatChunks } from '../rope.ts';
import type { Piece } from '../whole-values.ts';
import { Sequence, moveOrDropItem } from './sequence.ts';

/**
 * A reference to a letter or an item (an `Atom`): the edit that inserted it, and its index in that edit. The id's
 * format isn't checked here, because `applyChange` only accepts elements that exist.
 */
const referenceSchema = v.custom<Atom>(
  (value) => isObject(value) && typeof value['edit'] === 'string' && Number.isInteger(value['index']),
);

/** A position in the Fugue tree of `sequence.ts`: a new child of `parent`, or of the root if that's null. */
export const placeSchema = v.object({ parent: v.nullable(atomSchema), side: v.picklist(['lefts', 'rights']) });

/**
 * A change is this engine's operation: what other replicas get along with an edit. Where an edit says 'the third item',
 * the change names the item that was third on the author's board. Values, counters and sets have empty changes.
 */
const changeSchema = v.strictObject({
  /** Where a text or a list's item is inserted. */
  place: v.optional(v.object({ ...placeSchema.entries, parent: v.nullable(referenceSchema) })),
  /** The first and last letter to erase, or the item to drop or move. */
  from: v.optional(referenceSchema),
  to: v.optional(referenceSchema),
});
type CrdtChange = v.InferOutput<typeof changeSchema>;
const decodeChange = decoderOf<CrdtChange>(changeSchema);

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/**
 * One replica of the shared board, whose fields are our own CRDTs: a multi-value register, a counter, an
 * observed-remove set, and Fugue for texts and lists. Concurrent edits all have their effect. A change only removes
 * what its author had seen, so it has the same effect everywhere.
 */
export class CrdtEngine extends MergeEngine {
  readonly name = 'crdt';
  /** By field id: a register's values, a counter's increments or a set's additions, sorted by their edit's id. */
  readonly #pieces = new Map<string, readonly Piece[]>();
  /** By field id: the texts and lists. */
  readonly #sequences = new Map<string, Sequence>();

  override read(field: string, kind: FieldKind): FieldContent {
    if (kind !== 'text' && kind !== 'list') {
      const atoms = this.#pieces.get(field) ?? [];
      return { atoms, contents: atoms.map(({ content }) => content) };
    }
    // Letters never move, so a text needs none of the handling of moved items below.
    if (kind === 'text') {
      const blockTexts = this.#sequences.get(field)?.blockTexts ?? [];
      return { contents: blockTexts.map(({ text }) => text), atoms: concatChunks(blockTexts.map(({ ids }) => ids)) };
    }
    const visible = this.#sequences.get(field)?.visible ?? [];
    const contents = visible.map(({ content }) => content);
    // Concurrent moves give an item several places in the list. They conflict, and only the last one is displayed.
    const places = visible.map((element) => (element.movedItem?.places ?? [element]).map(({ id }) => id));
    return {
      contents,
      atoms: places.flat(),
      conflictGroups: places,
      hidden: places.flatMap((itemPlaces) => itemPlaces.slice(0, -1)),
    };
  }

  override atomsWithTombstones(field: string): readonly Atom[] {
    return this.#sequences.get(field)?.allElements.map(({ id }) => id) ?? [];
  }

  override get tombstoneCount(): number {
    return [...this.#sequences.values()].reduce((sum, { allElements, length }) => sum + allElements.length - length, 0);
  }

  override textLength(field: string): number {
    return this.#sequences.get(field)?.length ?? 0;
  }

  /** Applies a local edit, and also returns the atoms that it removed and added. */
  override applyWithDifference(edit: Edit): EditOutcome {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') return super.applyWithDifference(edit);
    const sequence = this.#sequenceOf(fieldIdOf(action));
    const erased = action.do === 'erase' ? sequence.slice(action.position, action.position + action.count) : [];
    const operation = this.apply(edit);
    const typed = sequence.insertedBy(editIdOf(edit));
    return { operation, removed: erased.map(({ id }) => id), added: typed.map(({ id }) => id) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const change = this.#changeFor(edit);
    if (change === null) return null;
    this.#applyChange(edit, change);
    return encodeBody(change);
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    const change = decodeChange(operation);
    return change !== null && this.#applyChange(edit, change);
  }

  /** Turns an edit into a change of the current board. Null if there's nothing to do. */
  #changeFor({ action }: Edit): CrdtChange | null {
    const sequence = this.#sequenceOf(fieldIdOf(action));
    switch (action.do) {
      case 'remove':
        return this.read(fieldIdOf(action), 'set').contents.includes(action.item) ? {} : null;
      case 'type':
      case 'insert':
        return { place: sequence.placeAt(action.position) };
      case 'erase':
      case 'drop': {
        const count = action.do === 'erase' ? action.count : 1;
        const removed = sequence.slice(action.position, action.position + count);
        return removed.length === 0 ? null : { from: removed[0]!.id, to: removed.at(-1)!.id };
      }
      case 'move': {
        const { from, to } = action;
        const [item] = sequence.slice(from, from + 1);
        // `to` counts positions without the moved item, but here the item is still in the sequence.
        return item ? { from: item.id, place: sequence.placeAt(to > from ? to + 1 : to) } : null;
      }
      default:
        return {};
    }
  }

  /** Applies a change. Returns false if the change refers to something that its author can't have seen. */
  #applyChange(edit: Edit, { place, from, to }: CrdtChange): boolean {
    const { action, seen } = edit;
    const id = editIdOf(edit);
    const field = fieldIdOf(action);
    const pieces = this.#pieces.get(field) ?? [];
    const sequence = this.#sequenceOf(field);
    // `seen` is the author's version vector. Another node may or may not have an edit beyond it yet, so a reference to
    // one would make the result depend on the order of arrival.
    if (isUnseen(place?.parent, seen) || isUnseen(from, seen) || isUnseen(to, seen)) return false;
    if (place && !sequence.hasPlace(place)) return false;
    const first = from && sequence.find(from);
    const last = to && sequence.find(to);
    switch (action.do) {
      // A multi-value register keeps all concurrent values.
      case 'set':
        return this.#setPieces(
          field,
          pieces.filter(({ edit }) => !hasSeenId(seen, edit)),
          { edit: id, index: 0, content: action.value },
        );
      // A counter is the sum of all increments.
      case 'increment':
        return this.#setPieces(field, pieces, { edit: id, index: 0, content: action.by });
      // An observed-remove set without tombstones: an item is there while it has any additions.
      case 'add':
        return this.#setPieces(field, pieces, { edit: id, index: 0, content: action.item });
      case 'remove':
        return this.#setPieces(
          field,
          pieces.filter(({ edit, content }) => content !== action.item || !hasSeenId(seen, edit)),
        );
      case 'type':
      case 'insert':
        if (!place) return false;
        sequence.insert(id, place, action.do === 'type' ? action.text.split('') : [action.item]);
        return true;
      case 'erase':
      case 'drop':
        if (!first || !last) return false;
        sequence.remove(first, last, seen);
        return true;
      case 'move':
        if (!first || !place) return false;
        moveOrDropItem(first, seen, sequence.insert(id, place, [first.content]));
        return true;
    }
  }

  #setPieces(field: string, pieces: readonly Piece[], ...added: Piece[]): true {
    this.#pieces.set(field, [...pieces, ...added].sort(compareAtoms));
    return true;
  }

  #sequenceOf(field: string): Sequence {
    let sequence = this.#sequences.get(field);
    if (!sequence) this.#sequences.set(field, (sequence = new Sequence()));
    return sequence;
  }
}

function isUnseen(atom: Atom | null | undefined, seen: VersionVector): boolean {
  return !!atom && !hasSeenId(seen, atom.edit);
}
