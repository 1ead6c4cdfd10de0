import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { SimulatedStudents } from '../simulated/simulated-students.ts';
import type { FieldData } from './field-report.ts';
import { Observer } from '../observer/observer.ts';
import { RoomCommands } from './room-commands.ts';
import { UnlinkedNodes } from './unlinked-nodes.ts';

/**
 * How often the server is told which phones are asleep. They fall asleep and wake up all the time, so changes are
 * batched. That's soon enough, because the server keeps a disconnected node's place in the room for a minute.
 */
const REPORT_SLEEPERS_EVERY_MS: Milliseconds = 5_000;

export interface TaughtRoomOptions {
  readonly code: RoomCode;
  /** The room's secret key, which makes this page a teacher's. */
  readonly key: string;
  /** False for a class that only lasts as long as this page. Then nothing about it is stored. */
  readonly usesBrowserStorage: boolean;
  /** False if no class watches this page. Then a lab's result is shown all at once, instead of step by step. */
  readonly hasProjector: boolean;
  readonly onChange: () => void;
}

/** A room as its teacher has it: an observer that watches, commands that change it, and simulated students. */
export class TaughtRoom {
  readonly code: RoomCode;
  readonly usesBrowserStorage: boolean;
  readonly hasProjector: boolean;
  readonly observer: Observer;
  readonly commands: RoomCommands;
  readonly simulatedStudents: SimulatedStudents;
  readonly unlinked: UnlinkedNodes;
  /** The ids of the sleeping nodes that were last reported to the server, joined by commas. */
  #reportedSleepers = '';

  constructor({ code, key, usesBrowserStorage, hasProjector, onChange }: TaughtRoomOptions) {
    this.code = code;
    this.usesBrowserStorage = usesBrowserStorage;
    this.hasProjector = hasProjector;
    this.observer = new Observer({
      room: code,
      key,
      name: 'Teacher',
      usesBrowserStorage,
      onChange,
      simulatedStudentOf: (id) => this.simulatedStudents.viewOf(id),
      onReady: () => {
        this.simulatedStudents.restore();
        this.unlinked.start();
        this.#pollSleepers();
      },
      onAdmitted: () => {
        this.#reportPresence();
        void this.commands.updateServerAfterOutage();
      },
      onRoomState: (roomState) => this.commands.onRoomState(roomState),
      // While the server is down, a newly linked node gets the room's state from this page.
      onLinked: (id) => this.commands.sendStateDirectly(id),
    });
    const { timers, mesh } = this.observer.roomConnection;
    this.commands = new RoomCommands(this.observer);
    this.simulatedStudents = new SimulatedStudents({ room: code, observerId: () => mesh.self, onChange });
    this.unlinked = new UnlinkedNodes({
      timers,
      unlinkedNow: () => this.observer.unlinkedNodes(),
      onChange: () => {
        this.#reportPresence();
        onChange();
      },
    });
  }

  start(): void {
    this.observer.roomConnection.start();
  }

  stop(): void {
    void this.observer.recording?.stop();
    this.simulatedStudents.stop();
    this.observer.roomConnection.stop();
  }

  /** The data for ‘Save a report’, about the class's real devices. Simulated students are left out. */
  fieldData(): FieldData {
    const { devices, sleepers } = this.observer;
    const { nodes, links } = this.observer.observed();
    const realNodes = nodes.filter(({ isSimulated }) => !isSimulated);
    return {
      isHttps: location.protocol === 'https:',
      devices: [...devices.values()],
      unreportedCount: realNodes.filter(({ id }) => !devices.has(id)).length,
      paths: links.flatMap(({ a, b, path }) => (devices.has(a) && devices.has(b) && path !== null ? path : [])),
      sleeps: sleepers.endedSleeps.filter(({ id }) => devices.has(id)).map(({ id: _id, ...sleep }) => sleep),
      asleepCount: realNodes.filter(({ state }) => state === 'asleep').length,
    };
  }

  #pollSleepers(): void {
    if (this.observer.sleepers.sleepingIds.join() !== this.#reportedSleepers) this.#reportPresence();
    this.observer.roomConnection.timers.after(REPORT_SLEEPERS_EVERY_MS, () => this.#pollSleepers());
  }

  /**
   * Tells the server which nodes have no links and which are asleep. A full room removes nodes without links to let
   * others in, and sleeping nodes keep their places for longer.
   */
  #reportPresence(): void {
    const { roomConnection, sleepers } = this.observer;
    if (!roomConnection.signaling.connected) return;
    this.#reportedSleepers = sleepers.sleepingIds.join();
    void roomConnection.signaling.present({ unlinked: [...this.unlinked.ids], asleep: sleepers.sleepingIds });
  }
}
