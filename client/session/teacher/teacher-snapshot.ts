import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { HiddenChange } from '#src/room/hiding.ts';
import type { RoomChange, RoomState } from '#src/room/room-state.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { RoomInfo, SettingsUpdate } from '#src/node/wire/signaling-messages.ts';
import type { ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode, ObservedLink } from '#src/lesson/observer/observed.ts';
import type { RelayPlace } from '../connection/relay-place.ts';
import type { ServerStatus, JoinPhase } from '../connection/room-connection.ts';
import type { SimulatedSettings } from '../simulated/settings.ts';
import type { TeacherActivityView, ActivityActions } from '#src/lesson/observer/activity-view.ts';
import type { MoveDirection, Move } from './moves.ts';
import type { PlanView, PlanActions } from './plan/plan-view.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
import type { RecordingView } from '../observer/recording.ts';

/** What the teacher's page draws at one moment, and what it can ask of the room. `TeacherSession` provides both. */

export interface TeacherSnapshot {
  /** How far this page has got in joining the room. */
  readonly phase: JoinPhase;
  readonly server: ServerStatus;
  readonly room: RoomInfo | null;
  readonly code: RoomCode;
  /** The addresses at which students can join, the most likely one first. There's at least one. */
  readonly joinUrls: readonly string[];
  /** How many simulated students run in this page, and how they behave. */
  readonly simulatedSettings: SimulatedSettings;
  /** The open lab or question, if there is one. */
  readonly activity: TeacherActivityView | null;
  /** The teacher's list of labs and questions for this lesson, and how far it has got. */
  readonly plan: PlanView | null;
  /** The results of the labs that the class has played, oldest first. */
  readonly rounds: readonly PlayedRound[];
  /** A sentence for each thing that this browser has stored about the room, but can't read. */
  readonly storageProblems: readonly string[];
  /** Sorted by name. */
  readonly nodes: readonly ObservedNode[];
  readonly links: readonly ObservedLink[];
  /** The faults and the protocols' options that the teacher has set. */
  readonly roomState: RoomState;
  /** Nodes that have had no link for a minute or more, the longest first. */
  readonly unlinked: readonly NodeId[];
  /** What each node's failure detector believes about the others. */
  readonly beliefs: ClassBeliefs;
  /** Whether this page has a change to undo. False once somebody else has changed the room's state. */
  readonly canUndo: boolean;
  /** True if the server could open no UDP port and no other ICE server is known. */
  readonly withoutStun: boolean;
  /** Where the TURN relay runs, if there is one. */
  readonly relayPlace: RelayPlace;
  readonly recording: RecordingView;
}

export type PartitionStyle = Extract<RoomChange, { do: 'partition' }>['style'];

/** The controls of the scene, a guided exercise on the shared board. Their results are as in `TeacherActions`. */
export interface SceneActions {
  /** Shows the scene on the students' phones, at the step where it was left. */
  open(): Promise<string | null>;
  /** Sets the sentence that tells the class what to write. */
  setTask(task: string): Promise<string | null>;
  /** Begins the same task on a new board. */
  restart(): Promise<string | null>;
  /** Hides the scene, so that the class can edit the board freely. */
  showFreeBoard(): Promise<string | null>;
}

/** Each promise resolves to null, or to a sentence that says why the action failed. */
export interface TeacherActions {
  readonly scene: SceneActions;
  readonly activity: ActivityActions;
  readonly plan: PlanActions;
  /** Does what ‘Next’ or ‘Back’ offered on the page, unless another move is due by now. */
  move(direction: MoveDirection, offered: Move): Promise<string | null>;
  changeSettings(settings: SettingsUpdate): Promise<string | null>;
  setSimulated(changes: Partial<SimulatedSettings>): Promise<string | null>;
  removeNodes(ids: readonly NodeId[]): Promise<string | null>;
  change(change: RoomChange): Promise<string | null>;
  /** Changes which of the students' words are hidden. */
  changeHidden(change: HiddenChange): Promise<string | null>;
  /** Tells a node to do something once, such as to crash. */
  act(order: NodeOrder): Promise<string | null>;
  undo(): Promise<string | null>;
  endRoom(): Promise<string | null>;
  /** The address that makes any tab a teacher's page of this room. */
  teachUrl(): string;
  exportRecording(): Promise<string | null>;
  /** A text about the class's devices and what went wrong on them, without names or addresses. */
  fieldReport(): string;
  /** Tries to join the room again. */
  retry(): void;
}
