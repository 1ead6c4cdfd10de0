import {
  type Concept,
  type Group,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type Labels,
  bodyOf,
} from '../../lab-kit/lab.ts';
import { messagesBetween } from '../../lab-kit/story.ts';
import { ddiaChapter } from '../../lab-kit/sources.ts';
import { SET_BACK_MS, type LabTypes } from './clocks.ts';
import { minutesAndSeconds } from '../../lab-kit/label.ts';
import type { Diagram } from '../../room/lesson/diagram.ts';
import type { Milliseconds } from '../../vocabulary.ts';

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
  const [there = 0, back = 0] = [question, reply].map(({ sentAt, arrivesAt }) => Math.round(arrivesAt! - sentAt));
  return {
    who: [asker.id, [clock.id, 'the other clock']],
    messages: [question, reply],
    shows: () => null,
    diagram: isStep ? undefined : roundTripDiagram(name, bodyOf(reply, 'time-answer')?.answered, there, back),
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
            `${name} asked for the time. The question took ${ms(there)}, the reply ${ms(back)}.`,
          ],
          [
            asker.id,
            reply.arrivesAt!,
            `${name} only saw the total, ${ms(there + back)}, and assumed half each way. So ${name} was off by ${ms(Math.abs(back - there) / 2)}.`,
          ],
        ],
  };
};

/**
 * A round trip as it was, and as its asker assumes it. The axes show the other clock's time.
 *
 * @param readAt what the other clock showed
 */
function roundTripDiagram(
  name: string,
  readAt: Milliseconds | undefined,
  thereMs: Milliseconds,
  backMs: Milliseconds,
): Diagram | undefined {
  if (readAt === undefined) return undefined;
  const [askedAt, heardAt, halfMs] = [readAt - thereMs, readAt + backMs, (thereMs + backMs) / 2];
  return {
    kind: 'clocks',
    belief: `What ${name} assumes`,
    readings: [
      { event: `${name} asks`, at: askedAt, reads: askedAt, note: '', isWrong: false, moment: 0 },
      {
        event: 'The other clock is read',
        at: readAt,
        reads: askedAt + halfMs,
        note: `halfway: ${ms(Math.abs(backMs - thereMs) / 2)} wrong`,
        uncertaintyMs: halfMs,
        isWrong: true,
        moment: 1,
      },
      { event: 'The reply arrives', at: heardAt, reads: heardAt, note: '', isWrong: false, moment: 0 },
    ],
    verdict: `${name} can’t know when in the round trip (the bar) the other clock was read, and guesses the middle.`,
  };
}

const CONCEPTS: { readonly [measures in LabTypes['settings']['measures']]: Concept } = {
  'how wrong it is': {
    name: 'clock synchronisation',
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
