import { offersFor } from '#src/board-scene/edits.ts';
import { sideOf } from '#src/board-scene/steps.ts';
import { type BoardAction, EditRefused } from '#src/merge/edit.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import { isLabOpen, mayPull } from '#src/room/plugs/pulled-plugs.ts';
import type { NodeId, RoomCode } from '#src/vocabulary.ts';
import type { SharedDisk } from '../../platform/storage/shared-disk.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import type { TabLink } from '../../route.ts';
import type { CodeRunner } from '../../sandbox/port-transport.ts';
import { teamTextsOf, textsWrittenIn } from '../board-teams.ts';
import type { Device } from '../device.ts';
import { StudentNode } from '../student/student-node.ts';
import type { Person, Screen } from './behaviour.ts';
import { Freezer } from './freezer.ts';
import type { Habit } from './habits.ts';

/** What all simulated students of a page have in common. */
export interface Surroundings {
  readonly room: RoomCode;
  readonly network: PeerNetwork;
  readonly disk: SharedDisk;
  linkToServer(): TabLink;
  newSandbox(): CodeRunner;
}

/** One simulated student: a real node on a simulated phone. It lasts through reloads, each of which makes a new node. */
export class Classmate implements Person {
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
    this.#seat = seat;
    this.#surroundings = surroundings;
    this.node = this.#newNode();
  }

  get id(): NodeId {
    return this.node.roomConnection.mesh.self;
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

  screen(): Screen | null {
    const { roomConnection, lifecycle, choices, lesson, board, rumour, loadedConsensus } = this.node;
    if (this.isAsleep || roomConnection.phase.at !== 'inside' || lifecycle.state !== 'up') return null;
    const { roomState, mesh } = roomConnection;
    const others = () => mesh.members().filter(({ role }) => role === 'node');
    const scene = shownScene(choices);
    return {
      watching: isLabOpen(choices) || choices.exercise !== null ? null : choices.watching,
      question: lesson?.openQuestion() ?? null,
      boardEdition: scene ? null : (board?.edition ?? null),
      scene:
        scene && board?.edition === scene.edition
          ? {
              moment: `${scene.edition} ${scene.step} ${sideOf(scene, mesh.self)}`,
              hasWall: scene.wall !== null,
              offers: () =>
                offersFor(scene, {
                  id: mesh.self,
                  edits: board.records.map(({ edit }) => edit),
                  isPlugged: roomConnection.self.plugged,
                  classSize: mesh.classSize(),
                }),
            }
          : null,
      rumour: rumour && `${rumour.rumour.number} ${rumour.rumour.origin}`,
      mayPullPlugs: mayPull(choices),
      isPlugOut: roomState.pulls.length > 0,
      // Each student looks several times a second, so what takes a search is only worked out if it's read.
      get isSplit() {
        return roomState.rules.some(({ from, cut, loss }) => from === mesh.self && (cut === true || loss === 1));
      },
      get leader() {
        return loadedConsensus?.elections.state().leader ?? null;
      },
      get others() {
        return others().map(({ id }) => id);
      },
    };
  }

  textKey(): string {
    const { roomConnection, board } = this.node;
    const others = roomConnection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
    return teamTextsOf([this.id, ...others], textsWrittenIn(board?.records ?? [])).get(this.id)!;
  }

  text(): string {
    const { board, tabBoard } = this.node;
    return board?.engine(tabBoard!.crdt)?.engine.value().text.get(this.textKey()) ?? '';
  }

  answer(text: string): void {
    this.node.lesson?.answer(text);
  }

  edit(action: BoardAction): void {
    const { node, board } = this.node;
    try {
      node?.step(() => board?.edit(action));
    } catch (error) {
      // The board may be full. A student would shrug.
      if (!(error instanceof EditRefused)) throw error;
    }
  }

  startRumour(text: string): void {
    this.node.startRumour(text, 'when picked');
  }

  sendNote(text: string, to: NodeId): void {
    this.node.sendNote(text, to);
  }

  pullPlug(id: NodeId): void {
    void this.node.studentFaults.unplug(id);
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
