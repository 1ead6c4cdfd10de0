import { type Concept, type PlayerView, type Story, type StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import type { LabTypes } from './sharing.ts';

const lostBy = ({ reported }: PlayerView<LabTypes>) => reported.ownLost ?? 0;
const side = ({ place, group }: PlayerView<LabTypes>) => sideOf(place, group.length);

/** Somebody whose edits are lost if the last write wins, and somebody who wrote on the other side. */
export const story: StoryBuilder<LabTypes> = (all, { reports, nameOf }, { apart }): Story<LabTypes> | string => {
  const areApart = (a: PlayerView<LabTypes>, b: PlayerView<LabTypes>) =>
    apart === 'everybody' ? a !== b : side(a) !== side(b);
  const withSnack = all.filter(({ reported }) => reported.snack);
  const examples = withSnack.flatMap((lost) =>
    withSnack
      .filter((kept) => lost.reported.isSnackLost && !kept.reported.isSnackLost)
      .filter((kept) => areApart(lost, kept) && lost.reported.snack !== kept.reported.snack)
      .map((kept) => ({ lost, kept })),
  );
  // It's easiest to follow if the snack that was kept was also added later.
  const laterBy = ({ lost, kept }: (typeof examples)[number]) => (kept.at.made ?? 0) - (lost.at.made ?? 0);
  const [example] = examples.sort((a, b) => laterBy(b) - laterBy(a));
  const loser = example?.lost ?? [...all].reduce((a, b) => (lostBy(b) > lostBy(a) ? b : a));
  const { ownLost, written, edits } = loser.reported;
  if (!ownLost) return 'Nobody wrote in the same place at the same time, so nothing was lost. Play it again.';
  const doneBy = (id: string) => reports.find((one) => one.id === id && one.reported.written === written);
  const mine = doneBy(loser.id);
  const [other] = (example ? [example.kept] : all)
    .filter(({ reported }) => (reported.made ?? reported.written ?? 0) > 0)
    .filter((one) => areApart(one, loser))
    .flatMap(({ id }) => doneBy(id) ?? [])
    .sort((a, b) => b.at - a.at);
  const merged = reports.find(
    ({ id, reported }) => id === loser.id && reported.ownLost === ownLost && reported.edits === edits,
  );
  if (!mine || !other || !merged) return 'Somebody left before the boards merged. Play it again.';
  const writerOf = ({ id }: typeof mine): Writer => ({
    name: nameOf(id),
    snack: all.find((one) => one.id === id)?.reported.snack ?? '',
    isLost: id === loser.id,
  });
  const [a, b] = [writerOf(mine), writerOf(other)];
  const writes = ({ name, snack }: Writer) =>
    `${name} ${example ? `adds ${snack} to the list of snacks` : 'writes on the board'}`;
  return {
    diagram: example && snacksDiagram([a, b]),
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
        mine.id,
        Math.min(mine.at, other.at),
        `${apart === 'everybody' ? 'You’re all cut off' : 'The class is split in two'}. ${writes(a)}.`,
      ],
      [other.id, Math.max(mine.at, other.at), `Meanwhile, ${writes(b)}, and can’t see what ${a.name} wrote.`],
      [
        merged.id,
        merged.at,
        `The copies are merged. ‘The last write wins’ only keeps the newest ${example ? 'list' : 'list and score'}.`,
      ],
    ],
  };
};

interface Writer {
  readonly name: string;
  readonly snack: string;
  readonly isLost: boolean;
}

/** Two snacks that were added apart, and what each way of merging makes of them. */
function snacksDiagram(writers: readonly [Writer, Writer]): Diagram {
  const kept = (says: string) => writers.map(() => shownAt(WITH_VERDICT, marked(says)));
  const loser = writers.find(({ isLost }) => isLost)!;
  return holdings({
    title: '',
    columns: writers.map(({ name }) => `${name}’s edit`),
    rows: [
      row('Before the merge', ...writers.map(({ snack }, moment) => shownAt(moment, plain(`adds ${snack}`)))),
      row(
        'The last write wins',
        ...writers.map(({ snack, isLost }) => shownAt(2, isLost ? wrong(`${snack}: lost`) : marked(`${snack}: kept`))),
      ),
      row('Keeping both versions', ...kept('kept, in its own list')),
      row('Merging every edit', ...kept('kept, in one list')),
    ],
    verdict: `The newest list never had ${loser.name}’s ${loser.snack}, and it replaced the list that did.`,
  });
}

export const concept = (): Concept => ({
  name: 'conflict resolution',
  more: 'it’s the rule for what to keep when two copies were changed separately',
  read: 'Kleppmann et al., Local-first Software, 2019',
  href: 'https://www.inkandswitch.com/local-first/',
});
