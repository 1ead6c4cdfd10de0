import * as v from 'valibot';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/** A timeline holds as much as a class can take in at a glance. */
export const MAX_ROWS = 7;
export const MAX_MOMENTS = 3;
export const MAX_ARROWS = 80;
export const MAX_INTERVALS = 40;
const MAX_TEXT_LENGTH = 300;

const text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));
const MAX_DURATION_MS = 24 * 3_600_000;
/** A time counts milliseconds from the left edge of the picture. */
const time = v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_DURATION_MS));
/** Rows are counted from the top. */
const row = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_ROWS - 1));
/** A list of time spans. `value` says what was the case during each. */
const intervals = <Value>(valueSchema: v.GenericSchema<Value>) =>
  v.pipe(v.array(v.strictObject({ value: valueSchema, from: time, to: time })), v.maxLength(MAX_INTERVALS));

/**
 * A space-time diagram that explains how a lab's round ended, with a row for each node and an arrow for each message.
 * `src/lesson/lab-kit/story.ts` makes it.
 */
export const timelineSchema = v.strictObject({
  durationMs: time,
  rows: v.pipe(
    v.array(
      v.strictObject({
        id: nodeIdSchema,
        name: text,
        /** The node's role in the lab, if it has one, such as 'the ticket shop'. */
        roleName: v.nullable(text),
        /** The node's state over time, such as what it believed or held. */
        states: intervals(text),
        outages: intervals(v.picklist(['paused', 'down'])),
      }),
    ),
    v.minLength(1),
    v.maxLength(MAX_ROWS),
  ),
  arrows: v.pipe(
    v.array(
      v.strictObject({
        from: row,
        to: row,
        label: text,
        sentAt: time,
        /** Null if the message was lost. */
        arrivesAt: v.nullable(time),
        /** It's a lie, or has done the harm. */
        emphasis: v.optional(v.literal('wrong')),
        /** Only in a simulated round: the message's number, by which a student can choose it to be lost or delayed. */
        number: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
      }),
    ),
    v.maxLength(MAX_ARROWS),
  ),
  /** Partitions: during each, no message got through between the row with the index `value` and the row below it. */
  splits: intervals(row),
  /** The decisive events, each with the sentence that explains it. */
  moments: v.pipe(v.array(v.strictObject({ row, at: time, says: text })), v.maxLength(MAX_MOMENTS)),
  /** One line below the picture, if that leaves messages out. */
  footnote: v.optional(text),
  /** How many nodes played, but aren't in the picture. */
  omittedNodeCount: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_ROOM_CAPACITY)),
});

export type Timeline = v.InferOutput<typeof timelineSchema>;
