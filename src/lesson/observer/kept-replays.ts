import { Replay } from '../../protocols/merge/comparison/replay.ts';
import type { Edit } from '../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import type { ComparedCrdt, MergedCrdts } from '../lab-kit/class-play.ts';

/** Those that the page could download. */
export type Crdts = ReadonlyMap<ComparedCrdt, EngineFactory>;

/**
 * Replays a class lab's edits in each CRDT, as no phone runs them all. That takes seconds, so it's done while the class
 * writes. Each replay holds a prefix of the edits that were last asked for, so it ends as a fresh one would.
 */
export class KeptReplays {
  readonly #replays = new Map<ComparedCrdt, Replay>();
  #edits: readonly Edit[] = [];

  /** It pauses after each edit. Let one call end before the next, which also ends the life of its result. */
  *merge(crdts: Crdts, edits: readonly Edit[]): Generator<void, MergedCrdts> {
    if (this.#edits.some((edit, i) => edit !== edits[i])) {
      for (const replay of this.#replays.values()) replay.dispose();
      this.#replays.clear();
    }
    this.#edits = edits;
    const merged = [];
    for (const [name, createEngine] of crdts) {
      const replay = this.#replays.get(name) ?? new Replay(createEngine);
      this.#replays.set(name, replay);
      for (const edit of edits.slice(replay.length)) {
        replay.add(edit);
        yield;
      }
      merged.push([name, replay.read()] as const);
    }
    return new Map(merged);
  }
}
