import type { BoardScene } from '#src/room/board-scene.ts';
import type { Exercise, Watch } from '#src/room/choices.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { KnownRumour } from '#src/protocols/epidemic/epidemic.ts';
import type { Note } from '#src/protocols/notes/notes.ts';
import type { ElectionPicture } from '#src/protocols/raft/notes.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { NodeState } from '#src/node/wire/link-messages.ts';
import type { RoomInfo } from '#src/node/wire/signaling-messages.ts';
import type { DiskProblem } from '../../../platform/storage/disk-problem.ts';
import type { RelayPlace } from '../../connection/relay-place.ts';
import type { ServerView, JoinPhase } from '../../connection/room-connection.ts';
import type { LessonView } from './lesson-view.ts';
import type { OtherClockView } from './other-clocks.ts';
import type { PeerView } from './peer-view.ts';

/** What a student's page draws at one moment, and what it can ask of its node. */

export interface SelfView {
  readonly id: NodeId;
  readonly name: string;
  readonly state: NodeState;
  /** Whether its plug is in, even if the node is paused or has crashed. */
  readonly plugged: boolean;
  /** How much of the pause is left. */
  readonly pausedForMs: Milliseconds | null;
  /** A majority has told it that it was declared dead. */
  readonly declaredDead: boolean;
}

export interface ClocksView {
  /** True if nobody is using the page. The clocks are then rarely redrawn, so their seconds are hidden. */
  readonly isIdle: boolean;
  readonly wallClockMs: Milliseconds;
  /** Both logical clocks only count the notes that people write. Null while no node is running in this tab. */
  readonly lamport: number | null;
  /** This node's entry first, then the others by name. */
  readonly vector: readonly {
    readonly id: NodeId;
    readonly name: string;
    readonly count: number;
  }[];
}

/** The teacher's actions on this node, as far as its student may know. */
export interface ImposedFaultsView {
  /** The teacher or a classmate holds its plug. */
  readonly unplugged: boolean;
  /** The name of that classmate. */
  readonly unpluggedBy: string | null;
  /** The teacher has paused or crashed it, not its student. */
  readonly stoppedByTeacher: boolean;
  readonly clockAheadMs: Milliseconds;
  readonly driftPpm: number;
  readonly slowMs: Milliseconds;
  /** The shares of outgoing and of incoming messages that are lost, from 0 to 1. */
  readonly sendOmission: number;
  readonly receiveOmission: number;
}

export interface DeliveryView extends Note {
  readonly fromName: string;
  readonly receivedAt: Milliseconds;
}

export interface StudentSnapshot {
  readonly phase: JoinPhase;
  readonly server: ServerView;
  readonly room: RoomInfo | null;
  readonly self: SelfView;
  readonly imposedFaults: ImposedFaultsView;
  /** The teacher lets students pull each other's plugs, and no lab is open. */
  readonly mayUnplug: boolean;
  /** Sorted by name. */
  readonly peers: readonly PeerView[];
  /** Whether this node keeps only a few neighbours, as in a large class. */
  readonly partial: boolean;
  /** Null if it isn't in an election. */
  readonly election: ElectionPicture | null;
  readonly clocks: ClocksView;
  /** Linked nodes only, by name. */
  readonly otherClocks: readonly OtherClockView[];
  /** Only the latest ones, the newest last. */
  readonly deliveries: readonly DeliveryView[];
  /** True when the server could open no UDP port and no other ICE server is known. */
  readonly withoutStun: boolean;
  readonly relayPlace: RelayPlace;
  /** Why this node's data won't survive a crash. Null if it will. */
  readonly diskProblem: DiskProblem | null;
  readonly lesson: LessonView | null;
  /** The demonstration that the teacher has put on the phones. An open lab hides it. */
  readonly watching: Watch | null;
  /** The puzzle or example on the phones. An open lab hides the exercise, and the exercise hides the demonstration. */
  readonly exercise: Exercise | null;
  /** Null unless the class is in the board's scene. */
  readonly scene: BoardScene | null;
  /** What the teacher has hidden of the students' words. Names are already replaced. */
  readonly hidden: Hidden;
  /** False while the code for rumours is on its way. */
  readonly isReadyForRumours: boolean;
  readonly rumour: KnownRumour | null;
  /** This student's own rumour, while it waits for the teacher to pick it. */
  readonly queuedRumour: string | null;
}

export interface StudentActions {
  /** @returns null, or a sentence that says why not */
  rename(name: string): string | null;
  unplug(): void;
  plug(): void;
  /**
   * Cuts or mends one of this node's own links. This and `unplugClassmate` return null, or a sentence that says why
   * not.
   */
  setCut(id: NodeId, isCut: boolean): string | null;
  unplugClassmate(id: NodeId): Promise<string | null>;
  broadcast(payload: Json): void;
  /** Both return null, or a sentence that says why not. A note to null is for everybody. */
  sendNote(text: string, to: NodeId | null): string | null;
  startRumour(text: string, when: 'now' | 'when picked'): string | null;
  restart(keepDisk: boolean): void;
  answer(text: string): void;
  decide(question: string, value: Json): void;
  /** Tries to join again after a refusal. */
  retry(): void;
  /** Start over as a new node, after `superseded`. */
  startAnew(): void;
}
