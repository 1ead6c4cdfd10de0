import { parseReplicaKey, replicaKeyOf, type ReplicaKey, type VersionVector } from '../../node/replica.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { chainEndsOf, Forks } from '../gossip/forks.ts';
import { hasSeen, isDeliverable } from '../gossip/gossip.ts';
import type { WireBatch } from '../gossip/messages.ts';
import { decodeBatch, HashChains, isSameBytes, type IsSigned } from '../gossip/signatures.ts';
import { type Edit, fieldIdOf } from '../merge/edit.ts';
import { OBSERVED_NODE_LIMITS } from './annotations.ts';
import { MAX_BOARD_BYTES } from './capacity.ts';
import { EditLog } from './log.ts';
import { decodeEdit, type LogPart, type ObserverSync } from './messages.ts';

/** What one node has written, in the terms of `OBSERVED_NODE_LIMITS`. */
interface Usage {
  edits: number;
  letters: number;
  bytes: number;
  readonly fields: Set<string>;
}

/** To drop edits, the log takes all others again: this many before the page gets to draw. */
const EDITS_PER_STEP = 500;

/** For what has been verified before: by this log, or by the page that made a recording. */
export const ALREADY_VERIFIED: IsSigned = () => true;

/**
 * An observer's copy of one edition of the shared board: the log that every node keeps, without engines or a disk.
 *
 * A signature shows who made an edit, but not that the class has it: an author may sign something for the observer
 * alone. So an edit is only _witnessed_ once a node other than its author has shown that it has the very same one.
 */
export class WatchedLog {
  #chains = new HashChains();
  /** In causal order. */
  #batches: WireBatch[] = [];
  /** The batches that it has yet to take again, after it has dropped some. The next comes last. */
  #backlog: WireBatch[] = [];
  forks = new Forks(this.#chains, []);
  edits = new EditLog();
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
    return { heads: this.forks.all.flat(), batches: [...this.#batches, ...this.#backlog.toReversed()] };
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
    this.catchUp();
    const { newForks, forged } = this.forks.receiveEvidence(heads, isSigned);
    // An honest node may have brought the proof, so the slow part is left to `dropForked`.
    if (newForks.length > 0) this.shownEdits = this.shownEdits.filter(({ author }) => !this.forks.hasForked(author));
    const news: LogPart = { heads: newForks.flat(), batches: [] };
    if (forged !== null) return { news, isValid: false };
    for (const received of batches) {
      if (!this.wants(received.node, sender)) continue;
      const outcome = this.#append(received, isSigned);
      if (outcome === 'invalid') return { news, isValid: false };
      if (outcome === 'appended') news.batches.push(this.#batches.at(-1)!);
    }
    return { news, isValid: true };
  }

  /** A node witnesses others' batches by sending them, or by a digest that has their hashes. */
  noteWitness(witness: NodeId, { chains, batches }: ObserverSync): void {
    for (const chainEnd of [...chainEndsOf({ chains }), ...batches.map((batch) => ({ ...batch, count: batch.last }))]) {
      const key = replicaKeyOf(chainEnd);
      if (chainEnd.node === witness || chainEnd.count <= (this.#witnessedCounts.get(key) ?? 0)) continue;
      const ownCopy = this.#chains.find(chainEnd, chainEnd.count);
      if (ownCopy && isSameBytes(ownCopy.hash, chainEnd.hash)) this.#witnessedCounts.set(key, ownCopy.last);
    }
  }

  /** Makes this the very log of a node, which has none of the edits of authors that have forked. */
  dropForked(): void {
    if (this.forks.all.some(([head]) => this.edits.seen.has(replicaKeyOf(head)))) this.#rebuildFrom(this.#batches);
  }

  /** Takes a step if a long log isn't whole again yet after it has dropped edits. Returns whether it has. */
  catchUp(): boolean {
    const wasBehind = this.#backlog.length > 0;
    for (let editCount = 0; this.#backlog.length > 0 && editCount < EDITS_PER_STEP;) {
      const batch = this.#backlog.pop()!;
      this.#append(batch, ALREADY_VERIFIED);
      editCount += batch.edits.length;
    }
    return wasBehind;
  }

  /** Drops the edits that only this author has shown, and that nobody has built on. */
  dropUnwitnessed(author: NodeId): void {
    const [edits, all] = [this.edits, this.#batches];
    const ofOthers = [...edits.seen].filter(([key]) => parseReplicaKey(key).node !== author);
    const needed = edits.causalPastOf([...this.witnessed, ...ofOthers]);
    const kept = all.filter((batch) => batch.first <= (needed.get(replicaKeyOf(batch)) ?? 0));
    if (kept.length < all.length) this.#rebuildFrom(kept);
  }

  /** It takes the same batches as a node. The signature is checked last, because that takes longest. */
  #append(received: WireBatch, isSigned: IsSigned): 'appended' | 'ignored' | 'invalid' {
    const { forks, edits } = this;
    if (forks.hasForked(received) || hasSeen(edits.seen, { author: replicaKeyOf(received), last: received.last }))
      return 'ignored';
    const batch = decodeBatch(received, decodeEdit, forks.hasForked);
    if (batch === null) return 'invalid';
    const { wire } = batch;
    const fits = edits.hasRoomFor(wire, batch.edits.length);
    if (!fits || !isDeliverable(batch, edits.seen) || !this.#chains.isNext(wire)) return 'ignored';
    if (!isSigned(wire)) return 'invalid';
    this.#chains.add(wire);
    this.#batches.push(wire);
    for (const [index, edit] of batch.edits.entries())
      this.#account(edits.append(edit).edit, wire.edits[index]!.length);
    return 'appended';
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
  #rebuildFrom(batches: readonly WireBatch[]): void {
    this.#backlog = [...this.#backlog, ...batches.toReversed()];
    this.#chains = new HashChains();
    this.#batches = [];
    this.forks = new Forks(this.#chains, this.forks.all);
    this.edits = new EditLog();
    this.shownEdits = [];
    this.#shownCounts.clear();
    this.#usageByNode.clear();
    this.#bytes = 0;
    this.vectorEntryCount = 0;
    this.catchUp();
  }
}
