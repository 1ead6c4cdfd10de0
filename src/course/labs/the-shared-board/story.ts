import { type Concept, type PlayerView, type Story, type StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, WITH_VERDICT } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './sharing.ts';

/**
 * Explains a finished round of ‘The shared board’ on the projector: two students added a snack to a shared list while
 * they were cut off from each other, and last write wins lost one of the two edits.
 */

const ownLossesOf = ({ reported }: PlayerView<LabTypes>) => reported.ownLostCount ?? 0;
const sideOfPlayer = ({ place, group }: PlayerView<LabTypes>) => sideOf(place, group.length);

/**
 * Shows somebody whose edits are lost if the last write wins, and somebody who wrote on the other side of the split.
 */
export const story: StoryBuilder<LabTypes> = (players, { reports, nameOf }, { apart }): Story<LabTypes> | string => {
  const areApart = (a: PlayerView<LabTypes>, b: PlayerView<LabTypes>) =>
    apart === 'everybody' ? a !== b : sideOfPlayer(a) !== sideOfPlayer(b);
  const withSnack = players.filter(({ reported }) => reported.snack);
  const examples = withSnack.flatMap((losing) =>
    withSnack
      .filter((winning) => losing.reported.isSnackLost && !winning.reported.isSnackLost)
      .filter((winning) => areApart(losing, winning) && losing.reported.snack !== winning.reported.snack)
      .map((winning) => ({ losing, winning })),
  );
  // It's easiest to follow if the snack that was kept was also added later.
  const winnerLaterByMs = ({ losing, winning }: (typeof examples)[number]) =>
    (winning.at.ownEditCount ?? 0) - (losing.at.ownEditCount ?? 0);
  const [example] = examples.sort((a, b) => winnerLaterByMs(b) - winnerLaterByMs(a));
  const loser = example?.losing ?? [...players].reduce((a, b) => (ownLossesOf(b) > ownLossesOf(a) ? b : a));
  const { ownLostCount, choiceCount, editCount } = loser.reported;
  if (!ownLostCount) return 'Nobody wrote in the same place at the same time, so nothing was lost. Play it again.';
  /** The first report in which a node had settled as many of its three questions as the loser. */
  const finishedReportOf = (id: string) =>
    reports.find((report) => report.id === id && report.reported.choiceCount === choiceCount);
  const loserReport = finishedReportOf(loser.id);
  const [otherReport] = (example ? [example.winning] : players)
    .filter(({ reported }) => (reported.ownEditCount ?? reported.choiceCount ?? 0) > 0)
    .filter((player) => areApart(player, loser))
    .flatMap(({ id }) => finishedReportOf(id) ?? [])
    .sort((a, b) => b.at - a.at);
  const mergedReport = reports.find(
    ({ id, reported }) => id === loser.id && reported.ownLostCount === ownLostCount && reported.editCount === editCount,
  );
  if (!loserReport || !otherReport || !mergedReport) return 'Somebody left before the boards merged. Play it again.';
  const writerOf = ({ id }: typeof loserReport): SnackWriter => ({
    name: nameOf(id),
    snack: players.find((player) => player.id === id)?.reported.snack ?? '',
    isLost: id === loser.id,
  });
  const [losingWriter, otherWriter] = [writerOf(loserReport), writerOf(otherReport)];
  const writeText = ({ name, snack }: SnackWriter) =>
    `${name} ${example ? `adds ${snack} to the list of snacks` : 'writes on the board'}`;
  return {
    diagram: example && snacksDiagram([losingWriter, otherWriter]),
    who: [loserReport.id, otherReport.id],
    messages: [],
    shows: (_id, reported) =>
      // Before the boards merge, a side may already have overwritten edits of its own.
      reported.ownLostCount && reported.editCount === editCount
        ? `${reported.ownLostCount} lost`
        : (reported.ownEditCount ?? reported.choiceCount)
          ? `${reported.ownEditCount ?? reported.choiceCount} written`
          : null,
    moments: [
      [
        loserReport.id,
        Math.min(loserReport.at, otherReport.at),
        `${apart === 'everybody' ? 'You’re all cut off' : 'The class is split in two'}. ${writeText(losingWriter)}.`,
      ],
      [
        otherReport.id,
        Math.max(loserReport.at, otherReport.at),
        `Meanwhile, ${writeText(otherWriter)}, and can’t see what ${losingWriter.name} wrote.`,
      ],
      [
        mergedReport.id,
        mergedReport.at,
        `The copies are merged. ‘The last write wins’ only keeps the newest ${example ? 'list' : 'list and score'}.`,
      ],
    ],
  };
};

interface SnackWriter {
  readonly name: string;
  readonly snack: string;
  readonly isLost: boolean;
}

/**
 * A table of two snacks that were added concurrently, and what each way of merging makes of them. The first argument of
 * `shownAt` is the moment of the story at which a cell appears.
 */
function snacksDiagram(writers: readonly [SnackWriter, SnackWriter]): Diagram {
  const keptCells = (says: string) => writers.map(() => shownAt(WITH_VERDICT, marked(says)));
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
      row('Keeping both versions', ...keptCells('kept, in its own list')),
      row('Merging every edit', ...keptCells('kept, in one list')),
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
