import * as v from 'valibot';

/**
 * Pictures that explain a lab's result better than a timeline does, as plain data. A lab's `story.ts` makes one, and
 * `client/views/timeline/diagrams/` draws it. Each ends in a `verdict`: one sentence that names the cause of the
 * result. The verdict is empty if another picture follows.
 *
 * The projector explains a result in up to three moments, one for each click. A part of a diagram that has a `moment`
 * appears at that moment, and is highlighted. All other parts are there from the start.
 */

/** These limits are as much as a class can take in at a glance. */
export const MAX_TABLE_ROWS = 7;
const MAX_TABLES = 2;
const MAX_COLUMNS = 4;
const MAX_CELL_ENTRIES = 4;
const MAX_READINGS = 4;
const MAX_TEXT_LENGTH = 300;

/** Enough for 30 nodes with 20 positions (virtual nodes) each. */
export const MAX_RING_POINTS = 600;

const text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const listOf = <Entry extends v.GenericSchema>(entry: Entry, min: number, max: number) =>
  v.pipe(v.array(entry), v.minLength(min), v.maxLength(max));

/** The `moment` of a part that appears last, together with the verdict. The real moments are 0, 1 and 2. */
export const VERDICT_MOMENT = 3;

/** An index into the story's moments, which are in the order of time. */
const moment = v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(VERDICT_MOMENT)));

/** In milliseconds since 1970. A `Date` holds nothing larger. */
const MAX_TIME_MS = 8.64e15;
const time = v.pipe(v.number(), v.minValue(-MAX_TIME_MS), v.maxValue(MAX_TIME_MS));

/** Events on two axes: when they really happened, and when clocks say they did. Crossing lines show a wrong order. */
const clocks = v.strictObject({
  kind: v.literal('clocks'),
  /** The name of the lower axis, such as ‘What the timestamps say’. */
  clockAxisLabel: text,
  readings: listOf(
    v.strictObject({
      event: text,
      /** When the event really happened. */
      trueTime: time,
      /** What the node's clock read then. */
      clockTime: time,
      /** Written below the reading, such as ‘Dove’s clock is 1 s fast’. */
      note: text,
      /** How far the reading may be off, in each direction, if the node knows that. */
      uncertaintyMs: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_TIME_MS))),
      /** This reading caused the trouble. */
      isWrong: v.boolean(),
      moment,
    }),
    1,
    MAX_READINGS,
  ),
  verdict: text,
});

const nodeIndex = v.pipe(v.number(), v.integer(), v.minValue(0));

/**
 * A consistent-hashing ring, before and after one node leaves. Each key belongs to the node at the next position
 * clockwise. Positions run from 0 to 1.
 */
const ring = v.strictObject({
  kind: v.literal('ring'),
  captionBefore: text,
  captionAfter: text,
  /** `leaverIndex` and `nodePositions` refer to nodes by their index in this list. */
  nodeNames: listOf(text, 1, MAX_RING_POINTS),
  leaverIndex: nodeIndex,
  /** Each position on the ring with its node, in clockwise order. */
  nodePositions: listOf(v.strictTuple([share, nodeIndex]), 1, MAX_RING_POINTS),
  keyPositions: listOf(share, 0, MAX_RING_POINTS),
  verdict: text,
});

const cellEntry = v.strictObject({
  text,
  /** `marked` is for the members of a majority, and for whatever else decided the round. */
  look: v.picklist(['plain', 'marked', 'wrong', 'missing']),
  /** The length of a bar, for amounts. */
  barLength: v.optional(share),
  moment,
});

/** A table, usually with a row for each node. */
const table = v.strictObject({
  title: text,
  columns: listOf(text, 1, MAX_COLUMNS),
  /** Each row has a cell for each column, and each cell a few entries. */
  rows: listOf(
    v.strictObject({ name: text, cells: listOf(listOf(cellEntry, 0, MAX_CELL_ENTRIES), 1, MAX_COLUMNS) }),
    1,
    MAX_TABLE_ROWS,
  ),
  /** Each column's sum, such as ‘4 of 6: a majority’, appears once all of the column's entries have appeared. */
  totals: v.optional(listOf(text, 1, MAX_COLUMNS)),
  verdict: text,
  moment,
});

/** One or two tables side by side, which show what each node stores or has received. */
const tables = v.strictObject({ kind: v.literal('tables'), tables: listOf(table, 1, MAX_TABLES) });

export const diagramSchema = v.variant('kind', [clocks, ring, tables]);

export type Diagram = v.InferOutput<typeof diagramSchema>;
export type ClocksDiagram = v.InferOutput<typeof clocks>;
export type RingDiagram = v.InferOutput<typeof ring>;
export type DiagramTable = v.InferOutput<typeof table>;
export type CellEntry = v.InferOutput<typeof cellEntry>;
