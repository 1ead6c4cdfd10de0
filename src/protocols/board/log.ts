import { type HybridTime, hybridTimeOf } from '../../node/clocks/hybrid.ts';
import { merge, tick } from '../../node/clocks/vector-clock.ts';
import {
  MAX_EDITS,
  MAX_REPLICAS,
  type Replica,
  type ReplicaKey,
  replicaKeyOf,
  type VersionVector,
} from '../../node/replica.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { EditCount } from '../gossip/messages.ts';
import type { EditRecord } from '../merge/comparison/ledger.ts';
import type { Edit } from '../merge/edit.ts';
import type { WireEdit } from './messages.ts';

/** An edit, with its `effects`: what it did in each of its author's merge engines, such as last write wins. */
export interface LoggedEdit extends EditRecord {
  /** What its author's hybrid logical clock read. */
  readonly hybridTime: HybridTime;
}

/**
 * The board's edits in the causal order in which gossip has delivered them, each with its vector clock. An edit only
 * carries its direct causes, so the log works the vector out. Nodes and the teacher's page each keep one.
 */
export class EditLog {
  /** In order of arrival. */
  readonly records: LoggedEdit[] = [];
  /** How many letters were ever typed. */
  typedLetterCount = 0;
  /** By node: the latest name that its edits have carried. */
  readonly names = new Map<NodeId, string>();
  /** How many edits of each author the log holds. */
  readonly #counts = new Map<ReplicaKey, number>();
  /** Each author's edits, from its first on. */
  readonly #editsByAuthor = new Map<ReplicaKey, Edit[]>();
  /** Each author's latest edit, in order of arrival. */
  readonly #latestEdits = new Map<ReplicaKey, Edit>();

  get seen(): VersionVector {
    return this.#counts;
  }

  hasRoomFor(author: Replica, editCount: number): boolean {
    const isKnown = this.#counts.has(replicaKeyOf(author));
    return (isKnown || this.#counts.size < MAX_REPLICAS) && this.records.length + editCount <= MAX_EDITS;
  }

  /**
   * The edits that this author's next one has to name, if it has seen the whole log: the newest first. Its version
   * vector follows from them and from its previous edit, so their number doesn't grow with the class.
   *
   * Invariant: whatever isn't named has been seen by named edits of two different nodes. So the vector can still be
   * worked out if one node forks, and its edits are dropped.
   */
  causesOfNext(author: Replica): EditCount[] {
    const seenBefore = this.#latestEdits.get(replicaKeyOf(author))?.seen;
    const causes: Edit[] = [];
    for (const [key, edit] of [...this.#latestEdits].reverse()) {
      const isIn = (seen: VersionVector | undefined) => (seen?.get(key) ?? 0) >= edit.number;
      if (isIn(seenBefore)) continue;
      const witnesses = new Set(causes.flatMap((cause) => (isIn(cause.seen) ? cause.author.node : [])));
      if (witnesses.size < 2) causes.push(edit);
    }
    return causes.map(({ author, number }) => ({ ...author, count: number }));
  }

  /** Those of these edits that the log has, with all that they depend on. */
  causalPastOf(counts: Iterable<readonly [ReplicaKey, number]>): Map<ReplicaKey, number> {
    const past = new Map<ReplicaKey, number>();
    for (const [key, count] of counts) {
      const edits = this.#editsByAuthor.get(key) ?? [];
      const latest = edits[Math.min(count, edits.length) - 1];
      if (latest !== undefined && count > (past.get(key) ?? 0)) merge(past, latest.seen);
    }
    return past;
  }

  /** @param wireEdit must be its author's next one */
  append(wireEdit: WireEdit): LoggedEdit {
    const [key, edit] = [replicaKeyOf(wireEdit), this.#editOf(wireEdit)];
    this.#counts.set(key, edit.number);
    if (!this.#editsByAuthor.has(key)) this.#editsByAuthor.set(key, []);
    this.#editsByAuthor.get(key)!.push(edit);
    this.#latestEdits.delete(key);
    this.#latestEdits.set(key, edit);
    // An edit only carries its hybrid time if that differs from the wall clock's.
    const record = { edit, effects: wireEdit.effects, hybridTime: wireEdit.hybrid ?? hybridTimeOf(edit.wallClockMs) };
    this.records.push(record);
    if (wireEdit.name !== undefined) this.names.set(wireEdit.node, wireEdit.name);
    if (wireEdit.action.do === 'type') this.typedLetterCount += wireEdit.action.text.length;
    return record;
  }

  /** Every node works out the same version vector, in which no answer lacks its question. */
  #editOf({ node, incarnation, number, causes, wallClockMs, action }: WireEdit): Edit {
    const author = { node, incarnation };
    const dependencies = [{ ...author, count: number - 1 }, ...causes];
    const seen = this.causalPastOf(dependencies.map((other) => [replicaKeyOf(other), other.count] as const));
    tick(seen, replicaKeyOf(author));
    return { author, number, seen, wallClockMs, action };
  }
}
