import * as v from 'valibot';
import type { VectorClock } from './clocks/vector-clock.ts';
import type { Incarnation, NodeId } from './vocabulary.ts';
import { integerBetween } from './wire/bounds.ts';
import { nodeIdSchema } from './wire/signaling-messages.ts';

/**
 * An author of edits: one incarnation of a node, from a start to the next crash or reload. Its edits are numbered from
 * 1 and delivered in order, so a count says which of them a node has.
 */
export interface Replica {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

declare const brand: unique symbol;

/** `node/incarnation` */
export type ReplicaKey = string & { readonly [brand]: 'ReplicaKey' };

/** For each replica, how many of its edits have been seen. */
export type VersionVector = VectorClock<ReplicaKey>;

/** The most edits on a board. A class of 30 that edits once a second fills it in an hour. */
export const MAX_EDITS = 100_000;

/** The most incarnations that may edit a board: enough for a class of 30 that has reloaded each tab thirty times. */
export const MAX_REPLICAS = 1_024;

/**
 * A node's incarnations beyond this one can't write, so one node takes at most a tenth of `MAX_REPLICAS`. The limit is
 * on the incarnation's number, and not on how many incarnations have written, because every node must decide alike,
 * whatever the order in which edits reach it.
 */
export const MAX_WRITING_INCARNATION = 100;

export const replicaSchema = v.object({
  node: nodeIdSchema,
  incarnation: integerBetween(1, MAX_WRITING_INCARNATION),
});

export function replicaKeyOf({ node, incarnation }: Replica): ReplicaKey {
  return `${node}/${incarnation}` as ReplicaKey;
}

export function parseReplicaKey(key: ReplicaKey): Replica {
  const [node, incarnation] = key.split('/');
  return { node: node as NodeId, incarnation: Number(incarnation) };
}

/** A version vector as pages show it, with one count for all incarnations of a node. */
export function vectorByNode(seen: VersionVector): { [id: NodeId]: number } {
  const counts: { [id: NodeId]: number } = {};
  for (const [key, count] of seen) {
    const { node } = parseReplicaKey(key);
    counts[node] = (counts[node] ?? 0) + count;
  }
  return counts;
}
