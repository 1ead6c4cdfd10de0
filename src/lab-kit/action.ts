import type { Json, Milliseconds } from '../vocabulary.ts';

/**
 * What the network, a device or a person does in a simulated round. Puzzles, ‘What if?’ and the search all describe a
 * round by its seed and a list of these.
 */
export type Action = MessageAction | ChoiceAction | AbsenceAction;

/** `deliver` undoes a message's loss. The stream loses and repeats nothing. */
export const ON_THE_WAY = ['lose', 'deliver', 'delay', 'repeat'] as const;

/** These happen to a message's sender when it has left, or to its receiver when it has arrived. */
export const AT_A_NODE = ['reload', 'pause'] as const;

/** Longer than labs wait for a reply before they try again. */
export const DELAY_MS: Milliseconds = 1_500;
/** The others notice it. */
export const PAUSE_MS: Milliseconds = 3_000;

/** Messages are numbered in the order in which they leave. Players of puzzles only have these actions. */
export type MessageAction = { readonly message: number } & (
  | { readonly does: (typeof ON_THE_WAY)[number] }
  | { readonly does: (typeof AT_A_NODE)[number]; readonly node: 'sender' | 'receiver' }
);

/** A student gives this answer whenever the page asks this question: at once, or after hesitating for some seconds. */
export interface ChoiceAction {
  readonly does: 'choose';
  /** Among all players, from 0. */
  readonly place: number;
  readonly question: string;
  readonly choice: Json;
  readonly pace: 'at once' | 'late';
}

/** Within the first seconds of the round, a student closes the page, or reloads it. The seed says when. */
export interface AbsenceAction {
  readonly does: 'leave' | 'leave and return';
  /** In the last group. -1 is its last node, which no script mentions. */
  readonly place: number;
}

export const isAtMessage = (action: Action): action is MessageAction => 'message' in action;
export const isChoice = (action: Action): action is ChoiceAction => action.does === 'choose';
export const isAbsence = (action: Action): action is AbsenceAction => !isAtMessage(action) && !isChoice(action);
