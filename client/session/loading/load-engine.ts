import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import type { WebAssemblyEngine } from '#src/protocols/merge/light-engines.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { DownloadProgress } from '../../platform/wasm/fetch-bytes.ts';

const PAGE_TIMERS: Pick<Timers, 'after'> = {
  after(ms, act) {
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  },
};

/** Why `loadEngine` has failed, in a few words. */
export function reasonOf(error: unknown): string {
  // A TypeError is how a browser says that it didn't get a script.
  return error instanceof TypeError ? 'the server does not answer' : (error as Error).message;
}

/** Downloads the library of an engine. */
export async function loadEngine(
  name: WebAssemblyEngine | 'yjs',
  onProgress: (fetched: DownloadProgress) => void = () => {},
): Promise<EngineFactory> {
  if (name === 'yjs') {
    const { YjsEngine } = await import('#src/protocols/merge/yjs/yjs-engine.ts');
    return (world) => new YjsEngine(world);
  }
  if (name === 'automerge') {
    const [{ loadAutomerge }, { AutomergeEngine }] = await Promise.all([
      import('../../platform/wasm/load-automerge.ts'),
      import('#src/protocols/merge/automerge/automerge-engine.ts'),
    ]);
    const library = await loadAutomerge(PAGE_TIMERS, onProgress);
    return (world) => new AutomergeEngine(world, library);
  }
  const [{ loadLoro }, { LoroEngine }] = await Promise.all([
    import('../../platform/wasm/load-loro.ts'),
    import('#src/protocols/merge/loro/loro-engine.ts'),
  ]);
  const library = await loadLoro(PAGE_TIMERS, onProgress);
  return (world) => new LoroEngine(world, library);
}
