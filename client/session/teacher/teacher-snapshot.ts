import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { Hiding } from '#src/room/hiding.ts';
import type { NetworkChange, RoomState } from '#src/room/room-state.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { RoomInfo, Settings } from '#src/node/wire/signaling-messages.ts';
import type { ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode, ObservedLink } from '#src/lesson/observer/observed.ts';
import type { RelayPlace } from '../connection/relay-place.ts';
import type { ServerView, JoinPhase } from '../connection/room-connection.ts';
import type { ClassmateSettings } from '../simulated/settings.ts';
import type { TeacherLessonView, LessonActions } from '#src/lesson/observer/lesson-view.ts';
import type { Direction, Move } from './moves.ts';
import type { PlanView, PlanActions } from './plan/plan-view.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
import type { RecordingView } from '../observer/recording.ts';

/** What the teacher's page draws at one moment, and what it can ask of the room. */

export interface TeacherSnapshot {
  readonly phase: JoinPhase;
  readonly server: ServerView;
  readonly room: RoomInfo | null;
  readonly code: RoomCode;
  /** The addresses at which students can join, the most likely one first. There's at least one. */
  readonly joinUrls: readonly string[];
  /** The simulated students in this page. */
  readonly classmates: ClassmateSettings;
  readonly lesson: TeacherLessonView | null;
  readonly plan: PlanView | null;
  readonly rounds: readonly PlayedRound[];
  /** A sentence for each thing that this browser has stored about the room, but can't read. */
  readonly storageProblems: readonly string[];
  /** Sorted by name. */
  readonly nodes: readonly ObservedNode[];
  readonly links: readonly ObservedLink[];
  readonly network: RoomState;
  /** Nodes that have had no link for a minute or more, the longest first. */
  readonly unlinked: readonly NodeId[];
  readonly beliefs: ClassBeliefs;
  /** False once somebody else has changed the network. */
  readonly canUndo: boolean;
  /** True if the server could open no UDP port and no other ICE server is known. */
  readonly withoutStun: boolean;
  readonly relayPlace: RelayPlace;
  readonly recording: RecordingView;
}

export type PartitionStyle = Extract<NetworkChange, { do: 'partition' }>['style'];

/** Each returns null, or a sentence that says why it failed. */
export interface SceneActions {
  /** Puts the board's scene on the phones, where it was left. */
  open(): Promise<string | null>;
  setTask(task: string): Promise<string | null>;
  /** Begins the same task on a new board. */
  restart(): Promise<string | null>;
  showFreeBoard(): Promise<string | null>;
}

/** Each returns null, or a sentence that says why it failed. */
export interface TeacherActions {
  readonly scene: SceneActions;
  readonly lesson: LessonActions;
  readonly plan: PlanActions;
  /** Makes a move, unless it's no longer on offer. */
  move(direction: Direction, seen: Move): Promise<string | null>;
  setRoom(settings: Settings): Promise<string | null>;
  classmates(changes: Partial<ClassmateSettings>): Promise<string | null>;
  remove(ids: readonly NodeId[]): Promise<string | null>;
  change(change: NetworkChange): Promise<string | null>;
  /** Changes which of the students' words are hidden. */
  hide(hiding: Hiding): Promise<string | null>;
  act(act: NodeOrder): Promise<string | null>;
  undo(): Promise<string | null>;
  end(): Promise<string | null>;
  /** The address that makes any tab a teacher's page of this room. */
  teachUrl(): string;
  exportRecording(): Promise<string | null>;
  /** A text about the class's devices and what went wrong on them, without names or addresses. */
  fieldReport(): string;
  retry(): void;
}
