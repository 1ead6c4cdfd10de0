import type { EngineName } from '#src/merge/engine.ts';
import type { EngineFactory } from '#src/merge/engines.ts';
import type { Edit } from '#src/merge/intent.ts';
import { Replay, type Merged } from '#src/merge/replay.ts';
import type { Milliseconds } from '#src/vocabulary.ts';

/** For one drawing. A long board takes several, and the page answers in between. */
const SLICE_MS: Milliseconds = 25;

/** Follows a growing list of edits with a replay for each engine that a page shows. */
export class Replays {
  readonly #replays = new Map<EngineName, Replay>();
  readonly #again: () => void;
  #source: object | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param again is called soon after a method has found them behind, and should ask again */
  constructor(again: () => void) {
    this.#again = again;
  }

  /**
   * Null while they're behind.
   *
   * @param edits in causal order. Another array than last time makes the replays begin again
   */
  of<Item>(
    engines: ReadonlyMap<EngineName, EngineFactory>,
    edits: readonly Item[],
    intentOf: (edit: Item) => Edit,
  ): ReadonlyMap<EngineName, Replay> | null {
    if (edits !== this.#source) this.stop();
    this.#source = edits;
    const until = performance.now() + SLICE_MS;
    for (const [name, make] of engines) {
      const replay = this.#replays.get(name) ?? new Replay(make);
      this.#replays.set(name, replay);
      while (replay.length < edits.length && performance.now() < until) replay.add(intentOf(edits[replay.length]!));
      if (replay.length === edits.length) continue;
      this.#goOnSoon();
      return null;
    }
    return this.#replays;
  }

  /** False while their ledgers are too far behind to be compared at once. */
  areJudged(all: readonly Pick<Merged, 'engine' | 'keeper'>[]): boolean {
    const until = performance.now() + SLICE_MS;
    for (const { engine, keeper } of all) {
      while (!keeper.prepare(() => engine.fields())) {
        if (performance.now() < until) continue;
        this.#goOnSoon();
        return false;
      }
    }
    return true;
  }

  #goOnSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#again);
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const replay of this.#replays.values()) replay.dispose();
    this.#replays.clear();
  }
}
