import type { Flight } from '#src/node/trace/messages.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** How many messages are in flight (`all`), and how many of them are drawn. */
export interface MotionCount {
  readonly drawn: number;
  readonly all: number;
  /** The protocols that have had visible messages since the view was opened. */
  readonly protocols: readonly string[];
}

export interface FlightSource {
  /** In true milliseconds since 1970. */
  now(): Milliseconds;
  flightsBetween(from: Milliseconds, to: Milliseconds): readonly Flight[];
}

/** @param protocol null for all */
export const flightsIn = (traceIndex: TraceIndex, now: () => Milliseconds, protocol: string | null): FlightSource => ({
  now,
  flightsBetween: (from, to) =>
    traceIndex.flightsDuring(from, to).filter((flight) => protocol === null || flight.protocol === protocol),
});
