import * as v from 'valibot';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { diagramSchema } from './diagram.ts';

/**
 * The limits of a timeline: as much as a class can take in at a glance. The room's state carries all of it to every
 * tab.
 */
export const MAX_ROWS = 7;
export const MAX_MOMENTS = 3;
export const MAX_ARROWS = 80;
export const MAX_INTERVALS = 40;
const MAX_TEXT_LENGTH = 300;

const text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));
const MAX_LENGTH_MS = 24 * 3_600_000;
/** From the left edge of the picture, in milliseconds. */
const time = v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_LENGTH_MS));
/** Counted from the top. */
const row = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_ROWS - 1));
/** A list of time spans. `is` says what was the case during each. */
const intervals = <Value>(is: v.GenericSchema<Value>) =>
  v.pipe(v.array(v.strictObject({ is, from: time, to: time })), v.maxLength(MAX_INTERVALS));

/**
 * A space-time diagram that explains how a lab's round ended, with a row for each node and an arrow for each message.
 * `src/lesson/lab-kit/story.ts` makes it. Every field called `says` is a text to show.
 */
export const timelineSchema = v.strictObject({
  /** How much time the picture covers. */
  lastsMs: time,
  rows: v.pipe(
    v.array(
      v.strictObject({
        id: nodeIdSchema,
        name: text,
        /** Its role, if it has one: 'the ticket shop'. */
        part: v.nullable(text),
        /** Its state over time: a belief, or something it had. */
        states: intervals(text),
        /** When the node was paused or down. */
        rests: intervals(v.picklist(['paused', 'down'])),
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
        says: text,
        sentAt: time,
        /** Null if it was lost. */
        arrivesAt: v.nullable(time),
        /** A `key` message has decided the round. A `wrong` one is a lie, or has done the harm. */
        role: v.optional(v.picklist(['key', 'wrong'])),
        /** Only in a simulated round: the message's number, by which a student can choose it to be lost or delayed. */
        number: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
      }),
    ),
    v.maxLength(MAX_ARROWS),
  ),
  /** Partitions: during each, no message got through between the row with the index `is` and the row below it. */
  splits: intervals(row),
  /** The decisive events, each with the sentence that explains it. */
  moments: v.pipe(v.array(v.strictObject({ row, at: time, says: text })), v.minLength(1), v.maxLength(MAX_MOMENTS)),
  /** A cut, as of a global snapshot: for each row, when its node was inspected, or null if it wasn't. */
  cut: v.optional(v.strictObject({ says: text, at: v.pipe(v.array(v.nullable(time)), v.maxLength(MAX_ROWS)) })),
  /** Another kind of picture. If there is one, pages show it first, and the timeline on request. */
  diagram: v.optional(diagramSchema),
  /** One line below the picture, if the headline counts more than it shows: ‘The picture shows 1 of the 6 buyers.’ */
  leavesOut: v.optional(text),
  /** How many nodes played, but aren't in the picture. */
  others: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_CAPACITY)),
});

export type Timeline = v.InferOutput<typeof timelineSchema>;
