import type { GridSeat, LiveClass } from '../live/live-class.ts';
import type {
  ExerciseActivity,
  TeamLabActivity,
  LabResult,
  ClassLabActivity,
  QuestionActivity,
  QuestionSolution,
} from './activity.ts';

/**
 * The fields of an activity that a student's tab gets. Any other stays with the teacher, and a student's page that reads
 * it doesn't compile. `../audience.ts` fills these in, some of them only with the node's own share.
 */
export type StudentActivity = StudentVoted | StudentLive | Pick<ExerciseActivity, 'kind' | 'exercise'>;

export type StudentVoted = StudentQuestion | StudentTeamLab | StudentClassLab;

type VoteField = 'kind' | 'number' | 'askedIn' | 'phase' | 'question' | 'answers' | 'slide';
type LabField = VoteField | 'lab' | 'briefedCount' | 'step';

/** The solution is null until it's shown. */
export type StudentQuestion = Pick<QuestionActivity, VoteField> & { readonly solution: QuestionSolution | null };

export type StudentClassLab = Pick<ClassLabActivity, LabField | 'classRound'>;

export type StudentTeamLab = Pick<
  TeamLabActivity,
  | LabField
  | 'cues'
  | 'settings'
  | 'size'
  | 'teams'
  | 'playsOverOverlay'
  | 'groups'
  | 'gone'
  | 'leftBehind'
  | 'hurried'
  | 'secrets'
  | 'links'
>;

export type StudentResult = Pick<
  LabResult,
  'result' | 'outcome' | 'broken' | 'story' | 'slides' | 'cast' | 'endings' | 'own'
>;

export type StudentLive = Pick<
  LiveClass,
  | 'kind'
  | 'id'
  | 'shares'
  | 'mayMove'
  | 'paused'
  | 'studentsUntil'
  | 'hopMs'
  | 'phonesRunAutomerge'
  | 'unplugged'
  | 'election'
  | 'links'
> & {
  /** Only this student's own. */
  readonly seats: readonly Pick<GridSeat, 'id' | 'thing' | 'state'>[];
};

/** Of the lesson, students only get what is open now. */
export interface StudentLesson {
  readonly activity: StudentActivity | null;
}
