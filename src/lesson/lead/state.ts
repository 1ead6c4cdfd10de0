import type { AnyLab } from '../lab-kit/lab.ts';
import type { RoundReports } from '../lab-kit/round.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { QuestionStep } from '../plan/plan.ts';
import { DEFAULT_CHOICES, type RoomChoices } from '../../room/choices.ts';
import { type Lesson, NO_LESSON, type SharedCode } from '../../room/lesson/lesson.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { type Attendance, NOBODY, type Presence } from './presence.ts';

/** What the lead of a lesson knows, hears and asks for. `lead.ts` has the step from one state to the next. */

export type Command =
  | { readonly do: 'open'; readonly lab: AnyLab; readonly settings: Lesson['settings'] }
  | { readonly do: 'ask'; readonly step: QuestionStep }
  /** Simulated students stay or join until the class has `minNodes`. The next `close` sends them away. */
  | { readonly do: 'close'; readonly minNodes: number }
  | { readonly do: 'next' }
  | { readonly do: 'back' }
  /** Lets nodes choose for the students that the class is waiting for. */
  | { readonly do: 'choose for them' }
  /** Plays again, with a student's code on every node. With null, it's the lab's own protocol. */
  | { readonly do: 'play code'; readonly code: SharedCode | null }
  /** Adds what ‘What if?’ needs to the result of this round. */
  | { readonly do: 'offer'; readonly round: number; readonly recorded: Json };

/** Chosen by whoever gives a command. Each gets exactly one `reply`. */
export type RequestId = number;

/** What the room's state gets when a round has ended. Every page shows the round from these fields. */
export type RoundOutcome = Pick<
  Lesson,
  'result' | 'outcome' | 'broken' | 'measures' | 'own' | 'isDisturbed' | 'story' | 'endings'
>;

/** The open lab, and what the nodes have reported in its round. */
export interface OpenLab {
  readonly lab: AnyLab;
  readonly reports: RoundReports;
}

export type LeadEvent =
  /** Time has passed. It comes several times a second. */
  | { readonly type: 'time'; readonly now: Milliseconds }
  | { readonly type: 'presence'; readonly presence: Presence }
  /** The room's state. `open` is null if no lab is open, or if it's still loading. */
  | { readonly type: 'room'; readonly choices: RoomChoices; readonly open: OpenLab | null }
  | { readonly type: 'command'; readonly request: RequestId; readonly command: Command }
  /** The teacher has cut a link, paused a node or the like. */
  | { readonly type: 'disturbed' }
  /** The answer to `write`. A `room` event with the new lesson must come first. */
  | { readonly type: 'written'; readonly refusal: Refusal | null }
  /** The answer to `order`. */
  | { readonly type: 'ordered'; readonly key: number; readonly refusal: Refusal | null }
  /** The answer to `conclude`. Null if the round has no result after all. */
  | { readonly type: 'concluded'; readonly round: number; readonly outcome: RoundOutcome | null };

export type Effect =
  /** Changes the room's state. The server refuses it if another page has changed the lesson first. */
  | { readonly type: 'write'; readonly lesson: Lesson; readonly boardEdition?: number }
  | { readonly type: 'order'; readonly key: number; readonly order: NodeOrder }
  /** Sets the number of this page's simulated students. */
  | { readonly type: 'simulate'; readonly count: number }
  /** Works out the round's result. Unless it's ended early, that waits for the nodes' last reports. */
  | { readonly type: 'conclude'; readonly round: number; readonly isEarly: boolean }
  /** The result that this page worked out is now the class's. */
  | { readonly type: 'shown'; readonly round: number }
  | { readonly type: 'reply'; readonly request: RequestId; readonly problem: string | null };

/** A phase of a round. It doesn't change with the steps of a script. */
export type Position = Pick<Lesson, 'lab' | 'number' | 'phase'>;

/** Something that takes time. It belongs to one position, and is dropped as soon as the lesson has left it. */
export type Task = { readonly at: Position; readonly requests: readonly RequestId[] } & (
  | {
      readonly kind: 'starting';
      readonly since: Milliseconds;
      /** The round before has lost a node that it needed. */
      readonly isNewStart: boolean;
      /** How often stand-ins were called for. */
      readonly calls: number;
      /** In a large class: since when the teams are being linked. */
      readonly linkingSince: Milliseconds | null;
    }
  | { readonly kind: 'ending'; /** Null while it's being worked out. */ readonly outcome: RoundOutcome | null }
);

/** An order that its node hasn't accepted yet. */
export interface PendingOrder {
  readonly key: number;
  readonly order: NodeOrder;
  readonly triesLeft: number;
  readonly isUnderWay: boolean;
}

