import type { Concept, BoardFocus, LiveValue } from '../lab-kit/lab.ts';
import type { ResultStep, ToldRound } from '../lead/unfolding.ts';
import type { Ending, Lesson, Measurement, Phase as LessonPhase } from '../../room/lesson/lesson.ts';
import type { StoryView } from '../../room/lesson/story.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Table, Plot, Dots } from './charts.ts';

/** The open lab, as the teacher's page shows and steers it. `lead-view.ts` works it out. */

export interface TeacherLessonView {
  /** The name of the lab's folder. */
  readonly name: string;
  readonly title: string;
  /** Whether the lab is played on the shared board. */
  readonly shares: boolean;
  /** The part of the board that the lab's result compares. Null for the whole board. */
  readonly focus: BoardFocus | null;
  /** The nodes of each team, or of the whole class, in their order. */
  readonly players: Lesson['groups'];
  /** What's different from the lab's usual settings. Null if nothing is. */
  readonly variant: string | null;
  readonly phase: LessonPhase;
  readonly round: number;
  readonly settings: Lesson['settings'];
  /** How many play together, according to the question. */
  readonly size: number;
  /** The number of teams. 0 if the class plays as a whole, or in pairs and the like. */
  readonly teams: number;
  /** The setup that leads up to the question. */
  readonly before: string;
  /** The question. */
  readonly ask: string;
  readonly answers: readonly {
    readonly text: string;
    readonly count: number;
    readonly isRight: boolean;
  }[];
  /** How many students have answered. */
  readonly answered: number;
  /** How many students are expected to answer: the real ones that are here, and simulated ones that are alive. */
  readonly of: number;
  /** How many simulated students keep quiet, and so won't answer. */
  readonly simulated: number;
  /** How many students can't answer, because they're asleep or not linked. */
  readonly away: number;
  /** The names of the students who haven't answered yet. */
  readonly missing: readonly string[];
  /** The people who still have to choose something. */
  readonly choosers: readonly NodeId[];
  /** Their names, for the projector. ‘somebody’ stands for all whose choice is secret. */
  readonly waitingFor: readonly string[];
  /** The names of the players who have fallen asleep, and whom the round hasn't given up yet. */
  readonly sleepers: readonly string[];
  /** The names of the sleepers who have no role. */
  readonly otherSleepers: readonly string[];
  /** The names of the players that the round has gone on without. */
  readonly dropouts: readonly string[];
  /** The names of the players whose loss made the round start over. */
  readonly startedOverWithout: readonly string[];
  readonly steps: readonly {
    readonly says: string;
    readonly isDone: boolean;
    /** Progress from 0 to 1. Null if unknown. */
    readonly progress: number | null;
  }[];
  readonly groups: readonly (readonly {
    readonly id: NodeId;
    readonly name: string;
    readonly isClassmate: boolean;
    readonly badge: string | null;
    /** Its role, such as 'The ticket shop'. */
    readonly part: string;
    /** Its secret, as the lab reveals it after the round. */
    readonly revealed: string | null;
    /** The latest report by this node. */
    readonly fact: Fact | null;
  }[])[];
  /** While the round runs, one for each of `groups`. */
  readonly cards: readonly TeamCard[];
  /** Links that the lab's rules affect: only these matter. Empty if all do. */
  readonly pairs: readonly (readonly [NodeId, NodeId])[];
  /** The teacher changed the network during this round. */
  readonly isDisturbed: boolean;
  /** Students whose own code runs. */
  readonly authors: readonly { readonly id: NodeId; readonly name: string }[];
  /** The student whose code everybody runs. */
  readonly sharedBy: string | null;
  /** False if the round is left out of the plots, because the teacher stepped in or a student's own code ran. */
  readonly isCounted: boolean;
  /** False if a round has lost nodes that it needs. It can only be played again. */
  readonly canEnd: boolean;
  readonly result: string | null;
  /** The round's space-time diagram, or a sentence that says why there is none. Null until the round is over. */
  readonly story: StoryView | string | null;
  /** How far the projector has told the result. Null if it's shown all at once, as in a recording. */
  readonly unfolding: Unfolding | null;
  /** Empty unless the class played in teams. */
  readonly endings: readonly (Ending & { readonly names: readonly string[] })[];
  /** What ‘What if?’ needs to repeat the round. Without it, a simulated round takes its place. */
  readonly recorded: Lesson['recorded'];
  /** The answer that this round confirmed. */
  readonly outcome: string | null;
  /** The names of the lab's properties that the round broke. */
  readonly broken: readonly string[];
  readonly concept: Concept | null;
  /** The lab's explanation. */
  readonly why: string;
  /** The lab's variants, each with its label. */
  readonly again: readonly {
    readonly says: string;
    readonly settings: Lesson['settings'];
  }[];
  readonly measures: readonly Measurement[];
  /** The plot, the dots and the table are null until it's over, or if the lab has none. */
  readonly plot: Plot | null;
  readonly dots: Dots | null;
  readonly table: Table | null;
  /** A simulated run that's worth replaying. `query` tells the replay page which one. */
  readonly run: { readonly says: string; readonly query: Lesson['settings'] } | null;
}

export interface TeamCard {
  /** Null if the class plays as one. */
  readonly name: string | null;
  readonly live: LiveValue | null;
  /** The names of its players who still have to choose, or have fallen asleep. */
  readonly waitingFor: readonly string[];
  /** It has finished the current step. */
  readonly isDone: boolean;
}

export interface Unfolding {
  readonly told: ToldRound;
  readonly steps: readonly ResultStep[];
  readonly index: number;
}

/** The fields of one report by a node. */
export type Fact = { readonly [field: string]: unknown };

/** Each returns null, or a sentence that says why it failed. */
export interface LessonActions {
  open(name: string, settings?: Lesson['settings']): Promise<string | null>;
  /** Does nothing unless a round is running. */
  endRound(): Promise<string | null>;
  back(): Promise<string | null>;
  /** Goes this many steps on or back within the result, at most to its first or last. */
  unfold(by: number): Promise<string | null>;
  /** Plays the lab again, with that student's code on every node. With null, it plays the lab's own protocol. */
  playCodeOf(id: NodeId | null): Promise<string | null>;
  close(): Promise<string | null>;
}
