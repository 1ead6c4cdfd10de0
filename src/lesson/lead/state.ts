import type { TeamLab, Lab } from '../lab-kit/kinds.ts';
import type { RoundReports } from '../lab-kit/round.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { Catalogue, LabItem } from '../plan/plan.ts';
import type { BoardAction } from '../../protocols/merge/edit.ts';
import type { LabResult } from '../../room/activity/activity.ts';
import { withLesson } from '../../room/change.ts';
import { type Lesson, type LessonChange, classLabOf, teamLabOf } from '../../room/lesson.ts';
import { MAX_EDITION } from '../../room/protocol-options.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '../../room/room-state.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import type { LessonCommand, ButtonKind, Press } from './press.ts';
import { type Attendance, NO_ATTENDANCE, type Presence } from './presence.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';
import type { ClassSeen, ClassStep } from '../lab-kit/class-play.ts';
import { Votes } from '../lab-kit/votes.ts';

/**
 * The state, the events and the effects of the lead: the pure state machine that takes a class through its lesson.
 * `lead.ts` has its transitions. To write means to change the lesson in the room's state. An order tells one node to do
 * something, such as to crash.
 */

/** A round's result, and whether it was ended early or the teacher had stepped in. */
export interface RoundOutcome extends LabResult {
  readonly isDisturbed: boolean;
}

/** `isInSeries` is set for the labs that `watch: board` opens. */
export type LabToOpen = LabItem & { readonly isInSeries?: true };

export interface OpenLab {
  readonly lab: TeamLab;
  readonly reports: RoundReports;
}

/** What the nodes have reported about the shared board, for a class lab. */
export interface BoardReports {
  /** The edits that count for a result. */
  countedIn(round: ClassRound): ClassSeen;
  /** Whether the nodes have got the edits that two of them had `dueAgoMs` ago. */
  haveMerged(round: ClassRound, dueAgoMs: Milliseconds): boolean;
  mayLackEdits(round: ClassRound): boolean;
  /** Whether this page has them, too. */
  hasAllEdits(round: ClassRound, dueAgoMs: Milliseconds): boolean;
  /** Whether somebody who is awake may have edits that no other node has yet. */
  hasLoneEdits(round: ClassRound): boolean;
  /** What a simulated student would write if it were told to. Each `promptNumber` gives other words. */
  editsFor(round: ClassRound, step: ClassStep, id: NodeId, promptNumber: number): BoardAction[];
}

/** What the leading page knows of the world around the lead. */
export interface Observation {
  /** By the page's monotonic clock. */
  readonly now: Milliseconds;
  /** In milliseconds since 1970. Unlike `now`, it surely goes on while the computer sleeps. */
  readonly wallClockMs: Milliseconds;
  /** It includes everything that the lead has written. */
  readonly room: RoomState;
  readonly presence: Presence;
  /** The labs that have been downloaded, by name. */
  readonly labs: ReadonlyMap<string, Lab>;
  readonly votes: Pick<Votes, 'countsFor'>;
  /** Null unless a team lab is open, and has loaded. */
  readonly openLab: OpenLab | null;
  /** Null until a class lab is open, and this code has loaded. */
  readonly board: BoardReports | null;
}

export type LeadEvent =
  /** It comes before every other event, so the lead never acts on stale data. */
  | { readonly type: 'observed'; readonly observation: Observation }
  /** Time has passed. This event comes several times a second. */
  | { readonly type: 'tick' }
  /** Nothing has happened, but the page wants its controls to be up to date. */
  | { readonly type: 'refresh' }
  | { readonly type: 'press'; readonly press: Press }
  /** The teacher has cut a link, paused a node or the like. */
  | { readonly type: 'disturbed' }
  /** The answer to `load`. */
  | { readonly type: 'loaded'; readonly lab: string; readonly problem: string | null }
  /** The answer to the `order` with the same `key`. */
  | { readonly type: 'ordered'; readonly key: number; readonly refusal: Refusal | null }
  /** The answer to `conclude`. Null if the round has no result after all. */
  | { readonly type: 'concluded'; readonly round: number; readonly outcome: RoundOutcome | null }
  /** The simulator can repeat the round from this data (‘What if?’). */
  | { readonly type: 'recorded'; readonly round: number; readonly recorded: Json };

