import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './node-history.ts';
import { MAX_TRACKED_NODES } from './metrics.ts';
import { ValueOverTime, type TimedValue } from './by-time.ts';

/** The named values that an annotation carries. */
export interface AnnotationDetail {
  readonly [key: string]: string | number | boolean | null;
}

const MAX_SUBJECTS_PER_NODE = 16;

/**
 * Tracks a state that nodes report through annotations, which are the events that a protocol adds to the trace. An
 * annotation of the given protocol and kind holds until the node's next one about the same subject, such as the same
 * key of a store. Annotations can be added in any order.
 */
export class StateAnnotations {
  private readonly protocol: string;
  private readonly kind: string;
  private readonly subjectField: string | null;
  /** By node, and then by subject. */
  private readonly nodes = new Map<NodeId, Map<string, ValueOverTime<AnnotationDetail>>>();

  /** @param subjectField the field of `detail` that names the subject. Without it, there's only one subject. */
  constructor(protocol: string, kind: string, subjectField: string | null = null) {
    this.protocol = protocol;
    this.kind = kind;
    this.subjectField = subjectField;
  }

  add(event: TraceEvent): void {
    if (event.type !== 'annotation' || event.kind !== this.kind || event.protocol !== this.protocol) return;
    const subject = this.subjectField === null ? '' : String(event.detail[this.subjectField]);
    const subjects = this.nodes.get(event.node) ?? new Map<string, ValueOverTime<AnnotationDetail>>();
    const annotations = subjects.get(subject) ?? new ValueOverTime<AnnotationDetail>();
    if (!this.nodes.has(event.node) && this.nodes.size >= MAX_TRACKED_NODES) return;
    if (!subjects.has(subject) && subjects.size >= MAX_SUBJECTS_PER_NODE) return;
    this.nodes.set(event.node, subjects.set(subject, annotations));
    // The tick, the event's position among its node's events, orders annotations that have the same time.
    annotations.set(event.at, tickOf(event), event.detail);
  }

  /** The node's state at this time: the latest annotation about each subject. */
  at(node: NodeId, time: Milliseconds): AnnotationDetail[] {
    return this.datedAt(node, time).map(({ value }) => value);
  }

  /** All of a node's annotations, the earliest first. It only works without a `subjectField`. */
  historyOf(node: NodeId): readonly TimedValue<AnnotationDetail>[] {
    return this.nodes.get(node)?.get('')?.changes ?? [];
  }

  /** Like `at`, with the time at which each annotation was recorded. */
  datedAt(node: NodeId, time: Milliseconds): TimedValue<AnnotationDetail>[] {
    const latest: TimedValue<AnnotationDetail>[] = [];
    for (const annotations of this.nodes.get(node)?.values() ?? []) {
      const change = annotations.changeAt(time);
      if (change !== undefined) latest.push(change);
    }
    return latest;
  }
}
