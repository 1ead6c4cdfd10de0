import * as v from 'valibot';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import type { Words } from './words.ts';

/** The picture language: a slide is one sentence over some panels, as plain data. The README has its rules. */

/** These limits are more than a class can take in. They bound what a recording can make a page draw. */
const MAX_TEXT_LENGTH = 500;
const MAX_ENTRIES = 20;
const MAX_POINTS = 100;
const MAX_PANELS = 2;
const MAX_LISTS = 3;
const MAX_PLACES = 4;
export const MAX_LISTED_THINGS = 50;
export const MAX_RING_POINTS = 600;
const MAX_QUEUE_ROOM = 30;

const listOf = <Entry extends v.GenericSchema>(entry: Entry, max = MAX_ENTRIES) =>
  v.pipe(v.array(entry), v.maxLength(max));
const text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));
const number = v.pipe(v.number(), v.finite());
const flag = v.optional(v.boolean());

export const wordsSchema: v.GenericSchema<Words> = listOf(
  v.union([text, v.strictObject({ node: nodeIdSchema }), v.strictObject({ by: nodeIdSchema, text })]),
);
const optionalWords = v.optional(wordsSchema);

/** Blue and pink are rival values, and the other two judge. */
const tone = v.optional(v.picklist(['blue', 'pink', 'good', 'bad']));

const sign = v.picklist([
  'attack',
  'home',
  'letter',
  'lock',
  'file',
  'money',
  'wait',
  'yes',
  'no',
  'question',
  'person',
  'people',
  'server',
  'storage',
  'news',
  'hand',
  'bus',
  'ticket',
  'shop',
  'card',
  'bank',
  'clock',
  'heart',
  'box',
  'cake',
  'eye',
  'coffee',
]);

/** It looks the same in a hand and on an arrow. Where room is short, a sign stands for its text. */
const thing = v.strictObject({ sign: v.optional(sign), text: optionalWords, tone, isGone: flag });

const actor = v.strictObject({
  /** A node's id, or any name for somebody who isn't in the class. */
  id: text,
  /** It's drawn instead of a face. A student who plays a machine looks over its corner. */
  sign: v.optional(sign),
  role: optionalWords,
  /** The colour of what it has decided. */
  tone,
  leads: flag,
  /** With `leads`: another leader has been elected since, so its crown is grey. */
  isOutdated: flag,
  lies: flag,
  /** It asks for votes, and raises a hand. */
  isCandidate: flag,
  state: v.optional(v.picklist(['asleep', 'crashed', 'unplugged'])),
  holds: v.optional(listOf(thing)),
  thinks: optionalWords,
  /** Who waits for this actor, the next one first. Null is a stranger. `room` is how many places are drawn. */
  queue: v.optional(
    v.strictObject({
      of: listOf(v.nullable(nodeIdSchema), MAX_QUEUE_ROOM),
      room: v.pipe(number, v.minValue(1), v.maxValue(MAX_QUEUE_ROOM)),
      note: optionalWords,
    }),
  ),
});

/** Without a `fate`, the message has arrived. */
const arrowFields = {
  from: text,
  to: text,
  carries: thing,
  fate: v.optional(v.picklist(['flying', 'lost', 'refused'])),
};

/** Actors, and the messages between them. */
const stage = v.strictObject({
  kind: v.literal('stage'),
  /** One or two rows of evenly spaced places. */
  rows: listOf(listOf(actor), 2),
  arrows: listOf(v.strictObject(arrowFields)),
  /** A wall stands to the left of this actor, and parts its row. */
  wallBefore: v.optional(text),
  /** Each encloses neighbours in the last row, such as a majority. */
  hulls: v.optional(listOf(v.strictObject({ around: listOf(text), label: wordsSchema, tone }), 2)),
});

/** A `faint` message or event steps back, and a `bold` one stands out. */
const weight = v.optional(v.picklist(['faint', 'bold']));

