import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import type { Concept, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { WITH_VERDICT } from '../../../room/activity/diagram.ts';
import { pairOf, TYPO, type LabTypes } from './mending.ts';

/**
 * Explains on the projector how concurrent edits merged in ‘Mend the typo’: everybody fixed the same typo, or added a
 * pair of words to the top of a list. A pair is torn if other words ended up between its two. `collisionStory` has
 * three moments: the first edit, the second, and the merge. `holdings` makes a table, in which `shownAt(n, …)` reveals
 * a cell at moment n.
 */

export const MENDED = 'Hello';

export const story: StoryBuilder<LabTypes> = (players, past, { task }): Story<LabTypes> | string => {
  const editsPerWriter = task === 'mend a typo' ? 1 : 2;
  const [firstWriter, secondWriter] = players.filter(({ reported }) => reported.ownEditCount === editsPerWriter);
  if (!firstWriter || !secondWriter) return 'It takes two who write while they’re cut off. Play it again.';
  const collision = {
    writers: [firstWriter, secondWriter],
    hasWritten: ({ reported }: (typeof past.reports)[number]) => reported.ownEditCount === editsPerWriter,
  } as const;
  if (task === 'mend a typo') {
    const { editCount = 0, crdtText = TYPO } = players[0].reported;
    const otherWriterCount = editCount - 2;
    return collisionStory(past, {
      ...collision,
      shows: (_id, { crdtText }) => crdtText ?? null,
      sentences: (first, second) => [
        `You were all cut off. ${first} saw ‘${TYPO}’, and added an l.`,
        `${second} still saw ‘${TYPO}’, and added an l, too.${otherWriterCount > 0 ? ` So did ${otherWriterCount} more.` : ''}`,
        'The boards merged and kept every edit. Each l counted as a different letter.',
      ],
      diagramOf: (first, second) => {
        const fixRow = (name: string, moment: number, letterText: string) =>
          row(name, shownAt(moment, marked(letterText)), shownAt(moment, plain(MENDED)));
        const [firstName, secondName] = [first, second].map(({ id }) => past.nameOf(id)) as [string, string];
        return holdings({
          title: `Mending ‘${TYPO}’`,
          columns: ['Added', 'The board says'],
          rows: [
            fixRow(firstName, 0, `${firstName}’s l`),
            fixRow(secondName, 1, `${secondName}’s l`),
            ...(otherWriterCount > 0 ? [fixRow(`${otherWriterCount} more`, 1, 'an l each')] : []),
            row(
              'After the merge',
              shownAt(2, wrong(`${editCount} different l’s`)),
              shownAt(2, wrong(shortened(crdtText))),
            ),
          ],
          verdict: 'A merge that keeps every edit can’t know that you all meant the same l.',
        });
      },
    });
  }
  const additionText = (name: string) => {
    const [first, second] = pairOf((name === past.nameOf(firstWriter.id) ? firstWriter : secondWriter).place);
    return `${name} put ‘${second}’ on top, and then ‘${first}’ above it.`;
  };
  return collisionStory(past, {
    ...collision,
    shows: (_id, { listTop }) => listTop?.slice(0, 2).join(' ') || null,
    sentences: (first, second) => [
      `You were all cut off. ${additionText(first)}`,
      additionText(second),
      'The lists merged. Automerge put everybody’s newer word above all the older ones.',
    ],
    diagramOf: (...writers) => {
      const { pairCount = 0, tornInAutomerge = 0, tornInFugue = 0 } = players[0].reported;
      const tornCell = (count: number) => (count > 0 ? wrong : marked)(`${count} of ${pairCount} pairs torn apart`);
      return holdings({
        title: '',
        columns: ['The top of the list'],
        rows: [
          ...writers.map(({ id, place }, moment) =>
            row(
              past.nameOf(id),
              pairOf(place).map((word) => shownAt(moment, plain(word))),
            ),
          ),
          row('Merged by Automerge', shownAt(2, tornCell(tornInAutomerge))),
          row('Merged by Fugue', shownAt(WITH_VERDICT, tornCell(tornInFugue))),
        ],
        verdict: 'Both keep every word. Only Fugue ties a new word to the one that it was put in front of.',
      });
    },
  });
};

export const concept = ({ task }: LabTypes['settings']): Concept =>
  task === 'mend a typo'
    ? {
        name: 'a semantic conflict',
        more: 'the edits merge, but their meanings don’t',
        read: 'Optimistic replication',
        href: 'https://en.wikipedia.org/wiki/Optimistic_replication',
        source: 'Saito and Shapiro, Optimistic Replication, 2005',
      }
    : {
        name: 'interleaving',
        more: 'CRDTs that keep the same edits can still order them differently',
        read: 'Weidner and Kleppmann, The Art of the Fugue, 2023',
        href: 'https://arxiv.org/abs/2305.00583',
      };
