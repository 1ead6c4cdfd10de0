import * as v from 'valibot';
import { makeNodeId, NODE_ID_LENGTH, type Milliseconds, type NodeId } from '../../../node/vocabulary.ts';
import { compare, type CompareOptions, type Comparison } from './comparison.ts';
import { CrdtEngine } from '../crdt/crdt-engine.ts';
import type { EngineFactory } from '../engines.ts';
import { checkedAction, EditRefused, type BoardAction, type Edit } from '../edit.ts';
import { replicaKeyOf, type ReplicaKey } from '../../../node/replica.ts';
import { replay, type MergeResult } from './replay.ts';

/**
 * For the playground, a page on which students try out merges: makes up a network split, and plays its edits of a
 * document (the board) through several merge engines, such as last write wins and Yjs, to compare them.
 */

/** The simplest network split: all writers start from one board, each edits a copy alone, and the copies merge. */
export interface MergeCase {
  /** The edits that make the board which all writers start from. */
  readonly before: readonly BoardAction[];
  /** Each writer's edits during the split. They write one after the other, so the last one's edits are the latest. */
  readonly apart: { readonly [writer: string]: readonly BoardAction[] };
  /** The name of the writer whose clock is `SLOW_CLOCK_LAG_MS` behind. */
  readonly slow?: string;
}

/** Pages have a colour for each of five writers. */
export const MAX_WRITERS = 5;

/** The most edits of all writers together. A page replays this many through every engine in about a second. */
export const MAX_CASE_EDITS = 500;

/**
 * How far the slow writer's clock is behind. That's longer than all edits of a case take, so its writes lose under wall
 * clocks. But it's within `MAX_AHEAD_MS`, the most that a hybrid logical clock catches up.
 */
export const SLOW_CLOCK_LAG_MS: Milliseconds = 30_000;

const MAX_WRITER_LENGTH = 24;

/** Any time will do, as long as the same case always gives the same boards. */
const START_WALL_CLOCK_MS: Milliseconds = 1_800_000_000_000;
const EDIT_INTERVAL_MS: Milliseconds = 10;

const shapeSchema = v.strictObject({
  before: v.optional(v.array(v.unknown()), []),
  apart: v.record(v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_WRITER_LENGTH)), v.array(v.unknown())),
  slow: v.exactOptional(v.string()),
});

/** Throws an `EditRefused` that says what is wrong. Its messages call a case a scene, as the page does. */
export function checkedCase(input: unknown): MergeCase {
  const shape = v.safeParse(shapeSchema, input);
  if (!shape.success)
    throw new EditRefused(
      `A scene looks like { before: [edit, …], apart: { Dove: [edit, …], Swift: [edit, …] } }, with names of up to ${MAX_WRITER_LENGTH} characters.`,
    );
  const { before, apart, slow } = shape.output;
  const writers = Object.entries(apart);
  if (writers.length === 0 || writers.length > MAX_WRITERS)
    throw new EditRefused(`A scene has 1 to ${MAX_WRITERS} writers, and this one has ${writers.length}.`);
  const count = before.length + writers.reduce((sum, [, edits]) => sum + edits.length, 0);
  if (count > MAX_CASE_EDITS)
    throw new EditRefused(`A scene has at most ${MAX_CASE_EDITS} edits, and this one has ${count}. Leave some out.`);
  if (slow !== undefined && !Object.hasOwn(apart, slow))
    throw new EditRefused('The slow clock must belong to one of the writers.');
  return {
    before: before.map(checkedAction),
    apart: Object.fromEntries(writers.map(([writer, edits]) => [writer, edits.map(checkedAction)])),
    ...(slow === undefined ? {} : { slow }),
  };
}

/** The node id of the writer with this index, from 0. Later writers have higher ids. */
export function writerId(index: number): NodeId {
  return makeNodeId(new Uint8Array(NODE_ID_LENGTH).fill(index + 1));
}

/** The made-up author of the edits from before the split. Its id is lower than every writer's. */
export const INITIAL_AUTHOR: NodeId = writerId(-1);

/** Turns a case's actions into edits, in causal order. */
export function editsOfCase({ before, apart, slow }: MergeCase): Edit[] {
  const edits: Edit[] = [];
  const write = (
    node: NodeId,
    actions: readonly BoardAction[],
    seenBefore: [ReplicaKey, number][],
    behindMs: Milliseconds,
  ) => {
    const author = { node, incarnation: 1 };
    for (const [index, action] of actions.entries()) {
      const versionVector = new Map([...seenBefore, [replicaKeyOf(author), index + 1]]);
      edits.push({
        author,
        number: index + 1,
        seen: versionVector,
        wallClockMs: START_WALL_CLOCK_MS + edits.length * EDIT_INTERVAL_MS - behindMs,
        action,
      });
    }
  };
  write(INITIAL_AUTHOR, before, /* seenBefore */ [], /* behindMs */ 0);
  const seenBeforeSplit = [...(edits.at(-1)?.seen ?? [])];
  for (const [index, [writer, actions]] of Object.entries(apart).entries())
    write(writerId(index), actions, seenBeforeSplit, writer === slow ? SLOW_CLOCK_LAG_MS : 0);
  return edits;
}

/** Plays all edits of a case through the engines, and lets `inspect` see the results before their memory is freed. */
export function playCase<Result>(
  mergeCase: MergeCase,
  engines: readonly EngineFactory[],
  inspect: (results: readonly MergeResult[], compareResults: (options?: CompareOptions) => Comparison) => Result,
): Result {
  const edits = editsOfCase(mergeCase);
  // Our CRDT remembers the order of all letters and items, so the comparison can put lost ones back in place.
  const referenceEngine = replay(() => new CrdtEngine(), edits).read().engine;
  const replays = engines.map((factory) => replay(factory, edits));
  try {
    const results = replays.map((engineReplay) => engineReplay.read());
    return inspect(results, (options) => compare(results, referenceEngine, options));
  } finally {
    for (const engineReplay of replays) engineReplay.dispose();
  }
}
