import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';
import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Lays out the list of messages and the time axis of a puzzle's simulated round, so that long waits and retries take
 * little space. A repeat has the same sender, receiver, label (`says`) and fate (lost or not) as an earlier message.
 */

/** It isn't worth hiding fewer messages than this behind a button. */
const MIN_FOLDED_MESSAGES = 4;

/** With more than `FEW_MESSAGES`, the stretch of the axis that leads up to a repeat shrinks to this share. */
const REPEAT_SHARE = 0.15;
const FEW_MESSAGES = 12;
/** This share of the total width is added to the last interval, for the labels of the nodes' final states. */
const END_SHARE = 0.1;

/** The numbers of the messages that are repeats. */
function repeatsIn(messages: readonly PuzzleMessage[]): ReadonlySet<number> {
  const keys = messages.map(({ from, to, says, isLost }) => JSON.stringify([from, to, says, isLost]));
  return new Set(messages.flatMap(({ number }, i) => (keys.indexOf(keys[i]!) < i ? number : [])));
}

/**
 * Groups messages into the lines of a list. A line with several messages stands for consecutive repeats.
 *
 * @param needsOwnLine whether the message with this number must not be folded
 */
export function foldedLinesOf(
  messages: readonly PuzzleMessage[],
  needsOwnLine: (number: number) => boolean,
): readonly (readonly [PuzzleMessage, ...PuzzleMessage[]])[] {
  const repeats = repeatsIn(messages);
  const mayFold = ({ number }: PuzzleMessage) => repeats.has(number) && !needsOwnLine(number);
  const groups: [PuzzleMessage, ...PuzzleMessage[]][] = [];
  for (const message of messages) {
    const last = groups.at(-1);
    if (last && mayFold(last[0]) && mayFold(message)) last.push(message);
    else groups.push([message]);
  }
  return groups.flatMap((group) =>
    group.length < MIN_FOLDED_MESSAGES ? group.map((message): typeof group => [message]) : [group],
  );
}

/**
 * Returns a function that says how far along the axis a time is, from 0 to 1. On a linear axis, ten seconds of waiting
 * would squeeze all messages before them into a heap. So the width of the interval between two events only grows with
 * the square root of its length.
 */
export function timeScaleOf(
  { rows, arrows, durationMs }: Timeline,
  messages: readonly PuzzleMessage[],
): (at: Milliseconds) => number {
  const repeats = messages.length > FEW_MESSAGES ? repeatsIn(messages) : new Set();
  const timesOf = (someArrows: typeof arrows) =>
    someArrows.flatMap(({ sentAt, arrivesAt }) => [sentAt, arrivesAt ?? sentAt]);
  const finalStateTimes = rows.flatMap(({ states }) => states.at(-1)?.from ?? []);
  const nonRepeatArrows = arrows.filter(({ number }) => !repeats.has(number!));
  const nonRepeatTimes = new Set([...finalStateTimes, ...timesOf(nonRepeatArrows)]);
  const times = [...new Set([0, durationMs, ...finalStateTimes, ...timesOf(arrows)])].sort((a, b) => a - b);
  const intervals = times.slice(1).map((to, i) => {
    const from = times[i]!;
    return { from, to, width: Math.sqrt(to - from) * (nonRepeatTimes.has(to) ? 1 : REPEAT_SHARE) };
  });
  intervals.at(-1)!.width += END_SHARE * sumOf(intervals.map(({ width }) => width));
  const widthUntil = (at: Milliseconds) =>
    intervals.reduce(
      (sum, { from, to, width }) => sum + width * Math.min(1, Math.max(0, (at - from) / (to - from))),
      0,
    );
  const totalWidth = widthUntil(durationMs);
  return (at) => widthUntil(at) / totalWidth;
}
