import type { CsvRows } from '../../platform/save-file.ts';
import type { Measurement } from '#src/room/activity/activity.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';

/** Formats what a lab's rounds have measured, for pages and for the CSV download. */

/** '42%' for a share (a fraction from 0 to 1), '3.5' for any other number, and a dash if nothing was measured. */
export function formatMeasurement(value: number | null, { isShare }: Pick<Measurement, 'isShare'>): string {
  if (value === null) return '–';
  return isShare ? `${wholePercent(value)}%` : String(Number(value.toFixed(1)));
}

/** A share from 0 to 1 as a whole percentage. Rounding never gives 0 or 100: those mean none and all. */
export const wholePercent = (share: number): number =>
  share === 0 || share === 1 ? 100 * share : Math.min(99, Math.max(1, Math.round(100 * share)));

/** How many students predicted the round's result correctly. */
export const rightAnswerCount = (answers: PlayedRound['answers']): number =>
  answers.reduce((sum, { isRight, count }) => sum + (isRight ? count : 0), 0);

/** The CSV table: a header, and a row for each measurement of each round. */
export function measurementRows(rounds: readonly PlayedRound[]): CsvRows {
  const header = ['when', 'lab', 'settings', 'measure', 'this class', 'theory', 'answered', 'right'];
  return [
    header,
    ...rounds.flatMap(({ at, title, settingTexts, answers, answeredCount, measures }) =>
      measures.map(({ label, value, theory }) => [
        new Date(at).toISOString(),
        title,
        settingTexts.map((labelAndValue) => labelAndValue.join(': ')).join('; '),
        label,
        value,
        theory ?? '',
        answeredCount,
        rightAnswerCount(answers),
      ]),
    ),
  ];
}
