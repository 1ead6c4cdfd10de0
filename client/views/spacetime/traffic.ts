import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** The length of the chart: about as far back as a class remembers. */
const SECONDS = 60;

/** Nodes may report events this late. It's also long enough for a fair mean latency. */
const RECENT_SECONDS = 10;

export interface TrafficSecond {
  /** Whole seconds since 1970. */
  readonly at: number;
  /** Sent by all nodes; null where nothing was recorded. */
  readonly messages: number | null;
  /** Bytes in all queues; null if the chart wasn't visible then. */
  readonly queuedBytes: number | null;
}

/**
 * The traffic in each second of the last minute. Only the newest seconds are counted again, and the others are taken
 * from `before`, because a large class has 100,000 events a minute.
 */
export function minuteBefore(
  end: number,
  traceIndex: TraceIndex,
  before: readonly TrafficSecond[],
  queuedBytes: number | null,
): TrafficSecond[] {
  return Array.from({ length: SECONDS }, (_, i) => {
    const at = end - SECONDS + i;
    const known = before[at - (before[0]?.at ?? 0)];
    const isOld = known !== undefined && at < end - RECENT_SECONDS;
    return {
      at,
      messages: isOld ? known.messages : messagesIn(at, traceIndex),
      queuedBytes: at === end - 1 ? queuedBytes : (known?.queuedBytes ?? null),
    };
  });
}

function messagesIn(second: number, traceIndex: TraceIndex): number | null {
  const end = (second + 1) * 1_000;
  if (end <= (traceIndex.span?.from ?? Infinity)) return null;
  return traceIndex.between(end - 1_000, end).reduce((count, event) => {
    return event.type === 'send' ? count + traceIndex.samplingFactorOf(event) : count;
  }, 0);
}

export interface DirectionLatency {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly meanMs: Milliseconds;
}

export function slowestDirection(end: number, traceIndex: TraceIndex): DirectionLatency | null {
  const directions = new Map<string, DirectionLatency & { count: number; meanMs: Milliseconds }>();
  const flights = traceIndex.flightsDuring((end - RECENT_SECONDS) * 1_000, end * 1_000);
  for (const { from, to, sentAt, arrivesAt } of flights) {
    if (arrivesAt === null || arrivesAt > end * 1_000) continue;
    const direction = directions.get(`${from} ${to}`) ?? { from, to, count: 0, meanMs: 0 };
    directions.set(`${from} ${to}`, direction);
    direction.count += 1;
    direction.meanMs += (arrivesAt - sentAt - direction.meanMs) / direction.count;
  }
  return [...directions.values()].sort((a, b) => b.meanMs - a.meanMs)[0] ?? null;
}

/** Rounds up to 1, 2, 5, 10, 20, 50 …, so that the top of an axis rarely changes. */
export function roundedUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [1, 2, 5, 10].find((step) => step * power >= value)! * power;
}

/** An SVG path of the values in a unit square, with a gap where a value is missing. */
export function pathOf(values: readonly (number | null)[], top: number): string {
  return values
    .map((value, i) => {
      if (value === null) return '';
      const place = `${i / (values.length - 1)} ${1 - value / top}`;
      // A line of length 0 is drawn as a dot, so a value between two gaps is visible, too.
      return (values[i - 1] ?? null) === null ? `M${place}h0` : `L${place}`;
    })
    .join('');
}
