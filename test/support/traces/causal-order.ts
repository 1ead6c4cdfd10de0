import type { TraceEvent } from '#src/node/trace/event.ts';
import { frameKey, TrueOrder } from './true-order.ts';

/** Enough to see what is wrong, few enough to read. */
const SHOWN = 10;

/**
 * Compares the vector clocks of whole traces with true happened-before. Each trace is the first incarnation of
 * one node. Traces end at different moments, so a trace is cut off at a receipt whose send isn't known.
 */
export function causalOrder(traces: readonly (readonly TraceEvent[])[]) {
  const truth = trueOrder(traces);
  const { events } = truth;
  /** Pairs of events that the vector clocks order differently than the messages do. */
  const disagreements: string[] = [];
  for (const [b, later] of events.entries())
    for (const [a, earlier] of events.entries()) {
      const truly = truth.isBefore(a, b);
      if (truly === isBelow(earlier.vector, later.vector) || disagreements.length >= SHOWN) continue;
      disagreements.push(`${nameOf(earlier)} → ${nameOf(later)}: truly ${truly}, by clocks ${!truly}`);
    }
  return { messages: events.filter(({ type }) => type === 'receive').length, disagreements };
}

/** Takes the events in an order that puts every cause before its effects. */
function trueOrder(traces: readonly (readonly TraceEvent[])[]): TrueOrder {
  const truth = new TrueOrder();
  const sent = new Set<string>();
  const next = traces.map(() => 0);
  for (let moved = true; moved;) {
    moved = false;
    for (const [which, trace] of traces.entries())
      for (; next[which]! < trace.length; next[which]!++) {
        const event = trace[next[which]!]!;
        const frame = event.type === 'receive' ? frameKey(event.from, 1, event.message) : '';
        if (event.type === 'receive' && !sent.has(frame)) break;
        if (event.type === 'send') sent.add(frameKey(event.node, event.incarnation, event.message));
        truth.take(event, frame);
        moved = true;
      }
  }
  return truth;
}

const nameOf = ({ node, incarnation, sequence }: TraceEvent) => `${node}/${incarnation}/${sequence}`;

/** Deliberately not the product's own comparison. */
function isBelow(a: TraceEvent['vector'], b: TraceEvent['vector']): boolean {
  const ids = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  return ids.every((id) => (a[id] ?? 0) <= (b[id] ?? 0)) && ids.some((id) => (a[id] ?? 0) < (b[id] ?? 0));
}
