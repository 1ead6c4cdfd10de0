import type { Milliseconds } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { CrdtEngine } from './crdt/crdt-engine.ts';
import type { Effect } from './effect.ts';
import type { EngineName, EngineWorld, MergeEngine } from './engine.ts';
import { GuardedEngine } from './guarded-engine.ts';
import type { Edit } from './edit.ts';
import { type EditRecord, effectOf, LedgerKeeper } from './comparison/ledger.ts';
import { LastWriteWins } from './last-write-wins.ts';
import { Siblings } from './siblings.ts';

export type EngineFactory = (world: EngineWorld) => MergeEngine;

/** Our own engines that a board can run. They're small, so every node has their code. */
export const OUR_ENGINES_BY_NAME = {
  lww: (world) => new LastWriteWins('lww', world),
  'lww-hybrid': (world) => new LastWriteWins('lww-hybrid', world),
  siblings: () => new Siblings(),
  crdt: () => new CrdtEngine(),
} satisfies { readonly [Name in EngineName]?: EngineFactory };

export const OUR_ENGINES: readonly EngineFactory[] = Object.values(OUR_ENGINES_BY_NAME);

/** An engine with its costs and its ledger. */
export class BoardEngine {
  readonly engine: GuardedEngine;
  /**
   * The owner of this `BoardEngine` adds the records to the keeper, because an edit without an operation never reaches
   * the engine.
   */
  readonly keeper: LedgerKeeper;
  private readonly now: () => Milliseconds;
  private operations = 0;
  private totalMs: Milliseconds = 0;
  private edits = 0;
  private editBytes = 0;
  private receivedBytes = 0;

  /** @param now a clock that never jumps */
  constructor(engine: MergeEngine, now: () => Milliseconds) {
    this.engine = new GuardedEngine(engine);
    this.keeper = new LedgerKeeper(engine.name);
    this.now = now;
  }

  get name(): EngineName {
    return this.engine.name;
  }

  /** What the engine has cost at this node so far. */
  get costs() {
    const { edits, editBytes, receivedBytes, contentBytes, engine, operations, totalMs } = this;
    // The whole state. Engines that are rebuilt from edits have to keep them.
    const stateBytes = engine.savedBytes?.() ?? editBytes + receivedBytes;
    // Null until a browser’s coarse clock has measured any time.
    const microsPerOperation = totalMs === 0 ? null : (totalMs * 1_000) / operations;
    return { edits, editBytes, receivedBytes, stateBytes, contentBytes, microsPerOperation };
  }

  get contentBytes(): number {
    return this.engine.contentBytes;
  }

  apply(edit: Edit): Effect {
    const { operation: bytes, removed, added } = this.timed(() => this.engine.applyWithDifference(edit));
    if (bytes !== null) {
      this.edits += 1;
      this.editBytes += this.wireBytesOf(edit, bytes);
    }
    return { engine: this.name, ...effectOf(edit, bytes, removed, added) };
  }

  receive(edit: Edit, bytes: Uint8Array): boolean {
    if (!this.timed(() => this.engine.receive(edit, bytes))) return false;
    this.receivedBytes += this.wireBytesOf(edit, bytes);
    return true;
  }

  /** Takes in edits that a log already has, for this engine and its ledger. */
  receiveAll(records: readonly EditRecord[]): void {
    this.inTransaction(() => {
      for (const record of records) {
        this.keeper.add(record);
        for (const { engine, bytes } of record.effects)
          if (engine === this.name && bytes !== null) this.receive(record.edit, bytes);
      }
    });
  }

  /** What the engine does at the end of the transaction counts as part of its operations. */
  inTransaction<Result>(receive: () => Result): Result {
    let ended = 0;
    const result = this.engine.inTransaction(() => {
      const result = receive();
      ended = this.now();
      return result;
    });
    this.totalMs += this.now() - ended;
    return result;
  }

  private timed<Result>(act: () => Result): Result {
    const began = this.now();
    const result = act();
    this.totalMs += this.now() - began;
    this.operations += 1;
    return result;
  }

  /**
   * The bytes that an edit takes on the wire. A library's operation is complete, but our own engines also need the
   * edit.
   */
  private wireBytesOf({ author, number, wall, action }: Edit, bytes: Uint8Array): number {
    const editBytes = this.engine.savedBytes ? 0 : encodedBytes([author, number, wall, action]);
    return editBytes + bytes.length;
  }
}
