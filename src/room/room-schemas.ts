import * as v from 'valibot';
import { MAX_ROOM_CAPACITY } from '../node/room-size.ts';
import { isJson } from '../node/wire/schema.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import type { Json } from '../node/vocabulary.ts';
import {
  activitySchema,
  exerciseNameSchema,
  labNameSchema,
  labResultSchema,
  recordedSchema,
  sharedCodeSchema,
} from './activity/activity-schema.ts';
import type { Attachments, Lesson, LessonChange } from './lesson.ts';
import type { FaultNamed } from '../node/network/fault.ts';
import { MAX_RULES } from '../node/network/link-rule.ts';
import { linkRuleSchema, versionedRulesSchema } from '../node/network/link-rule-schema.ts';
import { nodeConditionSchema } from '../node/network/node-condition.ts';
import { protocolOptionsSchema, someOptionsSchema } from './protocol-options-schema.ts';
import { MAX_PULLED_AT_ONCE, pullSchema } from './plugs/pulled-plugs.ts';

/**
 * The schemas of a room's state, which the server owns and copies to every tab, and of the teacher's changes to it.
 * Only the server checks them, so a student's page needn't load this file to start.
 */

/** The longest title of a change, such as ‘cuts Otter → Heron’: enough to name a few nodes. */
export const MAX_TITLE_LENGTH = 200;

/** The limit of a change's `since` is far below the highest safe integer, so that versions can go on rising. */
const MAX_VERSION_SINCE = 2 ** 48;

/** More items than a plan may have, and more screens than two activities have. */
const MAX_POSITIONS = 1_000;

const wholeNumber = (min: number, max = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
const nodeIdsSchema = v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY));
const namesSchema = <Name>(name: v.GenericSchema<unknown, Name>) => v.pipe(v.array(name), v.maxLength(MAX_POSITIONS));

/** Nodes that share no group can't reach each other. `style` says whether their links close, or silently lose all. */
const wallFields = {
  groups: v.pipe(v.array(nodeIdsSchema), v.minLength(1, 'a partition needs groups'), v.maxLength(MAX_ROOM_CAPACITY)),
  style: v.picklist(['cut', 'blackhole'], "style must be 'cut' or 'blackhole'"),
};
const wallSchema = v.nullable(v.strictObject(wallFields));

/** `lesson.ts` explains these fields. */
const lessonSchema: v.GenericSchema<unknown, Lesson> = v.strictObject({
  activity: v.nullable(activitySchema),
  planIndex: wholeNumber(-1, MAX_POSITIONS),
  back: wholeNumber(0, MAX_POSITIONS),
  nodes: nodeIdsSchema,
  classNumber: wholeNumber(0),
  lastNumber: wholeNumber(0),
  changedAt: v.number(),
  addedSimulated: v.nullable(v.strictObject({ originalCount: wholeNumber(0), simulatedForAbsent: wholeNumber(0) })),
});

const attachmentFields: { readonly [Name in keyof Attachments]: v.GenericSchema<unknown, Attachments[Name]> } = {
  result: v.nullable(labResultSchema),
  recorded: recordedSchema,
  code: v.nullable(sharedCodeSchema),
  previous: v.nullable(
    v.strictObject({
      activity: activitySchema,
      result: v.nullable(labResultSchema),
    }),
  ),
  // Only teacher's pages write or get a plan, and they check it when it's chosen.
  plan: v.custom<Json>(isJson),
  upcoming: v.strictObject({
    labs: namesSchema(labNameSchema),
    puzzles: namesSchema(exerciseNameSchema),
    hasExamples: v.boolean(),
  }),
};

const lessonChangeFields = v.partial(
  v.object({ ...attachmentFields, lesson: lessonSchema, choices: someOptionsSchema, heals: wholeNumber(0) }),
).entries as unknown as {
  readonly [Name in keyof Required<LessonChange>]: v.ExactOptionalSchema<
    v.GenericSchema<unknown, Required<LessonChange>[Name]>,
    undefined
  >;
};

