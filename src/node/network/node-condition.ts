import * as v from 'valibot';
import type { Milliseconds } from '../vocabulary.ts';
import { MAX_PAUSE_MS } from '../wire/signaling-limits.ts';
import { nodeIdSchema } from '../wire/signaling-messages.ts';
import type { FaultNamed } from './fault.ts';
import { numberField, flag, probability, within } from './link-rule.ts';

/** A day: a larger error would show nothing new. */
export const MAX_WALL_OFFSET_MS: Milliseconds = 86_400_000;

/** A tenth, a hundred times worse than any quartz: a class sees it within a minute. */
export const MAX_DRIFT_PPM = 100_000;

/** At ten frames a second, a slower node would never catch up. */
export const MAX_SLOW_MS: Milliseconds = 5_000;

export const nodeConditionSchema = v.strictObject({
  id: nodeIdSchema,
  /** Unplugged by the teacher, whatever its student does with the plug. */
  unplugged: flag('unplugged'),
  wallOffsetMs: numberField('wallOffsetMs', -MAX_WALL_OFFSET_MS, MAX_WALL_OFFSET_MS),
  driftPpm: numberField('driftPpm', -MAX_DRIFT_PPM, MAX_DRIFT_PPM),
  /** The share of frames that it silently fails to send, or to receive. */
  sendOmission: probability('sendOmission'),
  receiveOmission: probability('receiveOmission'),
  /** How long it takes to handle each frame. */
  slowMs: numberField('slowMs', 0, MAX_SLOW_MS),
});
export type NodeCondition = v.InferOutput<typeof nodeConditionSchema>;

const to = { id: nodeIdSchema };

const JUMP_ERROR = `wallJumpMs must be a number from ${-MAX_WALL_OFFSET_MS} to ${MAX_WALL_OFFSET_MS}`;
/** The most edits in one order: enough for a few sentences. Longer texts take several orders. */
export const MAX_ORDERED_ACTIONS = 64;

const ACTIONS_ERROR = `actions must be a list of ${MAX_ORDERED_ACTIONS} edits at most`;

const textSchema = v.pipe(v.string('text must be a text'), v.maxLength(280, 'text is too long'));

const PAUSE_ERROR = `pauseMs must be a number from 1 to ${MAX_PAUSE_MS}`;

/** An order that one node carries out once, such as a fault. It isn't part of the room's state. */
export const nodeOrderSchema = v.variant('do', [
  v.object({
    ...to,
    do: v.literal('jump'),
    byMs: within(JUMP_ERROR, -MAX_WALL_OFFSET_MS, MAX_WALL_OFFSET_MS),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'jump'>>,
  v.object({
    ...to,
    do: v.literal('pause'),
    ms: within(PAUSE_ERROR, 1, MAX_PAUSE_MS),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'pause'>>,
  v.object({
    ...to,
    do: v.literal('crash'),
    forMs: v.optional(within(PAUSE_ERROR, 0, MAX_PAUSE_MS)),
    keepDisk: v.optional(v.boolean('keepDisk must be true or false')),
    /** Only crash once it has sent a message of this kind. */
    onceSent: v.optional(v.string()),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'crash'>>,
  /** Decides in a lab for its student. The lab checks the choice. */
  v.object({ ...to, do: v.literal('decide'), question: v.string(), choice: v.unknown() }),
  /** Edits the shared board for its student. The board checks the edits. */
  v.object({
    ...to,
    do: v.literal('edit'),
    actions: v.pipe(v.array(v.unknown(), ACTIONS_ERROR), v.maxLength(MAX_ORDERED_ACTIONS, ACTIONS_ERROR)),
  }),
  /** Starts a rumour, or writes a note to another node, for its student. */
  v.object({ ...to, do: v.literal('rumour'), text: textSchema }),
  v.object({ ...to, do: v.literal('note'), text: textSchema, to: nodeIdSchema }),
  /** Restarts a node. If it's running, it crashes first. */
  v.object({
    ...to,
    do: v.literal('restart'),
    keepDisk: v.boolean('keepDisk must be true or false'),
  }),
]);
export type NodeOrder = v.InferOutput<typeof nodeOrderSchema>;
