import { HybridClock, type HybridTime } from '../../node/clocks/hybrid.ts';
import type { EngineContext } from './engine.ts';
import { fieldIdOf, fieldKindOf, type BoardAction, type Edit, type EditId, type FieldKind } from './edit.ts';
import { compareTimestamps, LwwRegister, type Timestamp } from './lww-register.ts';
import { WholeValues, type FieldVersion } from './whole-values.ts';

/**
 * Last write wins, as a merge engine: each field of the shared board, such as a text or a counter, is one whole value in
 * a register (`lww-register.ts`). `lww` stamps writes with the author's wall clock, `lww-hybrid` with a hybrid logical
 * clock.
 */
export class LastWriteWins extends WholeValues {
  readonly name: 'lww' | 'lww-hybrid';
  readonly #registersByField = new Map<string, LwwRegister<FieldVersion>>();

  constructor(name: 'lww' | 'lww-hybrid', context: EngineContext) {
    // Without a hybrid clock, the edits' wall clock times decide.
    super(name === 'lww' ? null : hybridClockOf(context));
    this.name = name;
  }

  /** Only removals from sets leave tombstones. Everything else is simply overwritten. */
  override get tombstoneCount(): number {
    return [...this.currentVersions.values()].flat().filter(({ edit }) => edit.action.do === 'remove').length;
  }

  protected override canCoexist(ids: readonly EditId[]): boolean {
    return ids.length <= 1;
  }

  /** Plain values, and the items of a set, are written without reading what was there. */
  protected override readsBeforeWriting(kind: FieldKind): boolean {
    return kind !== 'value' && kind !== 'set';
  }

  protected override survivors(versions: readonly FieldVersion[], incoming: FieldVersion): readonly FieldVersion[] {
    const { edit, hybridTime } = incoming;
    if (fieldKindOf(edit.action) === 'set') return this.#survivorsInSet(versions, incoming);
    const register = this.#registersByField.get(fieldIdOf(edit.action)) ?? new LwwRegister();
    this.#registersByField.set(fieldIdOf(edit.action), register);
    register.write(incoming, timestampOf(edit, hybridTime));
    return [register.read()!];
  }

  /**
   * In a set, each item is separate, as in Cassandra. An item's latest removal stays as a tombstone, and keeps out older
   * additions that arrive late. All additions after it stay: they have the same effect, so none should count as lost.
   */
  #survivorsInSet(versions: readonly FieldVersion[], incoming: FieldVersion): readonly FieldVersion[] {
    const sorted = [...versions, incoming].sort((a, b) =>
      compareTimestamps(timestampOf(a.edit, a.hybridTime), timestampOf(b.edit, b.hybridTime)),
    );
    const { action } = incoming.edit;
    const itemVersions = sorted.filter(({ edit }) => itemOf(edit.action) === itemOf(action));
    const tombstoneIndex = itemVersions.findLastIndex(({ edit }) => edit.action.do === 'remove');
    const older = new Set(itemVersions.slice(0, Math.max(0, tombstoneIndex)));
    return sorted.filter((version) => !older.has(version));
  }
}

/** A hybrid logical clock. In a replay, it gives the time that was recorded with the edit, if there is one. */
function hybridClockOf({ wallClock, hybridTime }: EngineContext): Pick<HybridClock, 'tick' | 'receive'> {
  const clock = new HybridClock(wallClock);
  return { tick: () => hybridTime?.() ?? clock.tick(), receive: (sentAt) => clock.receive(sentAt) };
}

function itemOf(action: BoardAction): string | null {
  return 'item' in action ? action.item : null;
}

/** Without a hybrid time, the author's wall clock decides. */
export function timestampOf({ author, number, wallClockMs }: Edit, hybridTime: HybridTime | null = null): Timestamp {
  return { timeMs: hybridTime?.physical ?? wallClockMs, logical: hybridTime?.logical ?? 0, ...author, number };
}

/** Positive if `a` wins by the wall clocks. */
export const compareByWallClock = (a: Edit, b: Edit): number => compareTimestamps(timestampOf(a), timestampOf(b));
