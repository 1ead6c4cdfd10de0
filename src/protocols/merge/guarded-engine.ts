import {
  emptyBoard,
  MergeEngine,
  EMPTY_CONTENT,
  type Atom,
  type BoardField,
  type BoardValue,
  type FieldContent,
  type EditOutcome,
  type EngineName,
  type EngineOperation,
} from './engine.ts';
import type { Edit, FieldKind } from './edit.ts';

/** Reasons are cut to this length, because a library's error can quote a whole document. */
const MAX_REASON_LENGTH = 120;

/**
 * Wraps a merge engine (one replica of the shared board, with one way of merging), and keeps its exceptions away from
 * the other engines and from the page. `MergeEngine` explains the methods. An engine that has thrown may be halfway
 * through an edit, so it's stopped: from then on it does nothing, and its board is empty.
 */
export class GuardedEngine extends MergeEngine {
  readonly name: EngineName;
  readonly inner: MergeEngine;
  #failureReason: string | null = null;

  constructor(inner: MergeEngine) {
    super();
    this.name = inner.name;
    this.inner = inner;
    if (inner.savedBytes) this.savedBytes = () => this.#guarded(() => inner.savedBytes?.()) ?? 0;
  }

  /** Why the engine was stopped, or null while it works. */
  get failure(): string | null {
    return this.#failureReason;
  }

  stop(reason: string): void {
    this.#failureReason ??= reason.slice(0, MAX_REASON_LENGTH);
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    return this.#guarded(() => this.inner.applyWithDifference(edit)) ?? { operation: null, removed: [], added: [] };
  }

  override fields(): readonly BoardField[] {
    return this.#guarded(() => this.inner.fields()) ?? [];
  }

  override value(): BoardValue {
    return this.#guarded(() => this.inner.value()) ?? emptyBoard();
  }

  override read(field: string, kind: FieldKind): FieldContent {
    // An engine may list the field's `atoms` in a lazy getter. Copying the result runs that getter inside the guard.
    return this.#guarded(() => ({ ...this.inner.read(field, kind) })) ?? EMPTY_CONTENT;
  }

  override atomsWithTombstones(field: string): readonly Atom[] {
    return this.#guarded(() => this.inner.atomsWithTombstones(field)) ?? [];
  }

  override textLength(field: string): number {
    return this.#guarded(() => this.inner.textLength(field)) ?? 0;
  }

  override get contentBytes(): number {
    return this.#guarded(() => this.inner.contentBytes) ?? 0;
  }

  override showsMoreThan(bytes: number): boolean {
    return this.#guarded(() => this.inner.showsMoreThan(bytes)) ?? false;
  }

  override get tombstoneCount(): number | null {
    return this.#guarded(() => this.inner.tombstoneCount) ?? null;
  }

  /**
   * `receive` runs exactly once, even if the engine is stopped or throws. An error of `receive` itself isn't the
   * engine's fault, so it's rethrown and doesn't stop the engine.
   */
  override inTransaction<Result>(receive: () => Result): Result {
    // Once `receive` has run, `finish` only returns its result or throws its error. Until then, it's `receive` itself.
    let finish = receive;
    this.#guarded(() =>
      this.inner.inTransaction(() => {
        try {
          const result = receive();
          finish = () => result;
        } catch (error) {
          finish = () => {
            throw error;
          };
        }
      }),
    );
    return finish();
  }

  override dispose(): void {
    try {
      this.inner.dispose();
    } catch {
      // A library that has failed may be unable to free its document. That only wastes some memory.
    }
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    return this.#guarded(() => this.inner.apply(edit)) ?? null;
  }

  /** A stopped engine can't tell whether an operation is invalid, so it reports every operation as valid. */
  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    return this.#guarded(() => this.inner.receive(edit, operation)) ?? true;
  }

  /** Undefined if the engine is stopped, or throws now. */
  #guarded<Result>(use: () => Result): Result | undefined {
    if (this.#failureReason !== null) return undefined;
    try {
      return use();
    } catch (error) {
      this.stop(error instanceof Error ? error.message : String(error));
      return undefined;
    }
  }
}
