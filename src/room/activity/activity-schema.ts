import * as v from 'valibot';
import { isJson } from '../../node/wire/schema.ts';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { MAX_RULES } from '../../node/network/link-rule.ts';
import { linkRuleSchema } from '../../node/network/link-rule-schema.ts';
import type { Json } from '../../node/vocabulary.ts';
import { liveClassSchema } from '../live/live-class-schema.ts';
import { MAX_EDITION } from '../protocol-options.ts';
import { type Activity, type LabResult, PHASES, type VotedActivity, type WithResult } from './activity.ts';
import { faceSchema } from '../../node/faces.ts';
import { slidesSchema, wordsSchema } from '../slides/slide.ts';
import { MAX_CLOCK_OFFSET_MS } from '../../node/network/node-condition.ts';
import { type ChangedFiles, isChangedFiles } from './changed-files.ts';
import { MAX_SIDE_SIZE, MAX_TASK_LENGTH } from './class-round.ts';

/**
 * The schemas with which the server checks an activity and its result. `activity.ts` explains the fields. Tabs trust
 * the server, and don't check again.
 */

/** Longer than any sentence that a class reads. */
export const MAX_ACTIVITY_TEXT_LENGTH = 500;
/** The limit of every short list or record: settings, answers, measurements and broken properties. */
const MAX_ENTRIES = 20;
const MAX_STEPS = 100;

/** The limit of `recorded`, the data for repeating a round, in characters of JSON. A tab downloads it for ‘What if?’. */
export const MAX_RECORDED_LENGTH = 200_000;

const count = (name: string, max: number) =>
  v.pipe(v.number(`${name} must be a number`), v.integer(), v.minValue(0), v.maxValue(max));
const text = v.pipe(v.string(), v.maxLength(MAX_ACTIVITY_TEXT_LENGTH));
const boundedRecord = <Value>(max: number, schema: v.GenericSchema<Record<string, Value>>) =>
  v.pipe(
    schema,
    v.check((record) => Object.keys(record).length <= max, `a lab has ${max} of these at most`),
  );
const json = v.custom<Json>(isJson);

/** Older recordings have a timeline here, which no page draws any more. */
const activityStorySchema = v.fallback(v.nullable(text), null);

const brokenPropertyNames = v.pipe(v.array(text), v.maxLength(MAX_ENTRIES));

const players = v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY));
const groups = v.pipe(v.array(players), v.maxLength(MAX_ROOM_CAPACITY));

const id = count('id', Number.MAX_SAFE_INTEGER);

export const labNameSchema = v.pipe(v.string(), v.regex(/^[a-z-]{1,40}$/, 'lab must be the name of a lab'));

const MAX_EXERCISE_NAME_LENGTH = 60;
export const exerciseNameSchema = v.pipe(v.string(), v.maxLength(MAX_EXERCISE_NAME_LENGTH));

const side = v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_SIDE_SIZE));
const classRound = v.strictObject({
  number: id,
  edition: count('edition', MAX_EDITION),
  task: v.pipe(v.string(), v.maxLength(MAX_TASK_LENGTH)),
  sides: v.strictObject({ blue: side, pink: side }),
  wall: v.nullable(v.strictObject({ blueAheadMs: count('blueAheadMs', MAX_CLOCK_OFFSET_MS) })),
  given: v.nullable(v.strictObject({ by: nodeIdSchema, text })),
  // Older recordings lack it.
  phonesRunAutomerge: v.optional(v.boolean(), false),
  isInSeries: v.boolean(),
});

const voteFields = {
  id,
  number: count('number', Number.MAX_SAFE_INTEGER),
  askedIn: id,
  phase: v.picklist(PHASES, `phase must be one of ${PHASES.join(', ')}`),
  question: v.nullable(
    v.strictObject({
      title: text,
      setup: text,
      text,
      answers: v.pipe(v.array(text), v.maxLength(MAX_ENTRIES)),
    }),
  ),
  answers: v.nullable(boundedRecord(MAX_ENTRIES, v.record(text, v.number()))),
  slide: count('slide', MAX_STEPS),
};

const questionFields = {
  ...voteFields,
  kind: v.literal('question'),
  solution: v.strictObject({ right: v.pipe(v.array(text), v.maxLength(MAX_ENTRIES)), why: text }),
};

