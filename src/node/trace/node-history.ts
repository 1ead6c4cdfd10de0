import { baseTickOf, type Tick } from '../clocks/event-clock.ts';
import { firstIndexWhere } from './by-time.ts';
import type { TraceEvent } from './event.ts';

/**
 * An event's tick: its node's own entry in its vector clock. Each incarnation (start) of a node has a range of ticks to
 * itself, in which `sequence` counts its events. So ticks rise from event to event, even over restarts.
 */
export function tickOf({ incarnation, sequence }: Pick<TraceEvent, 'incarnation' | 'sequence'>): Tick {
  return baseTickOf(incarnation) + sequence;
}

/** One node's trace events in the order they happened, over all its incarnations. There may be gaps. */
export class NodeHistory {
  readonly events: TraceEvent[] = [];

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    const index = this.#countEventsUpTo(tickOf(event));
    if (this.#hasEventAt(index - 1, event)) return false;
    if (index === this.events.length) this.events.push(event);
    else this.events.splice(index, 0, event);
    return true;
  }

  remove(event: TraceEvent): void {
    const index = this.#countEventsUpTo(tickOf(event)) - 1;
    if (this.#hasEventAt(index, event)) this.events.splice(index, 1);
  }

  #countEventsUpTo(tick: Tick): number {
    const { events } = this;
    const last = events.at(-1);
    if (last === undefined || tickOf(last) <= tick) return events.length;
    return firstIndexWhere(events.length, (index) => tickOf(events[index]!) > tick);
  }

  /** The last recorded event of each incarnation up to this tick, the newest first. */
  *lastUpTo(tick: Tick): Generator<TraceEvent> {
    for (;;) {
      const last = this.events[this.#countEventsUpTo(tick) - 1];
      if (last === undefined) return;
      yield last;
      tick = baseTickOf(last.incarnation);
    }
  }

  /**
   * The first event where `predicate` is true. The search is binary, so a predicate that is true for an event must also
   * be true for all later ones of that incarnation.
   */
  firstWhere(predicate: (event: TraceEvent) => boolean): TraceEvent | undefined {
    const { events } = this;
    for (let start = 0; start < events.length;) {
      const end = this.#countEventsUpTo(baseTickOf(events[start]!.incarnation + 1));
      const index = firstIndexWhere(end, (i) => predicate(events[i]!), start);
      if (index < end) return events[index];
      start = end;
    }
    return undefined;
  }

  #hasEventAt(index: number, event: TraceEvent): boolean {
    const stored = this.events[index];
    return stored !== undefined && tickOf(stored) === tickOf(event);
  }
}
