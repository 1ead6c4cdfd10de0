import type { Plan, Item } from '#src/lesson/plan/plan.ts';
import { type Achievement, isDone } from '../../platform/storage/progress.ts';

/** Which items of a lesson plan (its labs, puzzles, questions and so on) a learner has done in this browser. */

/** The key under which an item is marked as done. It's the same in every plan. A lab's settings are part of it. */
export function achievementOf(item: Item): Achievement {
  if ('lab' in item) return `lab:${item.lab}${item.settings ? ` ${JSON.stringify(item.settings)}` : ''}`;
  if ('puzzle' in item) return `puzzle:${item.puzzle}`;
  if ('example' in item) return `example:${item.example}`;
  return 'watch' in item ? `watch:${item.watch}` : `question:${item.question}`;
}

export const isItemDone = (item: Item): boolean => isDone(achievementOf(item));

/** The index of the first item that isn't done. Puzzles only count once all else is done. Null if nothing is left. */
export function nextItemIndexOf({ steps }: Plan): number | null {
  const unfinished = steps.flatMap((item, index) => (isItemDone(item) ? [] : [{ item, index }]));
  return (unfinished.find(({ item }) => !('puzzle' in item)) ?? unfinished[0])?.index ?? null;
}
