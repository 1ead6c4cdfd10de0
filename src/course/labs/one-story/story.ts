import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Report, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import { UNITS, type Unit } from './losses.ts';
import type { LabTypes } from './typing.ts';

export const UNIT_NAMES = { text: 'The whole text', paragraph: 'Each paragraph', letter: 'Each letter' };

export function shareLost([{ reported }]: Group<LabTypes>, unit: Unit): number {
  const { typed = 0, losses } = reported;
  return typed > 0 ? (losses?.[unit].letters ?? 0) / typed : 0;
}

/** A small loss isn't rounded to none. */
export function percentText(share: number): string {
  const percent = 100 * share;
  return `${percent > 0 && percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent)}%`;
}

/** An author who lost words, if possible in the first paragraph, which the comparison shows. And somebody who wrote at the same time. */
export const story: StoryBuilder<LabTypes> = (all, past, { delayS }): Story<LabTypes> | string => {
  const [pair] = all.flatMap((loser) => {
    const { firstLoss } = loser.reported;
    const rival = all.find(({ id }) => id === firstLoss?.rival.node && id !== loser.id);
    return firstLoss && rival ? { loser, rival, firstLoss } : [];
  });
  if (!pair) return 'No two of you who are still here typed at the same time. Play it again.';
  const [loser, rival] = [past.nameOf(pair.loser.id), past.nameOf(pair.rival.id)];
  const { firstLoss } = pair;
  const hasTyped = ({ id, reported }: Report<LabTypes>, moment: typeof firstLoss.own) =>
    id === moment.node && (reported.ownTyped ?? 0) >= moment.typed;
  const typedAt = past.reports.find((report) => hasTyped(report, firstLoss.own))?.at ?? Infinity;
  const rows = UNITS.map((unit) => {
    const share = shareLost(all, unit);
    return row(UNIT_NAMES[unit], (share > 0 ? wrong : marked)(percentText(share)));
  });
  return collisionStory(past, {
    writers: [pair.loser, pair.rival],
    // Nodes only count once a second, so the rival's report may be the earlier one. Then its next one is taken.
    hasWritten: (report) =>
      hasTyped(report, firstLoss.own) || (hasTyped(report, firstLoss.rival) && report.at >= typedAt),
    shows: (_id, { ownTyped, ownLost }) => (ownLost ? `${ownLost} lost` : ownTyped ? `${ownTyped} typed` : null),
    says: () => [
      `${loser} typed ‘${firstLoss.words}’, which took ${delayS === 1 ? 'a second' : `${delayS} seconds`} to arrive.`,
      `${rival} didn’t have those words yet, and saved the whole text without them.`,
      `Only the last version of the text stayed, so ${loser}’s words vanished.`,
    ],
    draws: () => {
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
          columns: [`Lost of your ${all[0].reported.typed ?? 0} letters`],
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
