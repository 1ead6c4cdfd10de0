import {
  type Concept,
  type PlayerGroup,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
} from '../../../lesson/lab-kit/lab.ts';
import { messagesBetween } from '../../../lesson/lab-kit/story.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { SET_BACK_MS, type LabTypes } from './clocks.ts';
import {
  tableDiagram,
  plainEntry,
  tableRow,
  shownFromMoment,
  withBar,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/**
 * Explains a finished round of the NTP lab with a timeline of one round trip, and two `moments`: each a node, a time
 * and a sentence. The first node is the time server. The setting `measures` says what the others have measured and
 * `reported`: their offset, a duration while their clock was set back, or their drift in parts per million.
 */

/** By how much the slow replies have changed this node's measured offset. Undefined until it has measured twice. */
export const offsetErrorMs = ({ reported: { quickOffsetMs, slowOffsetMs } }: PlayerView<LabTypes>) =>
  quickOffsetMs === undefined || slowOffsetMs === undefined ? undefined : Math.abs(slowOffsetMs - quickOffsetMs);

/** The nodes whose clocks surely run faster or slower than the time server's. */
export const askersWithDrift = ([, ...askers]: PlayerGroup<LabTypes>) =>
  askers.filter(({ reported: { ppm = 0, errorPpm = 0 } }) => Math.abs(ppm) > errorPpm);

export const msText = (durationMs: number) => `${Math.round(durationMs)} ms`;
export const secondsText = (durationMs: number) => (durationMs / 1_000).toFixed(1).replace('-', '−');

/** Shows the request and the reply that one node’s measurement rests on. */
export const story: StoryBuilder<LabTypes> = (players, history, { measures }): Story<LabTypes> | string => {
  if (measures === 'how fast it runs')
    return `Clocks drift apart by a few milliseconds a minute at most. ${askersWithDrift(players).length === 0 ? 'The delays of your messages varied by more than that.' : 'That is too little for a picture.'}`;

  const [server, ...askers] = players;
  const isClockSetBack = measures === 'how long it takes';
  const finishedAskers = askers.filter(
    (node) => (isClockSetBack ? node.reported.wallClockElapsedMs : offsetErrorMs(node)) !== undefined,
  );
  // An asker whose student would trust the measurement (`adjustsClock`) makes the best example.
  const asker = finishedAskers.find(({ reported }) => reported.adjustsClock) ?? finishedAskers[0];
  if (!asker) return 'Nobody got a reply this time. Play it again.';
  const { errorBoundMs = 0, wallClockElapsedMs = 0, monotonicElapsedMs = 0 } = asker.reported;
  // The error bound is half of the round trip.
  const roundTripMs = isClockSetBack ? monotonicElapsedMs : 2 * errorBoundMs;
  const messages = messagesBetween(history, server.id, asker.id);
  const exchanges = messages.flatMap((reply) => {
    const question = reply.cause;
    if (reply.from !== server.id || reply.arrivesAt === null || !question) return [];
    return [{ question, reply, mismatchMs: Math.abs(reply.arrivesAt - question.sentAt - roundTripMs) }];
  });
  // The node doesn't report which exchange it used, so this takes the latest one whose round trip fits best.
  const [bestExchange] = exchanges.reverse().sort((a, b) => a.mismatchMs - b.mismatchMs);
  if (!bestExchange) return 'Nobody got a reply this time. Play it again.';

  const { question, reply } = bestExchange;
  const name = history.nameOf(asker.id);
  const [thereMs = 0, backMs = 0] = [question, reply].map(({ sentAt, arrivesAt }) => arrivesAt! - sentAt);
  // Both times are rounded so that half of their sum is a round number, too.
  const roundedThereMs = 10 * Math.round(thereMs / 10);
  const roundedBackMs = Math.max(0, roundedThereMs + 20 * Math.round((backMs - thereMs) / 20));
  return {
    shownNodes: [asker.id, [server.id, 'the other clock']],
    messages: [question, reply],
    stateLabel: () => null,
    diagram: isClockSetBack ? undefined : roundTripDiagram(name, roundedThereMs, roundedBackMs),
    moments: isClockSetBack
      ? [
          [
            asker.id,
            question.sentAt,
            `${name} asked for the time. Meanwhile, ${name}’s clock was set back by ${SET_BACK_MS / 1_000} second.`,
          ],
          [
            asker.id,
            reply.arrivesAt!,
            `By that clock, the reply took ${secondsText(wallClockElapsedMs)} seconds. A stopwatch showed ${secondsText(monotonicElapsedMs)} seconds.`,
          ],
        ]
      : [
          [
            asker.id,
            question.sentAt,
            `${name} asked for the time. The question took about ${msText(roundedThereMs)}, the reply ${msText(roundedBackMs)}.`,
          ],
          [
            asker.id,
            reply.arrivesAt!,
            `${name} could only measure the total, ${msText(roundedThereMs + roundedBackMs)}, and assumed half each way.`,
          ],
        ],
  };
};

/** A table of a round trip as it was, and as its asker assumes it. Each row appears with one of the two moments. */
function roundTripDiagram(name: string, thereMs: Milliseconds, backMs: Milliseconds): Diagram {
  const halfMs = (thereMs + backMs) / 2;
  const durationCells = (moment: number, style: typeof plainEntry, ...durationsMs: Milliseconds[]) =>
    durationsMs.map((durationMs) =>
      shownFromMoment(moment, withBar(style(msText(durationMs)), durationMs, thereMs + backMs)),
    );
  return tableDiagram({
    title: '',
    columns: ['The question took', 'The reply took'],
    rows: [
      tableRow('Really', ...durationCells(0, plainEntry, thereMs, backMs)),
      tableRow(`${name} assumed`, ...durationCells(1, wrongEntry, halfMs, halfMs)),
    ],
    verdict: `The time in the reply was ${msText(backMs)} old, but ${name} took it to be ${msText(halfMs)} old. So ${name} was ${msText(Math.abs(backMs - halfMs))} off.`,
  });
}

const CONCEPTS: { readonly [measures in LabTypes['settings']['measures']]: Concept } = {
  'how wrong it is': {
    name: 'clock synchronisation',
    definition: 'you set your clock by another one, and have to guess how long its reply took',
    linkTitle: 'Clock synchronization',
    href: 'https://en.wikipedia.org/wiki/Clock_synchronization',
  },
  'how long it takes': {
    name: 'a clock step',
    definition: 'a monotonic clock never makes one',
    linkTitle: 'The manual of clock_gettime',
    href: 'https://man7.org/linux/man-pages/man2/clock_gettime.2.html',
  },
  'how fast it runs': {
    name: 'clock drift',
    linkTitle: 'Clock drift',
    href: 'https://en.wikipedia.org/wiki/Clock_drift',
  },
};

export const concept = ({ measures }: LabTypes['settings']): Concept => ({
  ...CONCEPTS[measures],
  citation: ddiaChapter(8),
});

export const labels: ArrowLabels<LabTypes> = {
  time: 'what time is it?',
  'time-answer': ({ answered }) => `it’s ${minutesAndSeconds(answered)}`,
};
