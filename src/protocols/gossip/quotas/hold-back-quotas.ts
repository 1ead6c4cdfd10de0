import type { Host } from '../../../node/runtime/host.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Arrival } from '../gossip.ts';
import { bytesOf } from '../messages.ts';
import type { SignedBatch } from '../signatures.ts';
import { Allowance } from './allowance.ts';

/** How much is held back for one neighbour. A class of thirty types less than this in `MAX_HOLD_MS`. */
export const MAX_HELD_PER_NEIGHBOUR = { batches: 64, bytes: 64 * 1024 };

/** How many batches are held back for all neighbours together. Each takes one of the node's timers. */
export const MAX_HELD_BATCHES = 256;

/** The milliseconds that one neighbour's held batches may take: a twentieth of the tab's time. */
const RELEASE_TIME_MS = { burst: 50, perSecond: 50 };

type Held = Arrival<SignedBatch>;

const bytesOfAll = (all: readonly Held[]) => all.reduce((sum, { batch }) => sum + bytesOf(batch.wire), 0);

/**
 * Limits the memory and the time that a neighbour can take with batches that have to be held back.
 *
 * A tab charges each neighbour for the time that its messages take. Held batches are released in a step of their own, so
 * that the neighbour whose edit they've waited for doesn't pay for them. That step's time is charged here. A batch that
 * may not be held isn't lost: its sender still has it, and a repair brings it in a message that the tab charges for.
 */
export class HoldBackQuotas {
  readonly #host: Pick<Host<never>, 'monotonic'>;
  readonly #heldBack: ReadonlyMap<Held, unknown>;
  readonly #releaseTime: Allowance;

  constructor(host: Pick<Host<never>, 'monotonic'>, heldBack: ReadonlyMap<Held, unknown>) {
    this.#host = host;
    this.#heldBack = heldBack;
    this.#releaseTime = new Allowance(host, RELEASE_TIME_MS);
  }

  mayHold(arrival: Held): boolean {
    const ofSender = [...this.#heldBack.keys(), arrival].filter(({ from }) => from === arrival.from);
    return (
      this.#heldBack.size < MAX_HELD_BATCHES &&
      ofSender.length <= MAX_HELD_PER_NEIGHBOUR.batches &&
      bytesOfAll(ofSender) <= MAX_HELD_PER_NEIGHBOUR.bytes &&
      this.#releaseTime.hasTokens(arrival.from)
    );
  }

  /** Runs a step that may release batches, and shares its time out among their senders, by size. */
  chargeFor(step: () => void): void {
    const heldBefore = [...this.#heldBack.keys()];
    const startedAt = this.#host.monotonic();
    step();
    const tookMs = this.#host.monotonic() - startedAt;
    const released = heldBefore.filter((held) => !this.#heldBack.has(held));
    const totalBytes = bytesOfAll(released);
    for (const { from, batch } of released) this.#releaseTime.charge(from, (tookMs * bytesOf(batch.wire)) / totalBytes);
  }

  forget(neighbour: NodeId): void {
    this.#releaseTime.forget(neighbour);
  }
}
