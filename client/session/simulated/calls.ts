import type { Habit } from '#src/lesson/observer/observed.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NetsplitConsole } from '../student/console/console.ts';
import type { ClassmateSettings } from './settings.ts';

/** What the teacher's page (`classmates.ts`) and the worker of its simulated students (`classmates-worker.ts`) say to each other. */

export interface ClassmateView {
  readonly self: ReturnType<NetsplitConsole['self']>;
  readonly habit: Habit | null;
  /** Whether it's in the room, or on its way. */
  readonly isExpected: boolean;
}

export interface WorkerSetup {
  readonly room: RoomCode;
  /** The observer's id. The students' disk is kept for as long as a tab has it. */
  readonly owner: NodeId;
  /** A copy of the page's sessionStorage. */
  readonly storage: readonly (readonly [key: string, value: string])[];
  readonly isShared: boolean;
  readonly isServerInPage: boolean;
}

export type Outcome = { readonly value: unknown } | { readonly error: unknown };

export interface WorkerCalls {
  /** @param memoryPort joins the two threads' memory networks */
  start(setup: WorkerSetup, memoryPort: MessagePort, started: () => void): void;
  /** @param reply its value lists the functions of a student's console, such as 'board.type' */
  set(settings: ClassmateSettings, reply: (outcome: Outcome) => void): void;
  callConsole(seat: number, name: string, args: readonly unknown[], reply: (outcome: Outcome) => void): void;
}

/** The worker asks for what only a page has. */
export interface PageCalls {
  changed(classmates: readonly ClassmateView[]): void;
  /** @param value null to remove the item */
  store(key: string, value: string | null): void;
  connectByWebRtc(port: MessagePort, isCaller: boolean, configuration: RTCConfiguration): void;
  linkToServer(port: MessagePort): void;
  openSandbox(port: MessagePort): void;
}

export interface SandboxCalls {
  start(reply: (port: MessagePort) => void): void;
  stop(): void;
  remove(): void;
}
