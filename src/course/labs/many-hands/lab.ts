import {
  hasAllMembers,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
} from '../../../lesson/lab-kit/lab.ts';
import { always, eventually } from '../../../lesson/lab-kit/property.ts';
import { BOXES_PER_NODE, countVotes, SLOW_BOX_MS, VOTES_PER_BOX, type LabTypes } from './count-votes.ts';
import { boxCountFor, totalBoxesOf, concept, totalSecondsOf, story, labels } from './story.ts';

/**
 * Describes the lab ‘Many hands’, on stragglers in MapReduce (`count-votes.ts`). An office gives out boxes of votes, as
 * the setting `gives` says, and one of the nodes that count them is secretly slow. Player 0 is the office. The others
 * report the `box` that they're counting, or null if none is left for them.
 */

type Settings = LabTypes['settings'];

const SLOW_BOX_SECONDS = SLOW_BOX_MS / 1_000;

/** How many whole seconds a class of this size takes, if a node counts a box in one second. */
function expectedSeconds({ gives }: Settings, size: number): number {
  if (gives === 'equal shares' || size === 2) return BOXES_PER_NODE * SLOW_BOX_SECONDS;
  // The slow node has one box, and the others share the rest.
  const boxesPerFastNode = (boxCountFor(size) - 1) / (size - 2);
  return gives === 'one at a time'
    ? Math.max(SLOW_BOX_SECONDS, Math.ceil(boxesPerFastNode))
    : Math.floor(boxesPerFastNode) + 1;
}

/** The time limit for each way to give out boxes: a bit more than a class of any size needs. */
const MAX_SECONDS = { 'equal shares': 31, 'one at a time': 11, 'the last ones twice': 7 };

/** Nobody has left or crashed, and there's somebody who isn't slow. */
const isUndisturbed = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && players.length > 2 && players.every(({ downAt }) => downAt === null);

const MAX_SECONDS_BY_ANSWER = { 'Less than 6 s': 5, '6 to 9 s': 9, '10 to 20 s': 20, 'More than 20 s': Infinity };
const answerFor = (seconds: number) =>
  Object.entries(MAX_SECONDS_BY_ANSWER).find(([, maxSeconds]) => seconds <= maxSeconds)![0];

const SETUPS: { readonly [gives in Settings['gives']]: string } = {
  'equal shares': `Each of you gets ${BOXES_PER_NODE} boxes.`,
  'one at a time': 'You take one box at a time.',
  'the last ones twice':
    'You take one box at a time. When none is left, you get copies of those that others are still counting.',
};

const boxesText = (count: number) => `${count} ${count === 1 ? 'box' : 'boxes'}`;

