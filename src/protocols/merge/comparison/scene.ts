import * as v from 'valibot';
import { makeNodeId, NODE_ID_LENGTH, type Milliseconds, type NodeId } from '../../../node/vocabulary.ts';
import { compare, type CompareOptions, type Comparison } from './comparison.ts';
import { CrdtEngine } from '../crdt/crdt-engine.ts';
import type { EngineFactory } from '../engines.ts';
import { checkedAction, EditRefused, keyOf, type BoardAction, type Edit, type ReplicaKey } from '../edit.ts';
import { replay, type Merged } from './replay.ts';

/** A split in its simplest form: all have the same board, each edits a copy of it alone, and then they merge. */
export interface MergeScene {
  readonly before: readonly BoardAction[];
  /** Each writer's edits during the split. They write one after the other, so the last one's edits are the latest. */
  readonly apart: { readonly [writer: string]: readonly BoardAction[] };
  /** The writer whose clock is `SLOW_MS` behind. */
  readonly slow?: string;
}

/** Pages have a colour for each of five writers. */
export const MAX_WRITERS = 5;

/** The most edits of all writers together. A page replays this many through every engine in about a second. */
export const MAX_SCENE_EDITS = 500;

/**
 * How far the slow writer's clock is behind: longer than all edits of a scene take, but within a hybrid clock's
 * `MAX_AHEAD_MS`.
 */
export const SLOW_MS: Milliseconds = 30_000;

const MAX_WRITER_LENGTH = 24;

/** Any time will do, as long as the same scene always gives the same boards. */
const BEGINS_AT: Milliseconds = 1_800_000_000_000;
const EDIT_TAKES_MS: Milliseconds = 10;

const shapeSchema = v.strictObject({
  before: v.optional(v.array(v.unknown()), []),
  apart: v.record(v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_WRITER_LENGTH)), v.array(v.unknown())),
  slow: v.exactOptional(v.string()),
});

/** Throws an `EditRefused` that says what is wrong. */
export function checkedScene(input: unknown): MergeScene {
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
  if (count > MAX_SCENE_EDITS)
    throw new EditRefused(`A scene has at most ${MAX_SCENE_EDITS} edits, and this one has ${count}. Leave some out.`);
  if (slow !== undefined && !Object.hasOwn(apart, slow))
    throw new EditRefused('The slow clock must belong to one of the writers.');
  return {
    before: before.map(checkedAction),
    apart: Object.fromEntries(writers.map(([writer, edits]) => [writer, edits.map(checkedAction)])),
    ...(slow === undefined ? {} : { slow }),
  };
}

/** The id of the nth writer, from 0. Later writers have higher ids. */
export function writerId(nth: number): NodeId {
  return makeNodeId(new Uint8Array(NODE_ID_LENGTH).fill(nth + 1));
}

/** The author of what was there before the split. */
export const EVERYBODY: NodeId = writerId(-1);

/** Turns a scene's actions into edits, in causal order. */
export function editsOfScene({ before, apart, slow }: MergeScene): Edit[] {
  const edits: Edit[] = [];
  const write = (
    node: NodeId,
    actions: readonly BoardAction[],
    known: [ReplicaKey, number][],
    behindMs: Milliseconds,
  ) => {
    const author = { node, incarnation: 1 };
    for (const [nth, action] of actions.entries()) {
      const seen = new Map([...known, [keyOf(author), nth + 1]]);
      edits.push({
        author,
        number: nth + 1,
        seen,
        wall: BEGINS_AT + edits.length * EDIT_TAKES_MS - behindMs,
        action,
      });
    }
  };
  write(EVERYBODY, before, [], 0);
  const shared = [...(edits.at(-1)?.seen ?? [])];
  for (const [nth, [writer, actions]] of Object.entries(apart).entries())
    write(writerId(nth), actions, shared, writer === slow ? SLOW_MS : 0);
  return edits;
}

/** Plays a scene through these engines, and lets `read` look at them before their memory is freed. */
export function playScene<Result>(
  scene: MergeScene,
  engines: readonly EngineFactory[],
  read: (merged: readonly Merged[], compared: (options?: CompareOptions) => Comparison) => Result,
): Result {
  const edits = editsOfScene(scene);
  const order = replay(() => new CrdtEngine(), edits).read().engine;
  const replays = engines.map((make) => replay(make, edits));
  try {
    const merged = replays.map((each) => each.read());
    return read(merged, (options) => compare(merged, order, options));
  } finally {
    for (const each of replays) each.dispose();
  }
}
