import { MAX_EDITS, MAX_REPLICAS, replicaKeyOf, type Replica, type ReplicaKey } from '../../node/replica.ts';
import { BatchLog, headOf, isFork, isSameBytes, type Fork } from './batches.ts';
import { EditLog } from './log.ts';
import type { BatchHead, EditBatch, WireEdit } from './messages.ts';

/** Whether a batch's head has its author's signature. */
export type IsSigned = (head: BatchHead) => boolean;

/**
 * Why a batch wasn't taken. An `early` one depends on an edit that the log lacks. One that `diverges` doesn't continue
 * its author's chain of hashes, so the author may have forked.
 */
type BatchRefusal = 'known' | 'full' | 'early' | 'diverges' | 'forged';

/**
 * The shared board's edits as their authors signed them. Nodes and observers keep the same log, so they accept the same
 * edits, and put them in causal order in the same way.
 */
export class SignedLog {
  /** The authors that have forked, each with the two heads that prove it. */
  readonly forks: Map<ReplicaKey, Fork>;
  readonly edits = new EditLog((author) => this.hasForked(author));
  readonly batches: BatchLog;

  constructor(forks: ReadonlyMap<ReplicaKey, Fork> = new Map()) {
    this.forks = new Map(forks);
    this.batches = new BatchLog(this.forks);
  }

  hasForked(author: Replica): boolean {
    return this.forks.has(replicaKeyOf(author));
  }

  isNew(head: BatchHead): boolean {
    return !this.hasForked(head) && head.last > this.batches.editCountOf(head);
  }

  /**
   * Takes all of a batch or nothing, and returns null if it has taken it. The signature is checked last, because that
   * takes longest.
   *
   * @param edits the batch's edits, from `decodeEditsOf`
   */
  append(batch: EditBatch, edits: readonly WireEdit[], isSigned: IsSigned): BatchRefusal | null {
    if (!this.isNew(batch)) return 'known';
    const causes = edits.flatMap((edit) => edit.causes);
    const status = this.edits.classify({ ...batch, number: batch.first, causes });
    if (status === 'full' || this.edits.records.length + edits.length > MAX_EDITS) return 'full';
    if (status === 'gap') return 'early';
    if (status !== 'new' || !isSameBytes(batch.hash, this.batches.nextHash(batch, batch.edits))) return 'diverges';
    if (!isSigned(batch)) return 'forged';
    this.batches.add(batch);
    for (const edit of edits) this.edits.append(edit);
    return null;
  }

  /**
   * Notes the forks that these heads prove, up to the first false signature. The forked authors' edits stay in this
   * log, so it takes a new one to be rid of them.
   */
  noteForks(heads: readonly BatchHead[], isSigned: IsSigned): { newForks: Fork[]; forged: BatchHead | null } {
    const newForks: Fork[] = [];
    for (const head of heads) {
      if (this.hasForked(head) || this.forks.size === MAX_REPLICAS) continue;
      // If the two branches were cut into batches differently, this head may end beyond this log's branch.
      const ownCopy = this.batches.find(head, Math.min(head.last, this.batches.editCountOf(head)));
      const rival = [ownCopy ?? head, ...heads].find((candidate) => isFork(head, candidate));
      if (rival === undefined) continue;
      if (!isSigned(head) || !isSigned(rival)) return { newForks, forged: head };
      const fork = [headOf(head), headOf(rival)] as const;
      this.forks.set(replicaKeyOf(head), fork);
      newForks.push(fork);
    }
    return { newForks, forged: null };
  }
}
