import type { FaultNamed, MessageFault } from '../../node/network/fault.ts';
import type { Json, Milliseconds } from '../../node/vocabulary.ts';

/**
 * What the network, a device or a person does in a simulated round. Puzzles, ‘What if?’ and the search all describe a
 * round by its seed and a list of these.
 */
export type Action = MessageAction | ChoiceAction | AbsenceAction;

/** How long `delay` holds a message back: longer than labs wait for a reply before they retry. */
export const DELAY_MS: Milliseconds = 1_500;
/** How long after a message its copy arrives, with `repeat`. */
export const REPEAT_AFTER_MS: Milliseconds = 300;
/** An action's `pause` is long enough for the others to notice. */
export const PAUSE = { do: 'pause', ms: 3_000 } as const satisfies FaultNamed<'pause'>;
/** An action's `crash` is that of a page that reloads. */
export const RELOAD = { do: 'crash', forMs: 500, keepDisk: true } as const satisfies FaultNamed<'crash'>;

/** These happen to a message's sender when it has left, or to its receiver when it has arrived. */
export const AT_A_NODE = [RELOAD.do, PAUSE.do] as const;

/**
 * A fault that is aimed at a message. Messages are numbered in the order in which they leave. Players of puzzles only
 * have these actions.
 */
export type MessageAction = { readonly message: number } & (
  MessageFault | { readonly do: (typeof AT_A_NODE)[number]; readonly node: 'sender' | 'receiver' }
);

/** Every fault that can be aimed at a message. Puzzles, ‘What if?’ and the search all choose from these. */
export function possibleFaults(
  message: number,
  { isLost, isStream, mayCrash }: { readonly isLost: boolean; readonly isStream: boolean; readonly mayCrash: boolean },
): MessageAction[] {
  const arriving = isStream ? (['delay'] as const) : (['lose', 'delay', 'repeat'] as const);
  const onTheWay = isLost ? (['deliver'] as const) : arriving;
  const atANode = mayCrash ? (['pause', 'crash'] as const) : (['pause'] as const);
  const nodes = isLost ? (['sender'] as const) : (['sender', 'receiver'] as const);
  return [
    ...onTheWay.map((name) => ({ message, do: name })),
    ...nodes.flatMap((node) => atANode.map((name) => ({ message, do: name, node }))),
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
  /** The student's position in the last group. -1 is its last node, which no script mentions. */
  readonly place: number;
}

export const isAtMessage = (action: Action): action is MessageAction => 'message' in action;
export const isChoice = (action: Action): action is ChoiceAction => action.do === 'decide';
export const isAbsence = (action: Action): action is AbsenceAction => !isAtMessage(action) && !isChoice(action);
