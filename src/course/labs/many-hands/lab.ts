import { isComplete, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { always, eventually } from '../../../lesson/lab-kit/property.ts';
import { BOXES, countVotes, SLOWLY_MS, VOTES, type LabTypes } from './count-votes.ts';
import { boxesFor, boxesOf, concept, secondsOf, story, labels } from './story.ts';

type Settings = LabTypes['settings'];

const SLOWLY_S = SLOWLY_MS / 1_000;

/** How many whole seconds a class of this size takes, if a node counts a box in one second. */
function secondsFor({ gives }: Settings, size: number): number {
  if (gives === 'equal shares' || size === 2) return BOXES * SLOWLY_S;
  // The slow node has one box, and the others share the rest.
  const each = (boxesFor(size) - 1) / (size - 2);
  return gives === 'one at a time' ? Math.max(SLOWLY_S, Math.ceil(each)) : Math.floor(each) + 1;
}

/** A bit more than a class of any size needs. */
const MAX_SECONDS = { 'equal shares': 31, 'one at a time': 11, 'the last ones twice': 7 };

/** Nobody has left or crashed, and there's somebody who isn't slow. */
const isUndisturbed = (all: Group<LabTypes>) =>
  isComplete(all) && all.length > 2 && all.every(({ downAt }) => downAt === null);

/** Each answer, and the most seconds for which it is right. */
const ANSWERS = { 'Less than 6 s': 5, '6 to 9 s': 9, '10 to 20 s': 20, 'More than 20 s': Infinity };
const answerFor = (seconds: number) => Object.entries(ANSWERS).find(([, most]) => seconds <= most)![0];

const SETUPS: { readonly [gives in Settings['gives']]: string } = {
  'equal shares': `Each of you gets ${BOXES} boxes.`,
  'one at a time': 'You take one box at a time.',
  'the last ones twice':
    'You take one box at a time. When none is left, you get copies of those that others are still counting.',
};

const boxesText = (boxes: number) => `${boxes} ${boxes === 1 ? 'box' : 'boxes'}`;

export default {
  name: 'many-hands',
  title: 'Many hands',
  protocol: countVotes,
  settings: {
    gives: oneOf('How boxes are given out', ['equal shares', 'one at a time', 'the last ones twice'], 'equal shares'),
  },
  variants: {
    'Take one box at a time': { gives: 'one at a time' },
    'Count the last boxes twice': { gives: 'the last ones twice' },
  },
  question: (settings, size) => ({
    setup: `It takes you a second to count a box of votes. ${SETUPS[settings.gives]} One phone, nobody knows whose, is ten times as slow.`,
    question: `How long do the ${size - 1} of you need for all ${boxesFor(size)} boxes?`,
    answers: Object.keys(ANSWERS).map((text) => (text === answerFor(secondsFor(settings, size)) ? right(text) : text)),
  }),
  secrets: (group, random) => {
    const slow = 1 + Math.floor((group.length - 1) * random());
    return group.map((_id, place) => ({ isSlow: place === slow }));
  },
  reveals: ({ isSlow }) => (isSlow ? 'the slow phone' : null),
  choices: { help: { label: () => 'Help with the last boxes' } },
  needsEverybody: true,
  script: () => [
    {
      label: 'Everyone counts votes',
      until: (all) => all[0].reported.boxes === boxesOf(all),
      howFar: (all) => (all[0].reported.boxes ?? 0) / boxesOf(all),
    },
  ],
  live: ([office]) => [office.reported.boxes ?? 0, 'boxes counted'],
  role: ({ place, group, reported: { boxes = 0, box } }) => {
    if (place === 0)
      return {
        title: 'The office',
        text: `You hand out the boxes, and add up the votes. ${boxes} of ${boxesFor(group.length)} boxes are counted.`,
      };
    const text =
      box === undefined
        ? 'You’ll soon get a box of votes.'
        : box === null
          ? `You’ve counted ${boxesText(boxes)}, and there’s none left for you.`
          : `You’re counting box ${box + 1}.`;
    return { title: 'A counter', text };
  },
  badge: ({ box, boxes = 0 }) => (box === undefined ? null : `${boxes}`),
  hasResult: ([office]) => (office.reported.boxes ?? 0) > 0,
  result: ([all]) => {
    const [seconds, counted, boxes] = [secondsOf(all), all[0].reported.boxes ?? 0, boxesOf(all)];
    if (seconds === undefined) return `You counted ${counted} of ${boxes} boxes.`;
    const alone = seconds > boxes ? ` One of you alone would have needed ${boxes} seconds.` : '';
    return `It took ${seconds} seconds to count ${boxes} boxes, ${seconds < SLOWLY_S ? 'although' : 'because'} one phone was slow.${alone}`;
  },
  outcome: ([all]) => answerFor(all[0].reported.seconds ?? Infinity),
  story,
  leavesOut: ([all]) => `In all, ${all.length - 1} phones counted ${boxesOf(all)} boxes in ${secondsOf(all)} seconds.`,
  labels,
  concept,
  personalResult: ({ place, secret, reported: { boxes = 0, box }, at }, all) => {
    if (place === 0) return null;
    if (secret.isSlow) return `Your phone was the slow one. You counted ${boxesText(boxes)}.`;
    const waited = box === null ? Math.round((all[0].at.boxes! - at.box!) / 1_000) : 0;
    return `You counted ${boxesText(boxes)}${waited > 1 ? `, and then waited ${waited} seconds` : ''}.`;
  },
  properties: ({ gives }) => [
    always(
      'No box is counted twice',
      ([
        {
          reported: { votes = 0, boxes = 0 },
        },
      ]) => votes <= VOTES * boxes,
    ),
    eventually(
      `All votes are counted within ${MAX_SECONDS[gives]} seconds`,
      (all) => !isUndisturbed(all) || (secondsOf(all) ?? 0) <= MAX_SECONDS[gives],
    ),
  ],
  measures: {
    seconds: {
      label: 'Seconds until all votes were counted',
      theory: secondsFor,
      limits: () => ({ mayBeLower: true }),
      covers: isUndisturbed,
      mean: secondsOf,
    },
    votes: {
      label: 'Votes for each box',
      theory: () => VOTES,
      limits: () => ({ minMean: VOTES }),
      mean: ([{ reported }]) => reported.votes && reported.votes / reported.boxes!,
    },
  },
  explanation:
    'Everyone waits for the slowest. With small pieces of work, a slow phone gets fewer of them. If the last ones are given out twice, you don’t have to wait for it at all.',
} satisfies Lab<LabTypes>;
