import type { AnyLab } from '../lab-kit/lab.ts';
import type { RoundReports } from '../lab-kit/round.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { QuestionItem } from '../plan/plan.ts';
import { DEFAULT_OPTIONS, type ProtocolOptions } from '../../room/protocol-options.ts';
import { type Activity, NO_ACTIVITY, type SharedCode } from '../../room/activity/activity.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { type Attendance, NO_ATTENDANCE, type Presence } from './presence.ts';

/**
 * The lead is the pure state machine in the teacher's page that takes a class through an activity: a lab or a question.
 * This file has its state, its events and its effects, and `lead.ts` has its transitions. To write means to ask the
 * server to change the activity in the room's state. An order tells one node to do something, such as to crash.
 */

export type LeadCommand =
  | { readonly do: 'open'; readonly lab: AnyLab; readonly settings: Activity['settings'] }
  /** Opens a question that the teacher has written. */
  | { readonly do: 'ask'; readonly item: QuestionItem }
  /** Simulated students stay or join until the class has `minNodes`. The next `close` sends them away. */
  | { readonly do: 'close'; readonly minNodes: number }
  /** `next` and `back` move through the activity's phases: ask, answers, play and result. */
  | { readonly do: 'next' }
  | { readonly do: 'back' }
  /** If the round waits for students to press a button, their nodes decide for them. */
  | { readonly do: 'choose for them' }
  /** Plays again, with a student's code on every node. With null, it's the lab's own protocol. */
  | { readonly do: 'play code'; readonly code: SharedCode | null }
  /** Adds a recording to this round's result, so that students can repeat the round in the simulator (‘What if?’). */
  | { readonly do: 'offer'; readonly round: number; readonly recorded: Json };

/** Identifies a command. Its caller chooses the id, and gets exactly one `reply` effect with it. */
export type RequestId = number;

/** What the room's state gets when a round has ended. Every page shows the round from these fields. */
export type RoundOutcome = Pick<
  Activity,
  'result' | 'outcome' | 'broken' | 'measures' | 'own' | 'isDisturbed' | 'story' | 'endings'
>;

export interface OpenLab {
  readonly lab: AnyLab;
  readonly reports: RoundReports;
}

export type LeadEvent =
  /** Time has passed. This event comes several times a second. */
  | { readonly type: 'time'; readonly now: Milliseconds }
  | { readonly type: 'presence'; readonly presence: Presence }
  /**
   * The room's state. `choices` are the teacher's options, which include the activity. `openLab` is null if no lab is
   * open, or if it's still loading.
   */
  | { readonly type: 'room'; readonly choices: ProtocolOptions; readonly openLab: OpenLab | null }
  | { readonly type: 'command'; readonly request: RequestId; readonly command: LeadCommand }
  /** The teacher has cut a link, paused a node or the like. */
  | { readonly type: 'disturbed' }
  /** The answer to `write`. A `room` event with the new activity must come first. */
  | { readonly type: 'written'; readonly refusal: Refusal | null }
  /** The answer to the `order` with the same `key`. */
  | { readonly type: 'ordered'; readonly key: number; readonly refusal: Refusal | null }
  /** The answer to `conclude`. Null if the round has no result after all. */
  | { readonly type: 'concluded'; readonly round: number; readonly outcome: RoundOutcome | null };

export type LeadEffect =
  /**
   * Changes the room's state. The server refuses it if another page has changed the activity first. A new
   * `boardEdition` wipes the shared board.
   */
  | { readonly type: 'write'; readonly activity: Activity; readonly boardEdition?: number }
  | { readonly type: 'order'; readonly key: number; readonly order: NodeOrder }
  /** Sets the number of this page's simulated students. */
  | { readonly type: 'simulate'; readonly count: number }
  /** Works out the round's result. Unless it's ended early, that waits for the nodes' last reports. */
  | { readonly type: 'conclude'; readonly round: number; readonly isEarly: boolean }
  /** The server has accepted the result that this page worked out, so the class now sees it. */
  | { readonly type: 'shown'; readonly round: number }
  | { readonly type: 'reply'; readonly request: RequestId; readonly problem: string | null };

/** Which phase of which round an activity is in. It stays the same while the round goes through its steps. */
export type ActivityPosition = Pick<Activity, 'lab' | 'number' | 'phase'>;

/**
 * Starting or ending a round, which takes time. It's dropped as soon as the activity has left its `position`.
 * `requests` are the commands that get their reply when it's over.
 */
