import * as v from 'valibot';
import { isJson } from '../../node/wire/schema.ts';
import { MAX_ROOM_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { linkRuleSchema, MAX_RULES } from '../../node/network/link-rule.ts';
import { PHASES, type Activity } from './activity.ts';
import { timelineSchema } from './timeline.ts';

/**
 * The schema with which the server checks an `Activity`: the open lab or question, and its current round, which is one
 * run of the lab. `activity.ts` has the details. Errors call the activity `lesson`, which is its key in the room's
 * state. Tabs trust the server, and don't check again.
 */

/** Longer than any sentence that a class reads. */
export const MAX_ACTIVITY_TEXT_LENGTH = 500;
/** The limit of every short list or record: settings, answers, measurements and broken properties. */
const MAX_ENTRIES = 20;
const MAX_STEPS = 100;

/** The limits of a student's code. The longest protocol of a lab has eight files of up to 12,000 characters. */
const MAX_FILES = 20;
const MAX_CODE_LENGTH = 40_000;

/** The limit of `recorded`, the data for repeating a round, in characters of JSON. Every tab downloads it. */
export const MAX_RECORDED_LENGTH = 200_000;

const count = (name: string, max: number) =>
  v.pipe(v.number(`lesson.${name} must be a number`), v.integer(), v.minValue(0), v.maxValue(max));
const text = v.pipe(v.string(), v.maxLength(MAX_ACTIVITY_TEXT_LENGTH));
const boundedRecord = <Value>(max: number, schema: v.GenericSchema<Record<string, Value>>) =>
  v.pipe(
    schema,
    v.check((record) => Object.keys(record).length <= max, `a lesson has ${max} of these at most`),
  );
const json = v.custom<Activity['secrets'][never]>(isJson);

/** The timeline that explains a round's result, or a sentence that says why there is none. */
export const activityStorySchema = v.nullable(v.union([text, timelineSchema]));

const brokenPropertyNames = v.pipe(v.array(text), v.maxLength(MAX_ENTRIES));

const groups = v.pipe(
  v.array(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY))),
  v.maxLength(MAX_ROOM_CAPACITY),
);

export const activitySchema: v.GenericSchema<unknown, Activity> = v.strictObject({
  turn: count('turn', Number.MAX_SAFE_INTEGER), // The version of the activity.
  lab: v.nullable(v.pipe(v.string(), v.regex(/^[a-z-]{1,40}$/, 'lesson.lab must be the name of a lab'))),
  number: count('number', Number.MAX_SAFE_INTEGER), // The round's number.
  phase: v.picklist(PHASES, `lesson.phase must be one of ${PHASES.join(', ')}`),
  step: count('step', MAX_STEPS), // How far the round has got.
  settings: boundedRecord(MAX_ENTRIES, v.record(text, json)),
  question: v.nullable(
    v.strictObject({
      title: text,
      setup: text,
      text,
      answers: v.pipe(v.array(text), v.maxLength(MAX_ENTRIES)),
    }),
  ),
  solution: v.nullable(v.strictObject({ right: v.pipe(v.array(text), v.maxLength(MAX_ENTRIES)), why: text })),
  size: count('size', MAX_ROOM_CAPACITY), // The number of players.
  groups,
  teams: groups, // The groups of the next round.
  // A student's version of the lab's protocol: its author, and the files that differ.
  code: v.nullable(
    v.strictObject({
      by: text,
      changed: boundedRecord(MAX_FILES, v.record(text, v.pipe(v.string(), v.maxLength(MAX_CODE_LENGTH)))),
    }),
  ),
  isDisturbed: v.boolean(), // The teacher interfered with the round.
  hasActed: v.boolean(), // The step's orders to nodes have been sent.
  gone: v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY)), // The nodes that have left.
  // What the lab tells each node alone, such as that it's a traitor.
  secrets: boundedRecord(MAX_ROOM_CAPACITY, v.record(nodeIdSchema, json)),
  links: v.pipe(v.array(linkRuleSchema), v.maxLength(MAX_RULES)),
  answers: v.nullable(boundedRecord(MAX_ENTRIES, v.record(text, v.number()))),
  result: v.nullable(text),
  outcome: v.nullable(text), // The answer that turned out to be right.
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
  // How the round ended in each team.
  endings: v.pipe(
    v.array(
      v.strictObject({
        team: count('endings', MAX_ROOM_CAPACITY),
        outcome: v.nullable(text),
        result: v.nullable(text),
        broken: brokenPropertyNames,
        story: activityStorySchema,
      }),
    ),
    v.maxLength(MAX_ROOM_CAPACITY),
  ),
  recorded: v.custom<unknown>(
    (round) => isJson(round) && JSON.stringify(round).length <= MAX_RECORDED_LENGTH,
    'lesson.recorded is too long',
  ),
  own: boundedRecord(MAX_ROOM_CAPACITY, v.record(nodeIdSchema, text)), // Each student's own result.
}) as never;
