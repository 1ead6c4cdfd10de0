import type { NodeId } from '../../node/vocabulary.ts';
import { type Edit, fieldIdOf } from '../merge/edit.ts';
import { parseReplicaKey, replicaKeyOf, type ReplicaKey, type VersionVector } from '../../node/replica.ts';
import { OBSERVED_NODE_LIMITS } from './annotations.ts';
import { chainEndsOf, copyOf, isSameBytes } from './batches.ts';
import { MAX_BOARD_BYTES } from './log.ts';
import { decodeEditsOf, type EditBatch, type LogPart, type ObserverSync } from './messages.ts';
import { type IsSigned, SignedLog } from './signed-log.ts';

/** What one node has written, in the terms of `OBSERVED_NODE_LIMITS`. */
interface Usage {
  edits: number;
  letters: number;
  bytes: number;
  readonly fields: Set<string>;
}

/** For what has been verified before: by this log, or by the page that made a recording. */
export const ALREADY_VERIFIED: IsSigned = () => true;

/**
 * An observer's copy of one edition of the shared board: the log that every node keeps, without engines or a disk.
 *
 * A signature shows who made an edit, but not that the class has it: an author may sign something for the observer
 * alone. So an edit is only _witnessed_ once a node other than its author has shown that it has the very same one.
 */
export class WatchedLog {
  signed = new SignedLog();
  /**
   * The edits that pages replay, in causal order: all of each node's, up to `OBSERVED_NODE_LIMITS`. The array only
   * grows. When edits are dropped, a new one takes its place.
   */
  shownEdits: Edit[] = [];
  /** How many entries its edits' version vectors have. They take most of the log's memory. */
  vectorEntryCount = 0;
  readonly #shownCounts = new Map<ReplicaKey, number>();
  readonly #witnessedCounts = new Map<ReplicaKey, number>();
  readonly #usageByNode = new Map<NodeId, Usage>();
  #bytes = 0;

  shownCountOf(author: ReplicaKey): number {
    return this.#shownCounts.get(author) ?? 0;
  }

  get witnessed(): VersionVector {
    return this.#witnessedCounts;
  }

  /** All that the log has. Given to `add`, it makes the same log again. */
  get content(): LogPart {
    return { heads: [...this.signed.forks.values()].flat(), batches: [...this.signed.batches.all] };
  }

  /**
   * Whether the log would take more of this author's edits from this sender. Beyond its limits, a node's edits must come
   * from another, so that it can't fill the log with edits that the class lacks.
   */
  wants(author: NodeId, sender: NodeId | null): boolean {
    return this.#bytes < MAX_BOARD_BYTES && (author !== sender || this.#isWithinLimits(author));
  }

  /**
   * Returns what was new, and whether everything was readable and signed. Nothing after an invalid item is read. The
   * batches come in causal order, so none is kept for later, and all the work is done while its sender pays for it.
   *
   * @param sender null for a recording
   */
  add({ heads, batches }: LogPart, sender: NodeId | null, isSigned: IsSigned): { news: LogPart; isValid: boolean } {
    const { newForks, forged } = this.signed.noteForks(heads, isSigned);
    // An honest node may have brought the proof, so the slow part is left to `dropForked`.
    if (newForks.length > 0) this.shownEdits = this.shownEdits.filter(({ author }) => !this.signed.hasForked(author));
    const news: LogPart = { heads: newForks.flat(), batches: [] };
    if (forged !== null) return { news, isValid: false };
    for (const received of batches) {
      if (!this.signed.isNew(received) || !this.wants(received.node, sender)) continue;
      const batch = copyOf(received);
      const refusal = this.#append(batch, isSigned);
      if (refusal === 'unreadable' || refusal === 'forged') return { news, isValid: false };
      if (refusal === null) news.batches.push(batch);
    }
    return { news, isValid: true };
  }

  /** A node witnesses others' batches by sending them, or by a digest that has their hashes. */
  noteWitness(witness: NodeId, { chains, batches }: ObserverSync): void {
    for (const chainEnd of [...chainEndsOf({ chains }), ...batches.map((batch) => ({ ...batch, count: batch.last }))]) {
      const key = replicaKeyOf(chainEnd);
      if (chainEnd.node === witness || chainEnd.count <= (this.#witnessedCounts.get(key) ?? 0)) continue;
      const ownCopy = this.signed.batches.find(chainEnd, chainEnd.count);
      if (ownCopy && isSameBytes(ownCopy.hash, chainEnd.hash)) this.#witnessedCounts.set(key, ownCopy.last);
    }
  }

  /** Makes `signed` the very log of a node, which has none of the edits of authors that have forked. */
  dropForked(): void {
    const { forks, edits, batches } = this.signed;
    if ([...forks.keys()].some((key) => edits.seen.has(key))) this.#rebuildFrom(batches.all);
  }

  /** Drops the edits that only this author has shown, and that nobody has built on. */
  dropUnwitnessed(author: NodeId): void {
    const {
      edits,
      batches: { all },
    } = this.signed;
    const ofOthers = [...edits.seen].filter(([key]) => parseReplicaKey(key).node !== author);
    const needed = edits.causalPastOf([...this.witnessed, ...ofOthers]);
    const kept = all.filter((batch) => batch.first <= (needed.get(replicaKeyOf(batch)) ?? 0));
    if (kept.length < all.length) this.#rebuildFrom(kept);
  }

  #append(batch: EditBatch, isSigned: IsSigned) {
    const edits = decodeEditsOf(batch);
    if (edits === null) return 'unreadable';
    const refusal = this.signed.append(batch, edits, isSigned);
    if (refusal !== null) return refusal;
    for (const [index, { edit }] of this.signed.edits.records.slice(-edits.length).entries())
      this.#account(edit, batch.edits[index]!.length);
    return null;
  }

  #account(edit: Edit, bytes: number): void {
    const { author, action, seen } = edit;
    const usage = this.#usageByNode.get(author.node) ?? { edits: 0, letters: 0, bytes: 0, fields: new Set<string>() };
    this.#usageByNode.set(author.node, usage);
    usage.edits += 1;
    usage.letters += action.do === 'type' ? action.text.length : 0;
    usage.bytes += bytes;
    this.#bytes += bytes;
    this.vectorEntryCount += seen.size;
    if (usage.fields.size < OBSERVED_NODE_LIMITS.fields) usage.fields.add(fieldIdOf(action));
    if (!usage.fields.has(fieldIdOf(action)) || !this.#isWithinLimits(author.node)) return;
    this.shownEdits.push(edit);
    this.#shownCounts.set(replicaKeyOf(author), this.shownCountOf(replicaKeyOf(author)) + 1);
  }

  #isWithinLimits(node: NodeId): boolean {
    const usage = this.#usageByNode.get(node);
    return (['edits', 'letters', 'bytes'] as const).every((what) => (usage?.[what] ?? 0) <= OBSERVED_NODE_LIMITS[what]);
  }

  /** The new log refuses the batches of authors that have forked. */
  #rebuildFrom(batches: readonly EditBatch[]): void {
    this.signed = new SignedLog(this.signed.forks);
    this.shownEdits = [];
    this.#shownCounts.clear();
    this.#usageByNode.clear();
    this.#bytes = 0;
    this.vectorEntryCount = 0;
    for (const batch of batches) this.#append(batch, ALREADY_VERIFIED);
  }
}
