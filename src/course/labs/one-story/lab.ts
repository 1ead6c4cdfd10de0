import { boardScript, countText, whileWriting } from '../../../lesson/lab-kit/board-lab.ts';
import { anyOf, oneOf, right, sumOf, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { concept, percentText, shareLost, story, UNIT_NAMES } from './story.ts';
import { beginningOf, typing, type LabTypes } from './typing.ts';

const ANSWERS = { nothing: 'Nothing', little: 'Up to 10%', much: 'More than 10%' };
const LITTLE = 0.1;

const lostInCrdt = (all: Group<LabTypes>) => sumOf(all.map(({ reported }) => reported.ownLostInCrdt ?? 0));

export default {
  name: 'one-story',
  title: 'One story',
  protocol: typing,
  uses: { board: true },
  moreEngines: [],
  focus: () => ({
    rows: [
      { engine: 'lww', name: UNIT_NAMES.text, explains: { lost: '', kept: '' } },
      { engine: 'lww-paragraph', name: UNIT_NAMES.paragraph, explains: { lost: '', kept: '' } },
      { engine: 'crdt', name: UNIT_NAMES.letter, explains: { kept: '' } },
    ],
    openingEdits: 1,
    isBelowDiagram: true,
  }),
  settings: {
    delayS: oneOf('Seconds that a message takes', [1, 5], 1),
    writeS: oneOf('Seconds to write', [10, 60], 60),
  },
  briefly: { writeS: 10 },
  variants: { 'Messages take 5 seconds': { delayS: 5 } },
  question: ({ delayS, writeS }) => ({
    setup: `You all type one story for ${writeS} seconds. Each edit saves the whole text, and the last write wins. Nobody is cut off and no message is lost, but each takes ${delayS === 1 ? 'a second' : `${delayS} seconds`}.`,
    question: 'How much of what you type will vanish?',
    answers: [ANSWERS.nothing, ANSWERS.little, right(ANSWERS.much)],
  }),
  links: (all, { delayS }) => whileWriting(all, () => ({ latencyMs: 1_000 * delayS })),
  choices: { words: { label: (words) => `Add ‘${words}’`, classmate: anyOf } },
  script: ({ writeS }) =>
    boardScript<LabTypes>(
      'Write your story',
      'The last words arrive',
      ([{ reported }]) => 1 - (reported.secondsLeft ?? writeS) / writeS,
    ),
  live: (all) => [totalReported(all, 'ownTyped'), 'letters typed'],
  role: ({ place, reported: { key, secondsLeft } }) => {
    const title = 'An author';
    if (secondsLeft === undefined) return { title, text: 'The story begins in a moment.' };
    if (secondsLeft === 0) return { title, text: 'Time is up.' };
    return {
      title,
      text: `Type below, in the paragraph ‘${beginningOf(place)} …’.\n${secondsLeft} seconds left.`,
      typesIn: key,
    };
  },
  hasResult: ([{ reported }]) => (reported.typed ?? 0) > 0,
  result: ([all]) => {
    const { typed = 0 } = all[0].reported;
    if (typed === 0) return 'Nobody typed anything.';
    const lost = (unit: keyof typeof UNIT_NAMES) => percentText(shareLost(all, unit));
    return `Saving the whole text lost ${lost('text')} of your letters. Saving paragraphs lost ${lost('paragraph')}, and saving letters ${lost('letter')}.`;
  },
  outcome: ([all]) => {
    const share = shareLost(all, 'text');
    return share === 0 ? ANSWERS.nothing : share <= LITTLE ? ANSWERS.little : ANSWERS.much;
  },
  story,
  concept,
  personalResult: ({ reported: { ownTyped = 0, ownLost = 0 } }) =>
    ownTyped === 0
      ? null
      : `With one value for the whole text, ${ownLost === 0 ? 'none' : ownLost} of your ${countText(ownTyped, 'letter')} vanished.`,
  properties: () => [eventually('With a value for each letter, nothing is lost', (all) => lostInCrdt(all) === 0)],
  measures: {
    text: { label: 'Per cent lost with one value for the whole text', mean: (all) => 100 * shareLost(all, 'text') },
    paragraph: { label: 'Per cent lost with one for each paragraph', mean: (all) => 100 * shareLost(all, 'paragraph') },
    letter: {
      label: 'Per cent lost with one for each letter',
      theory: () => 0,
      mean: (all) => (100 * lostInCrdt(all)) / Math.max(1, all[0].reported.typed ?? 0),
    },
  },
  chart: { kind: 'bars', label: 'Per cent lost', of: { text: 'whole text', paragraph: 'paragraph', letter: 'letter' } },
  explanation:
    'A write replaces its whole value, along with what others have just put there. The smaller the value, the rarer that is. Two real authors seldom write in one paragraph at once, so many apps get away with that.',
} satisfies Lab<LabTypes>;
