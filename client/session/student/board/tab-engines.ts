import type { BoardEngineName } from '#src/protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import type { DownloadProgress } from '../../../platform/wasm/fetch-bytes.ts';
import { CannotRunHere } from '../../../platform/wasm/load-once.ts';
import { loadEngine, reasonOf } from '../../loading/load-engine.ts';

interface Failure {
  readonly reason: string;
  /** Trying again won't help. */
  readonly isFinal: boolean;
}

/** The engines whose code a tab has. A library is only downloaded when somebody asks for it. */
export class TabEngines {
  progress: DownloadProgress | null = null;
  readonly #changed: () => void;
  readonly #loaded = new Map(Object.entries<EngineFactory>(OUR_ENGINES_BY_NAME));
  readonly #loading = new Map<BoardEngineName, Promise<void>>();
  readonly #failures = new Map<BoardEngineName, Failure>();

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get(name: BoardEngineName): EngineFactory | undefined {
    return this.#loaded.get(name);
  }

  failureOf(name: BoardEngineName): Failure | null {
    return this.#failures.get(name) ?? null;
  }

  /** A sentence for a board that goes on without this engine. Null unless its download has failed. */
  whyMissing(name: BoardEngineName): string | null {
    const failure = this.failureOf(name);
    if (failure === null) return null;
    const library = ENGINE_WORDS[name].name;
    return failure.isFinal
      ? `This browser can’t run ${library}, so your board uses the other ways of merging.`
      : `This tab’s board goes without ${library}, which could not be loaded: ${failure.reason}. Reload the page to try again.`;
  }

  /**
   * Resolves once the engine is there, or has a failure.
   *
   * @param isNeeded whether to try again after a failure
   */
  load(name: BoardEngineName, { isNeeded = false } = {}): Promise<void> {
    if (this.#loaded.has(name) || (this.#failures.has(name) && !isNeeded)) return Promise.resolve();
    if (!this.#loading.has(name)) this.#loading.set(name, this.#download(name as 'yjs' | 'automerge'));
    return this.#loading.get(name)!;
  }

  async #download(name: 'yjs' | 'automerge'): Promise<void> {
    this.#failures.delete(name);
    try {
      const factory = await loadEngine(name, (progress) => {
        this.progress = progress;
        this.#changed();
      });
      this.#loaded.set(name, factory);
    } catch (error) {
      this.#failures.set(name, { reason: reasonOf(error), isFinal: error instanceof CannotRunHere });
    }
    this.progress = null;
    this.#loading.delete(name);
    this.#changed();
  }
}
