import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  pickRandom,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type Measure,
  youOrYourNode,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { commitWait, WAIT_FACTORS, type LabTypes } from './commit-wait.ts';
import { concept, story, labels } from './story.ts';

/**
 * The lab ‘Wait it out’, whose nodes run Spanner's commit wait in `commit-wait.ts`. Students write in turn, with clocks
 * that are off by up to `errorMs`. Each chooses a `wait` after writing: 0, 1 or 2 times that error. A node's `reported`
 * values also have the wait before its own write (`previousWait`), and whether its timestamp `isLater` than that of the
 * write before.
 */

/** How long it takes to pass the turn to the next writer. The node whose turn it is reports `hasChalk`. */
const HAND_OVER_MS = 45;

const secondsText = (ms: Milliseconds) => `${Number((ms / 1_000).toFixed(2))} s`;

const WAIT_TEXTS: { readonly [wait: number]: string } = {
  0: 'didn’t wait.',
  1: 'waited as long as a clock can be wrong.',
  2: 'waited twice as long as a clock can be wrong.',
};

/** All writers but the first: each has compared its time with that of the write before. */
const laterWriters = (all: PlayerGroup<LabTypes>) => all.filter(({ reported }) => reported.isLater !== undefined);

/**
 * Whether a group of this size gets a staged worst case, because random clocks often happen to agree. Its first writer
 * has a very fast clock and can't choose the longest wait (`isInAHurry`), and its second has a very slow clock. A
 * smaller group would have no random pairs left to measure.
 */
const hasWorstCase = (size: number) => size > 4;

/** The writers whose own clock and whose predecessor's clock are both random, as theory assumes. */
const randomWriters = (all: PlayerGroup<LabTypes>) =>
  laterWriters(all).filter((writer) => !hasWorstCase(writer.group.length) || all.indexOf(writer) > 2);

/** How far the fastest clock is from the slowest. */
function clockSpreadMs(all: PlayerGroup<LabTypes>, { errorMs }: LabTypes['settings']): Milliseconds {
  const offsets = all.map(({ secret }) => secret.offsetShare);
  return errorMs * (Math.max(...offsets) - Math.min(...offsets));
}

/**
 * A statistic for the class: the share of writes that get an earlier time than the previous one, after this wait.
 * Clocks are off by a uniformly random amount, so the difference between two of them has a triangular distribution, and
 * `theory` is the area of its tail.
 */
const wrongOrderMeasure = (wait: number, label: string): Measure<LabTypes> => ({
  label,
  theory: ({ errorMs }) => Math.max(0, 2 - wait - HAND_OVER_MS / errorMs) ** 2 / 8,
  // A protocol that students write needn't match the theory.
  studentCodeLimits: () => ({}),
  share: (all) =>
    randomWriters(all).flatMap(({ reported }) => (reported.previousWait === wait ? [!reported.isLater] : [])),
});

