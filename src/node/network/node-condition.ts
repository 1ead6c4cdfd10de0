import * as v from 'valibot';
import type { Milliseconds } from '../vocabulary.ts';
import { MAX_PAUSE_MS } from '../wire/signaling-limits.ts';
import { nodeIdSchema } from '../wire/signaling-messages.ts';
import type { FaultNamed } from './fault.ts';
import { numberField, flagField, probabilityField, numberInRange } from './link-rule-schema.ts';

/**
 * What a teacher can do to a single node. A condition is a fault that lasts until it's changed, such as a wrong clock.
 * An order is carried out once, such as a crash.
 */

/** The largest error of a wall clock is a day. A larger one would teach nothing new. */
export const MAX_CLOCK_OFFSET_MS: Milliseconds = 86_400_000;

/** The largest drift is 10%, far worse than any quartz, so that a class can see it within a minute. */
export const MAX_DRIFT_PPM = 100_000;

/** The longest time that a slow node may take for one message. Even at this limit, it falls hopelessly behind. */
export const MAX_SLOW_MS: Milliseconds = 5_000;

export const nodeConditionSchema = v.strictObject({
  id: nodeIdSchema,
  /** The teacher has disconnected the node from all others, and its student can't plug it back in. */
  unplugged: flagField('unplugged'),
  /** How far the node's wall clock is set ahead. */
  wallOffsetMs: numberField('wallOffsetMs', -MAX_CLOCK_OFFSET_MS, MAX_CLOCK_OFFSET_MS),
  driftPpm: numberField('driftPpm', -MAX_DRIFT_PPM, MAX_DRIFT_PPM),
  /** The shares of messages that the node silently fails to send, and to receive. */
  sendOmission: probabilityField('sendOmission'),
  receiveOmission: probabilityField('receiveOmission'),
  /** How long the node takes to handle each message. */
  slowMs: numberField('slowMs', 0, MAX_SLOW_MS),
});
export type NodeCondition = v.InferOutput<typeof nodeConditionSchema>;

const targetNode = { id: nodeIdSchema };

const JUMP_ERROR = `wallJumpMs must be a number from ${-MAX_CLOCK_OFFSET_MS} to ${MAX_CLOCK_OFFSET_MS}`;
/** The most edits of the shared board in one order: enough for a few sentences. Longer texts take several orders. */
export const MAX_EDITS_PER_ORDER = 64;

const ACTIONS_ERROR = `actions must be a list of ${MAX_EDITS_PER_ORDER} edits at most`;

const PAUSE_ERROR = `pauseMs must be a number from 1 to ${MAX_PAUSE_MS}`;

/** Unlike a condition, an order isn't stored. */
export const nodeOrderSchema = v.variant('do', [
  /** Moves the node's wall clock, backwards if `byMs` is negative. */
  v.object({
    ...targetNode,
    do: v.literal('jump'),
    byMs: numberInRange(JUMP_ERROR, -MAX_CLOCK_OFFSET_MS, MAX_CLOCK_OFFSET_MS),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'jump'>>,
  v.object({
    ...targetNode,
    do: v.literal('pause'),
    ms: numberInRange(PAUSE_ERROR, 1, MAX_PAUSE_MS),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'pause'>>,
  v.object({
    ...targetNode,
    do: v.literal('crash'),
    /** The node restarts after this time. Without it, the node stays down. */
    forMs: v.optional(numberInRange(PAUSE_ERROR, 0, MAX_PAUSE_MS)),
    keepDisk: v.optional(v.boolean('keepDisk must be true or false')),
    /** Delays the crash until the node has sent a message of this type. */
    onceSent: v.optional(v.string()),
  }) satisfies v.GenericSchema<unknown, FaultNamed<'crash'>>,
  /** Makes a choice in a lab on behalf of the node's student. The lab validates it. */
  v.object({ ...targetNode, do: v.literal('decide'), question: v.string(), choice: v.unknown() }),
  /** Edits the shared board on behalf of the node's student. The board validates the edits. */
  v.object({
    ...targetNode,
    do: v.literal('edit'),
    actions: v.pipe(v.array(v.unknown(), ACTIONS_ERROR), v.maxLength(MAX_EDITS_PER_ORDER, ACTIONS_ERROR)),
  }),
  /** Restarts a node. If it's running, it crashes first. */
  v.object({
    ...targetNode,
    do: v.literal('restart'),
    keepDisk: v.boolean('keepDisk must be true or false'),
  }),
]);
export type NodeOrder = v.InferOutput<typeof nodeOrderSchema>;
