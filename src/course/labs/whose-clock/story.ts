import {
  type Concept,
  type Group,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type Labels,
} from '../../../lesson/lab-kit/lab.ts';
import { messagesBetween } from '../../../lesson/lab-kit/story.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { SET_BACK_MS, type LabTypes } from './clocks.ts';
import { holdings, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/** How far the slow reply has misled this node. Undefined until it has measured twice. */
export const errorOf = ({ reported: { before, after } }: PlayerView<LabTypes>) =>
  before === undefined || after === undefined ? undefined : Math.abs(after - before);

/** Nodes whose clock surely runs faster or slower than the other one. */
export const sureOf = ([, ...askers]: Group<LabTypes>) =>
  askers.filter(({ reported: { ppm = 0, errorPpm = 0 } }) => Math.abs(ppm) > errorPpm);

export const ms = (value: number) => `${Math.round(value)} ms`;
export const seconds = (value: number) => (value / 1_000).toFixed(1).replace('-', '−');

/** The exchange that one node’s measurement rests on. */
export const story: StoryBuilder<LabTypes> = (all, past, { measures }): Story<LabTypes> | string => {
  if (measures === 'how fast it runs')
    return `Clocks drift apart by a few milliseconds a minute at most. ${sureOf(all).length === 0 ? 'The delays of your messages varied by more than that.' : 'That is too little for a picture.'}`;

  const [clock, ...askers] = all;
  const isStep = measures === 'how long it takes';
  const measured = askers.filter((one) => (isStep ? one.reported.byWall : errorOf(one)) !== undefined);
  const asker = measured.find(({ reported }) => reported.sets) ?? measured[0];
  if (!asker) return 'Nobody got a reply this time. Play it again.';
  const { bound = 0, byWall = 0, byMonotonic = 0 } = asker.reported;
  const lasted = isStep ? byMonotonic : 2 * bound;
  const messages = messagesBetween(past, clock.id, asker.id);
  const exchanges = messages.flatMap((reply) => {
    const question = reply.cause;
    if (reply.from !== clock.id || reply.arrivesAt === null || !question) return [];
    return [{ question, reply, off: Math.abs(reply.arrivesAt - question.sentAt - lasted) }];
  });
  const [used] = exchanges.reverse().sort((a, b) => a.off - b.off);
  if (!used) return 'Nobody got a reply this time. Play it again.';

  const { question, reply } = used;
  const name = past.nameOf(asker.id);
  const [thereMs = 0, backMs = 0] = [question, reply].map(({ sentAt, arrivesAt }) => arrivesAt! - sentAt);
  // Round numbers, whose halves are round as well.
  const there = 10 * Math.round(thereMs / 10);
  const back = Math.max(0, there + 20 * Math.round((backMs - thereMs) / 20));
  return {
    who: [asker.id, [clock.id, 'the other clock']],
    messages: [question, reply],
    shows: () => null,
    diagram: isStep ? undefined : roundTripDiagram(name, there, back),
    moments: isStep
      ? [
          [
            asker.id,
            question.sentAt,
            `${name} asked for the time. Meanwhile, ${name}’s clock was set back by ${SET_BACK_MS / 1_000} second.`,
          ],
          [
            asker.id,
            reply.arrivesAt!,
            `By that clock, the reply took ${seconds(byWall)} seconds. A stopwatch showed ${seconds(byMonotonic)} seconds.`,
          ],
        ]
      : [
          [
            asker.id,
            question.sentAt,
            `${name} asked for the time. The question took about ${ms(there)}, the reply ${ms(back)}.`,
          ],
          [
            asker.id,
            reply.arrivesAt!,
            `${name} could only measure the total, ${ms(there + back)}, and assumed half each way.`,
          ],
        ],
  };
};

/** A round trip as it was, and as its asker assumes it. */
function roundTripDiagram(name: string, thereMs: Milliseconds, backMs: Milliseconds): Diagram {
  const halfMs = (thereMs + backMs) / 2;
  const spans = (moment: number, look: typeof plain, ...both: Milliseconds[]) =>
    both.map((spanMs) => shownAt(moment, withBar(look(ms(spanMs)), spanMs, thereMs + backMs)));
  return holdings({
    title: '',
    columns: ['The question took', 'The reply took'],
    rows: [
      row('Really', ...spans(0, plain, thereMs, backMs)),
      row(`${name} assumed`, ...spans(1, wrong, halfMs, halfMs)),
    ],
    verdict: `The time in the reply was ${ms(backMs)} old, but ${name} took it to be ${ms(halfMs)} old. So ${name} was ${ms(Math.abs(backMs - halfMs))} off.`,
  });
}

const CONCEPTS: { readonly [measures in LabTypes['settings']['measures']]: Concept } = {
  'how wrong it is': {
    name: 'clock synchronisation',
    more: 'you set your clock by another one, and have to guess how long its reply took',
    read: 'Clock synchronization',
    href: 'https://en.wikipedia.org/wiki/Clock_synchronization',
  },
  'how long it takes': {
    name: 'a clock step',
    more: 'a monotonic clock never makes one',
    read: 'The manual of clock_gettime',
    href: 'https://man7.org/linux/man-pages/man2/clock_gettime.2.html',
  },
  'how fast it runs': { name: 'clock drift', read: 'Clock drift', href: 'https://en.wikipedia.org/wiki/Clock_drift' },
};

export const concept = ({ measures }: LabTypes['settings']): Concept => ({
  ...CONCEPTS[measures],
  source: ddiaChapter(8),
});

export const labels: Labels<LabTypes> = {
  time: 'what time is it?',
  'time-answer': ({ answered }) => `it’s ${minutesAndSeconds(answered)}`,
};
