import type { TraceEvent } from '../../node/trace/event.ts';

interface LockViolation {
  readonly rule: string;
  readonly text: string;
}

/** Checks the events of the protocol `lock`, in order. The trace may lack some events. */
export class LockInvariants {
  /** The token of each lock’s last holder. */
  private readonly newest = new Map<unknown, number>();

  add(event: TraceEvent): readonly LockViolation[] {
    if (event.type !== 'note' || event.protocol !== 'lock') return [];
    const { node, kind, detail } = event;
    const { name } = detail;
    const token = Number(detail['token']);
    if (kind === 'written' && detail['taken'] === true && token < Number(detail['newest']))
      return [{ rule: 'no stale token is taken', text: `${node} writes to ${name} with ${token}` }];
    if (kind !== 'held') return [];
    const before = this.newest.get(name) ?? 0;
    this.newest.set(name, Math.max(before, token));
    if (token > before) return [];
    return [{ rule: 'tokens only rise', text: `${node} holds ${name} with ${token} after ${before}` }];
  }
}