const labFields = {
  ...voteFields,
  lab: labNameSchema,
  briefedCount: v.optional(count('briefedCount', MAX_STEPS), 0),
  step: count('step', MAX_STEPS),
};

const classLabFields = { ...labFields, kind: v.literal('class lab'), classRound };

const teamLabFields = {
  ...labFields,
  kind: v.literal('lab'),
  cues: v.optional(boundedRecord(MAX_ROOM_CAPACITY, v.record(nodeIdSchema, text)), {}),
  settings: boundedRecord(MAX_ENTRIES, v.record(text, json)),
  size: count('size', MAX_ROOM_CAPACITY),
  groups,
  teams: groups,
  playsOverOverlay: v.optional(v.boolean(), false),
  isDisturbed: v.boolean(),
  hasActed: v.boolean(),
  gone: players,
  leftBehind: v.optional(players, []),
  hurried: v.optional(players, []),
  secrets: boundedRecord(MAX_ROOM_CAPACITY, v.record(nodeIdSchema, json)),
  links: v.pipe(
    v.array(v.union([linkRuleSchema, v.strictObject({ from: nodeIdSchema, to: nodeIdSchema, hold: v.literal(true) })])),
    v.maxLength(MAX_RULES),
  ),
};

export const activitySchema: v.GenericSchema<unknown, Activity> = v.variant('kind', [
  v.strictObject(questionFields),
  v.strictObject(teamLabFields),
  v.strictObject(classLabFields),
  liveClassSchema,
  v.strictObject({
    kind: v.literal('exercise'),
    id,
    exercise: v.strictObject({ kind: v.picklist(['puzzle', 'example', 'merged example']), name: exerciseNameSchema }),
  }),
]) as never;

const teamIndex = count('team', MAX_ROOM_CAPACITY);

const resultFields = {
  result: v.nullable(text),
  outcome: v.nullable(text),
  broken: brokenPropertyNames,
  measures: v.nullable(
    v.pipe(
      v.array(
        v.strictObject({
          name: text,
          label: text,
          isShare: v.boolean(),
          value: v.number(),
          theory: v.nullable(v.number()),
        }),
      ),
      v.maxLength(MAX_ENTRIES),
    ),
  ),
  story: activityStorySchema,
  slides: v.nullable(slidesSchema),
  cast: v.pipe(
    v.array(v.strictObject({ id: nodeIdSchema, name: text, face: v.optional(faceSchema) })),
    v.maxLength(MAX_ROOM_CAPACITY),
  ),
  endings: v.pipe(
    v.array(
      v.strictObject({
        team: teamIndex,
        outcome: v.nullable(text),
        result: v.nullable(text),
        broken: brokenPropertyNames,
        story: activityStorySchema,
        slides: v.nullable(slidesSchema),
      }),
    ),
    v.maxLength(MAX_ROOM_CAPACITY),
  ),
  own: boundedRecord(MAX_ROOM_CAPACITY, v.record(nodeIdSchema, wordsSchema)),
};

export const labResultSchema: v.GenericSchema<unknown, LabResult> = v.strictObject(resultFields) as never;

export const sharedCodeSchema = v.strictObject({
  by: nodeIdSchema,
  // It's checked as a whole, because a refusal names the field that is wrong, and a student has chosen these names.
  changed: v.custom<ChangedFiles>(isChangedFiles, 'not a lab’s files'),
});

export const recordedSchema = v.custom<Json>(
  (round) => isJson(round) && JSON.stringify(round).length <= MAX_RECORDED_LENGTH,
  'recorded is too long',
);

const attachmentFields = { ...resultFields, code: v.nullable(sharedCodeSchema), recorded: recordedSchema };

/** A lab or a question as a recording has it. Older recordings call all three kinds `lab`, give each all fields, and count the briefing in `step`. */
export const recordedActivitySchema: v.GenericSchema<unknown, WithResult<VotedActivity>> = v.pipe(
  v.looseObject({ kind: v.string() }),
  v.transform((fields) => ({
    briefedCount: fields['phase'] === 'answers' ? fields['step'] : 0,
    ...fields,
    kind: fields['solution'] ? 'question' : fields['classRound'] ? 'class lab' : fields.kind,
  })),
  v.variant('kind', [
    v.object({ ...questionFields, ...attachmentFields }),
    v.object({ ...teamLabFields, ...attachmentFields }),
    v.object({ ...classLabFields, ...attachmentFields }),
  ]) as never,
);
