import type { Habit } from '#src/lesson/observer/observed.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { SimulatedSettings } from '../simulated/settings.ts';
import { SimulatedStudents } from '../simulated/simulated-students.ts';
import type { FieldData } from './field-report.ts';
import { startBoardReading } from './board-reading.ts';
import { Observer } from '../observer/observer.ts';
import { LessonWriter, PASSING_REFUSALS, RETRY_MS } from './lesson-writer.ts';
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
  /** False for the teacher's second window, which only leads if the teacher tells it to. */
  readonly offersToLead: boolean;
  readonly onChange: () => void;
}

/** The simulated students, who live in the leading page. */
export interface SimulatedRoster {
  readonly settings: SimulatedSettings;
  /** Each student's quirk, if it has one. */
  readonly habits: { readonly [id: NodeId]: Habit | null };
}

/** A room as its teacher has it: an observer that watches, commands that change it, and simulated students. */
export class TaughtRoom {
  /** What the leading page has last said about its simulated students. Null if this page leads, or hasn't heard. */
  leadersSimulated: SimulatedRoster | null = null;
  /** Called whenever the room's state may have changed, also by this page's own writes. */
  onRoomChange: () => void = () => {};
  /** This page has offered to lead, and the server is giving the leading page a few seconds to reconnect. */
  isAwaitingLeader = false;
  /** Resolves once this page is in its room, and knows whether it leads. Null from then on. */
  joining: Promise<void> | null;
  readonly code: RoomCode;
  readonly key: string;
  readonly usesBrowserStorage: boolean;
  readonly hasProjector: boolean;
  readonly observer: Observer;
  readonly writer: LessonWriter;
  readonly commands: RoomCommands;
  readonly simulatedStudents: SimulatedStudents;
  readonly unlinked: UnlinkedNodes;
  /** The ids of the sleeping nodes that were last reported to the server, joined by commas. */
  #reportedSleepers = '';
  #wasLeading = false;

  constructor({ code, key, usesBrowserStorage, hasProjector, offersToLead, onChange }: TaughtRoomOptions) {
    this.code = code;
    this.key = key;
    this.usesBrowserStorage = usesBrowserStorage;
    this.hasProjector = hasProjector;
    this.observer = new Observer({
      startBoardReading,
      room: code,
      key,
      name: 'Teacher',
      usesBrowserStorage,
      onChange,
      withOwnWrites: (roomState) => this.writer.withOwnWrites(roomState),
      simulatedStudentOf: (id) => {
        const habit = this.leadersSimulated?.habits[id];
        return habit === undefined ? this.simulatedStudents.viewOf(id) : { habit };
      },
      onReady: () => {
        this.writer.start();
        this.unlinked.start();
        this.#pollSleepers();
      },
      onAdmitted: () => {
        this.#reportPresence();
        this.writer.onAdmitted();
      },
      onRoomState: (roomState) => {
        this.writer.onRoomState(roomState);
        this.commands.onRoomState(roomState);
        this.#followLead();
        this.onRoomChange();
      },
      onLinked: (id) => this.writer.onLinked(id),
    });
    const { timers, mesh } = this.observer.roomConnection;
    this.writer = new LessonWriter(this.observer, usesBrowserStorage, () => this.onRoomChange());
    this.commands = new RoomCommands(this.observer, this.writer);
    this.simulatedStudents = new SimulatedStudents({ room: code, observerId: () => mesh.self, onChange });
    this.unlinked = new UnlinkedNodes({
      timers,
      unlinkedNow: () => this.observer.unlinkedNodes(),
      onChange: () => {
        this.#reportPresence();
        onChange();
      },
    });
    this.joining = this.observer.roomConnection.whenAdmitted.then(async () => {
      if (offersToLead) await this.#offerToLead(onChange);
      this.joining = null;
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

  get simulatedSettings(): SimulatedSettings {
    return (this.leadersSimulated ?? this.simulatedStudents).settings;
  }

  /** Asks until this page leads, or another one is known to. */
  async #offerToLead(onChange: () => void): Promise<void> {
    const { timers, signaling } = this.observer.roomConnection;
    while (!this.writer.isLeading) {
      if (signaling.connected) {
        const refusal = await this.commands.takeLead({ isOffer: true });
        this.isAwaitingLeader = refusal?.code === 'no-lead';
        onChange();
        const isUndecided = refusal !== null && (this.isAwaitingLeader || PASSING_REFUSALS.has(refusal.code));
        if (!isUndecided) break;
      }
      await new Promise<void>((resolve) => timers.after(RETRY_MS, resolve));
    }
    this.isAwaitingLeader = false;
  }

  /** Simulated students move with the lead. In the new page they're other nodes, but just as many. */
  #followLead(): void {
    const { isLeading } = this.writer;
    if (isLeading === this.#wasLeading) return;
    this.#wasLeading = isLeading;
    const inherited = this.leadersSimulated?.settings;
    this.leadersSimulated = null;
    // If the room rejects the students, the teacher can try again, and then sees why.
    if (isLeading && !inherited) this.simulatedStudents.restore();
    else this.simulatedStudents.set(isLeading ? inherited! : { count: 0 }).catch(() => {});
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
    void roomConnection.signaling.request('present', {
      unlinked: [...this.unlinked.ids],
      asleep: sleepers.sleepingIds,
    });
  }
}
