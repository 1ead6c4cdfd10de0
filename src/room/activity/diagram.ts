import * as v from 'valibot';

/**
 * Pictures that explain a lab's result better than a timeline does, as plain data. A lab's `story.ts` makes one, and
 * `client/views/timeline/diagrams/` draws it. Each ends in a `verdict`: one sentence that names the cause of the
 * result. The verdict is empty if another picture follows.
 *
 * The projector explains a result in up to three moments, one for each click. A part of a diagram that has a `moment`
 * appears at that moment, and is highlighted. All other parts are there from the start.
 */

/** The most rows in a panel. This and the next limits are as much as a class can take in at a glance. */
export const MAX_PANEL_ROWS = 7;
const MAX_PANELS = 2;
const MAX_COLUMNS = 4;
const MAX_CELL_ITEMS = 4;
const MAX_READINGS = 4;
const MAX_TEXT_LENGTH = 300;

/** Enough for 30 nodes with 20 positions (virtual nodes) each. */
export const MAX_RING_POINTS = 600;

const text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const listOf = <Entry extends v.GenericSchema>(entry: Entry, min: number, max: number) =>
  v.pipe(v.array(entry), v.minLength(min), v.maxLength(max));

/** The `moment` of a part that appears last, together with the verdict. The real moments are 0, 1 and 2. */
export const WITH_VERDICT = 3;

/** An index into the story's moments, which are in the order of time. */
const moment = v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(WITH_VERDICT)));

/** In milliseconds since 1970. A `Date` holds nothing larger. */
const MAX_TIME_MS = 8.64e15;
const time = v.pipe(v.number(), v.minValue(-MAX_TIME_MS), v.maxValue(MAX_TIME_MS));

/** Events on two axes: when they really happened, and when clocks say they did. Crossing lines show a wrong order. */
const clocks = v.strictObject({
  kind: v.literal('clocks'),
  /** The name of the lower axis, such as ‘What the timestamps say’. */
  belief: text,
  readings: listOf(
    v.strictObject({
      event: text,
      /** When the event really happened. */
      at: time,
      /** What the node's clock read then. */
      reads: time,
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
  /** `before` and `after` are the captions of the two rings. */
  before: text,
  after: text,
  /** The nodes' names. `leaver` and `places` refer to nodes by their index in this list. */
  names: listOf(text, 1, MAX_RING_POINTS),
  leaver: nodeIndex,
  /** Each position on the ring with its node, in clockwise order. */
  places: listOf(v.strictTuple([share, nodeIndex]), 1, MAX_RING_POINTS),
  /** The keys' positions. */
  keys: listOf(share, 0, MAX_RING_POINTS),
  verdict: text,
});

/** One entry in a cell of a panel. `says` is its text. */
const item = v.strictObject({
  says: text,
  /** `marked` is for the members of a majority, and for whatever else decided the round. */
  look: v.picklist(['plain', 'marked', 'wrong', 'missing']),
  /** The length of a bar, for amounts. */
  bar: v.optional(share),
  moment,
});

/** A table, usually with a row for each node. */
const panel = v.strictObject({
  title: text,
  columns: listOf(text, 1, MAX_COLUMNS),
  /** Each row has a cell for each column, and each cell a few items. */
  rows: listOf(
    v.strictObject({ name: text, cells: listOf(listOf(item, 0, MAX_CELL_ITEMS), 1, MAX_COLUMNS) }),
    1,
    MAX_PANEL_ROWS,
  ),
  /**
   * For each column, its sum, such as ‘4 of 6: a majority’. It appears once all of the column's items have appeared.
   */
  totals: v.optional(listOf(text, 1, MAX_COLUMNS)),
  verdict: text,
  moment,
});

/** One or two tables side by side, which show what each node stores or has received. */
const holdings = v.strictObject({ kind: v.literal('holdings'), panels: listOf(panel, 1, MAX_PANELS) });

export const diagramSchema = v.variant('kind', [clocks, ring, holdings]);

export type Diagram = v.InferOutput<typeof diagramSchema>;
export type ClocksDiagram = v.InferOutput<typeof clocks>;
export type RingDiagram = v.InferOutput<typeof ring>;
export type HoldingsPanel = v.InferOutput<typeof panel>;
export type HoldingsItem = v.InferOutput<typeof item>;
