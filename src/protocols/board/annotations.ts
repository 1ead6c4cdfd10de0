import * as v from 'valibot';
import { integerBetween } from '../../node/wire/bounds.ts';
import { editIdOf, type Edit } from '../merge/edit.ts';
import {
  replicaKeyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  parseReplicaKey,
  replicaSchema,
  type Replica,
  type ReplicaKey,
  type VersionVector,
} from '../../node/replica.ts';
import type { Detail } from '../../node/runtime/host.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { editionSchema } from '../gossip/messages.ts';

/**
 * The annotations (events in the trace) with which a node reports its replica of the shared board to observers, such as
 * the teacher's page: when it makes an edit (`edit`), and which edits it has (`has`). They don't carry the edits, which
 * an observer fetches with their signatures (`reader.ts`).
 */

/**
 * The most edits, typed letters, bytes and fields (texts, counters and so on) of one node that an observer shows on one
 * board, because it has to replay them all. They're far more than anybody writes in a lesson.
 */
export const OBSERVED_NODE_LIMITS = { edits: 3_000, letters: 30_000, bytes: 4_000_000, fields: 16 };

/** An offer is an annotation with the source of a student's own CRDT. Nodes only send it to the teacher's page. */
export const OFFER_KIND = 'own code';

/** An offer must fit into one event of the trace: 32 KB with its vector clock. A finished file takes about 5 KB. */
export const MAX_OFFER_BYTES = 24_000;

/** An `edit` annotation or a `has` annotation. `edition` goes up each time the teacher clears the board. */
export type BoardAnnotation = { readonly edition: number } & (
  | { readonly edit: Pick<Edit, 'author' | 'number'> }
  | { readonly seen: VersionVector; readonly isPartial: boolean; readonly forkCount: number }
);

/** `edit`, `do` and `key` are only for people who read the trace. */
export function editAnnotationDetail(edition: number, edit: Edit): Detail {
  return { edit: editIdOf(edit), do: edit.action.do, key: edit.action.key, edition, number: edit.number };
}

/** @param forkCount how many authors' edits the node has dropped, because they forked */
export function seenAnnotationDetail(edition: number, seen: VersionVector, forkCount: number): Detail {
  return { edition, seen: versionVectorAsText(seen), forkCount };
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

const seenAnnotationSchema = v.object({
  edition: editionSchema,
  seen: seenSchema,
  /** Whether it only lists what has changed since the one before. */
  isPartial: v.optional(v.boolean(), false),
  forkCount: integerBetween(0, MAX_REPLICAS),
});

const editAnnotationSchema = v.object({ edition: editionSchema, incarnation, number: countSchema });

/** A node has got a batch of one author's edits, which it didn't have before. Only the live class records that. */
export interface Arrival extends Replica {
  readonly edition: number;
  readonly first: number;
  readonly last: number;
  /** The neighbour that has sent it. */
  readonly from: NodeId;
  /** It came by anti-entropy, and wasn't pushed. */
  readonly isRepair: boolean;
}

export const ARRIVAL_KIND = 'got';

const arrivalSchema = v.object({
  edition: editionSchema,
  node,
  incarnation,
  first: countSchema,
  last: countSchema,
  from: node,
  isRepair: v.boolean(),
});

/** Null for other annotations, and for damaged ones. */
export function readArrival({ protocol, kind, detail }: Annotation): Arrival | null {
  if (protocol !== 'board' || kind !== ARRIVAL_KIND) return null;
  const { success, output } = v.safeParse(arrivalSchema, detail);
  return success ? output : null;
}

export const isBoardReport = ({ protocol, kind }: Annotation): boolean =>
  protocol === 'board' && (kind === 'has' || kind === 'edit');

/** Null for other annotations, and for damaged ones. */
export function readBoardAnnotation(event: Annotation): BoardAnnotation | null {
  if (!isBoardReport(event)) return null;
  const { kind, detail, node, incarnation } = event;
  if (kind === 'has') {
    const parsed = v.safeParse(seenAnnotationSchema, detail);
    return parsed.success ? parsed.output : null;
  }
  const { success, output } = v.safeParse(editAnnotationSchema, { ...detail, incarnation });
  return success ? { edition: output.edition, edit: { author: { node, incarnation }, number: output.number } } : null;
}
