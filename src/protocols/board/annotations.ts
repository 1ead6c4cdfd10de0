import * as v from 'valibot';
import { integerBetween } from '../../node/wire/bounds.ts';
import {
  actionSchema,
  editIdOf,
  replicaKeyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  parseReplicaKey,
  replicaSchema,
  type Edit,
  type ReplicaKey,
  type VersionVector,
} from '../merge/edit.ts';
import type { AnnotationDetail } from '../../node/trace/state-annotations.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { editionSchema } from './messages.ts';

/**
 * The annotations (events in the trace) with which a node reports its replica of the shared board to observers, such as
 * the teacher's page: each of its own edits (`edit`), and which edits it has (`has`). A node only reports about itself,
 * so no signature is needed.
 */

/**
 * The most edits, typed letters and fields (texts, counters and so on) that an observer accepts from one node for one
 * board, because an observer has to replay all edits. They're far more than anybody writes in a lesson.
 */
export const OBSERVED_NODE_LIMITS = { edits: 3_000, letters: 30_000, fields: 16 };

/** An offer is an annotation with the source of a student's own CRDT. Nodes only send it to the teacher's page. */
export const OFFER_KIND = 'own code';

/** An offer must fit into one event of the trace: 32 KB with its vector clock. A finished file takes about 5 KB. */
export const MAX_OFFER_BYTES = 24_000;

/**
 * An `edit` annotation, whose `madeAt` is on the trace's shared clock, or a `has` annotation, whose `seen` says which
 * edits the node has. `edition` goes up each time the teacher clears the board.
 */
export type BoardAnnotation = { readonly edition: number } & (
  { readonly edit: Edit; readonly madeAt: Milliseconds } | { readonly seen: VersionVector }
);

/** @param agoMs how long ago the edit was made: 0, unless it's repeated for an observer that has just connected */
export function editAnnotationDetail(edition: number, edit: Edit, agoMs: Milliseconds): AnnotationDetail {
  const { author, number, wallClockMs, action, seen } = edit;
  return {
    edit: editIdOf(edit),
    edition,
    incarnation: author.incarnation,
    number,
    wallClockMs,
    agoMs,
    action: JSON.stringify(action),
    seen: versionVectorAsText(seen),
  };
}

export function seenAnnotationDetail(edition: number, seen: VersionVector): AnnotationDetail {
  return { edition, seen: versionVectorAsText(seen) };
}

function versionVectorAsText(seen: VersionVector): string {
  const rows = Array.from(seen, ([key, count]) => {
    const { node, incarnation } = parseReplicaKey(key);
    return [node, incarnation, count];
  });
  return JSON.stringify(rows);
}

const { node, incarnation } = replicaSchema.entries;
const countSchema = integerBetween(1, MAX_EDITS);

const seenSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(v.tuple([node, incarnation, countSchema])),
  v.maxLength(MAX_REPLICAS),
  v.transform(
    (counts) =>
      new Map<ReplicaKey, number>(
        counts.map(([node, incarnation, count]) => [replicaKeyOf({ node, incarnation }), count]),
      ),
  ),
);

const seenAnnotationSchema = v.object({ edition: editionSchema, seen: seenSchema });

const editAnnotationSchema = v.object({
  ...seenAnnotationSchema.entries,
  incarnation,
  number: countSchema,
  wallClockMs: v.pipe(v.number(), v.finite()),
  agoMs: v.pipe(v.number(), v.finite(), v.minValue(0)),
  action: v.pipe(v.string(), v.parseJson(), actionSchema),
});

/** Null for other annotations, and for damaged ones. */
export function readBoardAnnotation({ protocol, kind, detail, node, at }: Annotation): BoardAnnotation | null {
  if (protocol !== 'board') return null;
  if (kind === 'has') {
    const parsed = v.safeParse(seenAnnotationSchema, detail);
    return parsed.success ? parsed.output : null;
  }
  const parsed = kind === 'edit' ? v.safeParse(editAnnotationSchema, detail) : null;
  if (!parsed?.success) return null;
  const { edition, incarnation, number, wallClockMs, agoMs, action, seen } = parsed.output;
  const author = { node, incarnation };
  return {
    edition,
    madeAt: at - agoMs,
    edit: { author, number, wallClockMs, action, seen: seen.set(replicaKeyOf(author), number) },
  };
}
