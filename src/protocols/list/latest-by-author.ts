import { type Replica, type ReplicaKey, replicaKeyOf, type VersionVector } from '../../node/replica.ts';
import { firstIndexWhere } from '../../node/trace/by-time.ts';
import type { Edit } from '../merge/edit.ts';

/** Keeps a value for some of each author's edits, and says which were the latest at any version of the list. */
export class LatestByAuthor<Value> {
  readonly #entries = new Map<ReplicaKey, { readonly number: number; readonly value: Value }[]>();

  /** An author's edits must come in their order. */
  add({ author, number }: Edit, value: Value): void {
    const key = replicaKeyOf(author);
    if (!this.#entries.has(key)) this.#entries.set(key, []);
    this.#entries.get(key)!.push({ number, value });
  }

  of(author: Replica): Value | undefined {
    return this.#entries.get(replicaKeyOf(author))?.at(-1)?.value;
  }

  /** One value for each author who has any among these edits. */
  at(seen: VersionVector): Value[] {
    const values: Value[] = [];
    for (const [key, count] of seen) {
      const entries = this.#entries.get(key) ?? [];
      const latest = entries[firstIndexWhere(entries.length, (index) => entries[index]!.number > count) - 1];
      if (latest) values.push(latest.value);
    }
    return values;
  }
}
