import type { FaultNamed, MessageFault } from '../../node/network/fault.ts';
import type { Json, Milliseconds } from '../../node/vocabulary.ts';

/**
 * What the network, a device or a person does in a simulated round of a lab. A seed and a list of actions describe a
 * round completely. Puzzles, the ‘What if?’ view and the search for counterexamples all use actions.
 */
export type Action = MessageAction | ChoiceAction | AbsenceAction;

/** How long `delay` holds a message back: longer than labs wait for a reply before they retry. */
export const DELAY_MS: Milliseconds = 1_500;
/** How long after a message its copy arrives, with `repeat`. */
export const REPEAT_AFTER_MS: Milliseconds = 300;
/** The fault behind a `pause` action. It's long enough for the other nodes to notice. */
export const PAUSE = { do: 'pause', ms: 3_000 } as const satisfies FaultNamed<'pause'>;
/** The fault behind a `crash` action: the node is down briefly and keeps its disk, like a page that reloads. */
export const RELOAD = { do: 'crash', forMs: 500, keepDisk: true } as const satisfies FaultNamed<'crash'>;

/** The faults that hit a message's sender just after it has left, or its receiver just after it has arrived. */
export const NODE_FAULTS = [RELOAD.do, PAUSE.do] as const;

/**
 * A fault that is aimed at a message. Messages are numbered in the order in which they leave. In a puzzle, these are
 * the only actions that a student has.
 */
export type MessageAction = { readonly message: number } & (
  MessageFault | { readonly do: (typeof NODE_FAULTS)[number]; readonly node: 'sender' | 'receiver' }
);

/**
 * Every fault that can be aimed at a message. If the network loses it by chance (`isLost`), `deliver` undoes that loss.
 * A reliable stream never loses or repeats a message, so there it can only be delayed.
 */
export function possibleFaults(
  messageNumber: number,
  { isLost, isStream, mayCrash }: { readonly isLost: boolean; readonly isStream: boolean; readonly mayCrash: boolean },
): MessageAction[] {
  const faultsIfArriving = isStream ? (['delay'] as const) : (['lose', 'delay', 'repeat'] as const);
  const messageFaults = isLost ? (['deliver'] as const) : faultsIfArriving;
  const nodeFaults = mayCrash ? (['pause', 'crash'] as const) : (['pause'] as const);
  const targets = isLost ? (['sender'] as const) : (['sender', 'receiver'] as const);
  return [
    ...messageFaults.map((name) => ({ message: messageNumber, do: name })),
    ...targets.flatMap((node) => nodeFaults.map((name) => ({ message: messageNumber, do: name, node }))),
  ];
}

/** A student gives this answer whenever the page asks this question: at once, or after hesitating for some seconds. */
export interface ChoiceAction {
  readonly do: 'decide';
  /** The student's position among all players, from 0. */
  readonly place: number;
  readonly question: string;
  readonly choice: Json;
  readonly pace: 'at once' | 'late';
}

/** Within the first seconds of the round, a student closes the page, or reloads it. The seed says when. */
export interface AbsenceAction {
  readonly do: 'leave' | typeof RELOAD.do;
  /**
   * The student's index in the round's last group of players. -1 is that group's last node: special roles, such as
   * coordinator, go to the first ones.
   */
  readonly place: number;
}

export const isMessageAction = (action: Action): action is MessageAction => 'message' in action;
export const isChoice = (action: Action): action is ChoiceAction => action.do === 'decide';
export const isAbsence = (action: Action): action is AbsenceAction => !isMessageAction(action) && !isChoice(action);
