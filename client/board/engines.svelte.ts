import { SvelteMap } from 'svelte/reactivity';
import type { EngineName } from '#src/merge/engine.ts';
import type { EngineFactory } from '#src/merge/engines.ts';
import { LIGHT_ENGINES, type WebAssemblyEngine } from '#src/merge/light-engines.ts';
import type { Fetched } from '../platform/fetch-bytes.ts';
import type { Timers } from '../platform/timers.ts';

const PAGE_TIMERS: Pick<Timers, 'after'> = {
  after(ms, act) {
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  },
};

const LOADERS: { readonly [Name in WebAssemblyEngine]: (tell: (fetched: Fetched) => void) => Promise<EngineFactory> } =
  {
    async automerge(tell) {
      const [{ loadAutomerge }, { AutomergeEngine }] = await Promise.all([
        import('../platform/load-automerge.ts'),
        import('#src/merge/automerge/automerge-engine.ts'),
      ]);
      const library = await loadAutomerge(PAGE_TIMERS, tell);
      return (world) => new AutomergeEngine(world, library);
    },
    async loro(tell) {
      const [{ loadLoro }, { LoroEngine }] = await Promise.all([
        import('../platform/load-loro.ts'),
        import('#src/merge/loro/loro-engine.ts'),
      ]);
      const library = await loadLoro(PAGE_TIMERS, tell);
      return (world) => new LoroEngine(world, library);
    },
  };

/** `share`: of the download, from 0 to 1. */
export type Missing = { readonly share: number } | { readonly failed: string };

/** The engines that a page can compare. The two in WebAssembly are only downloaded when somebody wants to see them. */
export class PageEngines {
  readonly #ready = new SvelteMap(Object.entries(LIGHT_ENGINES) as [EngineName, EngineFactory][]);
  readonly #missing = new SvelteMap<EngineName, Missing>();

  /** Undefined until it's loaded. */
  get(name: EngineName): EngineFactory | undefined {
    return this.#ready.get(name);
  }

  whyMissing(name: EngineName): Missing {
    return this.#missing.get(name) ?? { share: 0 };
  }

  /** Rejects with a short reason. The next call tries again. */
  async load(name: EngineName): Promise<EngineFactory> {
    const known = this.#ready.get(name);
    if (known) return known;
    this.#missing.delete(name);
    try {
      const tell = ({ received, total }: Fetched) => void this.#missing.set(name, { share: received / total });
      const factory = await LOADERS[name as WebAssemblyEngine](tell);
      this.#ready.set(name, factory);
      return factory;
    } catch (error) {
      // That's how a browser says that it didn't get a script.
      const failed = error instanceof TypeError ? 'the server does not answer' : (error as Error).message;
      this.#missing.set(name, { failed });
      throw new Error(failed, { cause: error });
    }
  }

  /** For a page that shows `whyMissing`. */
  want(names: readonly EngineName[]): void {
    for (const name of names) this.load(name).catch(() => {});
  }
}
