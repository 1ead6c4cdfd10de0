import type { Milliseconds } from '../vocabulary.ts';
import type { EventBody, EventStamp, TraceEvent } from './event.ts';

/** Translates trace events for `netsplit`, the API that people use in the browser's console. */

type AnnotationBody = Extract<EventBody, { type: 'annotation' }>;

/** An event as `netsplit.trace()` returns it. There, `wallClockMs` is `wall`, and an annotation is a `'note'`. */
export type ConsoleEvent = Omit<EventStamp, 'wallClockMs'> & { readonly wall: Milliseconds } & (
    Exclude<EventBody, AnnotationBody> | (Omit<AnnotationBody, 'type'> & { readonly type: 'note' })
  );

export function consoleEventOf({ wallClockMs: wall, ...event }: TraceEvent): ConsoleEvent {
  return event.type === 'annotation' ? { ...event, wall, type: 'note' } : { ...event, wall };
}
