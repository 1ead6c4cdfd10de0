import * as v from 'valibot';
import { MAX_CAPACITY } from '../node/wire/signaling-limits.ts';
import { versionedChoiceSchema } from './versioned-choice.ts';
import type { FaultNamed } from '../node/network/fault.ts';
import { linkRuleSchema, MAX_RULES, versionedRulesSchema } from '../node/network/link-rule.ts';
import { nodeConditionSchema } from '../node/network/node-condition.ts';
import { roomChoicesSchema, someChoicesSchema } from './choices.ts';
import { MAX_PULLED_AT_ONCE, pullSchema } from './plugs/pulled-plugs.ts';

/** A room's state and every change of it. Only the server checks them, so this file isn't in a student's first load. */

/** The longest title of a change: enough to name a few nodes. For more nodes, a title gives their number. */
export const MAX_TITLE_LENGTH = 200;

/** Far below the highest safe integer, so that a room can count on from any version that a page names. */
const MAX_VERSION_SINCE = 2 ** 48;

/** The teacher's settings for a room. A higher version replaces a lower one as a whole. */
export const roomStateSchema = v.strictObject({
  ...versionedRulesSchema.entries,
  conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_CAPACITY)),
  choices: roomChoicesSchema,
  /** The plugs that students have pulled on classmates, the oldest first. */
  pulls: v.pipe(v.array(pullSchema), v.maxLength(MAX_PULLED_AT_ONCE)),
  /** How often the teacher has healed the network. When it rises, each tab undoes what its own student has broken. */
  heals: versionedRulesSchema.entries.version,
  /** The version of the teacher's last change. Steps of a lab mustn't keep the teacher from undoing something. */
  editedIn: versionedRulesSchema.entries.version,
  /** Describes the change that made this version. */
  title: v.pipe(v.string(), v.maxLength(MAX_TITLE_LENGTH)),
  /** When this version was made, by the server's clock, in milliseconds since 1970. */
  at: v.number(),
});

export const networkChangeSchema = v.variant('do', [
  /** Replaces the rules of these directions. A rule without faults clears its direction. */
  v.object({
    do: v.literal('links'),
    rules: v.pipe(
      v.array(linkRuleSchema),
      v.minLength(1, 'rules are missing'),
      v.maxLength(MAX_RULES, `a room takes ${MAX_RULES} rules at most`),
    ),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'links'>>,
  /** Separates nodes that share no group, and replaces earlier cuts between the named nodes. Their other rules stay. */
  v.object({
    do: v.literal('partition'),
    groups: v.pipe(
      v.array(v.pipe(v.array(nodeConditionSchema.entries.id), v.maxLength(MAX_CAPACITY))),
      v.minLength(1, 'a partition needs groups'),
      v.maxLength(MAX_CAPACITY),
    ),
    style: v.picklist(['cut', 'blackhole'], "style must be 'cut' or 'blackhole'"),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'partition'>>,
  /** Also undoes all that students have broken. The teacher's conditions of nodes stay. */
  v.object({ do: v.literal('heal') }),
  /** Replaces the fields that are named. 0 and false clear them. */
  v.object({ do: v.literal('node'), condition: nodeConditionSchema }),
  v.object({
    do: v.literal('choose'),
    choices: someChoicesSchema,
    /** The newest version that tabs have, if their teacher continued the lesson while the server was down. */
    since: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(MAX_VERSION_SINCE))),
  }),
  /** Gives up a Raft configuration that has lost its majority: this node founds another with the data it has. */
  v.object({
    do: v.literal('refound'),
    ...versionedChoiceSchema.entries,
  }),
  /** Undoes a change. Refused unless `editedIn` is still the version of that change. */
  v.object({
    do: v.literal('restore'),
    editedIn: versionedRulesSchema.entries.version,
    rules: versionedRulesSchema.entries.rules,
    conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_CAPACITY)),
    choices: roomChoicesSchema,
  }),
]);
