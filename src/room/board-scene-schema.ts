import * as v from 'valibot';
import { MAX_CLOCK_OFFSET_MS } from '../node/network/node-condition.ts';
import { MAX_CAPACITY } from '../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import { type BoardScene, MAX_TASK_LENGTH, MAX_THING_LENGTH, SCENE_CRDTS } from './board-scene.ts';
import { MAX_EDITION } from './protocol-options.ts';

/**
 * The schema with which the server checks a `BoardScene`, the guided exercise on the shared board. `board-scene.ts`
 * explains each field. Tabs trust the server, and don't check it again.
 */

/** The number of `STEPS` in `src/lesson/board-scene/steps.ts`. */
export const SCENE_STEP_COUNT = 11;

/** The most items in any list of the scene. It allows for four things from each node of a full room. */
export const MAX_IN_SCENE = 4 * MAX_CAPACITY;

/** The most answers that a prediction can offer. */
const MAX_ANSWERS = 8;

const countUpTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const listOf = <Item>(item: v.GenericSchema<unknown, Item>, max = MAX_IN_SCENE) =>
  v.pipe(v.array(item), v.maxLength(max));
const time = v.pipe(v.number(), v.finite());
const nodeIds = listOf(nodeIdSchema);
const phraseFields = { by: nodeIdSchema, text: v.pipe(v.string(), v.maxLength(MAX_THING_LENGTH)) };
const guesses = listOf(countUpTo(MAX_IN_SCENE), MAX_ANSWERS);

const listOutcome = v.strictObject({
  things: listOf(
    v.strictObject({
      ...phraseFields,
      place: v.picklist(['blue', 'pink', 'unplugged', 'together']),
      wallClockMs: time,
      at: time,
      fate: v.picklist(['kept', 'lost', 'overwritten']),
    }),
  ),
  crdts: listOf(v.strictObject({ engine: v.picklist(SCENE_CRDTS), kept: countUpTo(MAX_IN_SCENE) }), SCENE_CRDTS.length),
  before: countUpTo(MAX_IN_SCENE),
  guesses,
});

const disputeOutcome = v.strictObject({
  removers: nodeIds,
  adders: nodeIds,
  captains: nodeIds,
  decisions: listOf(
    v.strictObject({ engine: v.picklist(['lww', ...SCENE_CRDTS]), hasThing: v.boolean(), captains: nodeIds }),
    SCENE_CRDTS.length + 1,
  ),
  guesses,
});

export const boardSceneSchema: v.GenericSchema<unknown, BoardScene> = v.strictObject({
  turn: countUpTo(Number.MAX_SAFE_INTEGER),
  edition: countUpTo(MAX_EDITION),
  task: v.pipe(v.string(), v.maxLength(MAX_TASK_LENGTH, `a task has ${MAX_TASK_LENGTH} characters at most`)),
  isShown: v.boolean(),
  step: countUpTo(SCENE_STEP_COUNT - 1),
  reached: countUpTo(SCENE_STEP_COUNT - 1),
  sides: v.strictObject({ blue: nodeIds, pink: nodeIds }),
  wall: v.nullable(v.strictObject({ blueAheadMs: countUpTo(MAX_CLOCK_OFFSET_MS) })),
  disputed: v.nullable(v.strictObject(phraseFields)),
  outcomes: v.strictObject({
    split: v.exactOptional(listOutcome),
    dispute: v.exactOptional(disputeOutcome),
    clock: v.exactOptional(listOutcome),
  }),
});
