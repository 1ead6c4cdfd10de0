import type { Json, Milliseconds } from '../vocabulary.ts';

/**
 * What the network, a device or a person does in a simulated round. Puzzles, ‘What if?’ and the search all describe a
 * round by its seed and a list of these.
 */
export type Action = MessageAction | ChoiceAction | AbsenceAction;

/** What can happen to a message in transit. `deliver` undoes its loss. The stream lane loses and repeats nothing. */
export const ON_THE_WAY = ['lose', 'deliver', 'delay', 'repeat'] as const;

/** These happen to a message's sender when it has left, or to its receiver when it has arrived. */
export const AT_A_NODE = ['reload', 'pause'] as const;

/** How long `delay` holds a message back: longer than labs wait for a reply before they retry. */
export const DELAY_MS: Milliseconds = 1_500;
/** How long `pause` stops a node: long enough for the others to notice. */
export const PAUSE_MS: Milliseconds = 3_000;

/** Messages are numbered in the order in which they leave. Players of puzzles only have these actions. */
export type MessageAction = { readonly message: number } & (
  | { readonly does: (typeof ON_THE_WAY)[number] }
  | { readonly does: (typeof AT_A_NODE)[number]; readonly node: 'sender' | 'receiver' }
);

/** A student gives this answer whenever the page asks this question: at once, or after hesitating for some seconds. */
export interface ChoiceAction {
  readonly does: 'choose';
  /** The student's position among all players, from 0. */
  readonly place: number;
  readonly question: string;
  readonly choice: Json;
  readonly pace: 'at once' | 'late';
}

/** Within the first seconds of the round, a student closes the page, or reloads it. The seed says when. */
export interface AbsenceAction {
  readonly does: 'leave' | 'leave and return';
  /** The student's position in the last group. -1 is its last node, which no script mentions. */
  readonly place: number;
}

export const isAtMessage = (action: Action): action is MessageAction => 'message' in action;
export const isChoice = (action: Action): action is ChoiceAction => action.does === 'choose';
export const isAbsence = (action: Action): action is AbsenceAction => !isAtMessage(action) && !isChoice(action);
