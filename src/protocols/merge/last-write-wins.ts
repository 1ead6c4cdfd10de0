import { compareHybrid, HybridClock } from '../../node/clocks/hybrid.ts';
import type { EngineWorld } from './engine.ts';
import { kindOf, type BoardAction, type FieldKind } from './edit.ts';
import { WholeValues, type Version } from './whole-values.ts';

/**
 * Last write wins: each field keeps the write with the highest timestamp. That's simple, and all replicas agree in the
 * end. The other writes vanish silently, and they aren't always the earlier ones. `lww` uses the author's wall clock,
 * `lww-hybrid` a hybrid clock. README.md has LWW-1 to LWW-7.
 */
export class LastWriteWins extends WholeValues {
  readonly name: 'lww' | 'lww-hybrid';

  constructor(name: 'lww' | 'lww-hybrid', world: EngineWorld) {
    super(name === 'lww' ? null : hybridClockOf(world));
    this.name = name;
  }

  /** The removals from sets. Everything else is simply overwritten. */
  override get tombstones(): number {
    return [...this.kept.values()].flat().filter(({ edit }) => edit.action.do === 'remove').length;
  }

  /** Values and items of a set are written without reading what was there. */
  protected override reads(kind: FieldKind): boolean {
    return kind !== 'value' && kind !== 'set';
  }

  /**
   * Each item of a set is separate, as in Cassandra. A removal stays as a tombstone: it keeps out
   * additions with an older timestamp that arrive late. All newer additions stay, because they
   * wanted the same, so none of them counts as lost.
   */
  protected override keep(versions: readonly Version[], fresh: Version): readonly Version[] {
    const sorted = [...versions, fresh].sort(compareStamps);
    const { action } = fresh.edit;
    if (kindOf(action) !== 'set') return sorted.slice(-1);
    const ofItem = sorted.filter(({ edit }) => itemOf(edit.action) === itemOf(action));
    const tombstone = ofItem.findLastIndex(({ edit }) => edit.action.do === 'remove');
    const older = new Set(ofItem.slice(0, Math.max(0, tombstone)));
    return sorted.filter((version) => !older.has(version));
  }
}

function hybridClockOf({ wallClock, hybridTime }: EngineWorld): Pick<HybridClock, 'tick' | 'receive'> {
  const clock = new HybridClock(wallClock);
  return { tick: () => hybridTime?.() ?? clock.tick(), receive: (sentAt) => clock.receive(sentAt) };
}

function itemOf(action: BoardAction): string | null {
  return 'item' in action ? action.item : null;
}

/**
 * Positive if `a` wins. For equal times, the higher node id, incarnation and number win, so the
 * order of arrival never matters.
 */
export function compareStamps(a: Pick<Version, 'at' | 'edit'>, b: Pick<Version, 'at' | 'edit'>): number {
  const [one, other] = [a.edit, b.edit];
  const byTime = compareHybrid(
    a.at ?? { physical: one.wall, logical: 0 },
    b.at ?? { physical: other.wall, logical: 0 },
  );
  if (byTime !== 0) return byTime;
  if (one.author.node !== other.author.node) return one.author.node < other.author.node ? -1 : 1;
  return one.author.incarnation - other.author.incarnation || one.number - other.number;
}
