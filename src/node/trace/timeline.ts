import { firstTick, type Tick } from '../clocks/vector-clock.ts';
import { firstIndex } from './by-time.ts';
import type { TraceEvent } from './event.ts';

/** The event's own entry in its vector. Rises from event to event, even over restarts. */
export function tickOf({ incarnation, sequence }: Pick<TraceEvent, 'incarnation' | 'sequence'>): Tick {
  return firstTick(incarnation) + sequence;
}

/** One node's recorded events in order, over all incarnations. There may be gaps. */
export class Timeline {
  readonly events: TraceEvent[] = [];

  add(event: TraceEvent): boolean {
    const at = this.countUpTo(tickOf(event));
    if (this.hasEventAt(at - 1, event)) return false;
    if (at === this.events.length) this.events.push(event);
    else this.events.splice(at, 0, event);
    return true;
  }

  remove(event: TraceEvent): void {
    const at = this.countUpTo(tickOf(event)) - 1;
    if (this.hasEventAt(at, event)) this.events.splice(at, 1);
  }

  /** Counts the events with this tick or a lower one. */
  private countUpTo(tick: Tick): number {
    const { events } = this;
    const last = events.at(-1);
    if (last === undefined || tickOf(last) <= tick) return events.length;
    return firstIndex(events.length, (at) => tickOf(events[at]!) > tick);
  }

  /** The last recorded event of each incarnation up to this tick, the newest first. */
  *lastUpTo(tick: Tick): Generator<TraceEvent> {
    for (;;) {
      const last = this.events[this.countUpTo(tick) - 1];
      if (last === undefined) return;
      yield last;
      tick = firstTick(last.incarnation);
    }
  }

  /**
   * The first event where `predicate` is true. The search is binary, so a predicate that is true for an event must also
   * be true for all later ones of that incarnation.
   */
  firstWhere(predicate: (event: TraceEvent) => boolean): TraceEvent | undefined {
    const { events } = this;
    for (let start = 0; start < events.length;) {
      const end = this.countUpTo(firstTick(events[start]!.incarnation + 1));
      const at = firstIndex(end, (index) => predicate(events[index]!), start);
      if (at < end) return events[at];
      start = end;
    }
    return undefined;
  }

  private hasEventAt(at: number, event: TraceEvent): boolean {
    const there = this.events[at];
    return there !== undefined && tickOf(there) === tickOf(event);
  }
}
