import type { Json, NodeId } from '../../node/vocabulary.ts';
import type { LinkRule } from '../../node/network/link-rule.ts';
import type { StoryView } from './story.ts';

/**
 * The phases of a lesson: the class predicts, sees everybody's answers, plays the round, and sees the result. The
 * lesson is one of the room's choices, so late or reloaded pages get it immediately, and its changes have one order for
 * all.
 */

export const PHASES = ['ask', 'answers', 'play', 'result'] as const;
export type Phase = (typeof PHASES)[number];

export interface LessonQuestion {
  readonly title: string;
  /** The setup that leads up to the question. */
  readonly before: string;
  readonly ask: string;
  readonly answers: readonly string[];
}

/** The name of the lab that only asks a question of the teacher's own. */
export const OWN_QUESTION = 'own-question';

/** What the teacher has prepared for the end of such a question. */
export interface Solution {
  /** The answers that are right. Empty for a poll. */
  readonly right: readonly string[];
  /** The explanation of the right answers. It may be empty. */
  readonly why: string;
}

export interface Measurement {
  readonly name: string;
  readonly label: string;
  readonly isShare: boolean;
  readonly value: number;
  readonly theory: number | null;
}

export interface SharedCode {
  readonly by: string;
  /** The files that differ from the lab's. */
  readonly changed: { readonly [file: string]: string };
}

/** How a round ended in one team. */
export interface Ending {
  /** Its place among the groups. */
  readonly team: number;
  readonly outcome: string | null;
  readonly result: string | null;
  readonly broken: readonly string[];
  /** Why it ended like this, or why this round can't show it. */
  readonly story: StoryView | string | null;
}

export interface Lesson {
  /** Rises by one with each change. If two pages change it at once, one is refused. */
  readonly turn: number;
  /** The name of the open lab, or null if none is open. */
  readonly lab: string | null;
  /** The round's number. */
  readonly number: number;
  readonly phase: Phase;
  /** The current step of the lab's script, from 0. */
  readonly step: number;
  /** Whether this step's orders have been sent to the nodes. If not, a reloaded teacher's page sends them. */
  readonly hasActed: boolean;
  readonly settings: { readonly [name: string]: Json };
  /** A copy of the lab's question, so that a page can show it before it has loaded the lab. */
  readonly question: LessonQuestion | null;
  /** The solution, if this is a question of the teacher's own. The server sends it to no student. */
  readonly solution: Solution | null;
  /** The number of players when the question was asked, because the question may depend on it. */
  readonly size: number;
  /** In a large class: the groups of the next round, so that their links are open by then. */
  readonly teams: readonly (readonly NodeId[])[];
  /** Empty until the round begins. */
  readonly groups: readonly (readonly NodeId[])[];
  /**
   * Nobody waits for nodes that have left this round. If they return, they watch. If the round had to start over, they
   * stay here until the next one begins.
   */
  readonly gone: readonly NodeId[];
  /** The server sends each secret only to its node. */
  readonly secrets: { readonly [id: NodeId]: Json };
  /** A student's code, if the whole class plays it. */
  readonly code: SharedCode | null;
  /** The teacher changed the network during this round, so its numbers say nothing about the lab. */
  readonly isDisturbed: boolean;
  /**
   * The lab's link rules. They apply during the round, on top of the room's own rules, so nothing has to be restored.
   */
  readonly links: readonly LinkRule[];
  /** How many students chose each answer. Null until that's shown. */
  readonly answers: { readonly [text: string]: number } | null;
  /** The round's result for the whole class. */
  readonly result: string | null;
  /** The answer that this round confirmed. */
  readonly outcome: string | null;
  /** The names of the lab's properties that this round broke. */
  readonly broken: readonly string[];
  /**
   * The round's measurements. They're stored here, because a page that's opened later doesn't know what nodes have
   * reported.
   */
  readonly measures: readonly Measurement[] | null;
  readonly story: StoryView | string | null;
  /** How the round ended in each team. The class sees the first ending, which is typical. */
  readonly endings: readonly Ending[];
  /** For repeating the round in the simulator. Null if that can't be done faithfully. */
  readonly recorded: Json;
  /** The personal result of each node that has one. */
  readonly own: { readonly [id: NodeId]: string };
}

/** The fields that playing a round fills in, as they are before the round begins. */
export const NOT_PLAYED = {
  step: 0,
  hasActed: true,
  groups: [],
  gone: [],
  secrets: {},
  isDisturbed: false,
  links: [],
  result: null,
  outcome: null,
  broken: [],
  measures: null,
  story: null,
  endings: [],
  recorded: null,
  own: {},
} satisfies Partial<Lesson>;

export const NO_LESSON: Lesson = {
  ...NOT_PLAYED,
  turn: 0,
  lab: null,
  number: 0,
  phase: 'ask',
  settings: {},
  question: null,
  solution: null,
  size: 0,
  teams: [],
  code: null,
  answers: null,
};
