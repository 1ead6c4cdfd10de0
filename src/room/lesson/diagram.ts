import * as v from 'valibot';

/**
 * Pictures that explain a result better than a timeline does, as plain data. A lab's story makes one, and
 * `client/views/story/diagrams/` draws it. Each ends in a `verdict`: one sentence that names the cause. It's empty if
 * another picture follows.
 *
 * The projector tells a story one moment at a time. A part of a diagram that names a `moment` appears with that one,
 * and is pointed at. Parts that name none are there from the start.
 */

/** The most rows in a panel. This and the next limits are as much as a class can take in at a glance. */
export const MAX_HOLDERS = 7;
const MAX_PANELS = 2;
const MAX_COLUMNS = 4;
const MAX_ITEMS = 4;
const MAX_READINGS = 4;
const MAX_TEXT = 300;

/** Enough for 30 nodes with 20 places each. */
export const MAX_RING_POINTS = 600;

const text = v.pipe(v.string(), v.maxLength(MAX_TEXT));
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const listOf = <Entry extends v.GenericSchema>(entry: Entry, min: number, max: number) =>
  v.pipe(v.array(entry), v.minLength(min), v.maxLength(max));

/** The `moment` of a part that appears after the last moment of any story, together with the verdict. */
export const WITH_VERDICT = 3;

/** An index into the story's moments, which are in the order of time. */
const moment = v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(WITH_VERDICT)));

/** In milliseconds since 1970. A `Date` holds nothing larger. */
const MAX_TIME = 8.64e15;
const time = v.pipe(v.number(), v.minValue(-MAX_TIME), v.maxValue(MAX_TIME));

/** Events on two axes: when they really happened, and when clocks say that they did. Lines that cross are a wrong order. */
const clocks = v.strictObject({
  kind: v.literal('clocks'),
  /** The name of the lower axis, such as ‘What the timestamps say’. */
  belief: text,
  readings: listOf(
    v.strictObject({
      event: text,
      at: time,
      reads: time,
      /** Written below the reading, such as ‘Dove’s clock is 1 s fast’. */
      note: text,
      /** How far the reading may be off, in each direction, if the node knows that. */
      uncertaintyMs: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_TIME))),
      /** This reading caused the trouble. */
      isWrong: v.boolean(),
      moment,
    }),
    1,
    MAX_READINGS,
  ),
  verdict: text,
});

const owner = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A ring before and after one node leaves. Each key belongs to the next place clockwise. Positions run from 0 to 1. */
const ring = v.strictObject({
  kind: v.literal('ring'),
  before: text,
  after: text,
  /** Owners are indexes into this list. */
  names: listOf(text, 1, MAX_RING_POINTS),
  leaver: owner,
  /** In clockwise order. */
  places: listOf(v.strictTuple([share, owner]), 1, MAX_RING_POINTS),
  keys: listOf(share, 0, MAX_RING_POINTS),
  verdict: text,
});

const item = v.strictObject({
  says: text,
  /** `marked` is for the members of a majority, and for whatever else decided the round. */
  look: v.picklist(['plain', 'marked', 'wrong', 'missing']),
  /** The length of a bar, for amounts. */
  bar: v.optional(share),
  moment,
});

const panel = v.strictObject({
  title: text,
  columns: listOf(text, 1, MAX_COLUMNS),
  /** For each column, what this row holds or has heard. */
  rows: listOf(
    v.strictObject({ name: text, cells: listOf(listOf(item, 0, MAX_ITEMS), 1, MAX_COLUMNS) }),
    1,
    MAX_HOLDERS,
  ),
  /** For each column, its sum, such as ‘4 of 6: a majority’. It appears once the whole column has. */
  totals: v.optional(listOf(text, 1, MAX_COLUMNS)),
  verdict: text,
  moment,
});

/** Who holds or has heard what, side by side. */
const holdings = v.strictObject({ kind: v.literal('holdings'), panels: listOf(panel, 1, MAX_PANELS) });

export const diagramSchema = v.variant('kind', [clocks, ring, holdings]);

export type Diagram = v.InferOutput<typeof diagramSchema>;
export type ClocksDiagram = v.InferOutput<typeof clocks>;
export type RingDiagram = v.InferOutput<typeof ring>;
export type HoldingsPanel = v.InferOutput<typeof panel>;
export type HoldingsItem = v.InferOutput<typeof item>;
