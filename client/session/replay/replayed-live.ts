import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
import { LiveWatch, WATCHED_PROTOCOLS } from '#src/lesson/observer/live/live-watch.ts';
import type { ActivityAnnotation } from '#src/lesson/observer/played-round.ts';
import type { Annotation, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { LiveClass } from '#src/room/live/live-class.ts';
import { linksOf } from '#src/room/live/seating.ts';
import { EngineCache } from '../loading/engine-cache.ts';

/** A state of the live class, or its absence, from `at` on. */
type LiveVersion = Pick<ActivityAnnotation, 'live'> & { readonly at: Milliseconds };

/** Rebuilds what the projector showed of the live class, by giving a `LiveWatch` all that was recorded up to a moment. */
export class ReplayedLive {
  /** In the order of time. */
  readonly #entries: readonly (LiveVersion | Annotation)[];
  readonly #newWatch: () => LiveWatch;
  #watch: LiveWatch;
  #givenCount = 0;
  #live: LiveVersion['live'];

  private constructor(versions: readonly LiveVersion[], traceIndex: TraceIndex, engines: EngineCache) {
    const events = WATCHED_PROTOCOLS.flatMap((protocol) => traceIndex.annotationsOf(protocol));
    this.#entries = [...versions, ...events].sort((a, b) => a.at - b.at);
    this.#newWatch = () => new LiveWatch(boardsOf(traceIndex), (name) => engines.listOf(name));
    this.#watch = this.#newWatch();
  }

  /** If a library can't be downloaded, the lens ‘Merge’ goes without it. */
  static async load(versions: readonly LiveVersion[], traceIndex: TraceIndex): Promise<ReplayedLive> {
    const engines = new EngineCache({});
    await Promise.all([engines.load('yjs'), engines.load('automerge')]);
    return new ReplayedLive(versions, traceIndex, engines);
  }

  viewAt(now: Milliseconds): LiveView | null {
    // A watch can't forget, so going back begins anew.
    if (now < (this.#entries[this.#givenCount - 1]?.at ?? -Infinity)) {
      this.#watch.dispose();
      [this.#watch, this.#givenCount, this.#live] = [this.#newWatch(), 0, undefined];
    }
    while ((this.#entries[this.#givenCount]?.at ?? Infinity) <= now) this.#give(this.#entries[this.#givenCount++]!);
    return this.#live ? this.#watch.view({ ...this.#live, now, isReplay: true }) : null;
  }

  /** Takes a step if the last view has lacked the lists, and returns whether it has. */
  catchUp(): boolean {
    return this.#watch.catchUp();
  }

  #give(entry: LiveVersion | Annotation): void {
    if ('type' in entry) return this.#watch.add(entry);
    const { live, at } = entry;
    this.#live = live && { ...live, activity: withLinks(live.activity) };
    if (this.#live) this.#watch.follow(this.#live.activity, at);
  }
}

/** A file can claim anything, so faults of seats that don't exist are left out. */
function withLinks(live: LiveClass): LiveClass {
  const existing = (wires: LiveClass['cuts']) => wires.filter((wire) => wire.every((seat) => seat < live.seats.length));
  const checked = {
    ...live,
    cuts: existing(live.cuts),
    slow: existing(live.slow),
    otherCuts: existing(live.otherCuts),
  };
  return { ...checked, links: linksOf(checked) };
}
