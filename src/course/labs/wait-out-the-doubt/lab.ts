import type { Milliseconds } from '../../../node/vocabulary.ts';
import { anyOf, oneOf, right, type Group, type Lab, type Measure } from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { commitWait, WAITS, type LabTypes } from './commit-wait.ts';
import { concept, story, labels } from './story.ts';

/** How long it takes to pass the turn, which the protocol calls the chalk, to the next writer. */
const HAND_OVER_MS = 45;

const seconds = (ms: Milliseconds) => `${Number((ms / 1_000).toFixed(2))} s`;

const WAITED: { readonly [wait: number]: string } = {
  0: 'You didn’t wait.',
  1: 'You waited as long as a clock can be wrong.',
  2: 'You waited twice as long as a clock can be wrong.',
};

/** All writers but the first: each has compared its time with that of the write before. */
const laterWriters = (all: Group<LabTypes>) => all.filter(({ reported }) => reported.isLater !== undefined);

/**
 * Random clocks often happen to agree. So the first writer is in a hurry and has a very fast clock, and the second one
 * has a very slow clock. A smaller group would have no random pairs left to measure.
 */
const hasWorstCase = (size: number) => size > 4;

/** The writers whose own clock and whose predecessor's clock are both random, as theory assumes. */
const randomWriters = (all: Group<LabTypes>) =>
  laterWriters(all).filter((writer) => !hasWorstCase(writer.group.length) || all.indexOf(writer) > 2);

/** How far the fastest clock is from the slowest. */
function apartMs(all: Group<LabTypes>, { errorMs }: LabTypes['settings']): Milliseconds {
  const offs = all.map(({ secret }) => secret.off);
  return errorMs * (Math.max(...offs) - Math.min(...offs));
}

/**
 * How often a write gets an earlier time than the previous one. Clocks are off by a uniformly random amount,
 * so the difference between two of them has a triangular distribution.
 */
const overtaken = (wait: number, label: string): Measure<LabTypes> => ({
  label,
  theory: ({ errorMs }) => Math.max(0, 2 - wait - HAND_OVER_MS / errorMs) ** 2 / 8,
  limits: () => ({}),
  share: (all) => randomWriters(all).flatMap(({ reported }) => (reported.waited === wait ? [!reported.isLater] : [])),
});

export default {
  name: 'wait-out-the-doubt',
  title: 'Wait it out',
  protocol: commitWait,
  settings: { errorMs: oneOf('How wrong clocks can be, in ms', [100, 500], 500) },
  variants: { 'Better clocks': { errorMs: 100 } },
  question: ({ errorMs }) => ({
    setup: `Your clocks are up to ${seconds(errorMs)} fast or slow. You write in turn, and each write gets the time of its writer’s clock.`,
    question: 'How long must you wait after writing, so that no later write gets an earlier time?',
    answers: ['Not at all', seconds(errorMs), right(seconds(2 * errorMs)), 'No wait is enough'],
  }),
  secrets: (group, random) =>
    group.map((_id, place) => {
      if (place > 1 || !hasWorstCase(group.length)) return { off: 2 * random() - 1 };
      const nearlyAll = 1 - random() / 10;
      return place === 0 ? { off: nearlyAll, isInAHurry: true } : { off: -nearlyAll };
    }),
  choices: {
    wait: {
      label: (wait) =>
        wait === 0 ? 'Don’t wait' : `Wait ${wait === 1 ? 'as long' : 'twice as long'} as a clock can be wrong`,
      classmate: (from, random) => anyOf(from, random),
    },
  },
  script: () => [
    {
      label: 'How long do you wait?',
      until: (all) => all.every(({ reported }) => reported.wait !== undefined),
    },
    { label: 'You write in turn', until: ([first]) => first.reported.isOver === true },
  ],
  live: (all) => [haveReported(all, 'wait'), 'have chosen a wait'],
  role: ({ reported: { holds, wait } }, { errorMs }) => ({
    title: holds ? 'The current writer' : 'A writer',
    text:
      wait === undefined
        ? 'How long will you wait after writing?'
        : `You ${wait === 0 ? 'don’t wait' : `wait ${seconds(wait * errorMs)}`} after writing.`,
  }),
  badge: ({ holds, isLater }) => (holds ? 'lock' : isLater === undefined ? null : isLater ? 'green' : 'red'),
  result: ([all], settings) => {
    const enough = seconds(2 * settings.errorMs);
    const patient = laterWriters(all).filter(({ reported }) => reported.waited === 2);
    const hasty = laterWriters(all).filter((writer) => !patient.includes(writer));
    const wrongOf = (some: typeof hasty) => some.filter(({ reported }) => !reported.isLater).length;
    if (wrongOf(patient) > 0)
      return `Even after a wait of ${enough}, ${wrongOf(patient)} of ${patient.length} writes got an earlier time than the one before.`;
    if (hasty.length === 0) return `You waited ${enough} each, and every write got a later time than the one before.`;
    if (wrongOf(hasty) === 0)
      return `Every write got a later time than the one before. After waits of less than ${enough}, that was luck.`;
    return `Waiting less than ${enough} wasn’t enough: a later write got an earlier time.`;
  },
  /** A wait is enough if it’s as long as two clocks are apart. */
  outcome: ([all], settings) => seconds(settings.errorMs * (apartMs(all, settings) > settings.errorMs ? 2 : 1)),
  story,
  leavesOut: ([all]) => {
    const hasty = laterWriters(all).filter(({ reported }) => reported.waited !== 2);
    const early = hasty.filter(({ reported }) => !reported.isLater);
    return early.length > 1 ? `The picture shows one of the ${early.length} writes that got an earlier time.` : null;
  },
  labels,
  concept,
  personalResult: ({ place, reported }, all) => {
    const next = all.find((other) => other.place > place)?.reported.isLater;
    return reported.wait === undefined || next === undefined
      ? null
      : `${WAITED[reported.wait]} The next write got ${next ? 'a later time than yours, as it should.' : 'an earlier time than yours.'}`;
  },
  properties: () => [
    always('After a wait of twice the error, the next write gets a later time', (all) =>
      laterWriters(all).every(({ reported }) => reported.waited !== 2 || reported.isLater),
    ),
  ],
  measures: {
    none: overtaken(WAITS[0], 'In the wrong order, if the writer before didn’t wait'),
    once: overtaken(WAITS[1], 'In the wrong order, after a wait as long as a clock can be wrong'),
    twice: overtaken(WAITS[2], 'In the wrong order, after a wait twice as long'),
  },
  explanation:
    'Your clock may be fast and the next one slow: together, that’s twice the error. So wait that long (a commit wait), and your time is past on every clock. Better clocks mean shorter waits.',
} satisfies Lab<LabTypes>;
