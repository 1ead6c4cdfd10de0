import type { Incarnation, Milliseconds, NodeId } from '../vocabulary.ts';
import type { ActiveFaults, TraceEvent } from './event.ts';
import { tickOf } from './node-history.ts';
import { MAX_TRACKED_NODES } from './metrics.ts';
import { ValueOverTime } from './by-time.ts';

/** How many ends of links are tracked: enough for a full mesh of 64 nodes. Larger classes have few links per node. */
const MAX_LINK_ENDS = 4_096;

/** Whether a node is running. A node that has been disconnected from all others still counts as `up`. */
export type RunState = 'never-seen' | 'up' | 'paused' | 'crashed' | 'stopped';

export interface RunStateInterval {
  readonly state: RunState;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

interface NodeStatus {
  readonly state: RunState;
  readonly incarnation: Incarnation;
}

/** A link as one of its two nodes has reported it. */
interface LinkEnd {
  readonly up: boolean;
  /** The reporting node's incarnation, which counts its starts. */
  readonly incarnation: Incarnation;
  /** Whether the link goes through a TURN relay. */
  readonly relayed: boolean;
}

const NEVER_SEEN: NodeStatus = { state: 'never-seen', incarnation: 0 };
const NO_FAULTS: ActiveFaults = { links: [], node: {} };

/**
 * The history of each node's run state, links and injected faults, built from trace events that can come in any order.
 * It's kept apart from the events, so it's still there when old events have been evicted. An event's tick (`tickOf`)
 * is its position among its node's events, and orders changes that have the same time.
 */
export class Milestones {
  readonly #statuses = new Map<NodeId, ValueOverTime<NodeStatus>>();
  readonly #newestIncarnations = new Map<NodeId, Incarnation>();
  readonly #activeFaults = new Map<NodeId, ValueOverTime<ActiveFaults>>();
  /** By `node>peer`. */
  readonly #linkEnds = new Map<string, ValueOverTime<LinkEnd>>();

  add(event: TraceEvent): void {
    const statuses = getOrCreate(this.#statuses, event.node, MAX_TRACKED_NODES);
    if (statuses === undefined) return;
    this.#addStatus(event, statuses);
    // The events 'up' and 'down' are about a link, not about the node.
    if (event.type === 'up') this.#addLinkEnd(event, event.peer, { up: true });
    if (event.type === 'down') this.#addLinkEnd(event, event.peer, {});
    // The membership protocol records whether an open link goes through a relay.
    if (event.type === 'annotation' && event.protocol === 'membership' && event.kind === 'relayed')
      this.#addLinkEnd(event, event.detail['peer'] as NodeId, {
        up: true,
        relayed: event.detail['isRelayed'] === true,
      });
    // A start clears the faults, since some end with a reload, such as the links that a student has cut. The node
    // records the remaining ones again.
    if (event.type === 'start') {
      getOrCreate(this.#activeFaults, event.node, MAX_TRACKED_NODES)?.set(event.at, tickOf(event), NO_FAULTS);
    }
    // An `order` event records a change of the faults, and `under` lists those that apply from then on.
    if (event.type === 'order' && event.under !== null) {
      getOrCreate(this.#activeFaults, event.node, MAX_TRACKED_NODES)?.set(event.at, tickOf(event), event.under);
    }
  }

  statusAt(node: NodeId, time: Milliseconds): NodeStatus {
    return this.#statuses.get(node)?.at(time) ?? NEVER_SEEN;
  }

  runStatesDuring(node: NodeId, from: Milliseconds, to: Milliseconds): RunStateInterval[] {
    const changes = this.#statuses.get(node)?.changes ?? [];
    const times = [...new Set([from, ...changes.map(({ at }) => at).filter((at) => at > from && at < to)])];
    return times.map((time, i) => ({ state: this.statusAt(node, time).state, from: time, to: times[i + 1] ?? to }));
  }

  faultsAt(node: NodeId, time: Milliseconds): ActiveFaults {
    return this.#activeFaults.get(node)?.at(time) ?? NO_FAULTS;
  }

  /** When an incarnation ends, all its links close. */
  isOpen(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    const end = this.#linkEnds.get(`${node}>${peer}`)?.at(time);
    if (end === undefined || !end.up) return false;
    const { state, incarnation } = this.statusAt(node, time);
    return end.incarnation === incarnation && (state === 'up' || state === 'paused');
  }

  isRelayed(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.#linkEnds.get(`${node}>${peer}`)?.at(time)?.relayed === true;
  }

  nodes(): IterableIterator<NodeId> {
    return this.#statuses.keys();
  }

  #addStatus(event: TraceEvent, statuses: ValueOverTime<NodeStatus>): void {
    const { at, incarnation } = event;
    const set = (state: RunState, time = at, tick = tickOf(event)) => statuses.set(time, tick, { state, incarnation });
    const newest = this.#newestIncarnations.get(event.node) ?? 0;
    if (incarnation > newest) this.#newestIncarnations.set(event.node, incarnation);
    // A node with events is up, even if nobody saw it start.
    if (incarnation > newest || at < statuses.changes[0]!.at) set('up');
    if (event.type === 'start') set('up');
    if (event.type === 'stop') set('stopped');
    if (event.type === 'crash') set('crashed');
    if (event.type === 'resume') set('up');
    if (event.type !== 'pause') return;
    // A pause that the teacher has ordered is recorded as it begins, without a length.
    if (event.lengthMs === null) return set('paused');
    // A freeze of the browser is only recorded when it's over, so the pause lies before the event.
    set('paused', at - event.lengthMs, tickOf(event) - 1);
    set('up');
  }

  #addLinkEnd({ node, at, incarnation, sequence }: TraceEvent, peer: NodeId, end: Partial<LinkEnd>): void {
    const key = `${node}>${peer}`;
    const value = { up: false, relayed: false, incarnation, ...end };
    getOrCreate(this.#linkEnds, key, MAX_LINK_ENDS)?.set(at, tickOf({ incarnation, sequence }), value);
  }
}

function getOrCreate<Key, T>(map: Map<Key, ValueOverTime<T>>, key: Key, limit: number): ValueOverTime<T> | undefined {
  let value = map.get(key);
  if (value === undefined && map.size < limit) map.set(key, (value = new ValueOverTime()));
  return value;
}
