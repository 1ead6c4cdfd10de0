import type { Role } from '#src/lesson/lab-kit/lab.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';

/** The open lab, as one student's page shows it. */

export interface LessonView extends Pick<
  TeacherLessonView,
  | 'name'
  | 'shares'
  | 'focus'
  | 'round'
  | 'phase'
  | 'title'
  | 'before'
  | 'ask'
  | 'result'
  | 'outcome'
  | 'broken'
  | 'story'
  | 'settings'
  | 'concept'
> {
  /** The round as the simulator can repeat it, for ‘What if?’. Null if this student's team wasn't recorded. */
  readonly recorded: RecordedRound | null;
  readonly self: NodeId;
  /** False for a question of the teacher's own. */
  readonly hasProtocol: boolean;
  readonly answers: readonly string[];
  /** This student's answer, or null. */
  readonly chosen: string | null;
  /** How many chose each answer. Null until the teacher shows it. */
  readonly shown: { readonly [text: string]: number } | null;
  /** This student's role. Null before the round, and for students who watch. */
  readonly role: Role | null;
  readonly choices: readonly {
    readonly question: string;
    readonly value: Json;
    readonly label: string;
  }[];
  /** The true time at which the first of the choices is made for the student. Null if none has a limit. */
  readonly choicesEndAt: Milliseconds | null;
  /** Such as 'Team 2', as on the projector. Null if the class plays as one, and for students who watch. */
  readonly team: string | null;
  /** Whether the result is that of one team. Otherwise it counts the whole class. */
  readonly isInTeam: boolean;
  /** The names of the players that the result is about, group by group. Empty until the round is over. */
  readonly names: readonly string[];
  /** The first node of this student's group. Null before the round, and for students who watch. */
  readonly opener: NodeId | null;
  /** The result for this student. */
  readonly own: string | null;
  /** The right answers. Empty until the round is over. */
  readonly right: readonly string[];
  /** The lab's explanation. Null until the round is over. */
  readonly why: string | null;
  /** The student's own code runs, and `problem` says why it has stopped. Null if the lab's protocol runs. */
  readonly ownCode: { readonly problem: string | null } | null;
  /** Whether a run that the protocol has asked the simulator for has thrown in this round. */
  readonly hasSimulatorFailed: boolean;
}
