import { collisionStory, timesText } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Story, StoryBuilder, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { STAY_APART_MS, type LabTypes } from './booking.ts';

/** The last third of a group, so that the others are a majority. */
export const isCutOff = (place: number, size: number): boolean => place >= size - Math.max(1, Math.floor(size / 3));

/** The nodes that have the seat according to Raft's answers. There should be one. */
export const ownersOf = (all: Group<LabTypes>): string[] => [
  ...new Set(all.flatMap(({ reported }) => reported.owner ?? [])),
];

export const secondsText = (ms: number): string => (ms / 1_000).toFixed(ms < 100 ? 2 : 1);

/** Two who got the seat from their boards, if possible on different sides. */
export const story: StoryBuilder<LabTypes> = (all, past, { apart }): Story<LabTypes> | string => {
  const buyers = all.filter(({ reported }) => reported.gotFromBoard);
  const [one, other] = [buyers[0], buyers.at(-1)];
  if (!one || !other || one === other)
    return 'It takes two who book without having heard of each other. Play it again.';
  const { sold = 0, seatsLeft = 0 } = all[0].reported;
  const more = sold - 2;
  const left = `${String(seatsLeft).replace('-', '−')} seats left`;
  // Teams are only split among themselves, so there the smaller side may still reach the class's Raft.
  const labelOf = ({ id, place, group, reported: { waitedMs = 0 } }: PlayerView<LabTypes>) =>
    `${past.nameOf(id)}${(apart === 'everybody' || isCutOff(place, group.length)) && waitedMs >= STAY_APART_MS ? ', cut off' : ''}`;
  const bookingOf = (name: string, moment: number) =>
    row(name, shownAt(moment, plain('1 seat left')), shownAt(moment, plain('booked')));
  return collisionStory(past, {
    writers: [one, other],
    hasWritten: ({ reported }) => reported.gotFromBoard === true,
    shows: (_id, reported) => (reported.seatsLeft === undefined ? null : `${reported.seatsLeft} left`),
    says: (first, second) => [
      `The class was split. ${first}’s copy of the board had 1 seat left, so ${first} booked it.`,
      `${second}’s board hadn’t heard of that, so ${second} booked it, too.${more > 0 ? ` So did ${more} more.` : ''}`,
      `The boards merged and kept every booking. Now they all say: ${left}.`,
    ],
    draws: (first, second) =>
      holdings({
        title: '',
        columns: ['The board says', 'The seat is'],
        rows: [
          bookingOf(labelOf(first), 0),
          bookingOf(labelOf(second), 1),
          ...(more > 0 ? [bookingOf(`${more} more`, 1)] : []),
          row(
            `All ${all.length} boards, merged`,
            shownAt(2, wrong(left)),
            shownAt(2, wrong(`sold ${timesText(sold)}`)),
          ),
        ],
        verdict: 'No merge can take back a ‘yes’. To sell a seat only once, you must ask a majority first, and wait.',
      }),
  });
};

export const concept = (): Concept => ({
  name: 'a broken invariant',
  more: 'a rule such as ‘at most one’ needs coordination',
  read: 'Bailis et al., Coordination Avoidance in Database Systems, 2014',
  href: 'https://arxiv.org/abs/1402.2237',
});
