import * as v from 'valibot';
import { isJson } from '../../node/wire/schema.ts';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { linkRuleSchema, MAX_RULES } from '../../node/network/link-rule.ts';
import { PHASES, type Lesson } from './lesson.ts';
import { storySchema } from './story.ts';

/** The server's check of a lesson. Tabs trust the server. */

/** Longer than any sentence that a class reads. */
export const MAX_LESSON_TEXT = 500;
const MAX_SETTINGS = 20;
const MAX_STEPS = 100;

/** The longest protocol of a lab has eight files of up to 12,000 characters. */
const MAX_FILES = 20;
const MAX_CODE = 40_000;

/** The longest `lesson.recorded`, in characters of JSON. Every tab gets it, so it's no larger than a picture. */
export const MAX_RECORDED = 200_000;

const count = (name: string, most: number) =>
  v.pipe(v.number(`lesson.${name} must be a number`), v.integer(), v.minValue(0), v.maxValue(most));
const text = v.pipe(v.string(), v.maxLength(MAX_LESSON_TEXT));
const atMost = <Value>(most: number, of: v.GenericSchema<Record<string, Value>>) =>
  v.pipe(
    of,
    v.check((record) => Object.keys(record).length <= most, `a lesson has ${most} of these at most`),
  );
const json = v.custom<Lesson['secrets'][never]>(isJson);

/** A round's story, or a sentence that says why it has none. */
export const lessonStorySchema = v.nullable(v.union([text, storySchema]));

/** The names of the properties that a round broke. */
const broken = v.pipe(v.array(text), v.maxLength(MAX_SETTINGS));

const groups = v.pipe(v.array(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY))), v.maxLength(MAX_CAPACITY));

export const lessonSchema: v.GenericSchema<unknown, Lesson> = v.strictObject({
  turn: count('turn', Number.MAX_SAFE_INTEGER),
  lab: v.nullable(v.pipe(v.string(), v.regex(/^[a-z-]{1,40}$/, 'lesson.lab must be the name of a lab'))),
  number: count('number', Number.MAX_SAFE_INTEGER),
  phase: v.picklist(PHASES, `lesson.phase must be one of ${PHASES.join(', ')}`),
  step: count('step', MAX_STEPS),
  settings: atMost(MAX_SETTINGS, v.record(text, json)),
  question: v.nullable(
    v.strictObject({
      title: text,
      before: text,
      ask: text,
      answers: v.pipe(v.array(text), v.maxLength(MAX_SETTINGS)),
    }),
  ),
  solution: v.nullable(v.strictObject({ right: v.pipe(v.array(text), v.maxLength(MAX_SETTINGS)), why: text })),
  size: count('size', MAX_CAPACITY),
  groups,
  teams: groups,
  code: v.nullable(
    v.strictObject({
      by: text,
      changed: atMost(MAX_FILES, v.record(text, v.pipe(v.string(), v.maxLength(MAX_CODE)))),
    }),
  ),
  isDisturbed: v.boolean(),
  hasActed: v.boolean(),
  gone: v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY)),
  secrets: atMost(MAX_CAPACITY, v.record(nodeIdSchema, json)),
  links: v.pipe(v.array(linkRuleSchema), v.maxLength(MAX_RULES)),
  answers: v.nullable(atMost(MAX_SETTINGS, v.record(text, v.number()))),
  result: v.nullable(text),
  outcome: v.nullable(text),
  broken,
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
      v.maxLength(MAX_SETTINGS),
    ),
  ),
  story: lessonStorySchema,
  endings: v.pipe(
    v.array(
      v.strictObject({
        team: count('endings', MAX_CAPACITY),
        outcome: v.nullable(text),
        result: v.nullable(text),
        broken,
        story: lessonStorySchema,
      }),
    ),
    v.maxLength(MAX_CAPACITY),
  ),
  recorded: v.custom<unknown>(
    (round) => isJson(round) && JSON.stringify(round).length <= MAX_RECORDED,
    'lesson.recorded is too long',
  ),
  own: atMost(MAX_CAPACITY, v.record(nodeIdSchema, text)),
}) as never;
