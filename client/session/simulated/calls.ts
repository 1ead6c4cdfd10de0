import type { Habit } from '#src/lesson/observer/observed.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NetsplitConsole } from '../student/console/console.ts';
import type { SimulatedSettings } from './settings.ts';

/**
 * The calls between the teacher's page (`simulated-students.ts`) and the worker in which its simulated students run
 * (`simulated-students-worker.ts`). A student's seat is their index in the simulated class, from 0.
 */

/** What the page knows about one simulated student. */
export interface SimulatedStudentView {
  /** What `netsplit.self()` returns in this student's console. */
  readonly self: ReturnType<NetsplitConsole['self']>;
  /** A quirk, such as coming late. */
  readonly habit: Habit | null;
  /** Whether the student is in the room or joining it. Latecomers and removed students aren't. */
  readonly isExpected: boolean;
}

export interface WorkerSetup {
  readonly room: RoomCode;
  /** The id of the teacher's page. The students' shared disk is named after it, and is kept while a tab has this id. */
  readonly observerId: NodeId;
  /** A copy of the page's sessionStorage. */
  readonly storage: readonly (readonly [key: string, value: string])[];
  /** Whether a Netsplit server serves the page. False in the demo, which is only static files. */
  readonly hasServer: boolean;
  /** Whether the signalling server runs inside the page. Then the worker can only reach it through the page. */
  readonly isServerInPage: boolean;
}

export type CallOutcome = { readonly value: unknown } | { readonly error: unknown };

/** What the page asks of the worker. */
export interface WorkerCalls {
  /** @param memoryPort connects the in-memory networks of the two threads */
  start(setup: WorkerSetup, memoryPort: MessagePort, onStarted: () => void): void;
  /**
   * Sets how many students there are, and how they behave.
   * @param reply gets the names of all functions of a student's console, such as 'board.type'
   */
  set(settings: SimulatedSettings, reply: (outcome: CallOutcome) => void): void;
  callConsole(seat: number, name: string, args: readonly unknown[], reply: (outcome: CallOutcome) => void): void;
}

/**
 * What the worker asks of the page, which alone has sessionStorage, WebRTC and iframes. A call with a port creates a
 * connection or a sandbox, which the worker then controls through that port.
 */
export interface PageCalls {
  changed(views: readonly SimulatedStudentView[]): void;
  /** @param value null to remove the item */
  store(key: string, value: string | null): void;
  connectByWebRtc(port: MessagePort, isCaller: boolean, configuration: RTCConfiguration): void;
  linkToServer(port: MessagePort): void;
  openSandbox(port: MessagePort): void;
}

/** Controls the sandbox in which a simulated student's node runs code that a student has written. */
export interface SandboxCalls {
  start(reply: (port: MessagePort) => void): void;
  /** Ends the code that is running. */
  stop(): void;
  /** Disposes of the sandbox itself. */
  remove(): void;
}
