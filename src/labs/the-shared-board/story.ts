import type { Concept, PlayerView, Story, StoryBuilder } from '../../lab-kit/lab.ts';
import type { LabTypes } from './sharing.ts';

const lostBy = ({ reported }: PlayerView<LabTypes>) => reported.ownLost ?? 0;
const side = ({ place, group }: PlayerView<LabTypes>) => 2 * place < group.length;

/** Somebody whose edits are lost if the last write wins, and somebody who wrote on the other side. */
export const story: StoryBuilder<LabTypes> = (all, { reports, nameOf }, { apart }): Story<LabTypes> | string => {
  const loser = [...all].reduce((a, b) => (lostBy(b) > lostBy(a) ? b : a));
  const { ownLost, written, edits } = loser.reported;
  if (!ownLost) return 'Nobody wrote in the same place at the same time, so nothing was lost. Play it again.';
  const doneBy = (id: string) => reports.find((one) => one.id === id && one.reported.written === written);
  const mine = doneBy(loser.id);
  const [other] = all
    .filter(({ reported }) => (reported.made ?? reported.written ?? 0) > 0)
    .filter((one) => (apart === 'everybody' ? one !== loser : side(one) !== side(loser)))
    .flatMap(({ id }) => doneBy(id) ?? [])
    .sort((a, b) => b.at - a.at);
  const merged = reports.find(
    ({ id, reported }) => id === loser.id && reported.ownLost === ownLost && reported.edits === edits,
  );
  if (!mine || !other || !merged) return 'Somebody left before the boards merged. Play it again.';
  const [first, second] = mine.at < other.at ? [mine, other] : [other, mine];
  return {
    who: [mine.id, other.id],
    messages: [],
    shows: (_id, reported) =>
      // Before the boards merge, a side may already have overwritten edits of its own.
      reported.ownLost && reported.edits === edits
        ? `${reported.ownLost} lost`
        : (reported.made ?? reported.written)
          ? `${reported.made ?? reported.written} written`
          : null,
    moments: [
      [
        first.id,
        first.at,
        `${apart === 'everybody' ? 'You’re all cut off' : 'The class is split in two'}. ${nameOf(first.id)} writes on the board.`,
      ],
      [second.id, second.at, `So does ${nameOf(second.id)}, who can’t see what ${nameOf(first.id)} wrote.`],
      [
        merged.id,
        merged.at,
        `The boards merge. ‘The last write wins’ only keeps the newest list and the newest score. CRDTs keep every edit.`,
      ],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'conflict resolution',
  more: 'CRDTs, data types whose copies merge by themselves, do it without losing edits',
  read: 'Kleppmann et al., Local-first Software, 2019',
  href: 'https://www.inkandswitch.com/local-first/',
});
