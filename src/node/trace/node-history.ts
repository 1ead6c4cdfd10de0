import { firstTick, type Tick } from '../clocks/vector-clock.ts';
import { firstIndex } from './by-time.ts';
import type { TraceEvent } from './event.ts';

/** An event's tick: its node's own entry in its vector clock. It rises from event to event, even over restarts. */
export function tickOf({ incarnation, sequence }: Pick<TraceEvent, 'incarnation' | 'sequence'>): Tick {
  return firstTick(incarnation) + sequence;
}

/** One node's trace events in the order they happened, over all its incarnations (starts). There may be gaps. */
export class NodeHistory {
  readonly events: TraceEvent[] = [];

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    const index = this.countUpTo(tickOf(event));
    if (this.hasEventAt(index - 1, event)) return false;
    if (index === this.events.length) this.events.push(event);
    else this.events.splice(index, 0, event);
    return true;
  }

  remove(event: TraceEvent): void {
    const index = this.countUpTo(tickOf(event)) - 1;
    if (this.hasEventAt(index, event)) this.events.splice(index, 1);
  }

  /** Counts the events with this tick or a lower one. */
  private countUpTo(tick: Tick): number {
    const { events } = this;
    const last = events.at(-1);
    if (last === undefined || tickOf(last) <= tick) return events.length;
    return firstIndex(events.length, (index) => tickOf(events[index]!) > tick);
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
      const index = firstIndex(end, (i) => predicate(events[i]!), start);
      if (index < end) return events[index];
      start = end;
    }
    return undefined;
  }

  private hasEventAt(index: number, event: TraceEvent): boolean {
    const stored = this.events[index];
    return stored !== undefined && tickOf(stored) === tickOf(event);
  }
}
