import type { Milliseconds } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { CrdtEngine } from './crdt/crdt-engine.ts';
import type { EngineEffect } from './effect.ts';
import type { EngineName, EngineContext, MergeEngine } from './engine.ts';
import { GuardedEngine } from './guarded-engine.ts';
import type { Edit } from './edit.ts';
import { type EditRecord, effectOf, LedgerKeeper } from './comparison/ledger.ts';
import { LastWriteWins } from './last-write-wins.ts';
import { Siblings } from './siblings.ts';

/**
 * A merge engine is one way of merging concurrent edits of the shared board, such as last write wins (`lww`). This file
 * has the factories for our own engines, and `BoardEngine`, the wrapper in which a board runs any engine.
 */

export type EngineFactory = (context: EngineContext) => MergeEngine;

/** Our own engines that a board can run. They're small, so every node has their code. */
export const OUR_ENGINES_BY_NAME = {
  lww: (context) => new LastWriteWins('lww', context),
  'lww-hybrid': (context) => new LastWriteWins('lww-hybrid', context),
  siblings: () => new Siblings(),
  crdt: () => new CrdtEngine(),
} satisfies { readonly [Name in EngineName]?: EngineFactory };

export const OUR_ENGINES: readonly EngineFactory[] = Object.values(OUR_ENGINES_BY_NAME);

/**
 * Wraps a merge engine: it catches the engine's exceptions, measures its costs in time and bytes, and holds its ledger,
 * which says of each edit whether it survived the merge.
 */
export class BoardEngine {
  readonly engine: GuardedEngine;
  /**
   * Callers of `apply` and `receive` add each edit to the ledger themselves, because an edit that changed nothing
   * is never given to `receive`.
   */
  readonly ledgerKeeper: LedgerKeeper;
  readonly #now: () => Milliseconds;
  #operationCount = 0;
  #totalMs: Milliseconds = 0;
  /** Local edits that changed something. */
  #editCount = 0;
  /** The size of those local edits on the wire. */
  #editBytes = 0;
  #receivedBytes = 0;

  /** @param now a clock that never jumps */
  constructor(engine: MergeEngine, now: () => Milliseconds) {
    this.engine = new GuardedEngine(engine);
    this.ledgerKeeper = new LedgerKeeper(engine.name);
    this.#now = now;
  }

  get name(): EngineName {
    return this.engine.name;
  }

  /** What the engine has cost at this node so far. */
  get costs() {
    const { contentBytes, engine } = this;
    const editCount = this.#editCount;
    const editBytes = this.#editBytes;
    const receivedBytes = this.#receivedBytes;
    const operationCount = this.#operationCount;
    const totalMs = this.#totalMs;
    // A library saves its own document. Our engines are rebuilt from the edits, so their state is all of the edits.
    const stateBytes = engine.savedBytes?.() ?? editBytes + receivedBytes;
    // Null until a browser’s coarse clock has measured any time.
    const microsPerOperation = totalMs === 0 ? null : (totalMs * 1_000) / operationCount;
    return { edits: editCount, editBytes, receivedBytes, stateBytes, contentBytes, microsPerOperation };
  }

  get contentBytes(): number {
    return this.engine.contentBytes;
  }

  /** Applies a local edit. Its effect says what it removed, and has the operation that other replicas `receive`. */
  apply(edit: Edit): EngineEffect {
    const { operation, removed, added } = this.#timed(() => this.engine.applyWithDifference(edit));
    if (operation !== null) {
      this.#editCount += 1;
      this.#editBytes += this.#wireBytesOf(edit, operation);
    }
    return { engine: this.name, ...effectOf(edit, operation, removed, added) };
  }

  receive(edit: Edit, operation: Uint8Array): boolean {
    if (!this.#timed(() => this.engine.receive(edit, operation))) return false;
    this.#receivedBytes += this.#wireBytesOf(edit, operation);
    return true;
  }

  /** Catches up with edits that the board had before this engine was added, and enters them in the ledger. */
  receiveAll(records: readonly EditRecord[]): void {
    this.inTransaction(() => {
      for (const record of records) {
        this.ledgerKeeper.add(record);
        for (const { engine, operation } of record.effects)
          if (engine === this.name && operation !== null) this.receive(record.edit, operation);
      }
    });
  }

  /** The time that the engine takes to finish the transaction is added to the time of its operations. */
  inTransaction<Result>(receive: () => Result): Result {
    let finishingSinceMs = 0;
    const result = this.engine.inTransaction(() => {
      const result = receive();
      finishingSinceMs = this.#now();
      return result;
    });
    this.#totalMs += this.#now() - finishingSinceMs;
    return result;
  }

  #timed<Result>(operate: () => Result): Result {
    const startMs = this.#now();
    const result = operate();
    this.#totalMs += this.#now() - startMs;
    this.#operationCount += 1;
    return result;
  }

  /**
   * The bytes that an edit takes on the wire. A library's operation is complete, but our own engines, which have no
   * `savedBytes`, also need the edit.
   */
  #wireBytesOf({ author, number, wallClockMs, action }: Edit, operation: Uint8Array): number {
    const editBytes = this.engine.savedBytes ? 0 : encodedBytes([author, number, wallClockMs, action]);
    return editBytes + operation.length;
  }
}
