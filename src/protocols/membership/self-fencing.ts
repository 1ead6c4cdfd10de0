import * as v from 'valibot';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Claim } from './messages.ts';

/** A neighbour's opinion counts for this long. Accusations are repeated every second. */
const HEARD_MS: Milliseconds = 3_000;

/**
 * How long a majority must call this node dead before it fences itself. A refutation takes a round trip, if anybody
 * hears it at all.
 */
const REFUTATION_MS: Milliseconds = 2_000;

const CHECK_MS: Milliseconds = 250;

/** Whether a neighbour's latest message called this node dead. */
interface Opinion {
  readonly dead: boolean;
  readonly at: Milliseconds;
}

/**
 * A node that most others have declared dead may feel fine, because it still hears them while its own messages are
 * lost. But they keep telling it that it's dead, so it stops leading and writing. FENCE-1 to FENCE-4 are in README.md.
 */
export class SelfFencing implements Protocol<never> {
  private readonly host: Host<never>;
  private readonly opinions = new Map<NodeId, Opinion>();
  private readonly listeners = new Set<(isDead: boolean) => void>();
  /** Since when a majority has called it dead; null while none does. */
  private accusedAt: Milliseconds | null = null;
  declaredDead = false;

  constructor(host: Host<never>) {
    this.host = host;
  }

  start(): void {
    this.checkSoon();
  }

  receive(): void {}

  /** Restarts the wait, because this node couldn't refute anything while it was paused. */
  resumed(): void {
    this.accusedAt = null;
  }

  receiveClaims(from: NodeId, claims: readonly Claim[]): void {
    const { self, incarnation } = this.host;
    const claim = claims.find(({ id }) => id === self);
    const dead = claim?.state === 'dead' && claim.incarnation === incarnation;
    this.opinions.set(from, { dead, at: this.host.monotonic() });
  }

  onChange(listener: (isDead: boolean) => void): void {
    this.listeners.add(listener);
  }

  private checkSoon(): void {
    this.host.after(CHECK_MS, () => {
      this.check();
      this.checkSoon();
    });
  }

  private check(): void {
    const now = this.host.monotonic();
    for (const [id, { at }] of this.opinions) if (now - at > HEARD_MS) this.opinions.delete(id);
    if (this.opinions.size === 0) return;
    const accusers = [...this.opinions.values()].filter(({ dead }) => dead).length;
    const isAccused = 2 * accusers > this.opinions.size;
    this.accusedAt = isAccused ? (this.accusedAt ?? now) : null;
    const isDead = isAccused && (this.declaredDead || now - this.accusedAt! >= REFUTATION_MS);
    if (isDead === this.declaredDead) return;
    this.declaredDead = isDead;
    this.host.record(isDead ? 'declared-dead' : 'declared-alive', {
      by: accusers,
      of: this.opinions.size,
    });
    for (const listener of this.listeners) listener(isDead);
  }
}

export const selfFencing: ProtocolDefinition<never, SelfFencing> = {
  name: 'self-fencing',
  version: 1,
  schema: v.custom<never>(() => false, 'This protocol has no messages.'),
  lane: 'datagram',
  create: (host) => new SelfFencing(host),
};
