import { collisionStory, timesText } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, missing, plain, row, wrong, marked, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Past, PlayerView, Report, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { WITH_VERDICT } from '../../../room/activity/diagram.ts';
import { folderToMove, FOLDERS, otherFolder, ROOT, MOVED_SONG, type Folder, type LabTypes } from './moves.ts';

/**
 * Explains a finished round of ‘The playlist’ on the projector, with a story of two concurrent moves and their merge.
 * The first argument of `shownAt` is the moment of the story at which a cell of the table appears.
 */

export const ORDINALS = ['first', 'second', 'third'];

/** Whether each folder is inside the other, on the first player's board. */
export const isCycle = ([{ reported }]: Group<LabTypes>): boolean =>
  FOLDERS.every((folder) => reported.parents?.[folder] === otherFolder(folder));

const hasWritten = ({ reported }: Report<LabTypes>) => reported.hasMoved === true;

export const story: StoryBuilder<LabTypes> = (players, past, { moved }): Story<LabTypes> | string =>
  moved === 'a song' ? duplicatedSongStory(players, past) : folderCycleStory(players, past);

/** Shows two players who moved the song, if possible to different positions. */
function duplicatedSongStory(players: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const [mover, ...others] = players.filter(({ reported }) => reported.hasMoved);
  const otherMover =
    others.find(({ reported }) => reported.targetPosition !== mover?.reported.targetPosition) ?? others[0];
  if (!mover || !otherMover) return 'It takes two who move the song while they’re cut off. Play it again.';
  const { editCount = 0, yjsCopies = 0, movableCopies = 0 } = players[0].reported;
  return collisionStory(past, {
    writers: [mover, otherMover],
    hasWritten,
    shows: (_id, reported) => (reported.yjsCopies === undefined ? null : `${reported.yjsCopies} × ${MOVED_SONG}`),
    sentences: (first, second) => [
      `${first} moved the song ${MOVED_SONG} up. The app can’t move: it deleted the original, and inserted a copy.`,
      `${second} was cut off, and did the same.${editCount > 2 ? ` So did ${editCount - 2} more.` : ''}`,
      `The lists merged. You had all deleted the same original, but all ${yjsCopies} copies stayed.`,
    ],
    diagramOf: (first, second) => {
      const moveRow = (name: string, moment: number, inserted: string) =>
        row(name, shownAt(moment, plain('the original')), shownAt(moment, marked(inserted)));
      const copyText = ({ reported }: typeof first) =>
        `a copy, to play ${ORDINALS[reported.targetPosition ?? 0] ?? 'sooner'}`;
      return holdings({
        title: `Moving ${MOVED_SONG} up`,
        columns: ['Deleted', 'Inserted'],
        rows: [
          moveRow(past.nameOf(first.id), 0, copyText(first)),
          moveRow(past.nameOf(second.id), 1, copyText(second)),
          ...(editCount > 2 ? [moveRow(`${editCount - 2} more`, 1, 'a copy each')] : []),
          row('Merged', shownAt(2, plain('1 original')), shownAt(2, wrong(`${yjsCopies} copies`))),
          row(
            'With real moves',
            shownAt(WITH_VERDICT, missing('nothing')),
            shownAt(WITH_VERDICT, missing(`nothing: it plays ${timesText(movableCopies)}`)),
          ),
        ],
        verdict: 'A song can only be deleted once, but every copy is new. So the merge keeps one for each move.',
      });
    },
  });
}

/** Shows one player from each side of the split who moved a folder. */
function folderCycleStory(players: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const folderMovedBy = ({ place, group }: PlayerView<LabTypes>) => folderToMove(place, group.length);
  const [mover, otherMover] = FOLDERS.map((folder) =>
    players.find((player) => player.reported.hasMoved && folderMovedBy(player) === folder),
  );
  if (!mover || !otherMover || !isCycle(players)) return 'It takes a move on each side of the split. Play it again.';
  const moveText = (name: string) => {
    const folder = folderMovedBy(name === past.nameOf(mover.id) ? mover : otherMover);
    return `${name} moved ${folder} into ${otherFolder(folder)}`;
  };
  const pathTo = (folder: Folder) => plain(`${ROOT} › ${otherFolder(folder)} › ${folder}`);
  return collisionStory(past, {
    writers: [mover, otherMover],
    hasWritten,
    shows: (_id, { parents }) => {
      const moved = FOLDERS.filter((folder) => parents?.[folder] === otherFolder(folder));
      return moved.length === 0 ? null : `moved: ${moved.join(' and ')}`;
    },
    sentences: (first, second) => [
      `The class was split. ${moveText(first)}.`,
      `On the other side, ${moveText(second)}.`,
      'Each move was fine alone, and Yjs saw no conflict. Together, they make a cycle.',
    ],
    diagramOf: (...movers) =>
      holdings({
        title: '',
        columns: [`Reached from ${ROOT}`, 'Out of reach'],
        rows: [
          ...movers.map((player, moment) =>
            row(
              `${past.nameOf(player.id)}’s side`,
              shownAt(moment, pathTo(folderMovedBy(player))),
              shownAt(moment, missing('nothing')),
            ),
          ),
          row('After the merge', shownAt(2, missing('nothing')), shownAt(2, wrong('Photos › Trips › Photos › …'))),
        ],
        verdict: 'The two moves changed different folders, so the merge kept both.',
      }),
  });
}

export const concept = ({ moved }: LabTypes['settings']): Concept =>
  moved === 'a song'
    ? {
        name: 'a move anomaly',
        more: 'deleting and inserting isn’t the same as moving',
        read: 'Kleppmann, Moving Elements in List CRDTs, 2020',
        href: 'https://martin.kleppmann.com/papers/list-move-papoc20.pdf',
      }
    : {
        name: 'a cycle from concurrent moves',
        more: 'a CRDT for trees skips the move that would close it',
        read: 'Kleppmann et al., A Highly-Available Move Operation for Replicated Trees, 2021',
        href: 'https://martin.kleppmann.com/papers/move-op.pdf',
      };
