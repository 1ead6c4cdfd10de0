import type { Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { consoleOf, type NetsplitConsole } from './console/console.ts';
import { MAX_CLASSMATES } from '../teacher/classmate-count.ts';
import { StudentNode } from './student-node.ts';

const POLL_EVERY_MS: Milliseconds = 100;

/** The simulated students: real nodes that share one page, each with its own identity, disk, clocks and links. */
export class Classmates {
  readonly #room: RoomCode;
  /** Each index has a stored identity, so a node that is started again at an index is the next incarnation. */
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

  /** The simulated students that are in the room or on their way: all but the removed ones. */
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
    while (this.#nodes.length < count) this.#startAt(this.#nodes.length);
    await Promise.all(this.#nodes.map((_, index) => this.#whenJoined(index)));
    return this.#nodes.map(consoleOf);
  }

  #startAt(index: number): void {
    const node = new StudentNode(this.#room, {
      storageName: `classmate.${index}`,
      rejoinAsNewNode: () => {
        node.stop();
        this.#startAt(index);
      },
    });
    this.#nodes[index] = node;
    node.start();
  }

  async #whenJoined(index: number): Promise<void> {
    for (;;) {
      const node = this.#nodes[index];
      if (!node) throw new Error('This classmate has left again.');
      const { phase } = node.roomConnection;
      if (phase.at === 'refused' || phase.at === 'out') {
        for (const classmate of this.#nodes.splice(index)) classmate.stop();
        throw new Error(`${phase.code}: ${phase.message}`);
      }
      const isLinking = node.peers().some(({ link }) => link === 'connecting');
      if (node.state() !== 'joining' && !isLinking) return;
      await new Promise((resolve) => setTimeout(resolve, POLL_EVERY_MS));
    }
  }
}
