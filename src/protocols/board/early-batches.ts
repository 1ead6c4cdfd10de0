import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Allowance } from '../gossip/allowance.ts';
import { isSameHead } from './batches.ts';
import type { BatchHead, PushedBatch, WireEdit } from './messages.ts';
import { encodedBytes } from '../../node/wire/frame.ts';

/**
 * A hold-back queue for causal delivery of the shared board's edits, which travel in signed batches. A batch is early
 * if it arrives before an edit that it depends on.
 */

/**
 * How long an early batch is held. The edit that it waits for is usually a few milliseconds behind, or a few hops in a
 * large room, where not all nodes are neighbours.
 */
export const MAX_HOLD_MS: Milliseconds = 300;

/** How much is held for one neighbour. A class of thirty types less than this in `MAX_HOLD_MS`. */
const MAX_HELD_PER_NEIGHBOUR = { batches: 64, bytes: 64 * 1024 };

/** How many batches are held for all neighbours together. Each batch takes one of the node's timers. */
const MAX_HELD_BATCHES = 256;

/** The milliseconds that one neighbour's held batches may take: a twentieth of the tab's time. */
const RELEASE_TIME_MS = { burst: 50, perSecond: 50 };

/** A batch that a neighbour has sent, and that isn't in the log yet. */
export interface DecodedBatch {
  readonly from: NodeId;
  readonly batch: PushedBatch;
  readonly edits: readonly WireEdit[];
}

/**
 * Each author's batches spread along a spanning tree of their own, so they can overtake another author's. Any batch
 * may be dropped: its sender still has it, and `onDropped` lets the board sync with that node.
 *
 * A tab charges each neighbour for the time that its messages take. So a batch's signature is checked before it's held,
 * and it's released in a step of its own: the neighbour whose edit it has waited for mustn't pay for either. That
 * step's time is charged here. If a neighbour has used up its share, its batches are dropped instead of held, and a
 * sync brings them in a message that the tab charges it for.
 */
export class EarlyBatches {
  readonly #host: Pick<Host<never>, 'after' | 'monotonic'>;
  readonly #releaseTime: Allowance;
  readonly #onDropped: (from: NodeId) => void;
  /** In order of arrival, each with the function that cancels its timer. */
  readonly #held = new Map<DecodedBatch, Cancel>();

  constructor(host: Pick<Host<never>, 'after' | 'monotonic'>, onDropped: (from: NodeId) => void) {
    this.#host = host;
    this.#releaseTime = new Allowance(host, RELEASE_TIME_MS);
    this.#onDropped = onDropped;
  }

  /** Whether a held batch has this very head, whose signature therefore needs no second check. */
  hasVerified(head: BatchHead): boolean {
    return [...this.#held.keys()].some(({ batch }) => isSameHead(batch, head));
  }

  get isEmpty(): boolean {
    return this.#held.size === 0;
  }

  /** @param earlyBatch must have its author's signature */
  hold(earlyBatch: DecodedBatch): void {
    const sameSenderBatches = [...this.#held.keys(), earlyBatch].filter(({ from }) => from === earlyBatch.from);
    const bytes = sameSenderBatches.reduce((sum, { batch }) => sum + encodedBytes(batch), 0);
    const isFull =
      this.#held.size === MAX_HELD_BATCHES ||
      sameSenderBatches.length > MAX_HELD_PER_NEIGHBOUR.batches ||
      bytes > MAX_HELD_PER_NEIGHBOUR.bytes;
    if (isFull || !this.#releaseTime.hasTokens(earlyBatch.from)) return this.#onDropped(earlyBatch.from);
    const drop = () => {
      this.#held.delete(earlyBatch);
      this.#onDropped(earlyBatch.from);
    };
    this.#held.set(earlyBatch, this.#host.after(MAX_HOLD_MS, drop));
  }

  /**
   * Offers each held batch to `tryAccept`, and removes the accepted ones. It repeats until a pass accepts none, because
   * one batch may be what another has waited for.
   */
  release(tryAccept: (earlyBatch: DecodedBatch) => boolean): void {
    for (let sizeBefore = Infinity; this.#held.size < sizeBefore;) {
      sizeBefore = this.#held.size;
      for (const [earlyBatch, cancel] of this.#held) {
        if (!tryAccept(earlyBatch)) continue;
        cancel();
        this.#held.delete(earlyBatch);
      }
    }
  }

  /**
   * Runs a step that releases batches, and charges their senders for its time. Engines apply the batches together, so
   * the time is shared out by size.
   */
  chargeFor(step: () => void): void {
    const heldBefore = [...this.#held.keys()];
    const startedAt = this.#host.monotonic();
    step();
    const tookMs = this.#host.monotonic() - startedAt;
    const released = heldBefore.filter((earlyBatch) => !this.#held.has(earlyBatch));
    const bytes = released.reduce((sum, { batch }) => sum + encodedBytes(batch), 0);
    for (const { from, batch } of released) this.#releaseTime.charge(from, (tookMs * encodedBytes(batch)) / bytes);
  }

  neighbourDown(id: NodeId): void {
    this.#releaseTime.forget(id);
  }

  clear(): void {
    this.release(() => true);
  }
}
