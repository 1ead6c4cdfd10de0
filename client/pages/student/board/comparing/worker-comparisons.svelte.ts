import { SvelteMap } from 'svelte/reactivity';
import type { Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import { download } from '../../../../platform/download.ts';
import { type Caller, createCaller, handleCalls } from '../../../../platform/worker/calls.ts';
import { startModuleWorker } from '../../../../platform/worker/module-worker.ts';
import { site } from '../../../../route.ts';
import type { EngineLoader, MissingEngine } from '../../../../views/board/comparison/engines.svelte.ts';
import workerUrl from './comparisons-worker.ts?worker&url';
import type { ComparisonRequest, Comparisons, LedgerExcerpt, LedgerRequest } from './requests.ts';
import type { ComparisonPageCalls, ComparisonWorkerCalls } from './requests.ts';

/** At most this many edits are copied to the worker in one task, so that a long log doesn't hold up a tap. */
const MAX_EDITS_PER_COPY = 200;

interface StartedWorker {
  readonly thread: Worker;
  readonly call: Caller<ComparisonWorkerCalls>;
}

/** The latest answer to one kind of request, and whether the next is being worked out. */
class AnswerCache<Answer> {
  /** `requestKey` identifies what was asked for, and `version` the edits and fields that the answer covers. */
  latest = $state.raw<{ readonly requestKey: string; readonly version: string; readonly answer: Answer } | null>(null);
  isPending = false;
}

/**
 * Has a worker compare how several merge engines merge the shared board's edits, and make their ledgers (what became of
 * each edit), so that typing never waits for that. The worker starts when the first engine is asked for. It works
 * on one comparison and one ledger at a time, so it skips the versions of the log that it's too slow for.
 */
export class WorkerComparisons implements Comparisons, EngineLoader {
  /** For each engine that was asked for: its download's progress (`share`) or failure, or null once it's ready. */
  readonly #missingEngines = new SvelteMap<EngineName, MissingEngine | null>();
  readonly #comparisons = new AnswerCache<Comparison>();
  readonly #ledgers = new AnswerCache<LedgerExcerpt | null>();
  #worker: StartedWorker | null = null;
  /** The log that the worker has a copy of, and how many edits it has got. Each new log raises `generation`. */
  #followedLog = { log: [] as readonly LoggedEdit[], generation: 0, copiedCount: 0 };

  /** Gets the worker's script into the browser's cache, so that it also starts once the server has gone. */
  static prefetchWorker(): Promise<void> {
    return download(workerUrl);
  }

  stop(): void {
    this.#worker?.thread.terminate();
    this.#worker = null;
    this.#followedLog = { ...this.#followedLog, log: [] };
    this.#comparisons.isPending = this.#ledgers.isPending = false;
  }

  isReady(name: EngineName): boolean {
    return this.#missingEngines.get(name) === null;
  }

  whyMissing(name: EngineName): MissingEngine {
    return this.#missingEngines.get(name) ?? { share: 0 };
  }

  loadInBackground(names: readonly EngineName[]): void {
    for (const name of names) {
      const missing = this.#missingEngines.get(name);
      if (missing === null || (missing && 'share' in missing)) continue;
      this.#missingEngines.set(name, { share: 0 });
      this.#ensureWorker().call('load', name, site.hasServer, (failed) =>
        this.#missingEngines.set(name, failed === null ? null : { failed }),
      );
    }
  }

  compare(log: readonly LoggedEdit[], request: ComparisonRequest): Comparison | null {
    const { engines, options } = request;
    if (engines.length === 0) return null;
    // The options say whether long texts are shortened, and whether the engines' costs are measured.
    const queryKey = [engines, options.shouldFold, options.withCosts].join();
    return this.#request(this.#comparisons, log, queryKey, options.fieldIds, (call, reply) =>
      call('compare', request, reply),
    );
  }

  ledger(log: readonly LoggedEdit[], request: LedgerRequest): LedgerExcerpt | null {
    const { engine, fate, omittedFieldIds } = request;
    if (!this.isReady(engine)) return null;
    return this.#request(this.#ledgers, log, `${engine} ${fate}`, omittedFieldIds, (call, reply) =>
      call('ledger', request, reply),
    );
  }

  /**
   * Returns the cached answer, and asks the worker if that's stale. The cache is reactive, so the caller runs again
   * when an answer comes, and thereby asks for the next answer.
   */
  #request<Answer>(
    cache: AnswerCache<Answer>,
    log: readonly LoggedEdit[],
    queryKey: string,
    fieldIds: ReadonlySet<string> | undefined,
    send: (call: Caller<ComparisonWorkerCalls>, reply: (answer: Answer) => void) => void,
  ): Answer | null {
    if (log !== this.#followedLog.log)
      this.#followedLog = { log, generation: this.#followedLog.generation + 1, copiedCount: 0 };
    const requestKey = `${this.#followedLog.generation} ${queryKey}`;
    const version = [log.length, ...(fieldIds ?? [])].join();
    const { latest } = cache;
    if (!cache.isPending && this.#worker && (latest?.requestKey !== requestKey || latest.version !== version)) {
      cache.isPending = true;
      const worker = this.#worker;
      void this.#copyLog(worker.call).then(() =>
        send(worker.call, (answer) => {
          cache.isPending = false;
          cache.latest = { requestKey, version, answer };
        }),
      );
    }
    return latest?.requestKey === requestKey ? latest.answer : null;
  }

  async #copyLog(call: Caller<ComparisonWorkerCalls>): Promise<void> {
    for (;;) {
      const followed = this.#followedLog;
      const { log, copiedCount } = followed;
      const nextEdits = log.slice(copiedCount, copiedCount + MAX_EDITS_PER_COPY);
      call('add', copiedCount, nextEdits);
      followed.copiedCount += nextEdits.length;
      if (followed.copiedCount === log.length) return;
      await new Promise((resume) => setTimeout(resume));
    }
  }

  #ensureWorker(): StartedWorker {
    if (this.#worker) return this.#worker;
    const thread = startModuleWorker(workerUrl, 'comparisons');
    handleCalls<ComparisonPageCalls>(thread, {
      progress: (name, share) => void this.#missingEngines.set(name, { share }),
    });
    // An error without a message means that the browser couldn't download the worker's script.
    thread.onerror = ({ message }) => {
      this.stop();
      for (const name of this.#missingEngines.keys())
        this.#missingEngines.set(name, { failed: message || 'the server does not answer' });
    };
    return (this.#worker = { thread, call: createCaller<ComparisonWorkerCalls>(thread) });
  }
}
