import { ALL_APART, boardScript, timesText, TWO_SIDES, whileWriting } from '../../../lesson/lab-kit/board-lab.ts';
import { anyOf, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { FOLDERS, moves, otherThan, ROOT, SONG, SONGS, type LabTypes } from './moves.ts';
import { concept, isCycle, PLACES, story } from './story.ts';

const SONG_ANSWERS = { never: 'Not at all', once: 'Once', often: 'Once for each of you' };
const FOLDER_ANSWERS = {
  home: `Both are in ${ROOT}`,
  nested: 'One is inside the other',
  gone: `Neither can be reached from ${ROOT}`,
};

const isSong = ({ moved }: LabTypes['settings']) => moved === 'a song';
const haveAllMoved = (all: Group<LabTypes>) =>
  all.every(({ reported }) => reported.hasMoved) && all[0].reported.edits === all.length;
const movedFolder = ([{ reported }]: Group<LabTypes>) =>
  FOLDERS.find((folder) => (reported.parents?.[folder] ?? ROOT) !== ROOT);

export default {
  name: 'the-playlist',
  title: 'The playlist',
  protocol: moves,
  uses: { board: true },
  moreEngines: ['yjs'],
  focus: (settings) =>
    isSong(settings)
      ? {
          rows: [
            {
              engine: 'yjs',
              calls: { doubled: 'Made copies' },
              explains: {
                doubled:
                  'This library for merging can’t move an item, so each of you deleted the song and inserted a copy.',
              },
            },
            {
              engine: 'loro',
              explains: {
                chosen:
                  'This library can move an item, which then has one place. Moves to other places are struck out.',
              },
            },
          ],
          openingEdits: SONGS.length,
        }
      : {
          rows: [{ engine: 'yjs', explains: { kept: 'Only one side changed it.' } }],
          openingEdits: FOLDERS.length,
          isBelowDiagram: true,
        },
  settings: { moved: oneOf('What you move', ['a song', 'folders'], 'a song') },
  variants: { 'Two folders are moved into each other': { moved: 'folders' } },
  question: (settings) =>
    isSong(settings)
      ? {
          setup: `${SONG} is the last song of your playlist. You’re all cut off from each other, and each of you moves it up. Then Yjs, a popular library for shared editing, merges your lists.`,
          question: `How often will ${SONG} play?`,
          answers: [SONG_ANSWERS.never, SONG_ANSWERS.once, right(SONG_ANSWERS.often)],
        }
      : {
          setup: `${ROOT} has two folders, Photos and Trips. The class is split. One side moves Photos into Trips, and the other moves Trips into Photos. Then Yjs, a popular library for shared editing, merges both moves.`,
          question: 'Where are the two folders then?',
          answers: [FOLDER_ANSWERS.home, FOLDER_ANSWERS.nested, right(FOLDER_ANSWERS.gone)],
        },
  links: (all, settings) => whileWriting(all, isSong(settings) ? ALL_APART : TWO_SIDES),
  choices: {
    position: { label: (to) => `Play it ${PLACES[to ?? 0]}`, classmate: anyOf },
    folder: { label: (folder) => `Move ${folder} into ${otherThan(folder ?? 'Photos')}`, classmate: anyOf },
  },
  script: (settings) =>
    boardScript(
      isSong(settings) ? `You can’t hear each other. Move ${SONG} up` : 'The class is split. Move your folder',
      'You’re connected again, and the boards merge',
    ),
  live: (all) => [haveReported(all, 'hasMoved'), 'have made a move'],
  role: ({ reported: { playlist = SONGS, parents } }, settings) =>
    isSong(settings)
      ? {
          title: 'A DJ',
          text: `You want to hear ${SONG} sooner. Your list:\n${playlist.map((song, nth) => `${nth + 1}. ${song}`).join('\n')}`,
        }
      : {
          title: 'A photographer',
          text: `On your board:\n${FOLDERS.map((folder) => `${folder} is in ${parents?.[folder] ?? ROOT}.`).join('\n')}`,
        },
  result: ([all], settings) => {
    const { edits = 0, inYjs = 0, inMovable = 0 } = all[0].reported;
    if (edits === 0) return 'Nobody moved anything.';
    if (isSong(settings))
      return `After the merge, the song ${SONG} plays ${timesText(inYjs)}. In a list with real moves, it plays ${timesText(inMovable)}.`;
    if (isCycle(all)) return `Yjs kept both moves. Each folder is now inside the other, and ${ROOT} is empty.`;
    const folder = movedFolder(all);
    return folder
      ? `Only one folder was moved, so ${folder} is in ${otherThan(folder)}.`
      : `Both folders are in ${ROOT}.`;
  },
  outcome: ([all], settings) => {
    const { inYjs = 0 } = all[0].reported;
    if (isSong(settings))
      return inYjs === 0 ? SONG_ANSWERS.never : inYjs === 1 ? SONG_ANSWERS.once : SONG_ANSWERS.often;
    return isCycle(all) ? FOLDER_ANSWERS.gone : movedFolder(all) ? FOLDER_ANSWERS.nested : FOLDER_ANSWERS.home;
  },
  story,
  concept,
  personalResult: ({ reported: { hasMoved, to, inYjs = 0 } }) =>
    hasMoved && to !== undefined
      ? `You wanted to hear ${SONG} once. Your list in Yjs plays it ${timesText(inYjs)}.`
      : null,
  properties: (settings) => [
    isSong(settings)
      ? eventually('A list that can move items has the song once', ([{ reported }]) => reported.inMovable === 1)
      : eventually(`Every folder can be reached from ${ROOT}`, (all) => !isCycle(all), { isRequired: false }),
  ],
  measures: {
    yjs: {
      label: 'How often the song plays in Yjs',
      theory: (settings, size) => (isSong(settings) ? size : null),
      covers: haveAllMoved,
      mean: ([{ reported }]) => reported.inYjs,
    },
    movable: {
      label: 'How often it plays in a list that can move items',
      theory: (settings) => (isSong(settings) ? 1 : null),
      mean: ([{ reported }]) => reported.inMovable,
    },
    unreachable: {
      label: `Folders that can’t be reached from ${ROOT}`,
      theory: (settings) => (isSong(settings) ? null : FOLDERS.length),
      covers: (all) => all.every(({ downAt }) => downAt === null),
      mean: (all, settings) => (isSong(settings) ? undefined : isCycle(all) ? FOLDERS.length : 0),
    },
  },
  chart: { kind: 'bars', label: 'How often the song plays', of: { yjs: 'Yjs', movable: 'with moves' } },
  explanation:
    'Yjs doesn’t know what a move is, so an app builds it from other edits, and Yjs keeps them all. Loro has moves of its own, for lists and for trees: if two of them clash, only one counts.',
} satisfies Lab<LabTypes>;
