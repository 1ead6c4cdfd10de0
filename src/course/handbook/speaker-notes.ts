import type { TeacherActivityView } from '../../lesson/observer/activity-view.ts';
import { entryOf } from './entries.ts';

type Moment = Pick<TeacherActivityView, 'name' | 'phase' | 'variant' | 'answers' | 'unfolding' | 'briefingSlide'>;

/** What the teacher needs from the handbook at this moment of a lab, as paragraphs. */
export function handbookNotesAt({ name, phase, variant, answers, unfolding, briefingSlide }: Moment): string[] {
  const entry = entryOf(name);
  if (entry === undefined) return [];
  const { before, temptations, precisely, objection, discussion } = entry;
  const toDiscuss = discussion.map(({ question, answer }) => `To discuss: ${question}\nAim for: ${answer}`);
  if (phase === 'ask') return [`Before they vote: ${before.knowledge}`];
  // A variant may have another right answer, other luck and another result.
  if (variant !== null) return phase === 'result' ? toDiscuss : [];
  if (phase === 'play' || briefingSlide) return [`What the lab arranges: ${precisely.arranged}`];
  if (phase === 'answers')
    return answers
      .filter(({ text, isRight }) => !isRight && text in temptations)
      .sort((a, b) => b.count - a.count)
      .map(({ text }) => `Why ‘${text}’ tempts: ${temptations[text]}`);
  if (unfolding && unfolding.index < unfolding.count - 1)
    return [`If somebody objects: ${objection.question}`, objection.answer];
  return toDiscuss;
}
