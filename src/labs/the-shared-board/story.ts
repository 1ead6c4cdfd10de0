import { type Concept, type PlayerView, type Story, type StoryBuilder, type Group, sumOf } from '../../lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, wrong, shownAt } from '../../lab-kit/holdings.ts';
import { type Diagram, WITH_VERDICT } from '../../room/lesson/diagram.ts';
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
  const partyOf = ({ id }: typeof first) => {
    const writer = all.find((one) => one.id === id)!;
    if (apart === 'everybody') return { name: nameOf(id), members: [writer] };
    return { name: `${nameOf(id)}’s side`, members: all.filter((one) => side(one) === side(writer)) };
  };
  return {
    diagram: lossesDiagram(all, [partyOf(first), partyOf(second)]),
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
        'The boards merge. ‘The last write wins’ only keeps the newest list of snacks, and the newest score.',
      ],
    ],
  };
};

interface Party {
  readonly name: string;
  readonly members: readonly PlayerView<LabTypes>[];
}

/** How many edits two parties made while they were apart, and how many of them each way of merging lost. */
function lossesDiagram(all: Group<LabTypes>, parties: readonly [Party, Party]): Diagram {
  const { edits = 0, lww, crdt } = all[0].reported;
  const madeBy = ({ members }: Party) => sumOf(members.map(({ reported }) => reported.made ?? reported.written ?? 0));
  const goneOf = ({ members }: Party) => sumOf(members.map(lostBy));
  const lossOf = (count: number) => (count > 0 ? wrong(`${count} lost`) : plain('none lost'));
  const kept = shownAt(WITH_VERDICT, crdt ? missing('–') : marked('none lost'));
  const rest = { made: edits - sumOf(parties.map(madeBy)), gone: (lww ?? 0) - sumOf(parties.map(goneOf)) };
  return holdings({
    title: '',
    columns: ['Edits', 'If the last write wins', 'If every edit is merged'],
    rows: [
      ...parties.map((party, moment) =>
        row(party.name, shownAt(moment, plain(`${madeBy(party)}`)), shownAt(2, lossOf(goneOf(party))), kept),
      ),
      // The edit that opens the round is one of them.
      ...(rest.made > 0
        ? [row('Other edits', shownAt(1, plain(`${rest.made}`)), shownAt(2, lossOf(rest.gone)), kept)]
        : []),
    ],
    totals: [`${edits} in all`, `${lww ?? 0} lost`, `${crdt ?? 0} lost`],
    verdict: 'The newest version replaces the whole list or score, with all that its writer hadn’t seen.',
  });
}

export const concept = (): Concept => ({
  name: 'conflict resolution',
  more: 'CRDTs, data types whose copies merge by themselves, do it without losing edits',
  read: 'Kleppmann et al., Local-first Software, 2019',
  href: 'https://www.inkandswitch.com/local-first/',
});
