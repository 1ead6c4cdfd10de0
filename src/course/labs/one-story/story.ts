import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Report, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { WITH_VERDICT } from '../../../room/activity/diagram.ts';
import { UNITS, type WriteUnit } from './losses.ts';
import type { LabTypes } from './typing.ts';

/**
 * Explains on the projector how students who typed in one text at once lost words. The first player reports the totals
 * of the whole group. `collisionStory` has three moments: the first edit, a concurrent one, and the merge. `holdings`
 * makes a table, in which `shownAt(n, …)` reveals a cell at moment n.
 */

export const UNIT_NAMES = { text: 'The whole text', paragraph: 'Each paragraph', letter: 'Each letter' };

/** The share of all typed letters that are lost, if one write replaces this unit of the text. */
export function shareLost([{ reported }]: Group<LabTypes>, unit: WriteUnit): number {
  const { letterCount = 0, losses } = reported;
  return letterCount > 0 ? (losses?.[unit].lostLetterCount ?? 0) / letterCount : 0;
}

/** A small loss isn't rounded to none. */
export function percentText(share: number): string {
  const percent = 100 * share;
  return `${percent > 0 && percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent)}%`;
}

/**
 * Shows an author who lost words, and a rival who wrote at the same time. It prefers the first paragraph's authors,
 * because the page shows the beginning of the text.
 */
export const story: StoryBuilder<LabTypes> = (players, past, { delayS }): Story<LabTypes> | string => {
  const [pair] = players.flatMap((loser) => {
    const { firstLoss } = loser.reported;
    const rival = players.find(({ id }) => id === firstLoss?.rival.node && id !== loser.id);
    return firstLoss && rival ? { loser, rival, firstLoss } : [];
  });
  if (!pair) return 'No two of you who are still here typed at the same time. Play it again.';
  const [loser, rival] = [past.nameOf(pair.loser.id), past.nameOf(pair.rival.id)];
  const { firstLoss } = pair;
  /** Whether a report shows that its node has made this edit, which is known by the letters typed up to and with it. */
  const hasTyped = ({ id, reported }: Report<LabTypes>, editMark: typeof firstLoss.own) =>
    id === editMark.node && (reported.ownLetterCount ?? 0) >= editMark.letterCount;
  const typedAt = past.reports.find((report) => hasTyped(report, firstLoss.own))?.at ?? Infinity;
  const rows = UNITS.map((unit) => {
    const share = shareLost(players, unit);
    return row(UNIT_NAMES[unit], (share > 0 ? wrong : marked)(percentText(share)));
  });
  return collisionStory(past, {
    writers: [pair.loser, pair.rival],
    // Nodes only count once a second, so the rival's report may be the earlier one. Then its next one is taken.
    hasWritten: (report) =>
      hasTyped(report, firstLoss.own) || (hasTyped(report, firstLoss.rival) && report.at >= typedAt),
    shows: (_id, { ownLetterCount, ownLostInLww }) =>
      ownLostInLww ? `${ownLostInLww} lost` : ownLetterCount ? `${ownLetterCount} typed` : null,
    sentences: () => [
      `${loser} typed ‘${firstLoss.words}’, which took ${delayS === 1 ? 'a second' : `${delayS} seconds`} to arrive.`,
      `${rival} didn’t have those words yet, and saved the whole text without them.`,
      `Only the last version of the text stayed, so ${loser}’s words vanished.`,
    ],
    diagramOf: () => {
      const words = `‘${shortened(firstLoss.words)}’`;
      return holdings(
        {
          title: '',
          columns: ['The whole text'],
          rows: [
            row(`${loser} saves`, shownAt(0, marked(`with ${words}`))),
            row(`${rival} saves`, shownAt(1, plain(`without ${words}`))),
            row('The last write wins', shownAt(2, wrong(`${words} is gone`))),
          ],
          verdict: '',
        },
        shownAt(WITH_VERDICT, {
          title: 'What one write replaces',
          columns: [`Lost of your ${players[0].reported.letterCount ?? 0} letters`],
          rows,
          verdict: 'A write also replaces what others have just typed there. The less it replaces, the less is lost.',
        }),
      );
    },
  });
};

export const concept = (): Concept => ({
  name: 'the granularity of conflicts',
  more: 'it says how much one write replaces',
  read: 'Optimistic replication',
  href: 'https://en.wikipedia.org/wiki/Optimistic_replication',
});