/**
 * A room's lesson, faults and options. `rules`, `wall` and `conditions` are the faults that the teacher has made. A
 * higher `version` replaces a lower one as a whole.
 */
export const roomStateSchema = v.strictObject({
  ...versionedRulesSchema.entries,
  /** The teacher's page that leads the lesson. Only it may write `lesson` and its attachments. */
  lead: v.nullable(nodeIdSchema),
  lesson: lessonSchema,
  ...attachmentFields,
  /** A partition, on top of `rules`. Two lists say as much as 12,800 rules would in a full room. */
  wall: wallSchema,
  /** The faults of nodes, such as a wrong clock. */
  conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_ROOM_CAPACITY)),
  /** The protocols' options. */
  choices: protocolOptionsSchema,
  /** The nodes that classmates have disconnected for a while (‘pulled plugs’), the oldest first. */
  pulls: v.pipe(v.array(pullSchema), v.maxLength(MAX_PULLED_AT_ONCE)),
  /** How often the teacher has healed the network. When it rises, each tab undoes what its own student has broken. */
  heals: versionedRulesSchema.entries.version,
  /** The version that the teacher's last undoable change made. A lab's steps raise `version`, but not this. */
  editedIn: versionedRulesSchema.entries.version,
  /** Describes the last change that the class can notice. Showing another slide is none. */
  title: v.pipe(v.string(), v.maxLength(MAX_TITLE_LENGTH)),
  /** When that change was made, by the server's clock, in milliseconds since 1970. */
  at: v.number(),
});

/** Moves the lesson. Only the leading page may do that. */
const lessonWriteSchema = v.object({
  do: v.literal('lesson'),
  ...lessonChangeFields,
  /** The newest version that tabs have, if their teacher continued the lesson while the server was down. */
  since: v.optional(wholeNumber(0, MAX_VERSION_SINCE)),
});

/** A teacher's page asks to lead the lesson. */
export const leadRequestSchema = v.object({
  /** A page that has just been opened only offers to lead, and gives way to the page that does. */
  isOffer: v.boolean(),
  /**
   * What a leading page has left in the same browser, because the server never confirmed it. If it's invalid, it's
   * dropped: otherwise no page of that browser could ever lead.
   */
  unconfirmed: v.fallback(v.nullable(v.object({ lead: nodeIdSchema, write: lessonWriteSchema })), null),
});

export const roomChangeSchema = v.variant('do', [
  /** Each rule replaces the one for the same direction of a link. A rule without faults clears that direction. */
  v.object({
    do: v.literal('links'),
    rules: v.pipe(
      v.array(linkRuleSchema),
      v.minLength(1, 'rules are missing'),
      v.maxLength(MAX_RULES, `a room takes ${MAX_RULES} rules at most`),
    ),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'links'>>,
  /** Separates nodes that share no group, and replaces earlier cuts between the named nodes. Their other rules stay. */
  v.object({ do: v.literal('partition'), ...wallFields }) satisfies v.GenericSchema<unknown, FaultNamed<'partition'>>,
  /** Clears all link rules, and undoes all that students have broken. The teacher's faults of nodes stay. */
  v.object({ do: v.literal('heal') }),
  /** Replaces those faults of one node that `condition` names. 0 and false clear them. */
  v.object({ do: v.literal('node'), condition: nodeConditionSchema }),
  /** Sets the options that `choices` names. */
  v.object({ do: v.literal('choose'), choices: someOptionsSchema }),
  lessonWriteSchema,
  /** Undoes a change by bringing back the earlier values. It's refused unless `editedIn` is still that change's. */
  v.object({
    do: v.literal('restore'),
    editedIn: versionedRulesSchema.entries.version,
    rules: versionedRulesSchema.entries.rules,
    wall: wallSchema,
    conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_ROOM_CAPACITY)),
    choices: protocolOptionsSchema,
  }),
]);
