import * as v from 'valibot';
import { MAX_WALL_OFFSET_MS } from '../node/network/node-condition.ts';
import { MAX_CAPACITY } from '../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import { type BoardScene, MAX_TASK_LENGTH, MAX_THING_LENGTH, SCENE_CRDTS } from './board-scene.ts';
import { MAX_EDITION } from './choices.ts';

/** The server's check of the board's scene. Tabs trust the server. */

/** `src/lesson/board-scene/steps.ts` has this many. */
export const SCENE_STEPS = 11;

/** Of the things in an outcome, and of the nodes in any list: four for each seat, or as many visitors. */
export const MAX_IN_SCENE = 4 * MAX_CAPACITY;

const MAX_ANSWERS = 8;

const count = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const listOf = <Item>(item: v.GenericSchema<unknown, Item>, max = MAX_IN_SCENE) =>
  v.pipe(v.array(item), v.maxLength(max));
const time = v.pipe(v.number(), v.finite());
const nodes = listOf(nodeIdSchema);
const words = { by: nodeIdSchema, text: v.pipe(v.string(), v.maxLength(MAX_THING_LENGTH)) };
const guesses = listOf(count(MAX_IN_SCENE), MAX_ANSWERS);

const listOutcome = v.strictObject({
  things: listOf(
    v.strictObject({
      ...words,
      place: v.picklist(['blue', 'pink', 'unplugged', 'together']),
      wall: time,
      at: time,
      fate: v.picklist(['kept', 'lost', 'overwritten']),
    }),
  ),
  crdts: listOf(v.strictObject({ engine: v.picklist(SCENE_CRDTS), kept: count(MAX_IN_SCENE) }), SCENE_CRDTS.length),
  before: count(MAX_IN_SCENE),
  guesses,
});

const disputeOutcome = v.strictObject({
  removers: nodes,
  adders: nodes,
  captains: nodes,
  decisions: listOf(
    v.strictObject({ engine: v.picklist(['lww', ...SCENE_CRDTS]), hasThing: v.boolean(), captains: nodes }),
    SCENE_CRDTS.length + 1,
  ),
  guesses,
});

export const boardSceneSchema: v.GenericSchema<unknown, BoardScene> = v.strictObject({
  turn: count(Number.MAX_SAFE_INTEGER),
  edition: count(MAX_EDITION),
  task: v.pipe(v.string(), v.maxLength(MAX_TASK_LENGTH, `a task has ${MAX_TASK_LENGTH} characters at most`)),
  isShown: v.boolean(),
  step: count(SCENE_STEPS - 1),
  reached: count(SCENE_STEPS - 1),
  sides: v.strictObject({ blue: nodes, pink: nodes }),
  wall: v.nullable(v.strictObject({ blueAheadMs: count(MAX_WALL_OFFSET_MS) })),
  disputed: v.nullable(v.strictObject(words)),
  outcomes: v.strictObject({
    split: v.exactOptional(listOutcome),
    dispute: v.exactOptional(disputeOutcome),
    clock: v.exactOptional(listOutcome),
  }),
});
