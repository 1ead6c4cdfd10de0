import { SvelteMap } from 'svelte/reactivity';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { EngineCache } from '../../../session/loading/engine-cache.ts';

/** Why a merge engine isn't ready: only a `share` of it is downloaded (0 to 1), or loading `failed` for a reason. */
export type MissingEngine = { readonly share: number } | { readonly failed: string };

/** Loads merge engines where a page replays its edits: in the page itself, or in its worker. */
export interface EngineLoader {
  isReady(name: EngineName): boolean;
  whyMissing(name: EngineName): MissingEngine;
  /** Doesn't reject: the page shows failures through `whyMissing`. */
  loadInBackground(names: readonly EngineName[]): void;
}

/**
 * The merge engines that run in the page itself. The small ones (`LIGHT_ENGINES`) are there from the start. The two in
 * WebAssembly, Automerge and Loro, are only downloaded when somebody wants to see them.
 */
export class PageEngines extends EngineCache implements EngineLoader {
  constructor() {
    // With the cache's state in reactive maps, components update when an engine has loaded.
    super(LIGHT_ENGINES, { mapType: SvelteMap });
  }

  isReady(name: EngineName): boolean {
    return this.get(name) !== undefined;
  }

  /** @param names these engines must be ready */
  factoriesOf(names: readonly EngineName[]): ReadonlyMap<EngineName, EngineFactory> {
    return new Map(names.map((name) => [name, this.get(name)!]));
  }

  whyMissing(name: EngineName): MissingEngine {
    return this.failureOf(name) ?? { share: this.progressOf(name) ?? 0 };
  }

  loadInBackground(names: readonly EngineName[]): void {
    for (const name of names) void this.load(name, { retriesAfterFailure: true });
  }
}
