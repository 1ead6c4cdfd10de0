import * as v from 'valibot';
import { encodeBody } from '../../../node/wire/frame.ts';
import {
  atomSchema,
  compareAtoms,
  MergeEngine,
  readerOf,
  type Atom,
  type Content,
  type EngineOperation,
  type EditOutcome,
} from '../engine.ts';
import { fieldOf, idOf, knowsId, type Edit, type FieldKind, type Seen } from '../edit.ts';
import { joined } from '../rope.ts';
import type { Piece } from '../whole-values.ts';
import { Sequence, relocate } from './sequence.ts';

/** A reference to an atom. Its id isn't checked here, because `perform` only accepts elements that exist. */
const referenceSchema = v.custom<Atom>(
  (value) => isObject(value) && typeof value['edit'] === 'string' && Number.isInteger(value['index']),
);

export const placeSchema = v.object({ parent: v.nullable(atomSchema), side: v.picklist(['lefts', 'rights']) });

/** An edit may say 'the third item'. The operation names the item that was third on its author's board. */
const changeSchema = v.strictObject({
  /** Where a text or a list's item is inserted. */
  place: v.optional(v.object({ ...placeSchema.entries, parent: v.nullable(referenceSchema) })),
  /** The first and last letter to erase, or the item to drop or move. */
  from: v.optional(referenceSchema),
  to: v.optional(referenceSchema),
});
type Change = v.InferOutput<typeof changeSchema>;
const read = readerOf<Change>(changeSchema);

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/**
 * Conflict-free replicated data types (CRDTs): each field has a fitting type, so that concurrent
 * edits all have their effect, and nobody has to choose. A change only removes what its author had
 * seen, so it has the same effect everywhere. README.md has CRDT-1 to CRDT-9.
 */
export class CrdtEngine extends MergeEngine {
  readonly name = 'crdt';
  /** Values, counters and sets, sorted by id. */
  private readonly pieces = new Map<string, readonly Piece[]>();
  /** Texts and lists. */
  private readonly sequences = new Map<string, Sequence>();

  override read(field: string, kind: FieldKind): Content {
    if (kind !== 'text' && kind !== 'list') {
      const atoms = this.pieces.get(field) ?? [];
      return { atoms, contents: atoms.map(({ content }) => content) };
    }
    // Only the items of a list can move, so a letter has one place.
    if (kind === 'text') {
      const readings = this.sequences.get(field)?.readings ?? [];
      return { contents: readings.map(({ text }) => text), atoms: joined(readings.map(({ ids }) => ids)) };
    }
    const visible = this.sequences.get(field)?.visible ?? [];
    const contents = visible.map(({ content }) => content);
    const places = visible.map((element) => (element.item?.places ?? [element]).map(({ id }) => id));
    return { contents, atoms: places.flat(), rivals: places, hidden: places.flatMap((ofItem) => ofItem.slice(0, -1)) };
  }

  override everyPlace(field: string): readonly Atom[] {
    return this.sequences.get(field)?.all.map(({ id }) => id) ?? [];
  }

  override get tombstones(): number {
    return [...this.sequences.values()].reduce((sum, { all, length }) => sum + all.length - length, 0);
  }

  override textLength(field: string): number {
    return this.sequences.get(field)?.length ?? 0;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') return super.applyWithDifference(edit);
    const sequence = this.sequenceOf(fieldOf(action));
    const erased = action.do === 'erase' ? sequence.slice(action.position, action.position + action.count) : [];
    const operation = this.apply(edit);
    const typed = sequence.insertedBy(idOf(edit));
    return { operation, removed: erased.map(({ id }) => id), added: typed.map(({ id }) => id) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const change = this.changeBy(edit);
    if (change === null) return null;
    this.perform(edit, change);
    return encodeBody(change);
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    const change = read(operation);
    return change !== null && this.perform(edit, change);
  }

  /** Turns an edit into a change of the current board. Null if there's nothing to do. */
  private changeBy({ action }: Edit): Change | null {
    const sequence = this.sequenceOf(fieldOf(action));
    switch (action.do) {
      case 'remove':
        return this.read(fieldOf(action), 'set').contents.includes(action.item) ? {} : null;
      case 'type':
      case 'insert':
        return { place: sequence.placeAt(action.position) };
      case 'erase':
      case 'drop': {
        const count = action.do === 'erase' ? action.count : 1;
        const gone = sequence.slice(action.position, action.position + count);
        return gone.length === 0 ? null : { from: gone[0]!.id, to: gone.at(-1)!.id };
      }
      case 'move': {
        const { from, to } = action;
        const [item] = sequence.slice(from, from + 1);
        // The position after the item is removed.
        return item ? { from: item.id, place: sequence.placeAt(to > from ? to + 1 : to) } : null;
      }
      default:
        return {};
    }
  }

  /** Applies a change. Returns false if the change refers to something that its author can't have seen. */
  private perform(edit: Edit, { place, from, to }: Change): boolean {
    const { action, seen } = edit;
    const id = idOf(edit);
    const field = fieldOf(action);
    const known = this.pieces.get(field) ?? [];
    const sequence = this.sequenceOf(field);
    // Another node may or may not have such an edit yet, so the result would depend on the order of arrival.
    if (isUnseen(place?.parent, seen) || isUnseen(from, seen) || isUnseen(to, seen)) return false;
    if (place && !sequence.has(place)) return false;
    const first = from && sequence.find(from);
    const last = to && sequence.find(to);
    switch (action.do) {
      // A multi-value register keeps all concurrent values.
      case 'set':
        return this.keep(
          field,
          known.filter(({ edit }) => !knowsId(seen, edit)),
          { edit: id, index: 0, content: action.value },
        );
      // A counter is the sum of all increments.
      case 'increment':
        return this.keep(field, known, { edit: id, index: 0, content: action.by });
      // An observed-remove set without tombstones: an item is there while it has any additions.
      case 'add':
        return this.keep(field, known, { edit: id, index: 0, content: action.item });
      case 'remove':
        return this.keep(
          field,
          known.filter(({ edit, content }) => content !== action.item || !knowsId(seen, edit)),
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
        relocate(first, seen, sequence.insert(id, place, [first.content]));
        return true;
    }
  }

  private keep(field: string, pieces: readonly Piece[], ...fresh: Piece[]): true {
    this.pieces.set(field, [...pieces, ...fresh].sort(compareAtoms));
    return true;
  }

  private sequenceOf(field: string): Sequence {
    let sequence = this.sequences.get(field);
    if (!sequence) this.sequences.set(field, (sequence = new Sequence()));
    return sequence;
  }
}

function isUnseen(atom: Atom | null | undefined, seen: Seen): boolean {
  return !!atom && !knowsId(seen, atom.edit);
}
