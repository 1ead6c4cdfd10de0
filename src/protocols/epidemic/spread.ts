import * as v from 'valibot';
import { MAX_SHORT_TEXT_LENGTH } from '../../room/protocol-options.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { isNewer } from './epidemic.ts';

/**
 * Works out how far a rumour has spread, for the teacher's page. Its input is the annotations that `epidemic.ts`
 * records in the trace: a node has suggested a rumour to the teacher (`queued`), has `started` or `heard` one, has
 * pushed it (`told`), or has pulled (`asked`). Rumours are numbered, and `origin` is the node that started one. An
 * edition is a number that the teacher raises to make all nodes forget their rumour.
 */

export interface RumourSpread {
  readonly starter: NodeId;
  readonly text: string;
  readonly startedAt: Milliseconds;
  /** The nodes that have the rumour, in the order in which they got it. */
  readonly informed: readonly InformedNode[];
  /** Sorted by time. `count` is the number of a push's receivers, even those that knew the rumour already. */
  readonly pushes: readonly { readonly at: Milliseconds; readonly count: number }[];
  /** How often nodes have pulled, from the rumour's start until the last node got it. */
  readonly pullCount: number;
}

export interface InformedNode {
  readonly id: NodeId;
  /** When the node got the rumour. */
  readonly at: Milliseconds;
  /** The neighbour that passed the rumour on. Null for the node that started it. */
  readonly from: NodeId | null;
  readonly hops: number;
  readonly wasPulled: boolean;
  /** Whether the node has yet to push the rumour to others. */
  readonly isAboutToPush: boolean;
}

/** Annotations come from other tabs, which may report anything. */
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const text = v.pipe(v.string(), v.maxLength(MAX_SHORT_TEXT_LENGTH));
const startedSchema = v.object({ number: count, text });
const queuedSchema = v.object({ edition: count, text });
const heardSchema = v.object({ from: nodeIdSchema, hops: v.pipe(count, v.maxValue(999)), wasPulled: v.boolean() });
const toldSchema = v.object({ count: v.pipe(count, v.maxValue(MAX_ROOM_CAPACITY)) });

export interface SpreadOptions {
  /** The moment to show. Later annotations are ignored. */
  readonly at: Milliseconds;
  /** The room's current edition. Null stands for that of the latest annotation, for replaying a recording. */
  readonly edition: number | null;
  /** The current incarnation of each node that is present. A node that has restarted has forgotten what it heard. */
  readonly incarnations: ReadonlyMap<NodeId, number>;
}

/** Null if there is no rumour. `annotations` are all that the protocol has recorded, sorted by time. */
export function latestSpread(
  annotations: readonly Annotation[],
  { at, edition, incarnations }: SpreadOptions,
): RumourSpread | null {
  const soFar = annotations.filter((annotation) => annotation.at <= at);
  const wantedEdition = edition ?? soFar.at(-1)?.detail['edition'];
  const ofEdition = soFar.filter(({ detail }) => detail['edition'] === wantedEdition);
  const starts = ofEdition.flatMap((annotation) =>
    annotation.kind === 'started' && v.is(startedSchema, annotation.detail)
      ? [{ annotation, origin: annotation.node, number: annotation.detail.number, text: annotation.detail.text }]
      : [],
  );
  // Two rumours that were started at the same time have the same number. The class ends up with the one that `isNewer`.
  const latestStarts = starts.filter(({ number }) => number === starts.at(-1)!.number);
  if (latestStarts.length === 0) return null;
  const start = latestStarts.reduce((newest, other) => (isNewer(newest, other) ? newest : other));

  const informed = new Map<NodeId, InformedNode>();
  const pushes: RumourSpread['pushes'][number][] = [];
  for (const annotation of ofEdition) {
    const { node: id, kind, detail, at } = annotation;
    if (detail['number'] !== start.number || detail['origin'] !== start.origin) continue;
    if (kind === 'told' && v.is(toldSchema, detail)) pushes.push({ at, count: detail.count });
    if (annotation.incarnation !== incarnations.get(id)) continue;
    const informedNode = informed.get(id);
    if (kind === 'told' && informedNode) informed.set(id, { ...informedNode, isAboutToPush: false });
    else if (annotation === start.annotation)
      informed.set(id, { id, at, from: null, hops: 0, wasPulled: false, isAboutToPush: true });
    else if (kind === 'heard' && !informedNode && v.is(heardSchema, detail))
      informed.set(id, {
        id,
        at,
        from: detail.from,
        hops: detail.hops,
        wasPulled: detail.wasPulled,
        isAboutToPush: true,
      });
  }
  const inOrder = [...informed.values()];
  const endedAt = informed.size === incarnations.size ? (inOrder.at(-1)?.at ?? at) : at;
  const pulls = ofEdition.filter(
    (annotation) => annotation.kind === 'asked' && annotation.at >= start.annotation.at && annotation.at <= endedAt,
  );
  return {
    starter: start.origin,
    text: start.text,
    startedAt: start.annotation.at,
    informed: inOrder,
    pushes,
    pullCount: pulls.length,
  };
}

/** A rumour that waits for the teacher to pick it. */
export interface QueuedRumour {
  readonly author: NodeId;
  readonly text: string;
  readonly edition: number;
}

/**
 * The rumours that wait, the oldest first. A node has at most one, which keeps its position if the text changes.
 *
 * @param annotations all that the protocol has recorded, sorted by time
 */
export function queuedRumours(
  annotations: readonly Annotation[],
  incarnations: SpreadOptions['incarnations'],
): QueuedRumour[] {
  const queue = new Map<NodeId, QueuedRumour>();
  for (const { node: author, incarnation, kind, detail } of annotations) {
    if (incarnation !== incarnations.get(author)) continue;
    if (kind === 'started') queue.delete(author);
    if (kind === 'queued' && v.is(queuedSchema, detail))
      queue.set(author, { author, text: detail.text, edition: detail.edition });
  }
  return [...queue.values()];
}
