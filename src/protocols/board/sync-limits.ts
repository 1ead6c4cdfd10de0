import type { Host } from '../../node/runtime/host.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { Allowance, PROMPTS_PER_SYNC } from '../gossip/allowance.ts';
import { MAX_BATCH_ITEMS, splitIntoMessages } from '../gossip/messages.ts';
import { RepairBudget } from '../gossip/repair-budget.ts';
import type { BoardMessageOf, EditBatch } from './messages.ts';

/** The most messages in one reply: half a second at 8 Mbit/s. A node that lacks more asks again. */
const MAX_REPAIR_MESSAGES = 8;

/** About the size of a digest, once a whole class has written. */
const DIGEST_BYTES = 2 * 1024;

/** Limits what one neighbour can make a board send by syncing. The board's own periodic syncs are never limited. */
export class SyncLimits {
  private readonly repairs: RepairBudget<EditBatch>;
  private readonly prompts: Allowance;

  constructor(host: Pick<Host<never>, 'monotonic'>) {
    this.repairs = new RepairBudget<EditBatch>(host, encodedBytes);
    this.prompts = new Allowance(host);
  }

  /** The reply to a neighbour whose digest lacks these batches. */
  repairsFor(neighbour: NodeId, missing: readonly EditBatch[]): BoardMessageOf<'repair'>[] {
    // A node only loses batches in a crash, which closes its links. So this digest is out of date, or a lie.
    if (missing.some((batch) => this.repairs.hasConfirmed(neighbour, batch))) return [];
    const candidates = splitIntoMessages(missing.slice(0, MAX_REPAIR_MESSAGES * MAX_BATCH_ITEMS), encodedBytes);
    const granted = this.repairs.grant(neighbour, candidates.slice(0, MAX_REPAIR_MESSAGES).flat());
    return splitIntoMessages(granted, encodedBytes).map((batches, i, parts) => ({
      type: 'repair',
      batches,
      hasMore: i === parts.length - 1 && granted.length < missing.length,
    }));
  }

  /** Whether this neighbour may prompt one more digest, or something of that size. If so, it's counted. */
  takePrompt(neighbour: NodeId, bytes = DIGEST_BYTES): boolean {
    return this.prompts.take(neighbour, Math.max(1, bytes / DIGEST_BYTES));
  }

  noteOwnSync(partner: NodeId): void {
    this.prompts.charge(partner, -PROMPTS_PER_SYNC);
  }

  /** New batches pay for the digests that fetch them, so a large board arrives without a pause. */
  noteRepaired(neighbour: NodeId, batches: readonly EditBatch[]): void {
    this.prompts.charge(neighbour, -encodedBytes(batches) / DIGEST_BYTES);
  }

  forget(neighbour: NodeId): void {
    this.repairs.forget(neighbour);
    this.prompts.forget(neighbour);
  }
}
