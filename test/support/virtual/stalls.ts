import { constants } from 'node:perf_hooks';
import { setTimeout as delay } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { VirtualClass } from './virtual-class.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

interface TimedEvent {
  readonly page: string;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  readonly processorMs: Milliseconds;
}

/** The virtual class gives code no time, so this measures the processor time from each of its events to the next. */
export class Stalls {
  readonly #room: VirtualClass;
  /** Null unless it's measuring. */
  #events: TimedEvent[] | null = null;
  #current = { page: '', from: performance.now(), usage: process.threadCpuUsage() };

  constructor(room: VirtualClass) {
    this.#room = room;
    const { world } = room;
    const at = world.at.bind(world);
    world.at = (time, run) =>
      at(time, () => {
        if (this.#events !== null) this.#beginEvent(this.#events);
        run();
        this.#current.page = world.current?.name ?? '';
      });
  }

  /**
   * The longest that one event has kept this page busy while `act` runs. All pages share one heap here, so a major
   * garbage collection takes many times as long as in a tab. It collects first, so that none is due. `ownMs` also leaves out any that
   * comes anyway, and `totalMs` doesn't.
   */
  async longestDuring(title: string, act: () => Promise<unknown>) {
    collectGarbage();
    const collections: PerformanceEntry[] = [];
    const observer = new PerformanceObserver((list) => collections.push(...list.getEntries()));
    observer.observe({ type: 'gc' });
    this.#beginEvent([]);
    const events: TimedEvent[] = (this.#events = []);
    await this.#room.pass(1);
    await act();
    this.#events = null;
    // The observer hears of a collection a moment later.
    await delay(10);
    observer.disconnect();

    const majorOnes = collections.filter(
      (entry) => (entry as GcEntry).detail.kind !== constants.NODE_PERFORMANCE_GC_MINOR,
    );
    const longest = { ownMs: 0, totalMs: 0 };
    for (const { page, from, to, processorMs } of events) {
      if (page.split(',')[0] !== title) continue;
      const during = majorOnes.filter(({ startTime }) => from <= startTime && startTime < to);
      const share = during.reduce((sum, { duration }) => sum + duration, 0) / (to - from);
      longest.ownMs = Math.max(longest.ownMs, Math.round(processorMs * (1 - share)));
      longest.totalMs = Math.max(longest.totalMs, Math.round(processorMs));
    }
    return longest;
  }

  /** Ends the one before, and adds it to these unless it was short. */
  #beginEvent(events: TimedEvent[]): void {
    const { page, from, usage } = this.#current;
    const { user, system } = process.threadCpuUsage(usage);
    const processorMs = (user + system) / 1_000;
    if (processorMs >= 1) events.push({ page, from, to: performance.now(), processorMs });
    this.#current = { page: '', from: performance.now(), usage: process.threadCpuUsage() };
  }
}

type GcEntry = PerformanceEntry & { readonly detail: { readonly kind: number } };
