import type { Rate } from '../../node/network/token-bucket.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { Allowance, PROMPTS_PER_SYNC } from '../gossip/allowance.ts';
import { MAX_BATCH_ITEMS, splitIntoMessages } from '../gossip/messages.ts';
import { HEADER_BYTES, RepairBudget } from '../gossip/repair-budget.ts';
import type { BoardMessageOf, EditBatch } from './messages.ts';

/** The most messages in one reply: half a second at 8 Mbit/s. A node that lacks more asks again. */
const MAX_REPAIR_MESSAGES = 8;

/** About the size of a digest, once a whole class has written. */
const DIGEST_BYTES = 2 * 1024;

/** Half of gossip's, because here new batches also pay for digests. */
export const PROMPTED_DIGESTS: Rate = { burst: 8, perSecond: 0.25 };

/** About the size of a batch without its edits and its signature. */
const HEAD_BYTES = 100;

/**
 * Each neighbour may have one copy of a new batch, and all of them together this many more, for those that get lost. With
 * more neighbours each needs fewer, because a node then has others to ask.
 */
const SPARE_COPIES = 3;

/** What a push to one neighbour earns each of the others. So the hub of a star has plenty for each lossy link. */
const COPIES_PER_PUSH = 1;

/** The most quota that a neighbour can have left. A new one has that much: it may lack everything, and lose half. */
const MAX_SAVED_BOARDS = 8;

/**
 * Limits what one neighbour can make a board send by syncing. The board's own periodic syncs are never limited.
 *
 * `RepairBudget` slows down repairs that don't arrive. But a liar can let each arrive at the second try, and ask all of
 * its neighbours at once. So a neighbour also has a quota, which grows with what this node receives and pushes anyway,
 * so that no neighbour can much more than double that. Digests have a small allowance, which grows with time. When
 * either of the two is used up, the other pays.
 */
export class SyncLimits {
  private readonly repairs: RepairBudget<EditBatch>;
  private readonly prompts: Allowance;
  /** However much quota is saved up, it only buys digests at this allowance's pace. */
  private readonly paidPrompts: Allowance;
  private readonly boardBytes: () => number;
  /** It only grows, and is the same for all neighbours. */
  private quotaBytes = 0;
  private readonly usedBytes = new Map<NodeId, number>();

  constructor(host: Pick<Host<never>, 'monotonic'>, boardBytes: () => number) {
    this.repairs = new RepairBudget<EditBatch>(host, bytesOf);
    this.prompts = new Allowance(host, PROMPTED_DIGESTS);
    this.paidPrompts = new Allowance(host);
    this.boardBytes = boardBytes;
  }

  neighbourUp(neighbour: NodeId): void {
    this.usedBytes.set(neighbour, this.quotaBytes - MAX_SAVED_BOARDS * this.boardBytes());
  }

  /** Call it for each batch that this node has signed or accepted. */
  noteNew(batch: EditBatch): void {
    this.quotaBytes += bytesOf(batch) * (1 + SPARE_COPIES / Math.max(1, this.usedBytes.size));
  }

  /** A push is never held back. It uses its receiver's quota, and adds to that of all other neighbours. */
  notePushed(neighbour: NodeId, batches: readonly EditBatch[]): void {
    const bytes = bytesOfAll(batches);
    const earnedBytes = COPIES_PER_PUSH * bytes;
    this.quotaBytes += earnedBytes;
    this.spend(neighbour, bytes + earnedBytes);
  }

  /** The reply to a neighbour whose digest lacks these batches. */
  repairsFor(neighbour: NodeId, missing: readonly EditBatch[]): BoardMessageOf<'repair'>[] {
    // A node only loses batches in a crash, which closes its links. So this digest is out of date, or a lie.
    if (missing.some((batch) => this.repairs.hasConfirmed(neighbour, batch))) return [];
    const candidates = splitIntoMessages(missing.slice(0, MAX_REPAIR_MESSAGES * MAX_BATCH_ITEMS), encodedBytes);
    const affordableBytes = this.quotaLeftFor(neighbour) + this.prompts.tokensOf(neighbour) * DIGEST_BYTES;
    const granted = this.repairs.grant(neighbour, candidates.slice(0, MAX_REPAIR_MESSAGES).flat(), affordableBytes);
    if (granted.length > 0) this.spend(neighbour, HEADER_BYTES + bytesOfAll(granted));
    return splitIntoMessages(granted, encodedBytes).map((batches, i, parts) => ({
      type: 'repair',
      batches,
      hasMore: i === parts.length - 1 && granted.length < missing.length,
    }));
  }

  /** Whether this neighbour may prompt one more digest, or something of that size. If so, it's counted. */
  takePrompt(neighbour: NodeId, bytes = DIGEST_BYTES): boolean {
    const costBytes = Math.max(DIGEST_BYTES, bytes);
    if (this.prompts.take(neighbour, costBytes / DIGEST_BYTES)) return true;
    const isAffordable =
      this.quotaLeftFor(neighbour) >= costBytes && this.paidPrompts.take(neighbour, costBytes / DIGEST_BYTES);
    if (isAffordable) this.spend(neighbour, costBytes);
    return isAffordable;
  }

  noteOwnSync(partner: NodeId): void {
    this.prompts.charge(partner, -PROMPTS_PER_SYNC);
  }

  /** New batches pay for the digests that fetch them, so a large board arrives without a pause. */
  noteRepaired(neighbour: NodeId, batches: readonly EditBatch[]): void {
    this.prompts.charge(neighbour, -bytesOfAll(batches) / DIGEST_BYTES);
  }

  forget(neighbour: NodeId): void {
    this.repairs.forget(neighbour);
    this.prompts.forget(neighbour);
    this.paidPrompts.forget(neighbour);
    this.usedBytes.delete(neighbour);
  }

  private quotaLeftFor(neighbour: NodeId): number {
    return Math.min(this.quotaBytes - (this.usedBytes.get(neighbour) ?? 0), MAX_SAVED_BOARDS * this.boardBytes());
  }

  private spend(neighbour: NodeId, bytes: number): void {
    const leftBytes = this.quotaLeftFor(neighbour) - bytes;
    this.usedBytes.set(neighbour, this.quotaBytes - Math.max(0, leftBytes));
    // The debt is bounded, or probes and one large batch could keep a lossy link in debt for ever.
    if (leftBytes < 0) this.prompts.take(neighbour, Math.min(PROMPTED_DIGESTS.burst, -leftBytes / DIGEST_BYTES));
  }
}

/** An estimate, because encoding a batch for each neighbour would slow down every edit. */
function bytesOf({ edits, proof }: EditBatch): number {
  return edits.reduce((sum, { length }) => sum + length, HEAD_BYTES + proof.length);
}

function bytesOfAll(batches: readonly EditBatch[]): number {
  return batches.reduce((sum, batch) => sum + bytesOf(batch), 0);
}
