import type { Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { consoleOf, type NetsplitConsole } from './console.ts';
import { MAX_CLASSMATES } from '../teacher/classmate-count.ts';
import { StudentNode } from './student-node.ts';

const LOOK_EVERY_MS: Milliseconds = 100;

/** Real nodes that live in one page, each with its own identity, disk, clocks and links. */
export class Classmates {
  readonly #room: RoomCode;
  /** By seat. If a seat is taken again, its node continues with the next incarnation. */
  readonly #nodes: StudentNode[] = [];

  constructor(room: RoomCode) {
    this.#room = room;
  }

  get count(): number {
    return this.#nodes.length;
  }

  get ids(): readonly NodeId[] {
    return this.#nodes.map(({ roomConnection }) => roomConnection.mesh.self);
  }

  /** Those that are in the room or on their way: all but the ones that were removed. */
  get expected(): readonly NodeId[] {
    return this.#nodes.flatMap(({ roomConnection: { phase, mesh } }) => (phase.at === 'out' ? [] : mesh.self));
  }

  /** Resolves once all have joined. If the room rejects one, it and those after it stop, and the promise rejects. */
  async setCount(count: number): Promise<NetsplitConsole[]> {
    if (!Number.isInteger(count) || count < 0 || count > MAX_CLASSMATES)
      throw new RangeError(`A page can hold 0 to ${MAX_CLASSMATES} classmates, not ${count}.`);
    while (this.#nodes.length > count) this.#nodes.pop()!.stop();
    // A node that was removed from the room can never return, but a new one can join.
    for (const { roomConnection } of this.#nodes) if (roomConnection.phase.at === 'out') roomConnection.startAnew();
    while (this.#nodes.length < count) this.#sit(this.#nodes.length);
    await Promise.all(this.#nodes.map((_, seat) => this.#settled(seat)));
    return this.#nodes.map(consoleOf);
  }

  #sit(seat: number): void {
    const node = new StudentNode(this.#room, {
      keptAs: `classmate.${seat}`,
      rejoinAsNewNode: () => {
        node.stop();
        this.#sit(seat);
      },
    });
    this.#nodes[seat] = node;
    node.start();
  }

  async #settled(seat: number): Promise<void> {
    for (;;) {
      const node = this.#nodes[seat];
      if (!node) throw new Error('This classmate has left again.');
      const { phase } = node.roomConnection;
      if (phase.at === 'refused' || phase.at === 'out') {
        for (const one of this.#nodes.splice(seat)) one.stop();
        throw new Error(`${phase.code}: ${phase.message}`);
      }
      const isLinking = node.peers().some(({ link }) => link === 'connecting');
      if (node.state() !== 'joining' && !isLinking) return;
      await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
    }
  }
}
