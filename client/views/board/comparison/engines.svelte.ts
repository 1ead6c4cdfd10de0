import { SvelteMap } from 'svelte/reactivity';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES, type WebAssemblyEngine } from '#src/protocols/merge/light-engines.ts';
import type { DownloadProgress } from '../../../platform/wasm/fetch-bytes.ts';
import { loadEngine, reasonOf } from '../../../session/loading/load-engine.ts';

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
export class PageEngines implements EngineLoader {
  readonly #ready = new SvelteMap(Object.entries(LIGHT_ENGINES) as [EngineName, EngineFactory][]);
  readonly #missing = new SvelteMap<EngineName, MissingEngine>();

  /** Undefined until it's loaded. */
  get(name: EngineName): EngineFactory | undefined {
    return this.#ready.get(name);
  }

  isReady(name: EngineName): boolean {
    return this.#ready.has(name);
  }

  /** @param names of engines that are ready */
  factoriesOf(names: readonly EngineName[]): ReadonlyMap<EngineName, EngineFactory> {
    return new Map(names.map((name) => [name, this.#ready.get(name)!]));
  }

  whyMissing(name: EngineName): MissingEngine {
    return this.#missing.get(name) ?? { share: 0 };
  }

  /** Rejects with a short reason. The next call tries again. */
  async load(name: EngineName): Promise<EngineFactory> {
    const known = this.#ready.get(name);
    if (known) return known;
    this.#missing.delete(name);
    try {
      const onProgress = ({ received, total }: DownloadProgress) =>
        void this.#missing.set(name, { share: received / total });
      const factory = await loadEngine(name as WebAssemblyEngine, onProgress);
      this.#ready.set(name, factory);
      return factory;
    } catch (error) {
      const failed = reasonOf(error);
      this.#missing.set(name, { failed });
      throw new Error(failed, { cause: error });
    }
  }

  loadInBackground(names: readonly EngineName[]): void {
    for (const name of names) this.load(name).catch(() => {});
  }
}
