import * as v from 'valibot';
import { MAX_ROOM_CAPACITY } from '../node/wire/signaling-limits.ts';
import { foundingSchema } from './founding.ts';
import type { FaultNamed } from '../node/network/fault.ts';
import { linkRuleSchema, MAX_RULES, versionedRulesSchema } from '../node/network/link-rule.ts';
import { nodeConditionSchema } from '../node/network/node-condition.ts';
import { protocolOptionsSchema, someOptionsSchema } from './protocol-options.ts';
import { MAX_PULLED_AT_ONCE, pullSchema } from './plugs/pulled-plugs.ts';

/**
 * The schemas of a room's state, which the server owns and copies to every tab, and of the teacher's changes to it.
 * Only the server checks them, so a student's page needn't load this file to start.
 */

/** The longest title of a change, such as ‘cuts Otter → Heron’: enough to name a few nodes. */
export const MAX_TITLE_LENGTH = 200;

/** The limit of a change's `since` is far below the highest safe integer, so that versions can go on rising. */
const MAX_VERSION_SINCE = 2 ** 48;

/** A room's faults and options. `rules` are the faults of links. A higher `version` replaces a lower one as a whole. */
export const roomStateSchema = v.strictObject({
  ...versionedRulesSchema.entries,
  /** The faults of nodes, such as a wrong clock. */
  conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_ROOM_CAPACITY)),
  /** The protocols' options, and the open lab or question. */
  choices: protocolOptionsSchema,
  /** The nodes that classmates have disconnected for a while (‘pulled plugs’), the oldest first. */
  pulls: v.pipe(v.array(pullSchema), v.maxLength(MAX_PULLED_AT_ONCE)),
  /** How often the teacher has healed the network. When it rises, each tab undoes what its own student has broken. */
  heals: versionedRulesSchema.entries.version,
  /** The version that the teacher's last undoable change made. A lab's steps raise `version`, but not this. */
  editedIn: versionedRulesSchema.entries.version,
  /** Describes the change that made this version. */
  title: v.pipe(v.string(), v.maxLength(MAX_TITLE_LENGTH)),
  /** When this version was made, by the server's clock, in milliseconds since 1970. */
  at: v.number(),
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
  v.object({
    do: v.literal('partition'),
    groups: v.pipe(
      v.array(v.pipe(v.array(nodeConditionSchema.entries.id), v.maxLength(MAX_ROOM_CAPACITY))),
      v.minLength(1, 'a partition needs groups'),
      v.maxLength(MAX_ROOM_CAPACITY),
    ),
    style: v.picklist(['cut', 'blackhole'], "style must be 'cut' or 'blackhole'"),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'partition'>>,
  /** Clears all link rules, and undoes all that students have broken. The teacher's faults of nodes stay. */
  v.object({ do: v.literal('heal') }),
  /** Replaces those faults of one node that `condition` names. 0 and false clear them. */
  v.object({ do: v.literal('node'), condition: nodeConditionSchema }),
  /** Sets the options that `choices` names. */
  v.object({
    do: v.literal('choose'),
    choices: someOptionsSchema,
    /** The newest version that tabs have, if their teacher continued the lesson while the server was down. */
    since: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(MAX_VERSION_SINCE))),
  }),
  /** Gives up a Raft cluster that has lost its majority: the node `by` starts another with the data it has. */
  v.object({
    do: v.literal('refound'),
    ...foundingSchema.entries,
  }),
  /** Undoes a change by bringing back the earlier values. It's refused unless `editedIn` is still that change's. */
  v.object({
    do: v.literal('restore'),
    editedIn: versionedRulesSchema.entries.version,
    rules: versionedRulesSchema.entries.rules,
    conditions: v.pipe(v.array(nodeConditionSchema), v.maxLength(MAX_ROOM_CAPACITY)),
    choices: protocolOptionsSchema,
  }),
]);