/** What this page does for the round that is being played. */
export interface Playing {
  readonly number: number;
  readonly step: number;
  /** Whether this page sends the orders of this step. */
  readonly isOrdering: boolean;
  /** If the step's orders still haven't been sent by then, this page sends them. */
  readonly takeOverAt: Milliseconds;
  readonly orders: readonly PendingOrder[];
  readonly isDisturbed: boolean;
}

/** A change of the lesson that is on its way to the server. */
export interface Write {
  /** Who waits for it. If the task does, a refusal ends the task. */
  readonly by: RequestId | 'task' | 'lead';
  /** What happens once the server has accepted it. */
  readonly followUp?: FollowUp;
}

export type FollowUp =
  | { readonly do: 'order'; readonly step: number; readonly orders: readonly NodeOrder[] }
  | { readonly do: 'start'; readonly isNewStart: boolean }
  | { readonly do: 'add simulated'; readonly count: number }
  | { readonly do: 'dismiss simulated'; readonly minNodes: number }
  | { readonly do: 'announce'; readonly round: number };

/**
 * The lesson itself is in the room's state. All else only says what this page is in the middle of, so a page that
 * starts with `newLead` can continue any lesson.
 */
export interface LeadState {
  /** Decides groups and secrets, so nobody must be able to guess it. */
  readonly seed: string;
  readonly now: Milliseconds;
  readonly choices: RoomChoices;
  readonly lesson: Lesson;
  readonly open: OpenLab | null;
  readonly attendance: Attendance;
  /** There's one at most, and nothing is decided until it's answered. So each builds on the latest turn. */
  readonly write: Write | null;
  readonly commands: readonly { readonly request: RequestId; readonly command: Command; readonly at: Position }[];
  readonly task: Task | null;
  /** Null unless a round is being played. */
  readonly playing: Playing | null;
  readonly lastOrderKey: number;
  /** This page, or the one before its reload, may have begun a step without hearing so. */
  readonly mayOweOrders: boolean;
  /** The players whose loss stopped an earlier round of this question, and how often this page has started over. */
  readonly setback: { readonly lost: readonly NodeId[]; readonly newStarts: number } | null;
  /** Null unless labs have added simulated students. Closing the lab restores the number from `before`. */
  readonly added: { readonly before: number; readonly standIns: number } | null;
}

export interface Transition {
  readonly state: LeadState;
  readonly effects: readonly Effect[];
}

export function newLead(seed: string, now: Milliseconds): LeadState {
  return {
    seed,
    now,
    choices: DEFAULT_CHOICES,
    lesson: NO_LESSON,
    open: null,
    attendance: NOBODY,
    write: null,
    commands: [],
    task: null,
    playing: null,
    lastOrderKey: 0,
    mayOweOrders: true,
    setback: null,
    added: null,
  };
}

export const positionOf = ({ lab, number, phase }: Lesson): Position => ({ lab, number, phase });

export const isAt = (lesson: Lesson, { lab, number, phase }: Position): boolean =>
  lesson.lab === lab && lesson.number === number && lesson.phase === phase;

export const only = (state: LeadState, ...effects: readonly Effect[]): Transition => ({ state, effects });

/** Continues from one transition with another, and keeps the effects of both. */
export function andThen({ state, effects }: Transition, next: (state: LeadState) => Transition): Transition {
  const second = next(state);
  return { state: second.state, effects: [...effects, ...second.effects] };
}

export function write(state: LeadState, changes: Partial<Lesson>, how: Write, boardEdition?: number): Transition {
  const lesson = { ...state.lesson, ...changes, turn: state.lesson.turn + 1 };
  return only({ ...state, write: how }, { type: 'write', lesson, ...(boardEdition !== undefined && { boardEdition }) });
}

/** Ends the task, and replies to all who wait for it. */
export function finishTask(state: LeadState, problem: string | null): Transition {
  const replies = (state.task?.requests ?? []).map((request): Effect => ({ type: 'reply', request, problem }));
  return only({ ...state, task: null }, ...replies);
}

/** As many of them as can join now. */
export function addSimulated(state: LeadState, wanted: number, areStandIns: boolean): Transition {
  const { attendance, now } = state;
  const { count, missing, spare } = attendance.simulated;
  const more = Math.min(wanted, spare);
  if (more <= 0) return only(state);
  const { before, standIns } = state.added ?? { before: count, standIns: 0 };
  const simulated = { count: count + more, missing: missing + more, spare: spare - more };
  return only(
    {
      ...state,
      added: { before, standIns: standIns + (areStandIns ? more : 0) },
      attendance: { ...attendance, simulated, simulatedSince: now },
    },
    { type: 'simulate', count: simulated.count },
  );
}