export type LeadEffect =
  /** Only one page leads, so a write can't conflict with another, and counts at once. */
  | { readonly type: 'write'; readonly change: LessonChange }
  | { readonly type: 'load'; readonly lab: string }
  /** Sends an order, after the writes before it. Without a `key`, it needs no answer. */
  | { readonly type: 'order'; readonly key: number | null; readonly order: NodeOrder }
  /** Sets the number of this page's simulated students. */
  | { readonly type: 'simulate'; readonly count: number }
  /** Works out the round's result. Unless it's ended early, that waits for the nodes' last reports. */
  | { readonly type: 'conclude'; readonly round: number; readonly isEarly: boolean };

/** Work on the open activity that takes time. It's dropped when the activity is replaced. */
export type LeadTask =
  | {
      readonly kind: 'starting';
      readonly startedAt: Milliseconds;
      /** The round before has lost a node that it needed. */
      readonly isStartOver: boolean;
      /** How often simulated students were added to replace absent ones. */
      readonly addAttempts: number;
      /** In a large class: since when the teams are being linked. */
      readonly linkingSince: Milliseconds | null;
      /** The teacher wants the round to begin with those who are ready. */
      readonly isHurried?: true;
    }
  | { readonly kind: 'ending' }
  /** The sides of a class lab have met, and exchange their edits. From `mergedAt` on, only lone edits are waited for. */
  | { readonly kind: 'merging'; readonly startedAt: Milliseconds; readonly mergedAt?: Milliseconds };

/** An order that its node hasn't accepted yet. */
export interface PendingOrder {
  readonly key: number;
  readonly order: NodeOrder;
  readonly triesLeft: number;
  /** It has been sent, and no answer has come yet. */
  readonly isUnderWay: boolean;
}

/** How long the class has waited for each group in a step of the lab's script: see `step-clock.ts`. */
export interface StepClock {
  readonly step: number;
  readonly waitedMs: ReadonlyMap<NodeId, Milliseconds>;
  readonly readAt: Milliseconds;
}

/** What this page does for the round that is being played. */
export interface PlayState {
  readonly round: number;
  /** The latest step of the lab's script whose orders this page has taken on. */
  readonly orderedStep: number | null;
  readonly orders: readonly PendingOrder[];
  /** Null until this page has waited for a step. */
  readonly stepClock: StepClock | null;
}

/**
 * The lesson itself is in the room's state. All else only says what this page is in the middle of, so a page that
 * starts with `newLead` can continue any lesson.
 */