export type LeadTask = { readonly position: ActivityPosition; readonly requests: readonly RequestId[] } & (
  | {
      readonly kind: 'starting';
      readonly startedAt: Milliseconds;
      /** The round before has lost a node that it needed. */
      readonly isStartOver: boolean;
      /** How often simulated students were added to replace absent ones. */
      readonly addAttempts: number;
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
  /** It has been sent, and no answer has come yet. */
  readonly isUnderWay: boolean;
}

/** What this page does for the round that is being played. */
export interface PlayState {
  /** The round's number, and the index of the step in the lab's script. */
  readonly number: number;
  readonly step: number;
  /** Whether this page sends the orders of this step. */
  readonly isOrdering: boolean;
  /** If the step's orders still haven't been sent by then, this page sends them. */
  readonly takeOverAt: Milliseconds;
  readonly orders: readonly PendingOrder[];
  /** The teacher has injected a fault by hand during this round. */
  readonly isDisturbed: boolean;
}

/** A change of the activity that is on its way to the server. */
export interface PendingWrite {
  /** A teacher's command, the current task, or the lead by itself. A refusal ends a task that commands wait for. */
  readonly requester: RequestId | 'task' | 'lead';
  /** What happens once the server has accepted it. */
  readonly followUp?: FollowUp;
}

export type FollowUp =
  | { readonly do: 'order'; readonly step: number; readonly orders: readonly NodeOrder[] }
  | { readonly do: 'start'; readonly isStartOver: boolean }
  | { readonly do: 'add simulated'; readonly count: number }
  | { readonly do: 'dismiss simulated'; readonly minNodes: number }
  /** Emits the `shown` effect. */
  | { readonly do: 'announce'; readonly round: number };

/**
 * The activity itself is in the room's state. All else only says what this page is in the middle of, so a page that
 * starts with `newLead` can continue any activity.
 */
export interface LeadState {
  /** Decides groups and secrets, so nobody must be able to guess it. */
  readonly seed: string;
  readonly now: Milliseconds;
  readonly choices: ProtocolOptions;
  readonly activity: Activity;
  readonly openLab: OpenLab | null;
  readonly attendance: Attendance;
  /** There's one write at most, and nothing is decided until it's answered. So each builds on the latest activity. */
  readonly pendingWrite: PendingWrite | null;
  /** The commands that wait their turn, each with the activity's position when it was given. */
  readonly commands: readonly {
    readonly request: RequestId;
    readonly command: LeadCommand;
    readonly position: ActivityPosition;
  }[];
  readonly task: LeadTask | null;
  /** Null unless a round is being played. */
  readonly playing: PlayState | null;
  readonly lastOrderKey: number;
  /**
   * The server may have accepted a write that begins a step, without this page getting the answer, perhaps because it
   * was reloaded. Then nobody has sent that step's orders.
   */
  readonly mayOweOrders: boolean;
  /** The players whose loss stopped an earlier round of this question, and how often this page has started over. */
  readonly startOvers: { readonly lostPlayers: readonly NodeId[]; readonly count: number } | null;
  /**
   * Null unless labs have added simulated students. Closing the lab brings their number back to `originalCount`.
   * `simulatedForAbsent` counts those that replace absent students.
   */
  readonly addedSimulated: { readonly originalCount: number; readonly simulatedForAbsent: number } | null;
}

export interface Transition {
  readonly state: LeadState;
  readonly effects: readonly LeadEffect[];
}

export function newLead(seed: string, now: Milliseconds): LeadState {
  return {
    seed,
    now,
    choices: DEFAULT_OPTIONS,
    activity: NO_ACTIVITY,
    openLab: null,
    attendance: NO_ATTENDANCE,
    pendingWrite: null,
    commands: [],
    task: null,
    playing: null,
    lastOrderKey: 0,
    mayOweOrders: true,
    startOvers: null,
    addedSimulated: null,
  };
}

export const positionOf = ({ lab, number, phase }: Activity): ActivityPosition => ({ lab, number, phase });

export const isAt = (activity: Activity, { lab, number, phase }: ActivityPosition): boolean =>
  activity.lab === lab && activity.number === number && activity.phase === phase;

export const transition = (state: LeadState, ...effects: readonly LeadEffect[]): Transition => ({ state, effects });

/** Continues from one transition with another, and keeps the effects of both. */
export function andThen({ state, effects }: Transition, next: (state: LeadState) => Transition): Transition {
  const second = next(state);
  return { state: second.state, effects: [...effects, ...second.effects] };
}

export function writeActivity(
  state: LeadState,
  changes: Partial<Activity>,
  pending: PendingWrite,
  boardEdition?: number,
): Transition {
  // `turn` is the activity's version. The server only accepts the next one.
  const activity = { ...state.activity, ...changes, turn: state.activity.turn + 1 };
  return transition(
    { ...state, pendingWrite: pending },
    { type: 'write', activity, ...(boardEdition !== undefined && { boardEdition }) },
  );
}

export function finishTask(state: LeadState, problem: string | null): Transition {
  const replies = (state.task?.requests ?? []).map((request): LeadEffect => ({ type: 'reply', request, problem }));
  return transition({ ...state, task: null }, ...replies);
}

/** Adds simulated students: as many of the wanted number as can join now. */
export function addSimulated(state: LeadState, wantedCount: number, areForAbsent: boolean): Transition {
  const { attendance, now } = state;
  const { count, pendingCount, spareCount } = attendance.simulated;
  const addedCount = Math.min(wantedCount, spareCount);
  if (addedCount <= 0) return transition(state);
  const { originalCount, simulatedForAbsent } = state.addedSimulated ?? { originalCount: count, simulatedForAbsent: 0 };
  const simulated = {
    count: count + addedCount,
    pendingCount: pendingCount + addedCount,
    spareCount: spareCount - addedCount,
  };
  return transition(
    {
      ...state,
      addedSimulated: { originalCount, simulatedForAbsent: simulatedForAbsent + (areForAbsent ? addedCount : 0) },
      attendance: { ...attendance, simulated, simulatedSince: now },
    },
    { type: 'simulate', count: simulated.count },
  );
}
