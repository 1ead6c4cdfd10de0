import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './node-history.ts';
import { MAX_COUNTED_NODES } from './metrics.ts';
import { ValueOverTime, type TimedValue } from './by-time.ts';

export interface AnnotationDetail {
  readonly [key: string]: string | number | boolean | null;
}

/** The most subjects that are tracked for each node. */
const MAX_SUBJECTS = 16;

/**
 * Tracks a state that nodes report through annotations, which are the events that a protocol adds to the trace. An
 * annotation of the given protocol and kind holds until the node's next one about the same subject, such as the same
 * key of a store. They can come in any order.
 */
export class StateAnnotations {
  private readonly protocol: string;
  private readonly kind: string;
  private readonly subjectField: string | null;
  /** By node, and then by subject. */
  private readonly nodes = new Map<NodeId, Map<string, ValueOverTime<AnnotationDetail>>>();

  /**
   * @param subjectField the field of `detail` that names the subject. Without it, all annotations have the same one.
   */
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
    if (!this.nodes.has(event.node) && this.nodes.size >= MAX_COUNTED_NODES) return;
    if (!subjects.has(subject) && subjects.size >= MAX_SUBJECTS) return;
    this.nodes.set(event.node, subjects.set(subject, annotations));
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
