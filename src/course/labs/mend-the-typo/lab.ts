import { ALL_APART, boardScript, countText, whileWriting } from '../../../lesson/lab-kit/board-lab.ts';
import { anyOf, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { mending, pairOf, TYPO, type LabTypes } from './mending.ts';
import { concept, story, MENDED } from './story.ts';

const TOO_MANY = 'Helllo, or worse';
const TOGETHER = { always: 'Yes, in every CRDT', depends: 'Only in some CRDTs', never: 'No, in none' };

const isTypo = ({ task }: LabTypes['settings']) => task === 'mend a typo';
const countOfLs = (text = '') => text.split('l').length - 1;

/** Theory is about a class in which everybody made this many edits, and no others are on the board. */
const haveAllMade = (all: Group<LabTypes>, edits: number) =>
  all.every(({ reported }) => reported.made === edits) && all[0].reported.edits === edits * all.length;

export default {
  name: 'mend-the-typo',
  title: 'Mend the typo',
  protocol: mending,
  uses: { board: true },
  moreEngines: ['automerge'],
  focus: (settings) => ({
    rows: isTypo(settings)
      ? [
          {
            engine: 'crdt',
            name: 'A CRDT, which merges every edit',
            explains: {
              repeated: 'Each colour is somebody’s l. It keeps them all, and can’t know that you meant the same.',
            },
          },
          {
            engine: 'lww',
            calls: { kept: 'Keeps one version' },
            explains: { kept: 'Only the latest version stays, and everybody’s version was the same.' },
          },
        ]
      : [
          { engine: 'automerge' },
          {
            engine: 'crdt',
            name: 'Fugue, our CRDT',
            explains: { kept: 'It ties a new item to the one that it was put in front of, so a pair stays together.' },
          },
        ],
    openingEdits: 1,
  }),
  settings: { task: oneOf('What you all do', ['mend a typo', 'add to a list'], 'mend a typo') },
  variants: { 'Everybody adds to the top of a list': { task: 'add to a list' } },
  question: (settings) =>
    isTypo(settings)
      ? {
          setup: `The board says ‘${TYPO}’. You’re all cut off from each other, and each of you adds the missing l. Then your boards merge as a CRDT: a data type that keeps every edit.`,
          question: 'What does the board say then?',
          answers: [TYPO, MENDED, right(TOO_MANY)],
        }
      : {
          setup:
            'You’re all cut off from each other. Each of you adds two words to the top of a list: first ‘apples’, say, and then ‘red’ above it. Then your lists merge as CRDTs: data types that keep every edit.',
          question: 'Do your two words still stand together?',
          answers: [TOGETHER.always, right(TOGETHER.depends), TOGETHER.never],
        },
  links: (all) => whileWriting(all, ALL_APART),
  choices: {
    mend: { label: () => 'Add the missing l', classmate: () => true },
    word: { label: (word) => `Put ‘${word}’ on top`, classmate: anyOf },
  },
  script: (settings) =>
    boardScript(
      `You can’t hear each other. ${isTypo(settings) ? 'Mend the typo' : 'Add your two words'}`,
      'You’re connected again, and the boards merge',
    ),
  live: (all) => [totalReported(all, 'made'), 'edits made'],
  role: ({ place, reported: { kept = TYPO, top = [] } }, settings) =>
    isTypo(settings)
      ? { title: 'A proofreader', text: `Your board says ‘${kept}’.` }
      : { title: 'A shopper', text: `You need ${pairOf(place).join(' ')}.\nThe top of your list:\n${top.join('\n')}` },
  result: ([[{ reported }]], settings) => {
    const { edits = 0, kept = TYPO, pairs = 0, torn = 0, tornInFugue = 0 } = reported;
    if (edits === 0) return 'Nobody changed anything.';
    if (isTypo(settings)) return `${edits} of you mended ‘${TYPO}’. The merge kept every edit, and wrote ‘${kept}’.`;
    if (pairs === 0) return 'Nobody added both words.';
    return `Automerge kept every word, but tore ${torn} of ${countText(pairs, 'pair')} apart. Fugue tore ${tornInFugue || 'none'} apart.`;
  },
  outcome: ([[{ reported }]], settings) => {
    const { kept = TYPO, torn = 0, tornInFugue = 0 } = reported;
    if (isTypo(settings)) return kept === TYPO || kept === MENDED ? kept : TOO_MANY;
    return torn > 0 && tornInFugue > 0 ? TOGETHER.never : torn + tornInFugue > 0 ? TOGETHER.depends : TOGETHER.always;
  },
  story,
  concept,
  personalResult: ({ reported: { made, kept } }) =>
    made && kept !== undefined ? `You wrote ‘${MENDED}’. After the merge, your board said ‘${kept}’.` : null,
  properties: (settings) =>
    isTypo(settings)
      ? [
          eventually(
            'If the last write wins, the word is mended',
            ([{ reported }]) => !reported.edits || reported.latest === MENDED,
          ),
        ]
      : [],
  measures: {
    kept: {
      label: 'How many l’s the CRDT has',
      theory: (settings, size) => (isTypo(settings) ? 1 + size : null),
      covers: (all) => haveAllMade(all, 1),
      mean: ([{ reported }], settings) => (isTypo(settings) ? countOfLs(reported.kept) : undefined),
    },
    right: {
      label: 'Last write wins has the right word',
      theory: (settings) => (isTypo(settings) ? 1 : null),
      share: ([{ reported }], settings) => (isTypo(settings) ? reported.latest === MENDED : undefined),
    },
    torn: {
      label: 'Pairs that Automerge tore apart',
      theory: (settings, size) => (isTypo(settings) ? null : size),
      covers: (all) => haveAllMade(all, 2) && all.every(({ downAt }) => downAt === null),
      mean: ([{ reported }]) => reported.torn,
    },
    tornInFugue: {
      label: 'Pairs that Fugue tore apart',
      theory: (settings) => (isTypo(settings) ? null : 0),
      covers: (all) => all.every(({ downAt }) => downAt === null),
      mean: ([{ reported }]) => reported.tornInFugue,
    },
  },
  explanation:
    'A CRDT promises that all boards end up the same, with every edit in them. It doesn’t know what an edit was for, so the result can be one that none of you wanted.',
} satisfies Lab<LabTypes>;
