import { FACES } from '#src/node/faces.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';
import type { TimedArrow, TimePicture, Tone } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { ticksOf } from '../spacetime/time-axis.ts';

/** Puts a simulated round's timeline into the picture language, so that it's drawn like a slide's time diagram. */

export interface TimelineOptions {
  /** How wide the axis is about to be on the page, for the spacing of its ticks. */
  readonly widthPx: number;
  /** How far along the time axis a time is, from 0 to 1. If left out, time passes evenly. */
  readonly scale?: ((at: Milliseconds) => number) | undefined;
  readonly selectedNumber?: number | null;
  /** By a message's number: whether a fault of the `message` itself, or of a `node`, would give another ending. */
  readonly marks?: ReadonlyMap<number, 'message' | 'node'> | undefined;
}

/** A message belongs to a moment if it was sent or arrived this close to it. */
const SAME_TIME_TOLERANCE_MS: Milliseconds = 5;

const MAX_ARROWS_FOR_ALL_BOLD = 6;

/** A lost message is slanted by at least this share of the axis, so that it doesn't hide behind another. */
const MIN_LOST_SHARE = 0.02;

export function timePictureOf(timeline: Timeline, options: TimelineOptions): TimePicture {
  const { rows, arrows, moments, splits, durationMs } = timeline;
  const { widthPx, scale = (at) => at / durationMs, selectedNumber, marks } = options;
  const toneOf = tonesOf(rows.flatMap(({ states }) => states.map(({ value }) => value)));
  const scaled = ({ from, to }: { from: Milliseconds; to: Milliseconds }) => ({ from: scale(from), to: scale(to) });
  const isAtMoment = (row: number, at: Milliseconds | null) =>
    at !== null && moments.some((moment) => moment.row === row && Math.abs(moment.at - at) <= SAME_TIME_TOLERANCE_MS);
  const usualLatencyMs = medianLatencyOf(
    arrows.flatMap(({ sentAt, arrivesAt }) => (arrivesAt === null ? [] : arrivesAt - sentAt)),
  );
  return {
    kind: 'time',
    until: 1,
    lanes: rows.map(({ id, roleName, states, outages }, row) => ({
      actor: { id, role: roleName === null ? [] : [roleName] },
      spans: states.map((state) => ({ thing: { text: [state.value], tone: toneOf(state.value) }, ...scaled(state) })),
      events: moments.flatMap((moment, nth) =>
        moment.row === row ? { thing: { text: [`${nth + 1}`] }, at: scale(moment.at) } : [],
      ),
      outages: outages.map((outage) => ({ state: outage.value, ...scaled(outage) })),
    })),
    arrows: arrows.map(({ from, to, label, sentAt, arrivesAt, emphasis, number }): TimedArrow => {
      const isSelected = number !== undefined && number === selectedNumber;
      const isBold =
        isSelected ||
        emphasis !== undefined ||
        arrows.length <= MAX_ARROWS_FOR_ALL_BOLD ||
        isAtMoment(from, sentAt) ||
        isAtMoment(to, arrivesAt);
      const mark = number === undefined ? undefined : marks?.get(number);
      const dueAt = Math.max(scale(sentAt + usualLatencyMs), scale(sentAt) + MIN_LOST_SHARE);
      return {
        from: rows[from]!.id,
        to: rows[to]!.id,
        carries: { text: label === '' ? undefined : [label], tone: emphasis && 'bad' },
        fate: arrivesAt === null ? 'lost' : undefined,
        at: scale(sentAt),
        arrivesAt: arrivesAt === null ? dueAt : scale(arrivesAt),
        weight: isBold ? 'bold' : 'faint',
        number,
        isSelected,
        diamond: mark && (mark === 'message' ? 'filled' : 'hollow'),
      };
    }),
    walls: splits.map((split) => ({ below: split.value, ...scaled(split) })),
    ticks: ticksOf({ from: 0, to: durationMs, x: (at) => widthPx * scale(at) }, 0).map(({ x, label }) => ({
      at: x / widthPx,
      label,
    })),
  };
}

/** 0 if no message has arrived. */
export const medianLatencyOf = (latenciesMs: readonly Milliseconds[]): Milliseconds =>
  latenciesMs.toSorted((a, b) => a - b)[Math.floor(latenciesMs.length / 2)] ?? 0;

/** A simulated student goes by the name of its face. */
export const castOf = ({ rows }: Timeline, hasFaces: boolean): Cast =>
  rows.map(({ id, name }) => ({ id, name, face: hasFaces ? FACES.find((face) => face === name) : undefined }));

const WRONG_STATE = /\b(dead|lost|overwritten|red|stuck)$|−/;
const MISSING_STATE = /^(didn’t|no|none|not) /;

/**
 * A state's colour follows from its text. What went wrong is red, and what a node hasn't got has none. Blue and pink tell
 * the first two other values apart, by their last words, such as a leader's name.
 */
function tonesOf(states: readonly string[]): (state: string) => Tone {
  const lastWordOf = (state: string) => state.slice(state.lastIndexOf(' ') + 1);
  const values = [
    ...new Set(states.filter((state) => !MISSING_STATE.test(state) && !WRONG_STATE.test(state)).map(lastWordOf)),
  ];
  // A value that is the name of a colour can't have another.
  const rivals = values.some((word) => /^(blue|pink|green)$/.test(word)) ? ['blue', 'pink'] : values;
  return (state) => {
    if (WRONG_STATE.test(state)) return 'bad';
    return MISSING_STATE.test(state) ? undefined : (['blue', 'pink'] as const)[rivals.indexOf(lastWordOf(state))];
  };
}
