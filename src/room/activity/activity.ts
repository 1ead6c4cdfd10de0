import type { Json, NodeId } from '../../node/vocabulary.ts';
import type { LinkRule } from '../../node/network/link-rule.ts';
import type { LiveClass } from '../live/live-class.ts';
import type { Slide } from '../slides/slide.ts';
import type { Cast, Words } from '../slides/words.ts';
import type { ChangedFiles } from './changed-files.ts';
import type { ClassRound } from './class-round.ts';

/**
 * An activity is what the class is doing, and a room has one at most. It's part of the room's state, so late or
 * reloaded pages get it at once. It holds its own position and its own faults, so both end with it.
 */
export type Activity = VotedActivity | LiveClass | ExerciseActivity;

/** These begin with a vote, and end with a result. */
export type VotedActivity = QuestionActivity | TeamLabActivity | ClassLabActivity;

export interface ExerciseActivity {
  readonly kind: 'exercise';
  readonly id: number;
  readonly exercise: Exercise;
}

/** A puzzle, or an example of conflicting edits before or after their merge. Everybody works on it by themselves. */
export interface Exercise {
  readonly kind: 'puzzle' | 'example' | 'merged example';
  readonly name: string;
}

/** In a lab, the class predicts, sees everybody's answers, plays a round (one run of the experiment), and sees the result. */
export const PHASES = ['ask', 'answers', 'play', 'result'] as const;
export type Phase = (typeof PHASES)[number];

export interface ActivityQuestion {
  readonly title: string;
  /** The sentences that describe the setup, and are shown before the question. */
  readonly setup: string;
  readonly text: string;
  readonly answers: readonly string[];
}

/** In the place of a lab's name, views and saved lessons have this for a question that the teacher has written. */
export const OWN_QUESTION = 'own-question';

export interface QuestionSolution {
  /** The answers that are right. Empty for a poll. */
  readonly right: readonly string[];
  /** The explanation of the right answers. It may be empty. */
  readonly why: string;
}

/** A number that was measured in a round. */
export interface Measurement {
  readonly name: string;
  readonly label: string;
  /** Whether the value is a fraction from 0 to 1, which pages show as a percentage. */
  readonly isShare: boolean;
  readonly value: number;
  /** The value that theory predicts. Null if there is none. */
  readonly theory: number | null;
}

/** A student's version of the lab's protocol, which the whole class runs. */
export interface SharedCode {
  readonly by: NodeId;
  readonly changed: ChangedFiles;
}

/** How a round ended in one team. `outcome`, `result`, `broken` and `story` mean the same as in `LabResult`. */
export interface TeamEnding {
  /** The team's index in the activity's `groups`. */
  readonly team: number;
  readonly outcome: string | null;
  readonly result: string | null;
  readonly broken: readonly string[];
  readonly story: string | null;
  /** Only what has happened in this team. The first ending has none, because the class's slides are about it. */
  readonly slides: readonly Slide[] | null;
}

interface Vote {
  /** New for every opening, also if the same thing is opened again. */
  readonly id: number;
  /** The round's number. It's the same as `id` until a team lab's round begins, and no two rounds of a room share one. */
  readonly number: number;
  /** The `id` of the activity in which the class has voted. A lab that is played again keeps its votes. */
  readonly askedIn: number;
  readonly phase: Phase;
  /** A copy, so that a page can show it before it has loaded the lab. Null in the recording of a simulator's run. */
  readonly question: ActivityQuestion | null;
  /** How many students chose each answer. Null until that's shown. */
  readonly answers: { readonly [text: string]: number } | null;
  /** The furthest slide of the result that the projector has shown, from 0. */
  readonly slide: number;
}

/** A question that the teacher has written. It has no round. */
export interface QuestionActivity extends Vote {
  readonly kind: 'question';
  /** The server only sends it to students with the result. */
  readonly solution: QuestionSolution;
}

interface LabVote extends Vote {
  readonly lab: string;
  /** Between the vote and the round: how many slides of the lab's briefing have been shown. */
  readonly briefedCount: number;
  /** The current step of the round, from 0. */
  readonly step: number;
}

/** The whole class plays on the shared board. */
export interface ClassLabActivity extends LabVote {
  readonly kind: 'class lab';
  readonly classRound: ClassRound;
}

