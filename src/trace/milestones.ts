import type { Incarnation, Milliseconds, NodeId } from '../vocabulary.ts';
import type { ActiveFaults, TraceEvent } from './event.ts';
import { tickOf } from './timeline.ts';
import { MAX_COUNTED_NODES } from './metrics.ts';
import { ValueOverTime } from './by-time.ts';

/** Each link has two ends: a full mesh of the largest room has 3,540. */
const MAX_LINKS = 4_096;

/** If a node is unplugged, only its links show that. */
export type LifeState = 'never-seen' | 'up' | 'paused' | 'crashed' | 'stopped';

export interface LifeInterval {
  readonly state: LifeState;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

interface Life {
  readonly state: LifeState;
  readonly incarnation: Incarnation;
}

interface End {
  readonly up: boolean;
  readonly incarnation: Incarnation;
  /** Empty while it's open. */
  readonly reason: string;
  /** Open through a relay. */
  readonly relayed: boolean;
}

const NO_LIFE: Life = { state: 'never-seen', incarnation: 0 };
const UNBURDENED: ActiveFaults = { links: [], node: {} };

/** The few events that change these are kept longer than others. Events can come in any order. */
export class Milestones {
  private readonly lives = new Map<NodeId, ValueOverTime<Life>>();
  private readonly newest = new Map<NodeId, Incarnation>();
  private readonly activeFaults = new Map<NodeId, ValueOverTime<ActiveFaults>>();
  private readonly ends = new Map<string, ValueOverTime<End>>();

  add(event: TraceEvent): void {
    const lives = made(this.lives, event.node, MAX_COUNTED_NODES);
    if (lives === undefined) return;
    this.live(event, lives);
    if (event.type === 'up') this.link(event, event.peer, { up: true });
    if (event.type === 'down') this.link(event, event.peer, { reason: event.reason });
    if (event.type === 'note' && event.protocol === 'membership' && event.kind === 'relayed')
      this.link(event, event.detail['peer'] as NodeId, {
        up: true,
        relayed: event.detail['isRelayed'] === true,
      });
    // A new incarnation records the faults that still apply. A student's cuts, for one, end with a reload.
    if (event.type === 'start') {
      made(this.activeFaults, event.node, MAX_COUNTED_NODES)?.set(event.at, tickOf(event), UNBURDENED);
    }
    if (event.type === 'order' && event.under !== null) {
      made(this.activeFaults, event.node, MAX_COUNTED_NODES)?.set(event.at, tickOf(event), event.under);
    }
  }

  lifeAt(node: NodeId, time: Milliseconds): Life {
    return this.lives.get(node)?.at(time) ?? NO_LIFE;
  }

  livesDuring(node: NodeId, from: Milliseconds, to: Milliseconds): LifeInterval[] {
    const changes = this.lives.get(node)?.changes ?? [];
    const times = [...new Set([from, ...changes.map(({ at }) => at).filter((at) => at > from && at < to)])];
    return times.map((time, i) => ({ state: this.lifeAt(node, time).state, from: time, to: times[i + 1] ?? to }));
  }

  burdensAt(node: NodeId, time: Milliseconds): ActiveFaults {
    return this.activeFaults.get(node)?.at(time) ?? UNBURDENED;
  }

  /** When an incarnation ends, all its links close. */
  isOpen(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    const end = this.ends.get(`${node}>${peer}`)?.at(time);
    if (end === undefined || !end.up) return false;
    const { state, incarnation } = this.lifeAt(node, time);
    return end.incarnation === incarnation && (state === 'up' || state === 'paused');
  }

  isRelayed(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.ends.get(`${node}>${peer}`)?.at(time)?.relayed === true;
  }

  /** Empty if it's open, null if this end never reported the link. */
  closedFor(node: NodeId, peer: NodeId, time: Milliseconds): string | null {
    return this.ends.get(`${node}>${peer}`)?.at(time)?.reason ?? null;
  }

  nodes(): IterableIterator<NodeId> {
    return this.lives.keys();
  }

  private live(event: TraceEvent, lives: ValueOverTime<Life>): void {
    const { at, incarnation } = event;
    const set = (state: LifeState, time = at, order = tickOf(event)) => lives.set(time, order, { state, incarnation });
    const newest = this.newest.get(event.node) ?? 0;
    if (incarnation > newest) this.newest.set(event.node, incarnation);
    // A node with events is up, even if nobody saw it start.
    if (incarnation > newest || at < lives.changes[0]!.at) set('up');
    if (event.type === 'start') set('up');
    if (event.type === 'stop') set('stopped');
    if (event.type === 'crash') set('crashed');
    if (event.type === 'resume') set('up');
    if (event.type !== 'pause') return;
    if (event.lengthMs === null) return set('paused');
    set('paused', at - event.lengthMs, tickOf(event) - 1);
    set('up');
  }

  private link({ node, at, incarnation, sequence }: TraceEvent, peer: NodeId, end: Partial<End>): void {
    const key = `${node}>${peer}`;
    const value = { up: false, reason: '', relayed: false, incarnation, ...end };
    made(this.ends, key, MAX_LINKS)?.set(at, tickOf({ incarnation, sequence }), value);
  }
}

function made<Key, T>(map: Map<Key, ValueOverTime<T>>, key: Key, limit: number): ValueOverTime<T> | undefined {
  let value = map.get(key);
  if (value === undefined && map.size < limit) map.set(key, (value = new ValueOverTime()));
  return value;
}
