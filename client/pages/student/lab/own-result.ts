import type { StoryView } from '#src/room/lesson/story.ts';
import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
import type { NodeId } from '#src/vocabulary.ts';

/** What students read about their own answer and their own node when the round is over. */

export function aboutAnswer({
  chosen,
  right,
  outcome,
  shown,
}: Pick<LessonView, 'chosen' | 'right' | 'outcome' | 'shown'>): string {
  const said = `You said ‘${chosen}’.`;
  const judged = right.includes(chosen!) ? 'That’s right' : `The answer is ‘${right[0]}’`;
  // By chance, or because it ended early, a round may have shown something else.
  const unless = right.includes(outcome!) ? '' : ', although this round didn’t show it';
  const others = Object.values(shown ?? {}).reduce((sum, count) => sum + count, -1);
  const same = (shown?.[chosen!] ?? 1) - 1;
  const agreed = `${same || 'None'} of the ${others} others agreed with you.`;
  return [
    said,
    ...(right.length > 0 ? [`${judged}${unless}.`] : []),
    ...(others > 1 ? [agreed] : others === 1 ? [`The other one ${same ? 'agreed' : 'disagreed'} with you.`] : []),
  ].join(' ');
}

/** Marks the student's own row. */
export const withYou = (story: StoryView, self: NodeId): StoryView => ({
  ...story,
  rows: story.rows.map((row) => (row.id === self ? { ...row, name: `${row.name} (you)` } : row)),
});
