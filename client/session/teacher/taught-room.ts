import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { Classmates } from '../simulated/simulated-students.ts';
import type { FieldNotes } from './field-report.ts';
import { Observer } from '../observer/observer.ts';
import { RoomCommands } from './room-commands.ts';
import { UnlinkedNodes } from './unlinked-nodes.ts';

/** Phones fall asleep and wake up all the time, so the server hears of them together. It keeps a seat for a minute. */
const TELL_SERVER_EVERY_MS: Milliseconds = 5_000;

export interface TaughtRoomOptions {
  readonly code: RoomCode;
  readonly key: string;
  /** False for a class that only lasts as long as this page. Then nothing about it is stored. */
  readonly keepsRecords: boolean;
  /** False if no class watches this page. Then a result has no steps. */
  readonly hasProjector: boolean;
  readonly changed: () => void;
}

/** A room as its teacher has it: an observer that watches, commands that change it, and simulated students. */
export class TaughtRoom {
  readonly code: RoomCode;
  readonly keepsRecords: boolean;
  readonly hasProjector: boolean;
  readonly observer: Observer;
  readonly commands: RoomCommands;
  readonly classmates: Classmates;
  readonly unlinked: UnlinkedNodes;
  /** The sleepers that the server last heard of. */
  #toldAsleep = '';

  constructor({ code, key, keepsRecords, hasProjector, changed }: TaughtRoomOptions) {
    this.code = code;
    this.keepsRecords = keepsRecords;
    this.hasProjector = hasProjector;
    this.observer = new Observer({
      room: code,
      key,
      name: 'Teacher',
      keepsRecords,
      changed,
      classmateOf: (id) => this.classmates.viewOf(id),
      ready: () => {
        this.classmates.restore();
        this.unlinked.start();
        this.#followSleepers();
      },
      admitted: () => {
        this.#tellServer();
        void this.commands.catchUp();
      },
      network: (roomState) => this.commands.follow(roomState),
      linked: (id) => this.commands.sendStateDirectly(id),
    });
    const { timers, mesh } = this.observer.roomConnection;
    this.commands = new RoomCommands(this.observer);
    this.classmates = new Classmates({ room: code, owner: () => mesh.self, changed });
    this.unlinked = new UnlinkedNodes({
      timers,
      unlinkedNow: () => this.observer.unlinkedNodes(),
      changed: () => {
        this.#tellServer();
        changed();
      },
    });
  }

  start(): void {
    this.observer.roomConnection.start();
  }

  stop(): void {
    void this.observer.recording?.stop();
    this.classmates.stop();
    this.observer.roomConnection.stop();
  }

  /** For ‘Save a report’. Simulated students are left out. */
  fieldNotes(): FieldNotes {
    const { devices, sleepers } = this.observer;
    const { nodes, links } = this.observer.observed();
    const people = nodes.filter(({ isClassmate }) => !isClassmate);
    return {
      isHttps: location.protocol === 'https:',
      devices: [...devices.values()],
      unheard: people.filter(({ id }) => !devices.has(id)).length,
      paths: links.flatMap(({ a, b, path }) => (devices.has(a) && devices.has(b) && path !== null ? path : [])),
      sleeps: sleepers.ended.filter(({ id }) => devices.has(id)).map(({ id: _id, ...sleep }) => sleep),
      asleepNow: people.filter(({ state }) => state === 'asleep').length,
    };
  }

  #followSleepers(): void {
    if (this.observer.sleepers.ids.join() !== this.#toldAsleep) this.#tellServer();
    this.observer.roomConnection.timers.after(TELL_SERVER_EVERY_MS, () => this.#followSleepers());
  }

  /** Nodes without links make way when the room is full, and sleepers keep their seats. */
  #tellServer(): void {
    const { roomConnection, sleepers } = this.observer;
    if (!roomConnection.signaling.connected) return;
    this.#toldAsleep = sleepers.ids.join();
    void roomConnection.signaling.present({ unlinked: [...this.unlinked.ids], asleep: sleepers.ids });
  }
}
