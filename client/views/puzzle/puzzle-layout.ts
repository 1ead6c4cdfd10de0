import { sumOf } from '#src/lesson/lab-kit/lab.ts';
import type { StoryView } from '#src/room/lesson/story.ts';
import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Lays out a puzzle's list and time axis, so that long waits and repeated retries take little space. */

/** It isn't worth hiding fewer messages than this behind a button. */
const MIN_FOLDED = 4;

/** If there are more than a few messages, the time before a repeat is drawn this much narrower. */
const REPEAT_SHARE = 0.15;
const FEW_MESSAGES = 12;
/**
 * The last interval gets this share of the total width extra, to leave room for the labels of the nodes' final states.
 */
const END_SHARE = 0.1;

/** The numbers of messages that say what an earlier one has said, between the same nodes and with the same fate. */
function repeatsIn(messages: readonly PuzzleMessage[]): ReadonlySet<number> {
  const keys = messages.map(({ from, to, says, isLost }) => JSON.stringify([from, to, says, isLost]));
  return new Set(messages.flatMap(({ number }, i) => (keys.indexOf(keys[i]!) < i ? number : [])));
}

/**
 * The lines of a list of messages. A line with several is a run of repeats.
 *
 * @param isKept whether a message needs a line of its own anyway
 */
export function linesOf(
  messages: readonly PuzzleMessage[],
  isKept: (number: number) => boolean,
): readonly (readonly [PuzzleMessage, ...PuzzleMessage[]])[] {
  const repeats = repeatsIn(messages);
  const mayFold = ({ number }: PuzzleMessage) => repeats.has(number) && !isKept(number);
  const runs: [PuzzleMessage, ...PuzzleMessage[]][] = [];
  for (const message of messages) {
    const last = runs.at(-1);
    if (last && mayFold(last[0]) && mayFold(message)) last.push(message);
    else runs.push([message]);
  }
  return runs.flatMap((run) => (run.length < MIN_FOLDED ? run.map((message): typeof run => [message]) : [run]));
}

/**
 * How far along the picture a time is, from 0 to 1. On an even axis, ten seconds of waiting would squeeze all
 * messages before them into a heap. So the width of a wait only grows with the square root of its length.
 */
export function scaleOf(
  { rows, arrows, lastsMs }: StoryView,
  messages: readonly PuzzleMessage[],
): (at: Milliseconds) => number {
  const repeats = messages.length > FEW_MESSAGES ? repeatsIn(messages) : new Set();
  const timesOf = (some: typeof arrows) => some.flatMap(({ sentAt, arrivesAt }) => [sentAt, arrivesAt ?? sentAt]);
  const endings = rows.flatMap(({ states }) => states.at(-1)?.from ?? []);
  const news = new Set([...endings, ...timesOf(arrows.filter(({ number }) => !repeats.has(number!)))]);
  const times = [...new Set([0, lastsMs, ...endings, ...timesOf(arrows)])].sort((a, b) => a - b);
  const waits = times.slice(1).map((to, i) => {
    const from = times[i]!;
    return { from, to, width: Math.sqrt(to - from) * (news.has(to) ? 1 : REPEAT_SHARE) };
  });
  waits.at(-1)!.width += END_SHARE * sumOf(waits.map(({ width }) => width));
  const widthUntil = (at: Milliseconds) =>
    waits.reduce((sum, { from, to, width }) => sum + width * Math.min(1, Math.max(0, (at - from) / (to - from))), 0);
  const whole = widthUntil(lastsMs);
  return (at) => widthUntil(at) / whole;
}