/** Time runs to the right from 0, with a lane for each actor. What that `holds` stands at the lane's end. */
const time = v.strictObject({
  kind: v.literal('time'),
  until: number,
  lanes: listOf(
    v.strictObject({
      actor,
      spans: listOf(v.strictObject({ thing, from: number, to: number })),
      /** What happened at one moment, such as a look at the clock. It's a dot on the lane, with the thing beside it. */
      events: v.optional(listOf(v.strictObject({ thing, at: number, weight }))),
      /** Something is left out just before each of these times. */
      gaps: v.optional(listOf(number)),
      outages: v.optional(listOf(v.strictObject({ state: v.picklist(['paused', 'down']), from: number, to: number }))),
    }),
  ),
  arrows: listOf(
    v.strictObject({
      ...arrowFields,
      at: number,
      /** For a message that hasn't arrived: when it would have. */
      arrivesAt: number,
      weight,
      /** A page can select an arrow that has one. */
      number: v.optional(number),
      isSelected: flag,
      /** It marks a message at which a fault would change the ending. */
      diamond: v.optional(v.picklist(['filled', 'hollow'])),
    }),
  ),
  /** How many earlier reports and messages had no room. */
  leftOutCount: v.optional(number),
  /** Each partitions the lanes for a while, below the one with this index. */
  walls: v.optional(listOf(v.strictObject({ below: number, from: number, to: number }))),
  /** The labels of the time axis. Without them, it only shows the order of events. */
  ticks: v.optional(listOf(v.strictObject({ at: number, label: text }))),
  /** A line through one moment of each lane, as of a snapshot. All that lies before it is shaded. */
  cut: v.optional(v.strictObject({ label: wordsSchema, at: listOf(number) })),
});

/** Positions run clockwise from 0 to 1. A key belongs to the next place, and a range is a marked part of the ring. */
const ring = v.strictObject({
  kind: v.literal('ring'),
  places: listOf(
    v.strictObject({
      at: number,
      tone,
      label: v.optional(v.strictObject({ name: wordsSchema, keyCount: v.optional(number) })),
    }),
    MAX_RING_POINTS,
  ),
  keys: listOf(v.strictObject({ at: number, tone }), MAX_RING_POINTS),
  ranges: listOf(v.strictObject({ from: number, to: number, tone })),
  /** Each leads across the ring, from one position to another, such as a finger of Chord. */
  arrows: v.optional(listOf(v.strictObject({ from: number, to: number, tone }))),
});

/** It begins at 0. */
const axis = v.strictObject({ label: wordsSchema, max: number, unit: text });

const chart = v.strictObject({
  kind: v.literal('chart'),
  x: axis,
  y: axis,
  series: listOf(
    v.strictObject({
      as: v.picklist(['bars', 'theory']),
      points: listOf(v.strictTuple([number, number]), MAX_POINTS),
      tone,
    }),
  ),
  /** Each marks a point, and says what it means. All but the first may be left out if there's no room. */
  notes: listOf(v.strictObject({ x: number, y: number, thing })),
});

/** The class's groups, counted by how they ended. */
const tally = v.strictObject({
  kind: v.literal('tally'),
  rows: listOf(v.strictObject({ of: thing, groups: listOf(listOf(nodeIdSchema), MAX_ROOM_CAPACITY) })),
});

/** How news has spread through a whole class: a column for each hop, and a box for those whom it hasn't reached. */
const spread = v.strictObject({
  kind: v.literal('spread'),
  /** If `hops` counts something else, such as rounds: the word for one. Each column then has a heading. */
  columnName: optionalWords,
  reached: listOf(
    // Older recordings have more fields here.
    v.object({
      actor,
      hops: v.pipe(number, v.integer(), v.minValue(0), v.maxValue(MAX_ROOM_CAPACITY)),
      toldBy: v.optional(nodeIdSchema),
      /** It had to ask for the news, so its arrow is dashed. */
      hasAsked: flag,
    }),
    MAX_ROOM_CAPACITY,
  ),
  missed: v.optional(v.strictObject({ label: wordsSchema, actors: listOf(actor, MAX_ROOM_CAPACITY) })),
});

