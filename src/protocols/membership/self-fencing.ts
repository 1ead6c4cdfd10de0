import * as v from 'valibot';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { MemberClaim } from './messages.ts';

/** A neighbour's opinion counts for this long. A neighbour repeats an accusation at least every two seconds. */
const OPINION_TTL_MS: Milliseconds = 3_000;

/**
 * How long a majority must call this node dead before it fences itself. A refutation takes a round trip, if anybody
 * hears it at all.
 */
const REFUTATION_MS: Milliseconds = 2_000;

const CHECK_EVERY_MS: Milliseconds = 250;

/** Whether a neighbour's latest message called this node dead. */
interface Opinion {
  readonly saysDead: boolean;
  readonly receivedAt: Milliseconds;
}

/**
 * Tells a node that most others have declared it dead, so that it stops leading and writing. Such a node may notice
 * nothing wrong, because it still hears the others while its own messages are lost. But their failure detectors keep
 * telling it that it's dead.
 */
export class SelfFencing implements Protocol<never> {
  readonly #host: Host<never>;
  readonly #opinions = new Map<NodeId, Opinion>();
  readonly #listeners = new Set<(isDead: boolean) => void>();
  /** Since when a majority has called this node dead; null while none does. */
  #accusedSince: Milliseconds | null = null;
  isDeclaredDead = false;

  constructor(host: Host<never>) {
    this.#host = host;
  }

  start(): void {
    this.#checkRegularly();
  }

  receive(): void {}

  /** Restarts the wait of `REFUTATION_MS`, because this node couldn't refute anything while it was paused. */
  resumed(): void {
    this.#accusedSince = null;
  }

  /** Takes the claims of a neighbour's latest message: which nodes it believes to be alive, suspect or dead. */
  receiveClaims(from: NodeId, claims: readonly MemberClaim[]): void {
    const { self, incarnation } = this.#host;
    const claim = claims.find(({ id }) => id === self);
    const saysDead = claim?.state === 'dead' && claim.incarnation === incarnation;
    this.#opinions.set(from, { saysDead, receivedAt: this.#host.monotonic() });
  }

  onChange(listener: (isDead: boolean) => void): void {
    this.#listeners.add(listener);
  }

  #checkRegularly(): void {
    this.#host.after(CHECK_EVERY_MS, () => {
      this.#check();
      this.#checkRegularly();
    });
  }

  #check(): void {
    const now = this.#host.monotonic();
    for (const [id, { receivedAt }] of this.#opinions) if (now - receivedAt > OPINION_TTL_MS) this.#opinions.delete(id);
    if (this.#opinions.size === 0) return;
    const accuserCount = [...this.#opinions.values()].filter(({ saysDead }) => saysDead).length;
    const isAccused = 2 * accuserCount > this.#opinions.size;
    this.#accusedSince = isAccused ? (this.#accusedSince ?? now) : null;
    const isDead = isAccused && (this.isDeclaredDead || now - this.#accusedSince! >= REFUTATION_MS);
    if (isDead === this.isDeclaredDead) return;
    this.isDeclaredDead = isDead;
    this.#host.record(isDead ? 'declared-dead' : 'declared-alive', {
      by: accuserCount,
      of: this.#opinions.size,
    });
    for (const listener of this.#listeners) listener(isDead);
  }
}

export const selfFencing: ProtocolDefinition<never, SelfFencing> = {
  name: 'self-fencing',
  version: 1,
  schema: v.custom<never>(() => false, 'This protocol has no messages.'),
  lane: 'datagram',
  create: (host) => new SelfFencing(host),
};
