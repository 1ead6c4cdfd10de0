import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import type { Detail } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

export function traceIndexOf(events: Iterable<TraceEvent>, capacity?: number): TraceIndex {
  const traceIndex = new TraceIndex(capacity);
  for (const event of events) traceIndex.add(event);
  return traceIndex;
}

/** A trace that a test writes, in which each node is in its first incarnation. */
export class TraceBuilder {
  readonly events: TraceEvent[] = [];
  readonly #counts = new Map<NodeId, number>();

  did(node: NodeId, at: Milliseconds, happening: EventBody, wallClockErrorMs = 0): this {
    const sequence = (this.#counts.get(node) ?? 0) + 1;
    this.#counts.set(node, sequence);
    // A receiver knows everything that the sender has done.
    const knows = happening.type === 'receive' && {
      [happening.from]: this.#counts.get(happening.from) ?? 0,
    };
    const vector = { ...knows, [node]: sequence };
    const stamp = { node, incarnation: 1, sequence, lamport: sequence, vector };
    this.events.push({ ...stamp, at, wallClockMs: at + wallClockErrorMs, monotonic: at, ...happening });
    return this;
  }

  annotate(node: NodeId, at: Milliseconds, protocol: string, kind: string, detail: Detail): this {
    return this.did(node, at, { type: 'annotation', protocol, kind, detail });
  }

  traceIndex(): TraceIndex {
    return traceIndexOf(this.events);
  }
}
