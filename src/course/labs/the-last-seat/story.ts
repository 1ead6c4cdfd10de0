import { collisionStory, timesText } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Story, StoryBuilder, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { SPLIT_LINGERS_MS, type LabTypes } from './booking.ts';

/**
 * Explains a finished round of ‘The last seat’ on the projector. The board is the class's shared CRDT, of which each
 * node has a copy. The number in `shownAt` is the moment of the story at which a cell of the table appears.
 */

/** Whether the node with this index is cut off. The last third of a group is, so that the others are a majority. */
export const isCutOff = (place: number, size: number): boolean => place >= size - Math.max(1, Math.floor(size / 3));

/** The nodes that have the seat according to Raft's answers. There should be one. */
export const ownersOf = (players: Group<LabTypes>): string[] => [
  ...new Set(players.flatMap(({ reported }) => reported.owner ?? [])),
];

export const secondsText = (ms: number): string => (ms / 1_000).toFixed(ms < 100 ? 2 : 1);

/** Shows two nodes that got the seat from their boards, if possible on different sides of the split. */
export const story: StoryBuilder<LabTypes> = (players, past, { apart }): Story<LabTypes> | string => {
  const buyers = players.filter(({ reported }) => reported.gotSeatFromBoard);
  const [firstBuyer, lastBuyer] = [buyers[0], buyers.at(-1)];
  if (!firstBuyer || !lastBuyer || firstBuyer === lastBuyer)
    return 'It takes two who book without having heard of each other. Play it again.';
  const { bookingCount = 0, seatsLeft = 0 } = players[0].reported;
  const otherBuyerCount = bookingCount - 2;
  const seatsLeftText = `${String(seatsLeft).replace('-', '−')} seats left`;
  // A large class plays in teams, and only links within a team are cut. So a cut-off node may still reach Raft's
  // majority, and it's only called cut off if it really had to wait.
  const rowNameOf = ({ id, place, group, reported: { raftWaitMs = 0 } }: PlayerView<LabTypes>) =>
    `${past.nameOf(id)}${(apart === 'everybody' || isCutOff(place, group.length)) && raftWaitMs >= SPLIT_LINGERS_MS ? ', cut off' : ''}`;
  const bookingRow = (name: string, moment: number) =>
    row(name, shownAt(moment, plain('1 seat left')), shownAt(moment, plain('booked')));
  return collisionStory(past, {
    writers: [firstBuyer, lastBuyer],
    hasWritten: ({ reported }) => reported.gotSeatFromBoard === true,
    shows: (_id, reported) => (reported.seatsLeft === undefined ? null : `${reported.seatsLeft} left`),
    sentences: (first, second) => [
      `The class was split. ${first}’s copy of the board had 1 seat left, so ${first} booked it.`,
      `${second}’s board hadn’t heard of that, so ${second} booked it, too.${otherBuyerCount > 0 ? ` So did ${otherBuyerCount} more.` : ''}`,
      `The boards merged and kept every booking. Now they all say: ${seatsLeftText}.`,
    ],
    diagramOf: (first, second) =>
      holdings({
        title: '',
        columns: ['The board says', 'The seat is'],
        rows: [
          bookingRow(rowNameOf(first), 0),
          bookingRow(rowNameOf(second), 1),
          ...(otherBuyerCount > 0 ? [bookingRow(`${otherBuyerCount} more`, 1)] : []),
          row(
            `All ${players.length} boards, merged`,
            shownAt(2, wrong(seatsLeftText)),
            shownAt(2, wrong(`sold ${timesText(bookingCount)}`)),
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
