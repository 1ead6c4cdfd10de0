import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import type { Concept, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import { pairOf, TYPO, type LabTypes } from './mending.ts';

export const MENDED = 'Hello';

export const story: StoryBuilder<LabTypes> = (all, past, { task }): Story<LabTypes> | string => {
  const editsEach = task === 'mend a typo' ? 1 : 2;
  const [one, other] = all.filter(({ reported }) => reported.made === editsEach);
  if (!one || !other) return 'It takes two who write while they’re cut off. Play it again.';
  const collision = {
    writers: [one, other],
    hasWritten: ({ reported }: (typeof past.reports)[number]) => reported.made === editsEach,
  } as const;
  if (task === 'mend a typo') {
    const { edits = 0, kept = TYPO } = all[0].reported;
    const more = edits - 2;
    return collisionStory(past, {
      ...collision,
      shows: (_id, { kept }) => kept ?? null,
      says: (first, second) => [
        `You were all cut off. ${first} saw ‘${TYPO}’, and added an l.`,
        `${second} still saw ‘${TYPO}’, and added an l, too.${more > 0 ? ` So did ${more} more.` : ''}`,
        'The boards merged and kept every edit. Each l counted as a different letter.',
      ],
      draws: (first, second) => {
        const fixOf = (name: string, moment: number, added: string) =>
          row(name, shownAt(moment, marked(added)), shownAt(moment, plain(MENDED)));
        const [a, b] = [first, second].map(({ id }) => past.nameOf(id)) as [string, string];
        return holdings({
          title: `Mending ‘${TYPO}’`,
          columns: ['Added', 'The board says'],
          rows: [
            fixOf(a, 0, `${a}’s l`),
            fixOf(b, 1, `${b}’s l`),
            ...(more > 0 ? [fixOf(`${more} more`, 1, 'an l each')] : []),
            row('After the merge', shownAt(2, wrong(`${edits} different l’s`)), shownAt(2, wrong(shortened(kept)))),
          ],
          verdict: 'A merge that keeps every edit can’t know that you all meant the same l.',
        });
      },
    });
  }
  const added = (name: string) => {
    const [first, second] = pairOf((name === past.nameOf(one.id) ? one : other).place);
    return `${name} put ‘${second}’ on top, and then ‘${first}’ above it.`;
  };
  return collisionStory(past, {
    ...collision,
    shows: (_id, { top }) => top?.slice(0, 2).join(' ') || null,
    says: (first, second) => [
      `You were all cut off. ${added(first)}`,
      added(second),
      'The lists merged. Automerge put everybody’s newer word above all the older ones.',
    ],
    draws: (...writers) => {
      const { pairs = 0, torn = 0, tornInFugue = 0 } = all[0].reported;
      const tornOf = (count: number) => (count > 0 ? wrong : marked)(`${count} of ${pairs} pairs torn apart`);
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
          row('Merged by Automerge', shownAt(2, tornOf(torn))),
          row('Merged by Fugue', shownAt(WITH_VERDICT, tornOf(tornInFugue))),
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
