import * as v from 'valibot';
import {
  actionSchema,
  idOf,
  integer,
  keyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  replicaOf,
  replicaSchema,
  type Edit,
  type ReplicaKey,
  type Seen,
} from '../merge/edit.ts';
import type { NoteDetail } from '../../node/trace/state-notes.ts';
import type { NoteEvent } from '../../node/trace/trace-index.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { editionSchema } from './messages.ts';

/**
 * The events with which a node reports its board to observers: each of its own edits (`edit`), which edits it has
 * (`has`), and the CRDT that its student offers (`own code`). A node only reports about itself, so no signature is needed.
 */

/** What one node can make an observer replay, on one board. Far more than anybody writes in a lesson. */
export const NODE_LIMITS = { edits: 3_000, letters: 30_000, fields: 16 };

/** The kind of note with a student's code. Only the teacher's page gets such notes, and it gets them whole. */
export const OFFER_NOTE = 'own code';

/** With its vector clock, an offer has to fit into one event of 32 KB. All four types take about 5 KB. */
export const MAX_OFFER_BYTES = 24_000;

export type BoardNote = { readonly edition: number } & (
  { readonly edit: Edit; readonly madeAt: Milliseconds } | { readonly seen: Seen }
);

/** @param agoMs 0, unless it repeats an old edit for a page that has just begun to watch */
export function editDetail(edition: number, edit: Edit, agoMs: Milliseconds): NoteDetail {
  const { author, number, wall, action, seen } = edit;
  return {
    edit: idOf(edit),
    edition,
    incarnation: author.incarnation,
    number,
    wall,
    agoMs,
    action: JSON.stringify(action),
    seen: seenText(seen),
  };
}

export function hasDetail(edition: number, seen: Seen): NoteDetail {
  return { edition, seen: seenText(seen) };
}

function seenText(seen: Seen): string {
  const rows = Array.from(seen, ([key, count]) => {
    const { node, incarnation } = replicaOf(key);
    return [node, incarnation, count];
  });
  return JSON.stringify(rows);
}

const { node, incarnation } = replicaSchema.entries;
const count = integer(1, MAX_EDITS);

const seenSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(v.tuple([node, incarnation, count])),
  v.maxLength(MAX_REPLICAS),
  v.transform(
    (counts) =>
      new Map<ReplicaKey, number>(counts.map(([node, incarnation, count]) => [keyOf({ node, incarnation }), count])),
  ),
);

const hasSchema = v.object({ edition: editionSchema, seen: seenSchema });

const editSchema = v.object({
  ...hasSchema.entries,
  incarnation,
  number: count,
  wall: v.pipe(v.number(), v.finite()),
  agoMs: v.pipe(v.number(), v.finite(), v.minValue(0)),
  action: v.pipe(v.string(), v.parseJson(), actionSchema),
});

/** Null for other notes, and for damaged ones. */
export function readBoardNote({ protocol, kind, detail, node, at }: NoteEvent): BoardNote | null {
  if (protocol !== 'board') return null;
  if (kind === 'has') {
    const has = v.safeParse(hasSchema, detail);
    return has.success ? has.output : null;
  }
  const parsed = kind === 'edit' ? v.safeParse(editSchema, detail) : null;
  if (!parsed?.success) return null;
  const { edition, incarnation, number, wall, agoMs, action, seen } = parsed.output;
  const author = { node, incarnation };
  return {
    edition,
    madeAt: at - agoMs,
    edit: { author, number, wall, action, seen: seen.set(keyOf(author), number) },
  };
}
