import { collisionStory } from '../../lab-kit/board-lab.ts';
import type { Concept, Story, StoryBuilder } from '../../lab-kit/lab.ts';
import { pairOf, TYPO, type LabTypes } from './mending.ts';

export const story: StoryBuilder<LabTypes> = (all, past, { task }): Story<LabTypes> | string => {
  const editsEach = task === 'mend a typo' ? 1 : 2;
  const [one, other] = all.filter(({ reported }) => reported.made === editsEach);
  if (!one || !other) return 'It takes two who write while they’re cut off. Play it again.';
  const collision = {
    writers: [one, other],
    hasWritten: ({ reported }: (typeof past.reports)[number]) => reported.made === editsEach,
  } as const;
  if (task === 'mend a typo') {
    const more = (all[0].reported.edits ?? 0) - 2;
    return collisionStory(past, {
      ...collision,
      shows: (_id, { kept }) => kept ?? null,
      says: (first, second) => [
        `You were all cut off. ${first} saw ‘${TYPO}’, and added an l.`,
        `${second} still saw ‘${TYPO}’, and added an l, too.${more > 0 ? ` So did ${more} more.` : ''}`,
        'The boards merged. To the CRDT, each l was a different letter.',
      ],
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
