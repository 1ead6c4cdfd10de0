import { SvelteMap } from 'svelte/reactivity';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { EngineCache } from '../../../session/loading/engine-cache.ts';

/** `share`: of the download, from 0 to 1. */
export type MissingEngine = { readonly share: number } | { readonly failed: string };

/** Whoever replays edits for a page: the page itself, or its worker. */
export interface EngineLoader {
  isReady(name: EngineName): boolean;
  whyMissing(name: EngineName): MissingEngine;
  /** Doesn't reject: the page shows failures through `whyMissing`. */
  loadInBackground(names: readonly EngineName[]): void;
}

/** The engines that a page can compare. The two in WebAssembly are only downloaded when somebody wants to see them. */
export class PageEngines extends EngineCache implements EngineLoader {
  constructor() {
    super(LIGHT_ENGINES, { mapType: SvelteMap });
  }

  isReady(name: EngineName): boolean {
    return this.get(name) !== undefined;
  }

  /** @param names of engines that are ready */
  factoriesOf(names: readonly EngineName[]): ReadonlyMap<EngineName, EngineFactory> {
    return new Map(names.map((name) => [name, this.get(name)!]));
  }

  whyMissing(name: EngineName): MissingEngine {
    return this.failureOf(name) ?? { share: this.progressOf(name) ?? 0 };
  }

  loadInBackground(names: readonly EngineName[]): void {
    for (const name of names) void this.load(name, { isNeeded: true });
  }
}
