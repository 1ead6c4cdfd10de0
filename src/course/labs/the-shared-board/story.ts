import { type Concept, type PlayerView, type Story, type StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { type Diagram, VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './sharing.ts';

/**
 * Explains on the projector how last write wins lost one of two snacks that students added to a list while they were
 * cut off from each other. A story is a timeline with up to three `moments`, from 0, each [node, time, caption].
 */

const lostEditCountOf = ({ reported }: PlayerView<LabTypes>) => reported.ownLostCount ?? 0;
const sideOfPlayer = ({ indexInGroup, group }: PlayerView<LabTypes>) => sideOf(indexInGroup, group.length);

/** Shows a student whose edits are lost if the last write wins, and one who wrote on the other side of the split. */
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
    (winning.reportedAt.ownEditCount ?? 0) - (losing.reportedAt.ownEditCount ?? 0);
  const [example] = examples.sort((a, b) => winnerLaterByMs(b) - winnerLaterByMs(a));
  const loser = example?.losing ?? [...players].reduce((a, b) => (lostEditCountOf(b) > lostEditCountOf(a) ? b : a));
  const { ownLostCount, choiceCount, editCount } = loser.reported;
  if (!ownLostCount) return 'Nobody wrote in the same place at the same time, so nothing was lost. Play it again.';
  /** Finds the report in which a node had got through as many prompts for an edit (`choiceCount`) as the loser. */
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
  const editCaption = ({ name, snack }: SnackWriter) =>
    `${name} ${example ? `adds ${snack} to the list of snacks` : 'writes on the board'}`;
  return {
    diagram: example && snacksDiagram([losingWriter, otherWriter]),
    shownNodes: [loserReport.id, otherReport.id],
    messages: [],
    stateLabel: (_id, reported) =>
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
        `${apart === 'everybody' ? 'You’re all cut off' : 'The class is split in two'}. ${editCaption(losingWriter)}.`,
      ],
      [
        otherReport.id,
        Math.max(loserReport.at, otherReport.at),
        `Meanwhile, ${editCaption(otherWriter)}, and can’t see what ${losingWriter.name} wrote.`,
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

/** A table of two snacks that were added concurrently, and what each way of merging makes of them. */
function snacksDiagram(writers: readonly [SnackWriter, SnackWriter]): Diagram {
  // These cells appear last, together with the table's conclusion (its verdict).
  const keptCells = (text: string) => writers.map(() => shownFromMoment(VERDICT_MOMENT, highlightedEntry(text)));
  const loser = writers.find(({ isLost }) => isLost)!;
  return tableDiagram({
    title: '',
    columns: writers.map(({ name }) => `${name}’s edit`),
    rows: [
      tableRow(
        'Before the merge',
        ...writers.map(({ snack }, moment) => shownFromMoment(moment, plainEntry(`adds ${snack}`))),
      ),
      tableRow(
        'The last write wins',
        ...writers.map(({ snack, isLost }) =>
          shownFromMoment(2, isLost ? wrongEntry(`${snack}: lost`) : highlightedEntry(`${snack}: kept`)),
        ),
      ),
      tableRow('Keeping both versions', ...keptCells('kept, in its own list')),
      tableRow('Merging every edit', ...keptCells('kept, in one list')),
    ],
    verdict: `The newest list never had ${loser.name}’s ${loser.snack}, and it replaced the list that did.`,
  });
}

export const concept = (): Concept => ({
  name: 'conflict resolution',
  definition: 'it’s the rule for what to keep when two copies were changed separately',
  linkTitle: 'Kleppmann et al., Local-first Software, 2019',
  href: 'https://www.inkandswitch.com/local-first/',
});
