import type { ConsoleEvent } from '#src/node/trace/console-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';

/** The inverse of `consoleEventOf`, for tests that hand the events of `netsplit.trace()` to the product's code. */
export function traceEventOf({ wall: wallClockMs, ...event }: ConsoleEvent): TraceEvent {
  return event.type === 'note' ? { ...event, wallClockMs, type: 'annotation' } : { ...event, wallClockMs };
}
