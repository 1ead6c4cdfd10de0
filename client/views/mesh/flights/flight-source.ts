import type { Flight } from '#src/node/trace/messages.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** For the legend: how many messages are in flight, and how many of them are drawn. */
export interface FlightCounts {
  readonly drawnCount: number;
  readonly totalCount: number;
  /** The protocols that have had visible messages since the view was opened. */
  readonly protocols: readonly string[];
}

/** Supplies the picture of the class with the messages to animate. A flight is one message's journey. */
export interface FlightSource {
  /** The time to draw, in milliseconds since 1970. It's real time, and not that of a node's faulty clock. */
  now(): Milliseconds;
  flightsBetween(from: Milliseconds, to: Milliseconds): readonly Flight[];
}

/** The flights of one protocol in this trace, or of all protocols if `protocol` is null. */
export const flightsIn = (traceIndex: TraceIndex, now: () => Milliseconds, protocol: string | null): FlightSource => ({
  now,
  flightsBetween: (from, to) =>
    traceIndex.flightsDuring(from, to).filter((flight) => protocol === null || flight.protocol === protocol),
});
