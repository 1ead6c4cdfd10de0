import * as v from 'valibot';
import { compareHybrid, type HybridTime, hybridTimeOf, MAX_LOGICAL, MAX_PHYSICAL } from '../../node/clocks/hybrid.ts';
import { MAX_REPLICAS } from '../../node/replica.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { arrayUpTo, integerBetween } from '../../node/wire/bounds.ts';
import { decoderOf, encodeBody } from '../../node/wire/frame.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import { batchesSchema, causalEditSchema, digestSchema, editionSchema, headsSchema } from '../gossip/messages.ts';
import { actionSchema } from '../merge/edit.ts';
import { effectSchema } from '../merge/effect.ts';
import { BOARD_ENGINES } from '../merge/engine.ts';
import { escaped, mapStrings, unescaped } from '../merge/escaping.ts';

/** The form in which an edit of the shared board is sent and stored, and in which the teacher's page fetches edits. */

export const editSchema = v.object({
  ...causalEditSchema.entries,
  wallClockMs: v.pipe(
    v.number(),
    v.check((number: number) => Number.isFinite(number)),
  ),
  action: actionSchema,
  /**
   * What the edit did in each merge engine that its author runs, such as last write wins or a CRDT. `wasVisible` says
   * whether its author's board showed it, and `removedSpans` which letters or items it removed.
   */
  effects: arrayUpTo(effectSchema, BOARD_ENGINES.length),
  /** What its author is called. Only the author's first edit has it, and the first after a change of name. */
  name: v.exactOptional(nameSchema),
  /**
   * What its author's hybrid logical clock read, unless that's just the wall clock's time. It's needed to merge the
   * edits again later, by last write wins with hybrid clocks.
   */
  hybrid: v.exactOptional(
    v.object({ physical: integerBetween(0, MAX_PHYSICAL), logical: integerBetween(0, MAX_LOGICAL) }),
  ),
});
export type WireEdit = v.InferOutput<typeof editSchema>;

/**
 * An edit is encoded as lists, because the names of its fields would be half of its bytes. The action's strings are
 * escaped, because UTF-8 can't carry some of them, such as half an emoji.
 */
export function encodeEdit({
  node,
  incarnation,
  number,
  causes,
  wallClockMs,
  action,
  effects,
  ...optionalFields
}: WireEdit): Uint8Array {
  return encodeBody([
    node,
    incarnation,
    number,
    causes.map((seen) => [seen.node, seen.incarnation, seen.count]),
    wallClockMs,
    mapStrings(action, escaped),
    effects.map(({ engine, operation, wasVisible, removedSpans }) => [engine, operation, wasVisible, removedSpans]),
    optionalFields,
  ]);
}

const anything = v.unknown();
const rows = (limit: number) => arrayUpTo(v.array(anything), limit);

/** Turns the lists of `encodeEdit` back into an object, without checking the values. `editSchema` does that. */
const editFromListsSchema = v.pipe(
  v.tuple([
    anything,
    anything,
    anything,
    rows(MAX_REPLICAS),
    anything,
    v.looseObject({}),
    rows(BOARD_ENGINES.length),
    v.looseObject({}),
  ]),
  v.transform(([node, incarnation, number, causes, wallClockMs, action, effects, optionalFields]): unknown => ({
    ...optionalFields,
    node,
    incarnation,
    number,
    causes: causes.map(([node, incarnation, count]) => ({ node, incarnation, count })),
    wallClockMs,
    action: mapStrings(action, unescaped),
    effects: effects.map(([engine, operation, wasVisible, removedSpans]) => ({
      engine,
      operation,
      wasVisible,
      removedSpans,
    })),
  })),
);

export const decodeEdit = decoderOf(v.pipe(editFromListsSchema, editSchema));

/** A part of a board's log: evidence of forks, and batches in causal order. Recordings hold these. */
export const logPartSchema = v.object({ edition: editionSchema, heads: headsSchema, batches: batchesSchema });
export type LogPart = Omit<v.InferOutput<typeof logPartSchema>, 'edition'>;
export const decodeLogPart = decoderOf(logPartSchema);

/** Between the teacher's page and a node, each way: the sender's digest, with what the other lacks (`reader.ts`). */
export const observerSyncSchema = v.object({ ...logPartSchema.entries, ...digestSchema.entries });
export type ObserverSync = v.InferOutput<typeof observerSyncSchema>;
export const decodeObserverSync = decoderOf(observerSyncSchema);

/** An edit's `hybrid` field for this reading of the hybrid clock. It's left out if the wall clock reads the same. */
export function hybridFieldOf(hybrid: HybridTime, wallClockMs: Milliseconds): Pick<WireEdit, 'hybrid'> {
  return compareHybrid(hybrid, hybridTimeOf(wallClockMs)) === 0 ? {} : { hybrid };
}
