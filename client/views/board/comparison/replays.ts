import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import type { Edit } from '#src/protocols/merge/edit.ts';
import { replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
import type { MergeResult, Replay } from '#src/protocols/merge/comparison/replay.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** How long one redraw may spend on replaying edits. Longer work is spread out, so the page stays responsive. */
const SLICE_MS: Milliseconds = 25;

/**
 * Replays a growing list of the shared board's edits through each merge engine that a page shows. It works in short
 * slices of time, and asks its owner to call again while work is left.
 */
export class Replays {
  readonly #replays = new Map<EngineName, Replay>();
  readonly #onNextSlice: () => void;
  readonly #replayFor: typeof replayFor;
  #previousEdits: object | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param onNextSlice is called soon after a method has run out of time, and should call that method again */
  constructor(onNextSlice: () => void, newReplay = replayFor) {
    this.#replayFor = newReplay;
    this.#onNextSlice = onNextSlice;
  }

  /**
   * Replays for one slice of time, and returns null if that wasn't enough. `edits` are in causal order. If they're in
   * the same array as last time, only the new ones are replayed. Otherwise, the replays start over.
   */
  catchUp(
    engines: ReadonlyMap<EngineName, EngineFactory>,
    edits: readonly Edit[],
  ): ReadonlyMap<EngineName, Replay> | null {
    if (edits !== this.#previousEdits) this.stop();
    this.#previousEdits = edits;
    const deadline = performance.now() + SLICE_MS;
    for (const [name, factory] of engines) {
      const replay = this.#replays.get(name) ?? this.#replayFor(factory, name);
      this.#replays.set(name, replay);
      while (replay.length < edits.length && performance.now() < deadline) replay.add(edits[replay.length]!);
      if (replay.length === edits.length) continue;
      this.#continueSoon();
      return null;
    }
    return this.#replays;
  }

  /**
   * Updates the engines' ledgers for one slice of time, and returns false if that wasn't enough. A ledger says what
   * became of each edit in one engine, and its `ledgerKeeper` computes it step by step.
   */
  areLedgersReady(mergeResults: readonly Pick<MergeResult, 'engine' | 'ledgerKeeper'>[]): boolean {
    const deadline = performance.now() + SLICE_MS;
    for (const { engine, ledgerKeeper } of mergeResults) {
      while (!ledgerKeeper.prepare(() => engine.fields())) {
        if (performance.now() < deadline) continue;
        this.#continueSoon();
        return false;
      }
    }
    return true;
  }

  #continueSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#onNextSlice);
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const replay of this.#replays.values()) replay.dispose();
    this.#replays.clear();
  }
}
