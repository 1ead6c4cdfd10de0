import { parseNodeId, type NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { shortened } from './shortened.ts';

/** A trace event as a short phrase for people, whose subject is the event's node: 'link to Ada opens'. */
export const describeEvent = (event: TraceEvent, nameOf: (node: NodeId) => string): string =>
  shortened(inWords(event, nameOf));

function inWords(event: TraceEvent, nameOf: (node: NodeId) => string): string {
  switch (event.type) {
    case 'start':
      return `starts life ${event.incarnation}`;
    case 'stop':
      return 'stops';
    case 'restart':
      return `finds ${event.entries} entries on its disk`;
    case 'crash':
      return 'crashes';
    case 'pause':
      return event.lengthMs === null ? 'is paused' : `did not run for ${event.lengthMs} ms`;
    case 'resume':
      return `runs again after ${event.pausedMs} ms; ${event.lost} frames were lost`;
    case 'store':
      return `stores ${event.entries} entries, ${event.bytes} bytes (write ${event.write})`;
    case 'send':
      return `sends ${describeMessage(event)} to ${nameOf(event.to)}`;
    case 'receive':
      return `receives ${describeMessage(event)} from ${nameOf(event.from)}`;
    case 'drop':
      return `drops a ${event.protocol} frame, peer ${nameOf(event.peer)}: ${event.reason}`;
    case 'up':
      return `link to ${nameOf(event.peer)} opens`;
    case 'down':
      return `link to ${nameOf(event.peer)} closes: ${JSON.stringify(event.reason)}`;
    // Somebody has injected or healed a fault. `title` describes that in words.
    case 'order':
      return `is told: ${event.title}`;
    case 'quarantine':
      return `stops listening to ${nameOf(event.peer)}`;
    // An event that a protocol has recorded itself, with named values as its `detail`.
    case 'annotation':
      return `${event.protocol} notes ${event.kind}: ${describeDetail(event.detail, nameOf)}`;
  }
}

type Detail = Extract<TraceEvent, { type: 'annotation' }>['detail'];

function describeDetail(detail: Detail, nameOf: (node: NodeId) => string): string {
  const format = (value: Detail[string]) => {
    if (typeof value === 'number') return String(Math.round(value * 100) / 100);
    if (typeof value !== 'string') return String(value);
    const id = parseNodeId(value);
    return id === undefined ? JSON.stringify(value) : nameOf(id);
  };
  return Object.entries(detail)
    .map(([field, value]) => `${field} ${format(value)}`)
    .join(', ');
}

function describeMessage(event: { protocol: string; message: number; bytes: number }): string {
  return `${event.protocol} #${event.message} (${event.bytes} bytes)`;
}
