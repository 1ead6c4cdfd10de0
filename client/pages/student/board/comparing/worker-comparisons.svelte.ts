import { SvelteMap } from 'svelte/reactivity';
import type { Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import { download } from '../../../../platform/download.ts';
import { type Caller, callerOf, handleCalls } from '../../../../platform/worker/calls.ts';
import { startModuleWorker } from '../../../../platform/worker/module-worker.ts';
import { site } from '../../../../route.ts';
import type { EngineLoader, MissingEngine } from '../../../../views/board/comparison/engines.svelte.ts';
import workerUrl from './comparisons-worker.ts?worker&url';
import type { ComparisonRequest, Comparisons, LedgerExcerpt, LedgerRequest } from './requests.ts';
import type { PageCalls, WorkerCalls } from './requests.ts';

/** So many edits are copied to the worker in one task, so that a long log doesn't hold up a tap. */
const MAX_COPIED_EDITS = 200;

interface StartedWorker {
  readonly thread: Worker;
  readonly call: Caller<WorkerCalls>;
}

/** The latest answer to one kind of request, and whether the next is being worked out. */
class Answers<Answer> {
  /** `view` says what was asked for, and `version` of which edits and fields. */
  latest = $state.raw<{ readonly view: string; readonly version: string; readonly answer: Answer } | null>(null);
  isAsking = false;
}

/**
 * Has a worker compare the ways of merging, so that typing never waits for it. The worker starts when somebody first
 * looks, and works on one request of each kind at a time, so it skips what it's too slow for.
 */
export class WorkerComparisons implements Comparisons, EngineLoader {
  /** Null for an engine that is ready. */
  readonly #missing = new SvelteMap<EngineName, MissingEngine | null>();
  readonly #comparisons = new Answers<Comparison>();
  readonly #ledgers = new Answers<LedgerExcerpt | null>();
  #worker: StartedWorker | null = null;
  /** The log that the worker follows, which of this page's logs that is, and how many of its edits the worker has. */
  #followed = { log: [] as readonly LoggedEdit[], nth: 0, copied: 0 };

  /** Gets the worker's script into the browser's cache, so that it also starts once the server has gone. */
  static fetchAhead(): Promise<void> {
    return download(workerUrl);
  }

  stop(): void {
    this.#worker?.thread.terminate();
    this.#worker = null;
    this.#followed = { ...this.#followed, log: [] };
    this.#comparisons.isAsking = this.#ledgers.isAsking = false;
  }

  isReady(name: EngineName): boolean {
    return this.#missing.get(name) === null;
  }

  whyMissing(name: EngineName): MissingEngine {
    return this.#missing.get(name) ?? { share: 0 };
  }

  loadInBackground(names: readonly EngineName[]): void {
    for (const name of names) {
      const missing = this.#missing.get(name);
      if (missing === null || (missing && 'share' in missing)) continue;
      this.#missing.set(name, { share: 0 });
      this.#start().call('load', name, site.isShared, (failed) =>
        this.#missing.set(name, failed === null ? null : { failed }),
      );
    }
  }

  compare(log: readonly LoggedEdit[], request: ComparisonRequest): Comparison | null {
    const { engines, options } = request;
    if (engines.length === 0) return null;
    const view = [engines, options.folds, options.costs].join();
    return this.#ask(this.#comparisons, log, view, options.only, (call, reply) => call('compare', request, reply));
  }

  ledger(log: readonly LoggedEdit[], request: LedgerRequest): LedgerExcerpt | null {
    const { engine, fate, leftOut } = request;
    if (!this.isReady(engine)) return null;
    return this.#ask(this.#ledgers, log, `${engine} ${fate}`, leftOut, (call, reply) => call('ledger', request, reply));
  }

  /** Whoever reads this is run again when the next answer comes, and so asks for the one after it. */
  #ask<Answer>(
    answers: Answers<Answer>,
    log: readonly LoggedEdit[],
    wanted: string,
    fields: ReadonlySet<string> | undefined,
    send: (call: Caller<WorkerCalls>, reply: (answer: Answer) => void) => void,
  ): Answer | null {
    if (log !== this.#followed.log) this.#followed = { log, nth: this.#followed.nth + 1, copied: 0 };
    const view = `${this.#followed.nth} ${wanted}`;
    const version = [log.length, ...(fields ?? [])].join();
    const { latest } = answers;
    if (!answers.isAsking && this.#worker && (latest?.view !== view || latest.version !== version)) {
      answers.isAsking = true;
      const worker = this.#worker;
      void this.#copyLog(worker.call).then(() =>
        send(worker.call, (answer) => {
          answers.isAsking = false;
          answers.latest = { view, version, answer };
        }),
      );
    }
    return latest?.view === view ? latest.answer : null;
  }

  async #copyLog(call: Caller<WorkerCalls>): Promise<void> {
    for (;;) {
      const followed = this.#followed;
      const { log, copied } = followed;
      const records = log.slice(copied, copied + MAX_COPIED_EDITS);
      call('add', copied, records);
      followed.copied += records.length;
      if (followed.copied === log.length) return;
      await new Promise((resume) => setTimeout(resume));
    }
  }

  #start(): StartedWorker {
    if (this.#worker) return this.#worker;
    const thread = startModuleWorker(workerUrl, 'comparisons');
    handleCalls<PageCalls>(thread, { progress: (name, share) => void this.#missing.set(name, { share }) });
    // An error without a message is how a browser says that it didn't get the script.
    thread.onerror = ({ message }) => {
      this.stop();
      for (const name of this.#missing.keys())
        this.#missing.set(name, { failed: message || 'the server does not answer' });
    };
    return (this.#worker = { thread, call: callerOf<WorkerCalls>(thread) });
  }
}