export default {
  name: 'wait-out-the-doubt',
  title: 'Wait it out',
  protocol: commitWait,
  settings: { errorMs: settingWithDefault('How wrong clocks can be, in ms', [100, 500], 500) },
  variants: { 'Better clocks': { errorMs: 100 } },
  question: ({ errorMs }) => ({
    setup: `Your clocks are up to ${secondsText(errorMs)} fast or slow. You write in turn, and each write gets the time of its writer’s clock.`,
    question: 'How long must you wait after writing, so that no later write gets an earlier time?',
    answers: ['Not at all', secondsText(errorMs), markedRight(secondsText(2 * errorMs)), 'No wait is enough'],
  }),
  // Only its own node is told a clock's offset, as a share of `errorMs` from -1 (slow) to 1 (fast).
  secrets: (group, random) =>
    group.map((_id, indexInGroup) => {
      if (indexInGroup > 1 || !hasWorstCase(group.length)) return { offsetShare: 2 * random() - 1 };
      const largeOffset = 1 - random() / 10;
      return indexInGroup === 0 ? { offsetShare: largeOffset, isInAHurry: true } : { offsetShare: -largeOffset };
    }),
  choices: {
    wait: {
      label: (wait) =>
        wait === 0 ? 'Don’t wait' : `Wait ${wait === 1 ? 'as long' : 'twice as long'} as a clock can be wrong`,
      simulatedChoice: (options, random) => pickRandom(options, random),
    },
  },
  script: () => [
    {
      label: 'How long do you wait?',
      until: (all) => all.every(({ reported }) => reported.wait !== undefined),
    },
    { label: 'You write in turn', until: ([first]) => first.reported.isOver === true },
  ],
  // The count that the projector shows during the round, and its caption.
  live: (all) => [reportedCountText(all, 'wait'), 'have chosen a wait'],
  role: ({ reported: { hasChalk, wait } }, { errorMs }) => ({
    title: hasChalk ? 'The current writer' : 'A writer',
    text:
      wait === undefined
        ? 'How long will you wait after writing?'
        : `You ${wait === 0 ? 'don’t wait' : `wait ${secondsText(wait * errorMs)}`} after writing.`,
  }),
  badge: ({ hasChalk, isLater }) => (hasChalk ? 'lock' : isLater === undefined ? null : isLater ? 'green' : 'red'),
  result: ([all], settings) => {
    const safeWaitText = secondsText(2 * settings.errorMs);
    const afterFullWait = laterWriters(all).filter(({ reported }) => reported.previousWait === 2);
    const afterShortWait = laterWriters(all).filter((writer) => !afterFullWait.includes(writer));
    const wrongOrderCount = (writers: typeof afterShortWait) =>
      writers.filter(({ reported }) => !reported.isLater).length;
    if (wrongOrderCount(afterFullWait) > 0)
      return `Even after a wait of ${safeWaitText}, ${wrongOrderCount(afterFullWait)} of ${afterFullWait.length} writes got an earlier time than the one before.`;
    if (afterShortWait.length === 0)
      return `You waited ${safeWaitText} each, and every write got a later time than the one before.`;
    if (wrongOrderCount(afterShortWait) === 0)
      return `Every write got a later time than the one before. After waits of less than ${safeWaitText}, that was luck.`;
    return `Waiting less than ${safeWaitText} wasn’t enough: a later write got an earlier time.`;
  },
  /** The answer to `question` that this round has shown. A wait is enough if no two clocks are further apart. */
  outcome: ([all], settings) =>
    secondsText(settings.errorMs * (clockSpreadMs(all, settings) > settings.errorMs ? 2 : 1)),
  story,
  // The line below the diagram that `story` draws of two writes.
  pictureFootnote: ([all]) => {
    const afterShortWait = laterWriters(all).filter(({ reported }) => reported.previousWait !== 2);
    const outOfOrder = afterShortWait.filter(({ reported }) => !reported.isLater);
    return outOfOrder.length > 1
      ? `The picture shows one of the ${outOfOrder.length} writes that got an earlier time.`
      : null;
  },
  labels,
  concept,
  personalResult: (self, all) => {
    const { indexInGroup, reported } = self;
    const isNextLater = all.find((other) => other.indexInGroup > indexInGroup)?.reported.isLater;
    return reported.wait === undefined || isNextLater === undefined
      ? null
      : `${youOrYourNode(self, 'wait')} ${WAIT_TEXTS[reported.wait]} The next write got ${isNextLater ? 'a later time than yours, as it should.' : 'an earlier time than yours.'}`;
  },
  properties: () => [
    always('After a wait of twice the error, the next write gets a later time', (all) =>
      laterWriters(all).every(({ reported }) => reported.previousWait !== 2 || reported.isLater),
    ),
  ],
  measures: {
    none: wrongOrderMeasure(WAIT_FACTORS[0], 'In the wrong order, if the writer before didn’t wait'),
    once: wrongOrderMeasure(WAIT_FACTORS[1], 'In the wrong order, after a wait as long as a clock can be wrong'),
    twice: wrongOrderMeasure(WAIT_FACTORS[2], 'In the wrong order, after a wait twice as long'),
  },
  explanation:
    'Your clock may be fast and the next one slow: together, that’s twice the error. So wait that long (a commit wait), and your time is past on every clock. Better clocks mean shorter waits.',
} satisfies Lab<LabTypes>;
