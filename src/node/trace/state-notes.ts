import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './timeline.ts';
import { MAX_COUNTED_NODES } from './metrics.ts';
import { ValueOverTime, type TimedValue } from './by-time.ts';

export interface NoteDetail {
  readonly [key: string]: string | number | boolean | null;
}

/** The most subjects that are tracked for each node, in one kind of event. */
const MAX_SUBJECTS = 16;

/** Events that describe a state until the next one about the same subject. They can come in any order. */
export class StateNotes {
  private readonly protocol: string;
  private readonly kind: string;
  private readonly subjectField: string | null;
  private readonly nodes = new Map<NodeId, Map<string, ValueOverTime<NoteDetail>>>();

  /** @param subjectField the field that names the subject. Without it, all events have the same one. */
  constructor(protocol: string, kind: string, subjectField: string | null = null) {
    this.protocol = protocol;
    this.kind = kind;
    this.subjectField = subjectField;
  }

  add(event: TraceEvent): void {
    if (event.type !== 'note' || event.kind !== this.kind || event.protocol !== this.protocol) return;
    const subject = this.subjectField === null ? '' : String(event.detail[this.subjectField]);
    const subjects = this.nodes.get(event.node) ?? new Map<string, ValueOverTime<NoteDetail>>();
    const notes = subjects.get(subject) ?? new ValueOverTime<NoteDetail>();
    if (!this.nodes.has(event.node) && this.nodes.size >= MAX_COUNTED_NODES) return;
    if (!subjects.has(subject) && subjects.size >= MAX_SUBJECTS) return;
    this.nodes.set(event.node, subjects.set(subject, notes));
    notes.set(event.at, tickOf(event), event.detail);
  }

  at(node: NodeId, time: Milliseconds): NoteDetail[] {
    return this.datedAt(node, time).map(({ value }) => value);
  }

  /** The earliest first. It's for events without a subject. */
  historyOf(node: NodeId): readonly TimedValue<NoteDetail>[] {
    return this.nodes.get(node)?.get('')?.changes ?? [];
  }

  datedAt(node: NodeId, time: Milliseconds): TimedValue<NoteDetail>[] {
    const found: TimedValue<NoteDetail>[] = [];
    for (const notes of this.nodes.get(node)?.values() ?? []) {
      const change = notes.changeAt(time);
      if (change !== undefined) found.push(change);
    }
    return found;
  }
}
