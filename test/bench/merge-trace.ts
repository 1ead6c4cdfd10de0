import * as automerge from '@automerge/automerge';
import { AutomergeEngine } from '#src/protocols/merge/automerge/automerge-engine.ts';
import type { EngineName, EngineOperation } from '#src/protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction, Edit } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type Replica, type ReplicaKey } from '#src/node/replica.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { Random } from '#src/node/runtime/random.ts';
import { testNodeId } from '../support/node-ids.ts';

/**
 * A text that several people write at once. As people do, each continues at their caret, and sometimes jumps,
 * deletes a letter or inserts a word. After a few edits each, everybody syncs. It's the same for every engine.
 */

const WRITERS = 4;
const EDITS_BETWEEN = 5;
/** All edits between two syncs. */
export const BURST = WRITERS * EDITS_BETWEEN;
export const KEY = 'notes';

export interface TracedEdit {
  readonly edit: Edit;
  readonly operation: EngineOperation;
}

const FACTORIES: readonly EngineFactory[] = [
  ...OUR_ENGINES,
  (world) => new YjsEngine(world),
  (world) => new AutomergeEngine(world, automerge),
];

export function factoryOf(engine: EngineName): EngineFactory {
  return FACTORIES.find((make) => make(worldOf(READER)).name === engine)!;
}

const READER: Replica = { node: testNodeId(9), incarnation: 1 };

const worldOf = (self: Replica) => ({ self, wallClock: () => 0 });

/** @param self the replica that it works for; by default one that only reads */
export function engineOf(engine: EngineName, self = READER) {
  return factoryOf(engine)(worldOf(self));
}

class Writer {
  readonly engine;
  readonly #author: Replica;
  readonly #random: Random;
  #caret = 0;
  readonly seen = new Map<ReplicaKey, number>();

  constructor(engine: EngineName, index: number) {
    this.#author = { node: testNodeId(index), incarnation: 1 };
    this.#random = new Random(`writer ${index}`);
    this.engine = engineOf(engine, this.#author);
  }

  write(): TracedEdit {
    for (;;) {
      const number = (this.seen.get(replicaKeyOf(this.#author)) ?? 0) + 1;
      const author = this.#author;
      const seen = new Map(this.seen).set(replicaKeyOf(author), number);
      const edit = { author, number, seen, wallClockMs: 0, action: this.#nextAction() };
      const operation = this.engine.apply(edit);
      if (operation === null) continue;
      this.seen.set(replicaKeyOf(author), number);
      return { edit, operation };
    }
  }

  #nextAction(): BoardAction {
    const length = this.engine.value().text.get(KEY)?.length ?? 0;
    if (this.#random.below(20) === 0) this.#caret = this.#random.below(length + 1);
    const dice = this.#random.below(10);
    if (dice === 0 && this.#caret > 0) {
      this.#caret -= 1;
      return { do: 'erase', key: KEY, position: this.#caret, count: 1 };
    }
    const text = dice === 1 ? 'some words ' : 'etaoin shrdlu'[this.#random.below(13)]!;
    const position = Math.min(this.#caret, length);
    this.#caret = position + text.length;
    return { do: 'type', key: KEY, position, text };
  }
}

/** Edits in the order in which they were made, causes before effects. */
export function editsOf(engine: EngineName, count: number): readonly TracedEdit[] {
  const writers = Array.from({ length: WRITERS }, (_, i) => new Writer(engine, i + 1));
  const edits: TracedEdit[] = [];
  while (edits.length < count) {
    const round = writers.map((writer) => Array.from({ length: EDITS_BETWEEN }, () => writer.write()));
    for (const [i, writer] of writers.entries())
      for (const { edit, operation } of round.filter((_, other) => other !== i).flat()) {
        writer.engine.receive(edit, operation);
        writer.seen.set(replicaKeyOf(edit.author), edit.number);
      }
    edits.push(...round.flat());
  }
  return edits.slice(0, count);
}
