import { collisionStory, timesText } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, missing, plain, row, wrong, marked, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Past, PlayerView, Report, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import { folderOf, FOLDERS, otherThan, ROOT, SONG, type Folder, type LabTypes } from './moves.ts';

export const PLACES = ['first', 'second', 'third'];

export const isCycle = ([{ reported }]: Group<LabTypes>): boolean =>
  FOLDERS.every((folder) => reported.parents?.[folder] === otherThan(folder));

const hasWritten = ({ reported }: Report<LabTypes>) => reported.hasMoved === true;

export const story: StoryBuilder<LabTypes> = (all, past, { moved }): Story<LabTypes> | string =>
  moved === 'a song' ? doubled(all, past) : cycle(all, past);

/** Two who moved the song, if possible to different places. */
function doubled(all: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const [one, ...others] = all.filter(({ reported }) => reported.hasMoved);
  const other = others.find(({ reported }) => reported.to !== one?.reported.to) ?? others[0];
  if (!one || !other) return 'It takes two who move the song while they’re cut off. Play it again.';
  const { edits = 0, inYjs = 0, inMovable = 0 } = all[0].reported;
  return collisionStory(past, {
    writers: [one, other],
    hasWritten,
    shows: (_id, reported) => (reported.inYjs === undefined ? null : `${reported.inYjs} × ${SONG}`),
    says: (first, second) => [
      `${first} moved the song ${SONG} up. The app can’t move: it deleted the original, and inserted a copy.`,
      `${second} was cut off, and did the same.${edits > 2 ? ` So did ${edits - 2} more.` : ''}`,
      `The lists merged. You had all deleted the same original, but all ${inYjs} copies stayed.`,
    ],
    draws: (first, second) => {
      const moveOf = (name: string, moment: number, inserted: string) =>
        row(name, shownAt(moment, plain('the original')), shownAt(moment, marked(inserted)));
      const copyOf = ({ reported }: typeof first) => `a copy, to play ${PLACES[reported.to ?? 0] ?? 'sooner'}`;
      return holdings({
        title: `Moving ${SONG} up`,
        columns: ['Deleted', 'Inserted'],
        rows: [
          moveOf(past.nameOf(first.id), 0, copyOf(first)),
          moveOf(past.nameOf(second.id), 1, copyOf(second)),
          ...(edits > 2 ? [moveOf(`${edits - 2} more`, 1, 'a copy each')] : []),
          row('Merged', shownAt(2, plain('1 original')), shownAt(2, wrong(`${inYjs} copies`))),
          row(
            'With real moves',
            shownAt(WITH_VERDICT, missing('nothing')),
            shownAt(WITH_VERDICT, missing(`nothing: it plays ${timesText(inMovable)}`)),
          ),
        ],
        verdict: 'A song can only be deleted once, but every copy is new. So the merge keeps one for each move.',
      });
    },
  });
}

/** One who moved a folder on each side. */
function cycle(all: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const movedBy = ({ place, group }: PlayerView<LabTypes>) => folderOf(place, group.length);
  const [one, other] = FOLDERS.map((folder) => all.find((each) => each.reported.hasMoved && movedBy(each) === folder));
  if (!one || !other || !isCycle(all)) return 'It takes a move on each side of the split. Play it again.';
  const move = (name: string) => {
    const folder = movedBy(name === past.nameOf(one.id) ? one : other);
    return `${name} moved ${folder} into ${otherThan(folder)}`;
  };
  const pathTo = (folder: Folder) => plain(`${ROOT} › ${otherThan(folder)} › ${folder}`);
  return collisionStory(past, {
    writers: [one, other],
    hasWritten,
    shows: (_id, { parents }) => {
      const moved = FOLDERS.filter((folder) => parents?.[folder] === otherThan(folder));
      return moved.length === 0 ? null : `moved: ${moved.join(' and ')}`;
    },
    says: (first, second) => [
      `The class was split. ${move(first)}.`,
      `On the other side, ${move(second)}.`,
      'Each move was fine alone, and Yjs saw no conflict. Together, they make a cycle.',
    ],
    draws: (...movers) =>
      holdings({
        title: '',
        columns: [`Reached from ${ROOT}`, 'Out of reach'],
        rows: [
          ...movers.map((mover, moment) =>
            row(
              `${past.nameOf(mover.id)}’s side`,
              shownAt(moment, pathTo(movedBy(mover))),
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
