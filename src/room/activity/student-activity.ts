import type { LiveClass } from '../live/live-class.ts';
import type { ExerciseActivity, LabActivity, LabResult } from './activity.ts';

/**
 * The fields of an activity that a student's tab gets. Any other stays with the teacher, and a student's page that reads
 * it doesn't compile. `../audience.ts` fills these in, some of them only with the node's own share.
 */
export type StudentActivity = StudentLab | StudentLive | Pick<ExerciseActivity, 'kind' | 'exercise'>;

export type StudentLab = Pick<
  LabActivity,
  | 'kind'
  | 'lab'
  | 'number'
  | 'askedIn'
  | 'phase'
  | 'step'
  | 'cues'
  | 'slide'
  | 'settings'
  | 'question'
  | 'size'
  | 'teams'
  | 'playsOverOverlay'
  | 'classRound'
  | 'groups'
  | 'gone'
  | 'leftBehind'
  | 'hurried'
  | 'secrets'
  | 'links'
  | 'answers'
>;

export type StudentResult = Pick<
  LabResult,
  'result' | 'outcome' | 'broken' | 'story' | 'slides' | 'cast' | 'endings' | 'own'
>;

export type StudentLive = Pick<
  LiveClass,
  'kind' | 'id' | 'shares' | 'hopMs' | 'phonesRunAutomerge' | 'unplugged' | 'election' | 'links'
>;

/** Of the lesson, students only get what is open now. */
export interface StudentLesson {
  readonly activity: StudentActivity | null;
}
