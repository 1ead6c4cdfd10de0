import type { Habit } from '#src/lesson/observer/observed.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { SharedDisk } from '../../platform/storage/shared-disk.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import type { TabLink } from '../../route.ts';
import type { CodeRunner } from '../../sandbox/port-transport.ts';
import type { Device } from '../connection/device.ts';
import { StudentNode } from '../student/student-node.ts';
import type { Person, Screen } from './behaviour.ts';
import { Freezer } from './freezer.ts';
import { NodeUser } from './node-user.ts';

/** What all simulated students of a page have in common. */
export interface Surroundings {
  readonly room: RoomCode;
  readonly network: PeerNetwork;
  readonly disk: SharedDisk;
  linkToServer(): TabLink;
  newSandbox(): CodeRunner;
}

/** One simulated student: a real node on a simulated phone. It lasts through reloads, each of which makes a new node. */
export class Classmate extends NodeUser implements Person {
  habit: Habit | null = null;
  node: StudentNode;
  /** False until it has opened the room's link. */
  hasScanned = false;
  readonly #surroundings: Surroundings;
  /** Each seat has a stored identity, so a node that is started again in a seat is the next incarnation. */
  readonly #seat: number;
  readonly #freezer = new Freezer();
  readonly #visibilityListeners = new Set<() => void>();

  constructor(seat: number, surroundings: Surroundings) {
    super();
    this.#seat = seat;
    this.#surroundings = surroundings;
    this.node = this.#newNode();
  }

  get isAsleep(): boolean {
    return this.#freezer.isFrozen;
  }

  scan(): void {
    this.hasScanned = true;
    this.node.start();
  }

  leave(): void {
    this.wake();
    this.node.stop();
  }

  reload(): void {
    this.leave();
    this.node = this.#newNode();
    this.scan();
  }

  sleep(): void {
    this.#freezer.freeze();
    this.#announceVisibility();
  }

  wake(): void {
    if (!this.isAsleep) return;
    this.#freezer.thaw();
    this.#announceVisibility();
  }

  /** As on a phone, the page hears of it just before it stops, and just after it runs again. */
  #announceVisibility(): void {
    for (const listener of this.#visibilityListeners) listener();
  }

  override screen(): Screen | null {
    return this.isAsleep ? null : super.screen();
  }

  #newNode(): StudentNode {
    const { room, network, disk, linkToServer, newSandbox } = this.#surroundings;
    const freezer = this.#freezer;
    const timers = new TabTimers();
    const device: Device = {
      storageName: `classmate.${this.#seat}`,
      isSimulated: true,
      choosesByItself: () => this.habit !== 'never answers',
      timers: {
        now: () => timers.now(),
        after: (delayMs, callback) => freezer.after(timers, delayMs, callback),
        // A worker's timers are never throttled, so they need no help.
        start() {},
        stop: () => timers.stop(),
      },
      network: freezer.gateNetwork(network),
      server: freezer.gateServer(linkToServer()),
      openDisk: (id, onLost) => disk.partOf(id, onLost),
      loadSandbox: async () => newSandbox,
      mayBeSuspended: () => this.isAsleep,
      onVisibilityChange: (listener) => {
        this.#visibilityListeners.add(listener);
        return () => void this.#visibilityListeners.delete(listener);
      },
      startAnew: () => this.reload(),
    };
    return new StudentNode(room, device);
  }
}
