import type { Lesson } from '../../room/lesson/lesson.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TeacherLessonView } from './lesson-view.ts';

/** A round that has ended, as recordings and saved lessons keep it. */

/** What is stored of a finished round. */
export const ROUND_FIELDS = [
  ...([
    'name',
    'shares',
    'focus',
    'players',
    'title',
    'variant',
    'round',
    'settings',
    'size',
    'before',
    'ask',
    'answers',
    'answered',
  ] as const),
  ...([
    'result',
    'story',
    'endings',
    'outcome',
    'broken',
    'concept',
    'why',
    'measures',
    'plot',
    'dots',
    'isCounted',
  ] as const),
];
export type RoundResult = Pick<TeacherLessonView, (typeof ROUND_FIELDS)[number]>;

export interface PlayedRound extends RoundResult {
  readonly at: Milliseconds;
  /** The settings in words. */
  readonly about: readonly (readonly [label: string, value: string])[];
}

/** The note that the teacher's page writes whenever the lesson advances. */
export interface LessonNote {
  readonly lesson: Lesson;
  readonly classmates: readonly NodeId[];
}
