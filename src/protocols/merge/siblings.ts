import type { FieldContent } from './engine.ts';
import { type EditId, hasSeenId, type FieldKind, replicaKeyIn } from './edit.ts';
import { WholeValues, type FieldVersion } from './whole-values.ts';

/**
 * Siblings, as in Dynamo and Riak: concurrent values of a field, such as a whole text, are all kept until somebody who
 * has read them writes a new one. Nothing is ever lost, but readers have to make sense of several values.
 *
 * It uses dotted version vectors (Preguiça, Baquero, Almeida, Fonte and Gonçalves, 2010): each value has the id of its
 * write, its dot, and the version vector of what its author had seen. With the vector alone, two writes that had seen
 * the same would look equal, and one would be lost.
 */
export class Siblings extends WholeValues {
  readonly name = 'siblings';

  constructor() {
    super(/* hybridClock */ null);
  }

  /**
   * Reads all siblings joined together, and also lists them one by one (`versions`), each as its letters or items.
   * Their dots form one group of conflicting writes.
   */
  override read(field: string, kind: FieldKind): FieldContent {
    const dots = this.currentVersionsOf(field).map(({ id }) => ({ edit: id, index: 0 }));
    const versions = this.currentVersionsOf(field).map(({ pieces }) => pieces.toArray());
    return { ...super.read(field, kind), conflictGroups: [dots], versions };
  }

  /** A sibling is a whole version, so a removal leaves no trace. That's why removed items can return. */
  override get tombstoneCount(): number {
    return 0;
  }

  /** A replica has seen its own earlier writes, so no two siblings are by the same one. */
  protected override canCoexist(ids: readonly EditId[]): boolean {
    return new Set(ids.map(replicaKeyIn)).size === ids.length;
  }

  protected override readsBeforeWriting(): boolean {
    return true;
  }

  /** A write replaces the siblings that its author had seen, and no others. */
  protected override survivors(siblings: readonly FieldVersion[], incoming: FieldVersion): readonly FieldVersion[] {
    const unseen = siblings.filter(({ id }) => !hasSeenId(incoming.edit.seen, id));
    return [...unseen, incoming].sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}