/** Vectors below each other, with a column for each writer. */
const vectors = v.strictObject({
  kind: v.literal('vectors'),
  /** What the columns count, such as ‘notes by’. */
  counting: wordsSchema,
  writers: listOf(actor),
  /** A last line says how the second row compares with the first, column by column. */
  isCompared: flag,
  rows: listOf(
    v.strictObject({
      label: wordsSchema,
      /** A count of null is still to be worked out. */
      entries: listOf(v.strictObject({ count: v.nullable(number), tone })),
      /** It follows from the rows above, and has a bold outline. */
      isResult: flag,
    }),
  ),
});

/** A row of seats for each group. The things at its two ends say how it's doing. */
const seats = v.strictObject({
  kind: v.literal('seats'),
  rows: listOf(
    v.strictObject({
      actors: listOf(actor),
      wallBefore: v.optional(text),
      left: v.optional(thing),
      right: v.optional(thing),
    }),
  ),
});

/** Lists side by side. A thing that quotes a student has their face. */
const lists = v.strictObject({
  kind: v.literal('lists'),
  lists: listOf(
    v.strictObject({
      title: wordsSchema,
      tone,
      things: listOf(thing, MAX_LISTED_THINGS),
      /** How many further things the list has. */
      moreCount: number,
      /** It stands at the list's foot, such as the time at which that was saved. */
      note: optionalWords,
    }),
    MAX_LISTS,
  ),
  /** What stands between the first two lists. An arrow points at the one that was replaced. */
  between: v.optional(v.picklist(['wall', 'equal', 'arrow left', 'arrow right'])),
});

/** Open boxes, each with room for one value. Of the values that were written to a box, it holds the last. */
const places = v.strictObject({
  kind: v.literal('places'),
  places: listOf(listOf(v.strictObject({ things: listOf(thing), note: optionalWords }), 2), MAX_PLACES),
});

const panel = v.strictObject({
  picture: v.variant('kind', [stage, time, ring, chart, tally, spread, vectors, seats, lists, places]),
  title: optionalWords,
  /** It didn't happen in the class's round. It's drawn dashed, and its title follows ‘What if’. */
  isImagined: flag,
  verdict: v.optional(v.strictObject({ says: wordsSchema, tone })),
});

/** A word of the field. Its definition is in whole sentences. */
const term = v.strictObject({ name: text, definition: text });

const slide = v.strictObject({
  says: wordsSchema,
  panels: listOf(panel, MAX_PANELS),
  /** What this node can see is lit. If that's the same in two panels, ‘=’ stands between them. */
  seenBy: v.optional(nodeIdSchema),
  /** The term for what this slide shows. It's defined below the picture. */
  term: v.optional(term),
  /** The last slide names the lab's main term, and `says` defines it. Older recordings have more fields here. */
  idea: v.optional(v.object({ name: text })),
});

export const slidesSchema = listOf(slide);

export type Tone = v.InferOutput<typeof tone>;
export type Sign = v.InferOutput<typeof sign>;
export type Thing = v.InferOutput<typeof thing>;
export type Actor = v.InferOutput<typeof actor>;
export type StagePicture = v.InferOutput<typeof stage>;
export type Arrow = StagePicture['arrows'][number];
export type TimePicture = v.InferOutput<typeof time>;
export type TimeLane = TimePicture['lanes'][number];
export type TimedArrow = TimePicture['arrows'][number];
export type RingPicture = v.InferOutput<typeof ring>;
export type ChartPicture = v.InferOutput<typeof chart>;
export type TallyPicture = v.InferOutput<typeof tally>;
export type SpreadPicture = v.InferOutput<typeof spread>;
export type VectorsPicture = v.InferOutput<typeof vectors>;
export type SeatsPicture = v.InferOutput<typeof seats>;
export type ListsPicture = v.InferOutput<typeof lists>;
export type PlacesPicture = v.InferOutput<typeof places>;
export type Term = v.InferOutput<typeof term>;
export type Panel = v.InferOutput<typeof panel>;
export type Slide = v.InferOutput<typeof slide>;
