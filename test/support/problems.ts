import { HANDBOOK } from '#src/course/handbook/entries.ts';

/** The numbers in a text, such as 1,000, 0.5 and −3. Digits in a name, such as P1, aren't numbers. */
export const numbersIn = (text: string): number[] =>
  (text.match(/−?\b\d+(,\d{3})*(\.\d+)?/g) ?? []).map((each) => Number(each.replaceAll(',', '').replace('−', '-')));

/** A lab's practice problem, as the handbook prints it. */
export function problemOf(lab: string) {
  const { given, parts } = HANDBOOK.get(lab)!.problem;
  return { given, questions: parts.map(({ question }) => question), answers: parts.map(({ answer }) => answer) };
}

export const range = (length: number) => Array.from({ length }, (_, index) => index);
export const oneTo = (last: number) => range(last).map((index) => index + 1);

export function subsetsOf<T>(items: readonly T[]): T[][] {
  return items.reduce<T[][]>((subsets, item) => subsets.flatMap((subset) => [subset, [...subset, item]]), [[]]);
}

export const yesOrNo = (isSo: boolean) => (isSo ? 'Yes' : 'No');
export const percent = (share: number, decimals = 0) => `${(100 * share).toFixed(decimals)}%`;