/** Groups of nodes run a lab's protocol. */
export interface TeamLabActivity extends LabVote {
  readonly kind: 'lab';
  readonly settings: { readonly [name: string]: Json };
  /** What this step tells each player, such as ‘read your note’. */
  readonly cues: { readonly [id: NodeId]: string };
  /** Whether this step's orders, such as a crash, have been sent. If not, a reloaded teacher's page sends them. */
  readonly hasActed: boolean;
  /** The number of players when the question was asked, because the question may depend on it. */
  readonly size: number;
  /** In a large class: the groups of the next round, so that their links are open by then. */
  readonly teams: readonly (readonly NodeId[])[];
  /** The lab uses the links that the class has anyway, so its players open none for it. */
  readonly playsOverOverlay: boolean;
  /** The nodes that play together in this round. Empty until it begins. */
  readonly groups: readonly (readonly NodeId[])[];
  /**
   * The nodes that have left this round. Nobody waits for them, and if they return, they watch. If the round had to
   * start over, they stay in this list until the next one begins.
   */
  readonly gone: readonly NodeId[];
  /** Those of `gone` who were still there when the class went on without their group. None of them is to blame. */
  readonly leftBehind: readonly NodeId[];
  /** The players whom the class no longer waits for. Their nodes make their choices until this step is over. */
  readonly hurried: readonly NodeId[];
  /** What the lab tells each node alone, such as that it's a traitor. The server sends each secret only to its node. */
  readonly secrets: { readonly [id: NodeId]: Json };
  /** The teacher changed the room's state during this round, so its numbers say nothing about the lab. */
  readonly isDisturbed: boolean;
  /** The faults that the lab gives to links, on top of the teacher's. Empty unless a round is running. */
  readonly links: readonly LabLinkRule[];
}

/** How a round has ended. */
export interface LabResult {
  /** The sentence that tells the whole class the round's result. */
  readonly result: string | null;
  /** Which of the question's answers turned out to be right in this round. */
  readonly outcome: string | null;
  /** The names of the lab's safety and liveness properties that this round broke. */
  readonly broken: readonly string[];
  /** The round's measurements are stored, because a page that's opened later doesn't know what nodes have reported. */
  readonly measures: readonly Measurement[] | null;
  /** A result without slides may have a sentence that explains it instead. */
  readonly story: string | null;
  /** Null if the round has nothing to show. A student's tab holds them back until the projector has shown the last. */
  readonly slides: readonly Slide[] | null;
  /** All who began the round. No other field holds a name: see `../slides/shown-names.ts`. */
  readonly cast: Cast;
  /** How the round ended in each team, if there are several. The class sees the first, which is the most typical. */
  readonly endings: readonly TeamEnding[];
  /** The sentence that tells each student their own result, if the lab has one for them. */
  readonly own: { readonly [id: NodeId]: Words };
}

/** The index of a result's last slide. A result without slides is one screen. */
export const lastSlideOf = (result: Pick<LabResult, 'slides'> | null): number =>
  Math.max(0, (result?.slides?.length ?? 0) - 1);

/** An activity together with its attachments (`../lesson.ts`), as views and recordings read it. */
export type WithResult<Voted> = Voted & LabResult & { readonly code: SharedCode | null; readonly recorded: Json };

export type LabWithResult = WithResult<TeamLabActivity>;

/** The fields that playing a team lab's round fills in, as they are before the round begins. */
export const NOT_PLAYED = {
  briefedCount: 0,
  step: 0,
  cues: {},
  slide: 0,
  hasActed: true, // There are no orders to send yet.
  groups: [],
  gone: [],
  leftBehind: [],
  hurried: [],
  secrets: {},
  isDisturbed: false,
  links: [],
} satisfies Partial<TeamLabActivity>;

export const NO_RESULT: LabResult = {
  result: null,
  outcome: null,
  broken: [],
  measures: null,
  story: null,
  slides: null,
  cast: [],
  endings: [],
  own: {},
};

/** What every vote begins with. */
export const newVote = (id: number, question: ActivityQuestion | null): Vote => ({
  id,
  number: id,
  askedIn: id,
  phase: 'ask',
  question,
  answers: null,
  slide: 0,
});

/** A team lab with nothing filled in yet. */
export const BLANK_LAB: TeamLabActivity = {
  ...newVote(0, null),
  ...NOT_PLAYED,
  kind: 'lab',
  lab: '',
  settings: {},
  size: 0,
  teams: [],
  playsOverOverlay: false,
};

export const isVoted = <Some extends { readonly kind: string }>(
  activity: Some | null | undefined,
): activity is Extract<Some, { readonly kind: VotedActivity['kind'] }> =>
  activity?.kind === 'question' || activity?.kind === 'lab' || activity?.kind === 'class lab';

export const nameOfVoted = (activity: { readonly kind: 'question' } | { readonly lab: string }): string =>
  'lab' in activity ? activity.lab : OWN_QUESTION;

/** The same activity as it was before its round. */
export function beforeItsRound<Voted extends VotedActivity>(activity: Voted): Voted {
  if (activity.kind === 'lab') return { ...activity, ...NOT_PLAYED };
  return { ...activity, slide: 0, ...(activity.kind === 'class lab' && { briefedCount: 0, step: 0 }) };
}

export function withResult<Voted extends VotedActivity>(
  activity: Voted,
  { result, code, recorded }: { result?: LabResult | null; code?: SharedCode | null; recorded?: Json } = {},
): WithResult<Voted> {
  return Object.assign({}, activity, result ?? NO_RESULT, { code: code ?? null, recorded: recorded ?? null });
}

/** With `hold`, the lab's messages wait on the link, and arrive in order once the rule is gone. Other protocols' don't. */
export type LabLinkRule = LinkRule & { readonly hold?: boolean | undefined };
