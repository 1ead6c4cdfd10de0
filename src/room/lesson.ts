import type { Json, Milliseconds, NodeId } from '../node/vocabulary.ts';
import {
  type Activity,
  type TeamLabActivity,
  type LabResult,
  type SharedCode,
  isVoted,
  type ClassLabActivity,
  type VotedActivity,
} from './activity/activity.ts';
import type {
  StudentTeamLab,
  StudentLesson,
  StudentLive,
  StudentClassLab,
  StudentVoted,
} from './activity/student-activity.ts';
import type { LiveClass } from './live/live-class.ts';
import type { SomeOptions } from './protocol-options.ts';

/**
 * Where the class is in its lesson. This is the only position that a room has, and only the leading page writes it
 * (`src/lesson/lead/`).
 */
export interface Lesson {
  readonly activity: Activity | null;
  /** The index of the plan's current item: -1 before the first, and the number of items after the last. */
  readonly planIndex: number;
  /** By how many screens the projector looks back. Only the teacher's pages read it, and only to draw. */
  readonly back: number;
  /** The class: those who may see its result. They're its real students or, in a rehearsal, the simulated ones. */
  readonly nodes: readonly NodeId[];
  /** How often the teacher has begun a new class in this room. */
  readonly classNumber: number;
  /** The highest number that an activity or a round has had. */
  readonly lastNumber: number;
  /** When the lesson last moved, by the leading page's clock, in milliseconds since 1970. */
  readonly changedAt: Milliseconds;
  /**
   * Null unless activities have added simulated students. Closing brings their number back to `originalCount`.
   * `simulatedForAbsent` counts those that replace absent students.
   */
  readonly addedSimulated: { readonly originalCount: number; readonly simulatedForAbsent: number } | null;
}

/** The bulky parts of a lesson. Each is a field of its own in the room's state, so it only travels when it changes. */
export interface Attachments {
  /** The open lab's result. */
  readonly result: LabResult | null;
  /** The data with which the simulator can repeat the round. Null if it can't do so faithfully. */
  readonly recorded: Json;
  /** A student's code, if the whole class plays it. */
  readonly code: SharedCode | null;
  /** The activity before this one, which the teacher can look back at. */
  readonly previous: ActivityRecord | null;
  /** The plan that is being taught (`src/lesson/plan/plan.ts`), with the speaker's notes. */
  readonly plan: Json;
  /** What that plan needs, so that pages can download it while the server is there. */
  readonly upcoming: Upcoming;
}

/** An activity with all that it takes to show it. */
export interface ActivityRecord extends Pick<Attachments, 'result'> {
  readonly activity: Activity;
}

export interface Upcoming {
  readonly labs: readonly string[];
  readonly puzzles: readonly string[];
  readonly hasExamples: boolean;
}

/** What the leading page writes. Fields that are left out keep their values, and applying it twice is harmless. */
export interface LessonChange extends Partial<Attachments> {
  readonly lesson?: Lesson;
  readonly choices?: SomeOptions;
  /** If this is more than the room's count of heals, all links are healed. */
  readonly heals?: number;
}

export const NO_LESSON: Lesson = {
  activity: null,
  planIndex: -1,
  back: 0,
  nodes: [],
  classNumber: 0,
  lastNumber: 0,
  changedAt: 0,
  addedSimulated: null,
};

export const NO_ATTACHMENTS: Attachments = {
  result: null,
  recorded: null,
  code: null,
  previous: null,
  plan: null,
  upcoming: { labs: [], puzzles: [], hasExamples: false },
};

/** The open lab or question, if there is one. */
export function votedOf(lesson: Lesson): VotedActivity | null;
export function votedOf(lesson: StudentLesson): StudentVoted | null;
export function votedOf({ activity }: StudentLesson): StudentVoted | null {
  return isVoted(activity) ? activity : null;
}

export function teamLabOf(lesson: Lesson): TeamLabActivity | null;
export function teamLabOf(lesson: StudentLesson): StudentTeamLab | null;
export function teamLabOf({ activity }: StudentLesson): StudentTeamLab | null {
  return activity?.kind === 'lab' ? activity : null;
}

export function classLabOf(lesson: Lesson): ClassLabActivity | null;
export function classLabOf(lesson: StudentLesson): StudentClassLab | null;
export function classLabOf({ activity }: StudentLesson): StudentClassLab | null {
  return activity?.kind === 'class lab' ? activity : null;
}

export function liveOf(lesson: Lesson): LiveClass | null;
export function liveOf(lesson: StudentLesson): StudentLive | null;
export function liveOf({ activity }: StudentLesson): StudentLive | null {
  return activity?.kind === 'live' ? activity : null;
}
