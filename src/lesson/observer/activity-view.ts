import type { Concept } from '../lab-kit/question.ts';
import type { BoardFocus } from '../lab-kit/services.ts';
import type { LiveValue } from '../lab-kit/look.ts';
import type { TeamEnding, LabWithResult, Measurement, Phase as ActivityPhase } from '../../room/activity/activity.ts';
import type { Panel, StagePicture, Slide, Thing } from '../../room/slides/slide.ts';
import type { Cast } from '../../room/slides/words.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { SettingsTable, Plot, ScatterPlot } from './charts.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';

/** The activity (the open lab or question), as the teacher's page shows it. `voted-view.ts` works it out. */

export interface TeacherActivityView {
  /** The name of the lab's folder. */
  readonly name: string;
  readonly title: string;
  /** For a lab that teams play on the shared board: the merge engines that its result compares. Otherwise null. */
  readonly focus: BoardFocus | null;
  /** The ids in each group (a team, a pair or the whole class), as the round began. */
  readonly players: LabWithResult['groups'];
  /** What's different from the lab's usual settings. Null if nothing is. */
  readonly variant: string | null;
  readonly phase: ActivityPhase;
  /** The round's number. A round is one playing of a lab. */
  readonly round: number;
  readonly settings: LabWithResult['settings'];
  /** The number of players when the question was asked. */
  readonly size: number;
  /** The number of teams. 0 if the class plays as a whole, or in pairs and the like. */
  readonly teamCount: number;
  /** The setup that leads up to the question. */
  readonly setup: string;
  readonly question: string;
  /** The picture of that setup. Null for a lab without pictures. */
  readonly setupPicture: Panel['picture'] | null;
  /** Null unless the class is being told how to play. */
  readonly briefingSlide: Slide | null;
  readonly answers: readonly {
    readonly text: string;
    readonly count: number;
    readonly isRight: boolean;
  }[];
  readonly answeredCount: number;
  /** How many students are expected to answer: those that are awake and linked, and all that have answered already. */
  readonly expectedCount: number;
  /** How many simulated students play in the round, but don't answer the question. */
  readonly quietSimulatedCount: number;
  /** How many students can't answer, because they're asleep or not linked. */
  readonly awayCount: number;
  readonly unansweredNames: readonly string[];
  /** The students whose nodes are waiting for them to choose something. */
  readonly chooserIds: readonly NodeId[];
  /** The names of those students, for the projector. ‘somebody’ stands for all whose choice is secret. */
  readonly awaitedNames: readonly string[];
  /** While students make a choice without a countdown: how many of those who were asked have made it. */
  readonly choiceCount: { readonly made: number; readonly asked: number } | null;
  /** The names of the players who are unplugged, and for whom the round still waits. */
  readonly unpluggedNames: readonly string[];
  /** The names of the players whose phones have fallen asleep, and for whom the round still waits. */
  readonly sleeperNames: readonly string[];
  /** The names of the students whose phones are asleep, and who don't play in this round. */
  readonly otherSleeperNames: readonly string[];
  /** The names of the players that the round has gone on without. Those who only left with their group aren't named. */
  readonly dropoutNames: readonly string[];
  /** How many groups the round has gone on without. */
  readonly groupsLeftBehind: number;
  /** The names of the players whose loss made the round start over. */
  readonly startedOverWithout: readonly string[];
  readonly steps: readonly {
    readonly label: string;
    readonly isDone: boolean;
    /** Progress from 0 to 1. Null if unknown. */
    readonly progress: number | null;
  }[];
  /** The groups that still play, without the nodes that have left. `players` has them as they began. */
  readonly groups: readonly (readonly {
    readonly id: NodeId;
    readonly name: string;
    /** Its role, such as 'The ticket shop'. */
    readonly roleTitle: string;
    /** Its secret, as the lab reveals it after the round. */
    readonly revealedSecret: string | null;
    readonly latestReport: LatestReport | null;
  }[])[];
  /** While the round runs, one for each of `groups`. */
  readonly cards: readonly TeamCard[];
  /** What the signs in their pictures mean. */
  readonly legend: readonly Thing[];
  /** While the round runs, in a lab that draws the class as a whole. Otherwise null. */
  readonly classPanels: readonly Panel[] | null;
  /** Null unless it's a class lab. */
  readonly classRound: Pick<ClassRound, 'task' | 'wall'> | null;
  /** What the projector shows while a class lab is played. */
  readonly liveSlide: Slide | null;
  /** The teacher changed the room's state during this round. */
  readonly isDisturbed: boolean;
  /** The students whose nodes run their own code. Empty if everybody runs the code of `sharedBy`. */
  readonly authors: readonly { readonly id: NodeId; readonly name: string }[];
  /** The name of the student whose code everybody runs. */
  readonly sharedBy: string | null;
  /** False if the round is left out of the plots, because the teacher stepped in or students' code ran in every group. */
  readonly isCounted: boolean;
  readonly result: string | null;
  /** A sentence that explains a result without slides. */
  readonly story: string | null;
  readonly slides: LabWithResult['slides'];
  /** The names and faces for the pictures. */
  readonly cast: Cast;
  /** Which of the result's slides the projector shows. Null if they're shown all at once, as in a recording. */
  readonly unfolding: { readonly index: number; readonly count: number } | null;
  /** How the round ended in each team, with its members' names. Empty unless the class played in teams. */
  readonly endings: readonly (TeamEnding & { readonly names: readonly string[] })[];
  /** The data for repeating the round in the simulator (‘What if?’). Without it, a simulated round takes its place. */
  readonly recorded: LabWithResult['recorded'];
  /** The answer that this round confirmed. */
  readonly outcome: string | null;
  /** The names of the lab's safety and liveness properties that the round broke. */
  readonly broken: readonly string[];
  readonly concept: Concept | null;
  /** The lab's explanation of the result. */
  readonly why: string;
  /** Other settings to play next. */
  readonly variants: readonly {
    readonly label: string;
    readonly settings: LabWithResult['settings'];
  }[];
  readonly measures: readonly Measurement[];
  /** The charts of the measures. Each is null until the round is over, or if the lab has no such chart. */
  readonly plot: Plot | null;
  readonly dots: ScatterPlot | null;
  readonly table: SettingsTable | null;
  /** A simulated run that's worth replaying. `query` has the parameters for the replay page's address. */
  readonly simulatedRun: { readonly label: string; readonly query: LabWithResult['settings'] } | null;
}

/** What the projector shows of one group while it plays. */
export interface TeamCard {
  /** Null if the class plays as one. */
  readonly name: string | null;
  /** Its nodes and their latest messages. It's worked out when it's read. Null for a lab without pictures. */
  readonly picture: StagePicture | null;
  /** The one number that shows the group's progress, with its label. */
  readonly live: LiveValue | null;
  /** It has finished the current step. */
  readonly isDone: boolean;
}

export type LatestReport = { readonly [field: string]: unknown };
