import * as v from 'valibot';
import { MAX_CLOCK_OFFSET_MS } from '../node/network/node-condition.ts';
import { MAX_ROOM_CAPACITY } from '../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import { type BoardScene, MAX_TASK_LENGTH, MAX_THING_LENGTH, SCENE_CRDTS } from './board-scene.ts';
import { MAX_EDITION } from './protocol-options.ts';

/**
 * The schema with which the server checks a `BoardScene`, the guided exercise on the shared board. Students add short
 * texts (‘things’) to a list, are split into a blue and a pink side, and see what each merge engine keeps of their
 * edits. `board-scene.ts` has the details. Tabs trust the server, and don't check it again.
 */

/** How many steps the teacher clicks through. It must equal the length of `STEPS` in `lesson/board-scene/steps.ts`. */
export const SCENE_STEP_COUNT = 11;

/** The most items in any list of the scene. It allows for four things from each node of a full room. */
export const MAX_SCENE_LIST_LENGTH = 4 * MAX_ROOM_CAPACITY;

/** A room keeps the results of this many scenes before its latest. A lesson has time for no more. */
export const MAX_EARLIER_SCENES = 3;

const MAX_PREDICTION_ANSWERS = 8;

const countUpTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const listOf = <Item>(item: v.GenericSchema<unknown, Item>, max = MAX_SCENE_LIST_LENGTH) =>
  v.pipe(v.array(item), v.maxLength(max));
const time = v.pipe(v.number(), v.finite());
const nodeIds = listOf(nodeIdSchema);
const authoredTextFields = { by: nodeIdSchema, text: v.pipe(v.string(), v.maxLength(MAX_THING_LENGTH)) };
/** For each answer of a prediction, how many students chose it. */
const guesses = listOf(countUpTo(MAX_SCENE_LIST_LENGTH), MAX_PREDICTION_ANSWERS);

const listOutcome = v.strictObject({
  things: listOf(
    v.strictObject({
      ...authoredTextFields,
      place: v.picklist(['blue', 'pink', 'unplugged', 'together']), // Where its author was during the split.
      wallClockMs: time,
      at: time, // The true time, whatever its author's clock said.
      fate: v.picklist(['kept', 'lost', 'overwritten']), // What last write wins did to it.
    }),
  ),
  crdts: listOf(
    v.strictObject({ engine: v.picklist(SCENE_CRDTS), kept: countUpTo(MAX_SCENE_LIST_LENGTH) }),
    SCENE_CRDTS.length,
  ),
  before: countUpTo(MAX_SCENE_LIST_LENGTH), // How many things the list had before the split.
  guesses,
});

/** One side removes a thing while the other adds it again, and both write a name into one register, the captain. */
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

/** The fields of an open scene. Its outcomes travel apart from it. */
export const sceneFields = {
  edition: countUpTo(MAX_EDITION), // How often the board had been wiped when the scene began.
  task: v.pipe(v.string(), v.maxLength(MAX_TASK_LENGTH, `a task has ${MAX_TASK_LENGTH} characters at most`)),
  step: countUpTo(SCENE_STEP_COUNT - 1),
  sides: v.strictObject({ blue: nodeIds, pink: nodeIds }),
  // The split, and how far ahead the blue side's clocks are set.
  wall: v.nullable(v.strictObject({ blueAheadMs: countUpTo(MAX_CLOCK_OFFSET_MS) })),
  disputed: v.nullable(v.strictObject(authoredTextFields)),
};

/** The results of the three splits: a plain one, one with conflicting edits, and one with wrong clocks. */
export const outcomesSchema: v.GenericSchema<unknown, BoardScene['outcomes']> = v.strictObject({
  split: v.exactOptional(listOutcome),
  dispute: v.exactOptional(disputeOutcome),
  clock: v.exactOptional(listOutcome),
});

export const boardSceneSchema: v.GenericSchema<unknown, BoardScene> = v.strictObject({
  ...sceneFields,
  outcomes: outcomesSchema,
});
