import type { TraceEvent } from '../../node/trace/event.ts';

interface LockViolation {
  readonly rule: string;
  readonly text: string;
}

/**
 * Checks the fencing tokens of the distributed lock: each holder's token is higher than the last one's, and the storage
 * accepts no write with an old token. It reads the annotations, which are the events that the protocol `lock` records
 * in the trace. Events must be added in order, but some may be missing.
 */
export class LockInvariants {
  /** The highest token that a holder of each lock has had, by the lock's name. */
  readonly #highestTokens = new Map<unknown, number>();

  add(event: TraceEvent): readonly LockViolation[] {
    if (event.type !== 'annotation' || event.protocol !== 'lock') return [];
    const { node, kind, detail } = event;
    const { name: lockName } = detail;
    const token = Number(detail['token']);
    // `taken` says whether the storage accepted the write, and `newest` is the highest token that it has seen.
    if (kind === 'written' && detail['taken'] === true && token < Number(detail['newest']))
      return [{ rule: 'no stale token is taken', text: `${node} writes to ${lockName} with ${token}` }];
    if (kind !== 'held') return [];
    const previousToken = this.#highestTokens.get(lockName) ?? 0;
    this.#highestTokens.set(lockName, Math.max(previousToken, token));
    if (token > previousToken) return [];
    return [{ rule: 'tokens only rise', text: `${node} holds ${lockName} with ${token} after ${previousToken}` }];
  }
}
