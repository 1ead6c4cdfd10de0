import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** Computes the traffic charts from a class's trace. A `second` or `endSecond` counts whole seconds since 1970. */

/** The period that the charts show. */
const CHART_SECONDS = 60;

/** Nodes may report events this late, so this many seconds are recounted. Mean latencies cover the same period. */
const RECENT_SECONDS = 10;

export interface TrafficSecond {
  readonly second: number;
  /** Sent by all nodes; null where nothing was recorded. */
  readonly messages: number | null;
  /** Bytes in all queues; null if the chart wasn't visible then. */
  readonly queuedBytes: number | null;
}

/**
 * The traffic in each second of the minute before `endSecond`. Only the newest seconds are counted again, and the
 * others are taken from `previous`, because a large class has 100,000 events a minute. `queuedBytes` is the current
 * size of all queues, which counts for the newest second.
 */
export function trafficInMinuteBefore(
  endSecond: number,
  traceIndex: TraceIndex,
  previous: readonly TrafficSecond[],
  queuedBytes: number | null,
): TrafficSecond[] {
  return Array.from({ length: CHART_SECONDS }, (_, i) => {
    const second = endSecond - CHART_SECONDS + i;
    const cached = previous[second - (previous[0]?.second ?? 0)];
    const isFinal = cached !== undefined && second < endSecond - RECENT_SECONDS;
    return {
      second,
      messages: isFinal ? cached.messages : messagesIn(second, traceIndex),
      queuedBytes: second === endSecond - 1 ? queuedBytes : (cached?.queuedBytes ?? null),
    };
  });
}

/** An estimate: nodes only record a sample of their messages, so each send counts times its sampling factor. */
function messagesIn(second: number, traceIndex: TraceIndex): number | null {
  const endMs = (second + 1) * 1_000;
  if (endMs <= (traceIndex.timeRange?.from ?? Infinity)) return null;
  return traceIndex.between(endMs - 1_000, endMs).reduce((count, event) => {
    return event.type === 'send' ? count + traceIndex.samplingFactorOf(event) : count;
  }, 0);
}

export interface DirectionLatency {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly meanMs: Milliseconds;
}

/** The direction of a link that had the highest mean latency in the last `RECENT_SECONDS`. */
export function slowestDirection(endSecond: number, traceIndex: TraceIndex): DirectionLatency | null {
  const directions = new Map<string, DirectionLatency & { count: number; meanMs: Milliseconds }>();
  const messageFlights = traceIndex.flightsDuring((endSecond - RECENT_SECONDS) * 1_000, endSecond * 1_000);
  for (const { from, to, sentAt, arrivesAt } of messageFlights) {
    if (arrivesAt === null || arrivesAt > endSecond * 1_000) continue;
    const direction = directions.get(`${from} ${to}`) ?? { from, to, count: 0, meanMs: 0 };
    directions.set(`${from} ${to}`, direction);
    direction.count += 1;
    direction.meanMs += (arrivesAt - sentAt - direction.meanMs) / direction.count;
  }
  return [...directions.values()].sort((a, b) => b.meanMs - a.meanMs)[0] ?? null;
}

/** Rounds up to 1, 2, 5, 10, 20, 50 …, so that the top of an axis rarely changes. */
export function roundUpForAxis(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [1, 2, 5, 10].find((step) => step * power >= value)! * power;
}

/** An SVG path of the values in a unit square whose top edge is `axisMax`, with a gap where a value is missing. */
export function chartPathOf(values: readonly (number | null)[], axisMax: number): string {
  return values
    .map((value, i) => {
      if (value === null) return '';
      const point = `${i / (values.length - 1)} ${1 - value / axisMax}`;
      // A line of length 0 is drawn as a dot, so a value between two gaps is visible, too.
      return (values[i - 1] ?? null) === null ? `M${point}h0` : `L${point}`;
    })
    .join('');
}