export default {
  name: 'many-hands',
  title: 'Many hands',
  protocol: countVotes,
  settings: {
    gives: settingWithDefault(
      'How boxes are given out',
      ['equal shares', 'one at a time', 'the last ones twice'],
      'equal shares',
    ),
  },
  variants: {
    'Take one box at a time': { gives: 'one at a time' },
    'Count the last boxes twice': { gives: 'the last ones twice' },
  },
  question: (settings, size) => ({
    setup: `It takes you a second to count a box of votes. ${SETUPS[settings.gives]} One phone, nobody knows whose, is ten times as slow.`,
    question: `How long do the ${size - 1} of you need for all ${boxCountFor(size)} boxes?`,
    answers: Object.keys(MAX_SECONDS_BY_ANSWER).map((text) =>
      text === answerFor(expectedSeconds(settings, size)) ? markedRight(text) : text,
    ),
  }),
  // One node is told that it's slow. It's never the office, at index 0.
  secrets: (group, random) => {
    const slowIndex = 1 + Math.floor((group.length - 1) * random());
    return group.map((_id, index) => ({ isSlow: index === slowIndex }));
  },
  describeSecret: ({ isSlow }) => (isSlow ? 'the slow phone' : null),
  choices: { help: { label: () => 'Help with the last boxes' } },
  needsEverybody: true,
  script: () => [
    {
      label: 'Everyone counts votes',
      until: (players) => players[0].reported.countedBoxes === totalBoxesOf(players),
      progress: (players) => (players[0].reported.countedBoxes ?? 0) / totalBoxesOf(players),
    },
  ],
  live: ([office]) => [office.reported.countedBoxes ?? 0, 'boxes counted'],
  role: ({ indexInGroup, group, reported: { countedBoxes = 0, box } }) => {
    if (indexInGroup === 0)
      return {
        title: 'The office',
        text: `You hand out the boxes, and add up the votes. ${countedBoxes} of ${boxCountFor(group.length)} boxes are counted.`,
      };
    const text =
      box === undefined
        ? 'You’ll soon get a box of votes.'
        : box === null
          ? `You’ve counted ${boxesText(countedBoxes)}, and there’s none left for you.`
          : `You’re counting box ${box + 1}.`;
    return { title: 'A counter', text };
  },
  badge: ({ box, countedBoxes = 0 }) => (box === undefined ? null : `${countedBoxes}`),
  hasEarlyResult: ([office]) => (office.reported.countedBoxes ?? 0) > 0,
  result: ([players]) => {
    const [seconds, counted, total] = [
      totalSecondsOf(players),
      players[0].reported.countedBoxes ?? 0,
      totalBoxesOf(players),
    ];
    if (seconds === undefined) return `You counted ${counted} of ${total} boxes.`;
    const aloneText = seconds > total ? ` One of you alone would have needed ${total} seconds.` : '';
    return `It took ${seconds} seconds to count ${total} boxes, ${seconds < SLOW_BOX_SECONDS ? 'although' : 'because'} one phone was slow.${aloneText}`;
  },
  outcome: ([players]) => answerFor(players[0].reported.seconds ?? Infinity),
  story,
  pictureFootnote: ([players]) =>
    `In all, ${players.length - 1} phones counted ${totalBoxesOf(players)} boxes in ${totalSecondsOf(players)} seconds.`,
  labels,
  concept,
  personalResult: ({ indexInGroup, secret, reported: { countedBoxes = 0, box }, reportedAt }, players) => {
    if (indexInGroup === 0) return null;
    if (secret.isSlow) return `Your phone was the slow one. You counted ${boxesText(countedBoxes)}.`;
    const waitedSeconds =
      box === null ? Math.round((players[0].reportedAt.countedBoxes! - reportedAt.box!) / 1_000) : 0;
    return `You counted ${boxesText(countedBoxes)}${waitedSeconds > 1 ? `, and then waited ${waitedSeconds} seconds` : ''}.`;
  },
  properties: ({ gives }) => [
    always(
      'No box is counted twice',
      ([
        {
          reported: { votes = 0, countedBoxes = 0 },
        },
      ]) => votes <= VOTES_PER_BOX * countedBoxes,
    ),
    eventually(
      `All votes are counted within ${MAX_SECONDS[gives]} seconds`,
      (players) => !isUndisturbed(players) || (totalSecondsOf(players) ?? 0) <= MAX_SECONDS[gives],
    ),
  ],
  measures: {
    seconds: {
      label: 'Seconds until all votes were counted',
      theory: expectedSeconds,
      studentCodeLimits: () => ({ mayBeBelowTheory: true }),
      theoryApplies: isUndisturbed,
      mean: totalSecondsOf,
    },
    votes: {
      label: 'Votes for each box',
      theory: () => VOTES_PER_BOX,
      studentCodeLimits: () => ({ minMean: VOTES_PER_BOX }),
      mean: ([{ reported }]) => reported.votes && reported.votes / reported.countedBoxes!,
    },
  },
  explanation:
    'Everyone waits for the slowest. With small pieces of work, a slow phone gets fewer of them. If the last ones are given out twice, you don’t have to wait for it at all.',
} satisfies Lab<LabTypes>;
