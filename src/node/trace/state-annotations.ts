import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './node-history.ts';
import { MAX_TRACKED_NODES } from './metrics.ts';
import { ValueOverTime } from './by-time.ts';

/** The named values that an annotation carries. */
export interface AnnotationDetail {
  readonly [key: string]: string | number | boolean | null;
}

/**
 * Tracks a state that nodes report through annotations, which are the events that a protocol adds to the trace. An
 * annotation of the given protocol and kind holds until the node's next one. Annotations can be added in any order.
 */
export class StateAnnotations {
  readonly #protocol: string;
  readonly #kind: string;
  readonly #nodes = new Map<NodeId, ValueOverTime<AnnotationDetail>>();

  constructor(protocol: string, kind: string) {
    this.#protocol = protocol;
    this.#kind = kind;
  }

  add(event: TraceEvent): void {
    if (event.type !== 'annotation' || event.kind !== this.#kind || event.protocol !== this.#protocol) return;
    if (!this.#nodes.has(event.node) && this.#nodes.size >= MAX_TRACKED_NODES) return;
    const annotations = this.#nodes.get(event.node) ?? new ValueOverTime<AnnotationDetail>();
    this.#nodes.set(event.node, annotations);
    // The tick, the event's position among its node's events, orders annotations that have the same time.
    annotations.set(event.at, tickOf(event), event.detail);
  }

  /** The node's latest annotation by this time. */
  at(node: NodeId, time: Milliseconds): AnnotationDetail | undefined {
    return this.#nodes.get(node)?.at(time);
  }
}
