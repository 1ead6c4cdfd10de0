import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import type { Edit } from '#src/protocols/merge/edit.ts';
import { replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
import type { Merged, Replay } from '#src/protocols/merge/comparison/replay.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** How long one redraw may spend on replaying edits. A long board takes several, so the page stays responsive. */
const SLICE_MS: Milliseconds = 25;

/** Follows a growing list of edits with a replay for each engine that a page shows. */
export class Replays {
  readonly #replays = new Map<EngineName, Replay>();
  readonly #onProgress: () => void;
  #source: object | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param onProgress is called soon after a method has run out of time, and should call that method again */
  constructor(onProgress: () => void) {
    this.#onProgress = onProgress;
  }

  /**
   * Replays for one slice of time, and returns null if that wasn't enough. `edits` are in causal order; another array
   * than last time starts the replays over.
   */
  catchUp<Item>(
    engines: ReadonlyMap<EngineName, EngineFactory>,
    edits: readonly Item[],
    editOf: (edit: Item) => Edit,
  ): ReadonlyMap<EngineName, Replay> | null {
    if (edits !== this.#source) this.stop();
    this.#source = edits;
    const until = performance.now() + SLICE_MS;
    for (const [name, make] of engines) {
      const replay = this.#replays.get(name) ?? replayFor(make, name);
      this.#replays.set(name, replay);
      while (replay.length < edits.length && performance.now() < until) replay.add(editOf(edits[replay.length]!));
      if (replay.length === edits.length) continue;
      this.#continueSoon();
      return null;
    }
    return this.#replays;
  }

  /** Updates the engines' ledgers for one slice of time. False if that wasn't enough. */
  areLedgersReady(all: readonly Pick<Merged, 'engine' | 'keeper'>[]): boolean {
    const until = performance.now() + SLICE_MS;
    for (const { engine, keeper } of all) {
      while (!keeper.prepare(() => engine.fields())) {
        if (performance.now() < until) continue;
        this.#continueSoon();
        return false;
      }
    }
    return true;
  }

  #continueSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#onProgress);
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const replay of this.#replays.values()) replay.dispose();
    this.#replays.clear();
  }
}
