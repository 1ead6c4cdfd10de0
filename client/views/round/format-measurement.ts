import type { CsvRows } from '../../platform/save-file.ts';
import type { Measurement } from '#src/room/lesson/lesson.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';

/** A measurement, as the class reads it. */
export function figure(value: number | null, { isShare }: Pick<Measurement, 'isShare'>): string {
  if (value === null) return '–';
  return isShare ? `${percent(value)}%` : String(Number(value.toFixed(1)));
}

/** Says 100% only if it was all of them, and 0% only if it was none. */
export const percent = (share: number): number =>
  share === 0 || share === 1 ? 100 * share : Math.min(99, Math.max(1, Math.round(100 * share)));

/** How many answered correctly. */
export const rightOf = (answers: PlayedRound['answers']): number =>
  answers.reduce((sum, { isRight, count }) => sum + (isRight ? count : 0), 0);

/** A row for each thing that was measured in each round. */
export function figuresOf(rounds: readonly PlayedRound[]): CsvRows {
  const head = ['when', 'lab', 'settings', 'measure', 'this class', 'theory', 'answered', 'right'];
  return [
    head,
    ...rounds.flatMap(({ at, title, about, answers, answered, measures }) =>
      measures.map(({ label, value, theory }) => [
        new Date(at).toISOString(),
        title,
        about.map((each) => each.join(': ')).join('; '),
        label,
        value,
        theory ?? '',
        answered,
        rightOf(answers),
      ]),
    ),
  ];
}
