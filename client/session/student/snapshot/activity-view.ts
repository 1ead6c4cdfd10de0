import type { Role } from '#src/lesson/lab-kit/look.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { Panel } from '#src/room/slides/slide.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { ClassStep } from '#src/lesson/lab-kit/class-play.ts';
import type { ClassRound } from '#src/room/activity/class-round.ts';

/**
 * The open activity, as one student's page shows it. An activity is a lab (an experiment) or a question of the
 * teacher's own. Students predict the outcome, their nodes play a round, and then they see the result.
 */

export interface StudentActivityView extends Pick<
  TeacherActivityView,
  | 'name'
  | 'focus' // The ways of merging that the result compares, in a lab on the board (the class's shared document).
  | 'round'
  | 'phase'
  | 'title'
  | 'setup' // The sentences that lead up to the question.
  | 'question'
  | 'result' // A sentence about what happened.
  | 'outcome' // The answer that the round confirmed.
  | 'broken' // The names of the properties that the round violated.
  | 'story' // A sentence that explains a result without slides.
  | 'slides' // Empty until the projector has shown the last one.
  | 'cast'
  | 'setupPicture'
  | 'briefingSlide'
  | 'settings'
  | 'concept' // The idea that the lab teaches.
> {
  /** The recording that ‘What if?’ repeats in the simulator. Null if this student's team wasn't recorded. */
  readonly recorded: RecordedRound | null;
  readonly self: NodeId;
  /** All that this node can see. Null before the round, for students who watch, and for a lab without pictures. */
  readonly ownPicture: Panel['picture'] | null;
  /** What happened in this student's team, if `slides` are about another. */
  readonly teamSlides: TeacherActivityView['slides'];
  /** False for a question of the teacher's own. */
  readonly isLab: boolean;
  /** Whether the student can write this lab's protocol in the editor. */
  readonly hasExercise: boolean;
  /** Null unless it's a class lab. */
  readonly classRound: ClassRound | null;
  /** The step that such a lab is at. Null outside its round, while its sides merge, and until it has loaded. */
  readonly classStep: ClassStep | null;
  readonly answers: readonly string[];
  /** This student's answer, or null. */
  readonly chosen: string | null;
  /** How many students chose each answer. Null until the teacher reveals that. */
  readonly answerCounts: { readonly [text: string]: number } | null;
  /** Null before the round, and for students who watch. */
  readonly role: Role | null;
  /** Why the round has gone on without this student. Null if it hasn't. */
  readonly leftRound: 'node was away' | 'team lost a node' | 'team was stuck' | null;
  /** False in a team lab whose protocol couldn't go on without this node. */
  readonly offersPlug: boolean;
  /** The decisions that the student can make for their node now, one for each button. */
  readonly choices: readonly {
    readonly question: string;
    readonly value: Json;
    readonly label: string;
    /** The node whose face is on the button. */
    readonly faceOf?: NodeId | undefined;
    /** It can't be chosen, and only keeps the other buttons in their places. */
    readonly isDisabled?: boolean;
  }[];
  /** When the first of `choices` is made automatically, by the device's real clock. Null if none has a time limit. */
  readonly choicesEndAt: Milliseconds | null;
  /** The labels of the choices that the node has made for this student. Null where it went on without choosing. */
  readonly nodeChoiceLabels: readonly (string | null)[];
  /** Such as 'Team 2', as on the projector. Null if the class plays as one, and for students who watch. */
  readonly team: string | null;
  /** Whether the result is that of one team. Otherwise it counts the whole class. */
  readonly isInTeam: boolean;
  /** The names of the players that the result is about, group by group. Empty until the round is over. */
  readonly names: readonly string[];
  /**
   * The first node of this student's group, whose edits set up the board in a lab that uses it. Null before the
   * round, and for students who watch.
   */
  readonly opener: NodeId | null;
  /** A sentence about how the round went for this student. Null if there is none. */
  readonly own: string | null;
  /** Empty until the round is over. */
  readonly rightAnswers: readonly string[];
  /** The lab's explanation. Null until the round is over. */
  readonly why: string | null;
  /** Set if a student's code runs in place of the lab's protocol. If that code has failed, `problem` says why. */
  readonly ownCode: { readonly problem: string | null } | null;
  /** Whether a simulation that the lab's protocol has started has thrown an error in this round. */
  readonly hasSimulatorFailed: boolean;
}
