import { compareHybrid, HybridClock } from '../../node/clocks/hybrid.ts';
import type { EngineContext } from './engine.ts';
import { fieldKindOf, type BoardAction, type EditId, type FieldKind } from './edit.ts';
import { WholeValues, type FieldVersion } from './whole-values.ts';

/**
 * Last write wins: each field of the shared board, such as a text or a counter, is one whole value, and keeps the write
 * with the highest timestamp. That's simple, and all replicas agree in the end. The other writes vanish silently, and
 * they aren't always the earlier ones. `lww` stamps writes with the author's wall clock, `lww-hybrid` with a hybrid
 * logical clock.
 */
export class LastWriteWins extends WholeValues {
  readonly name: 'lww' | 'lww-hybrid';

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

  /**
   * Keeps the latest version of a field, except in a set. There each item is separate, as in Cassandra. An item's
   * latest removal stays as a tombstone, and keeps out older additions that arrive late. All additions after it stay:
   * they have the same effect, so none of them should count as lost.
   */
  protected override survivors(versions: readonly FieldVersion[], incoming: FieldVersion): readonly FieldVersion[] {
    const sorted = [...versions, incoming].sort(compareTimestamps);
    const { action } = incoming.edit;
    if (fieldKindOf(action) !== 'set') return sorted.slice(-1);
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

/** Positive if `a` wins. Node id, incarnation and edit number break ties, so the order of arrival never matters. */
export function compareTimestamps(
  a: Pick<FieldVersion, 'hybridTime' | 'edit'>,
  b: Pick<FieldVersion, 'hybridTime' | 'edit'>,
): number {
  const [editA, editB] = [a.edit, b.edit];
  const byTime = compareHybrid(
    a.hybridTime ?? { physical: editA.wallClockMs, logical: 0 },
    b.hybridTime ?? { physical: editB.wallClockMs, logical: 0 },
  );
  if (byTime !== 0) return byTime;
  if (editA.author.node !== editB.author.node) return editA.author.node < editB.author.node ? -1 : 1;
  return editA.author.incarnation - editB.author.incarnation || editA.number - editB.number;
}
