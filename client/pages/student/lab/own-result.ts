import type { StoryView } from '#src/room/lesson/story.ts';
import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** What students read about their own answer, their own node and their own team. */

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

export function timeLeftText(leftMs: Milliseconds): string {
  const seconds = Math.max(1, Math.round(leftMs / 1_000));
  return `You have ${seconds} ${seconds === 1 ? 'second' : 'seconds'} left.`;
}

/** Says why the numbers on this phone may differ from those on the projector. Null if there's no reason. */
export function aboutTeam({ team, result, isInTeam }: Pick<LessonView, 'team' | 'result' | 'isInTeam'>): string | null {
  if (team === null) return null;
  if (result === null) return `Your node only knows about ${team}. The projector shows the whole class.`;
  return isInTeam ? `These numbers are ${team}’s. If the projector shows another team, its numbers may differ.` : null;
}
