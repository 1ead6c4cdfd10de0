import type { Face } from '#src/node/faces.ts';
import type { Exercise } from '#src/room/activity/activity.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { NodeState } from '#src/node/wire/link-messages.ts';
import type { RoomInfo } from '#src/node/wire/signaling-messages.ts';
import type { DiskProblem } from '../../../platform/storage/disk-problem.ts';
import type { RelayPlace } from '../../connection/relay-place.ts';
import type { ServerStatus, JoinPhase } from '../../connection/room-connection.ts';
import type { Intent } from '#src/protocols/list/moves.ts';
import type { OwnLiveView } from '../live/tab-live.ts';
import type { StudentActivityView } from './activity-view.ts';
import type { OtherClockView } from './other-clocks.ts';
import type { PeerView } from './peer-view.ts';

/** What a student's page draws at one moment, and what it can ask of its node. */

export interface SelfView {
  readonly id: NodeId;
  readonly name: string;
  readonly face?: Face | undefined;
  readonly state: NodeState;
  /** An unplugged node has no links to other nodes. A pause or a crash doesn't pull the plug. */
  readonly plugged: boolean;
  /** How much of the pause is left. */
  readonly pausedForMs: Milliseconds | null;
}

export interface ClocksView {
  /** True if nobody is using the page. The clocks are then rarely redrawn, so their seconds are hidden. */
  readonly isIdle: boolean;
  readonly wallClockMs: Milliseconds;
}

/** The faults that others have imposed on this node, as far as its student may know. */
export interface ImposedFaultsView {
  /** Whether the teacher or a classmate has pulled its plug. */
  readonly unplugged: boolean;
  /** The name of that classmate. */
  readonly unpluggedBy: string | null;
  /** Whether it was the teacher who paused or crashed it, not its student. */
  readonly stoppedByTeacher: boolean;
  readonly clockAheadMs: Milliseconds;
  readonly driftPpm: number;
  /** How long it's made to take for each message that arrives. */
  readonly slowMs: Milliseconds;
  /** The shares of outgoing and of incoming messages that are lost, from 0 to 1. */
  readonly sendOmission: number;
  readonly receiveOmission: number;
}

export interface StudentSnapshot {
  /** How far the tab has got in joining the room. */
  readonly phase: JoinPhase;
  readonly server: ServerStatus;
  readonly room: RoomInfo | null;
  readonly self: SelfView;
  readonly imposedFaults: ImposedFaultsView;
  /** Whether this student may pull a classmate's plug: the teacher allows it, and no lab is open. */
  readonly mayUnplug: boolean;
  /** Sorted by name. */
  readonly peers: readonly PeerView[];
  /** Whether this node keeps only a few neighbours, as in a large class. */
  readonly isPartial: boolean;
  readonly clocks: ClocksView;
  /** The clocks of linked nodes, sorted by name. */
  readonly otherClocks: readonly OtherClockView[];
  /** Where the TURN relay runs. */
  readonly relayPlace: RelayPlace;
  /** Why this node's data won't survive a crash. Null if it will. */
  readonly diskProblem: DiskProblem | null;
  /** The open lab or question. */
  readonly activity: StudentActivityView | null;
  /** Null unless the live class is on, and its code has loaded. */
  readonly live: OwnLiveView | null;
  /** The puzzle or example that each student works on alone. */
  readonly exercise: Exercise | null;
  /** The students' texts that the teacher has hidden. Hidden names are already replaced in this snapshot. */
  readonly hidden: Hidden;
}

/** A result of the type `string | null` is a sentence that says why the action failed, or null if it succeeded. */
export interface StudentActions {
  rename(name: string): string | null;
  unplug(): void;
  plug(): void;
  /** Cuts or mends one of this node's own links. */
  setCut(id: NodeId, isCut: boolean): string | null;
  unplugClassmate(id: NodeId): Promise<string | null>;
  /** Makes a move on the live class's list. `shared` is the thing that goes to the front. */
  moveThing(kind: Intent['kind'], shared?: string): void;
  restart(keepDisk: boolean): void;
  /** Answers the open question, such as with a prediction of a lab's outcome. */
  answer(text: string): void;
  /** Makes a decision that a running lab asks of this node's student. */
  decide(question: string, value: Json): void;
  /** Resolves once the activity's `recorded` is there, or can't be had. */
  fetchRecorded(): Promise<void>;
  /** Tries to join again after the server has refused this tab. */
  retry(): void;
  /** Starts over as a new node, after another tab has taken this one's place. */
  startAnew(): void;
}
