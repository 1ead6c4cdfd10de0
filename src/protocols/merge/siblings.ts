import type { Content } from './engine.ts';
import { knowsId, type FieldKind } from './edit.ts';
import { WholeValues, type Version } from './whole-values.ts';

/**
 * Siblings, as in Dynamo and Riak: concurrent values are all kept until somebody who has read them
 * writes a new one. Nothing is ever lost, but readers have to make sense of it. README.md has
 * SIBLING-1 to SIBLING-6.
 *
 * Each value has the id of its write, its dot, and the version vector of what that had seen
 * (Preguiça, Baquero, Almeida, Fonte and Gonçalves, 2010). With the vector alone, two writes that
 * had seen the same would look equal, and one would be lost.
 */
export class Siblings extends WholeValues {
  readonly name = 'siblings';

  constructor() {
    super(null);
  }

  override read(field: string, kind: FieldKind): Content {
    const siblings = this.keptOf(field).map(({ id }) => ({ edit: id, index: 0 }));
    const versions = this.keptOf(field).map(({ pieces }) => pieces.toArray());
    return { ...super.read(field, kind), rivals: [siblings], versions };
  }

  /** A sibling is a whole version, so a removal leaves no trace. That's why removed items can return. */
  override get tombstones(): number {
    return 0;
  }

  protected override reads(): boolean {
    return true;
  }

  /** A write replaces the siblings that its author had seen, and no others. */
  protected override keep(siblings: readonly Version[], fresh: Version): readonly Version[] {
    const unseen = siblings.filter(({ id }) => !knowsId(fresh.edit.seen, id));
    return [...unseen, fresh].sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}