export interface LeadState extends Omit<Observation, 'presence'> {
  /** Decides groups and secrets, so nobody must be able to guess it. */
  readonly seed: string;
  readonly catalogue: Catalogue;
  /** False if no class watches the page. Then a result is one screen, instead of slides. */
  readonly hasProjector: boolean;
  readonly startedAt: Milliseconds;
  readonly attendance: Attendance;
  /** Where the lesson is (`positionOf`), and since when. */
  readonly position: { readonly key: string; readonly since: Milliseconds };
  /** A button that has been pressed once, and needs a second press. `pressedAt` is the time of the latest press. */
  readonly unconfirmed: {
    readonly kind: ButtonKind | null;
    readonly command: LessonCommand;
    readonly pressedAt: Milliseconds;
  } | null;
  /** Why the latest press has failed. It's forgotten as soon as the lesson moves. */
  readonly problem: string | null;
  /** Whether the lesson has been saved on this screen. */
  readonly isSaved: boolean;
  /** A lab that is opened once it has been downloaded. `planIndex` is null if the teacher has picked it by hand. */
  readonly opening: {
    readonly item: LabToOpen;
    readonly planIndex: number | null;
    readonly since: Milliseconds;
  } | null;
  readonly task: LeadTask | null;
  readonly playing: PlayState | null;
  readonly lastOrderKey: number;
  /** Whether this page has compared an open lab with its own copy of that: see `reopenIfChanged`. */
  readonly hasCheckedLab: boolean;
  /** The players whose loss stopped an earlier round of this activity, and how often this page has started over. */
  readonly startOvers: { readonly lostPlayers: readonly NodeId[]; readonly count: number } | null;
  /** The simulated students that have been told to write in this step of a class lab. `count` is over all steps. */
  readonly prompted: {
    readonly stepKey: string;
    readonly ids: readonly NodeId[];
    readonly at: Milliseconds;
    readonly count: number;
  };
  /** When this page last knew that one of the lesson's `nodes` was here. Null if it never has. */
  readonly classSeenAt: Milliseconds | null;
  /** When newcomers were last added to the lesson's `nodes`. */
  readonly admittedAt: Milliseconds;
  /** Set while the page gets its class back after it has slept. `awaited` are the nodes that it had before. */
  readonly waking: { readonly since: Milliseconds; readonly awaited: readonly NodeId[] } | null;
}

export interface Transition {
  readonly state: LeadState;
  readonly effects: readonly LeadEffect[];
}

export function newLead(
  setup: Pick<LeadState, 'seed' | 'catalogue' | 'hasProjector' | 'now' | 'wallClockMs'>,
): LeadState {
  return {
    ...setup,
    startedAt: setup.now,
    room: INITIAL_ROOM_STATE,
    labs: new Map(),
    votes: new Votes(),
    openLab: null,
    board: null,
    attendance: NO_ATTENDANCE,
    position: { key: '', since: setup.now },
    unconfirmed: null,
    problem: null,
    isSaved: false,
    opening: null,
    task: null,
    playing: null,
    lastOrderKey: 0,
    hasCheckedLab: false,
    startOvers: null,
    prompted: { stepKey: '', ids: [], at: -Infinity, count: 0 },
    classSeenAt: null,
    admittedAt: -Infinity,
    waking: null,
  };
}

/** Null unless a team lab is open, and has loaded. */
export function openTeamLabOf({ room, openLab }: LeadState) {
  const activity = teamLabOf(room.lesson);
  return activity && openLab && { ...openLab, activity };
}

/** Null unless a class lab is open, and has loaded. */
export function openClassLabOf({ room, labs }: LeadState) {
  const activity = classLabOf(room.lesson);
  const lab = activity && labs.get(activity.lab);
  return activity && lab?.kind === 'class' ? { activity, lab } : null;
}

export const transition = (state: LeadState, ...effects: readonly LeadEffect[]): Transition => ({ state, effects });

export const failure = (state: LeadState, problem: string): Transition => transition({ ...state, problem });

/** Continues from one transition with another, and keeps the effects of both. */
export function andThen({ state, effects }: Transition, next: (state: LeadState) => Transition): Transition {
  const second = next(state);
  return { state: second.state, effects: [...effects, ...second.effects] };
}

/** Changes some fields of the lesson, and whatever else belongs into the same write. */
export function write(state: LeadState, lesson: Partial<Lesson>, others: LessonChange = {}): Transition {
  const { room, wallClockMs } = state;
  const changedOthers = Object.entries(others).filter(([name, value]) => value !== room[name as keyof LessonChange]);
  const change = {
    ...Object.fromEntries(changedOthers),
    lesson: { ...room.lesson, changedAt: wallClockMs, ...lesson },
  };
  return transition({ ...state, room: withLesson(room, change, wallClockMs) }, { type: 'write', change });
}

/** The part of a write that gives every node an empty board. */
export const wipingBoard = ({ room }: LeadState): LessonChange => ({
  choices: { boardEdition: Math.min(room.choices.boardEdition + 1, MAX_EDITION) },
});
