import type { CompareOptions, Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import type { EditFate, Ledger, LedgerEntry } from '#src/protocols/merge/comparison/ledger.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';

/**
 * The calls between a student's page and the worker that compares merge engines on the shared board's log of edits.
 * Requests and results are plain data, because they're copied between threads.
 */

interface BoardRequest {
  /** The engines that the node's board runs itself. The log has their operations. For others, edits are replayed. */
  readonly runningEngines: readonly EngineName[];
}

export interface ComparisonRequest extends BoardRequest {
  readonly engines: readonly EngineName[];
  readonly options: Omit<CompareOptions, 'precedesSplit'>;
}

/** Asks for part of an engine's ledger, which says what became of each edit: its fate, such as 'lost'. */
export interface LedgerRequest extends BoardRequest {
  readonly engine: EngineName;
  readonly fate: EditFate;
  /** The ids of fields whose edits aren't listed. */
  readonly omittedFieldIds: ReadonlySet<string>;
  readonly limit: number;
}

export interface LedgerExcerpt {
  readonly counts: Ledger['counts'];
  /** The edits with the requested fate, the newest first. */
  readonly entries: readonly LedgerEntry[];
  /** How many more such edits are beyond the request's limit. */
  readonly omittedCount: number;
}

/** Both methods return null until the first result is ready, and then the latest one, which may be slightly stale. */
export interface Comparisons {
  compare(log: readonly LoggedEdit[], request: ComparisonRequest): Comparison | null;
  ledger(log: readonly LoggedEdit[], request: LedgerRequest): LedgerExcerpt | null;
}

/** What the page calls in the worker. */
export interface ComparisonWorkerCalls {
  /** Downloads an engine, and replies with why that failed, or null. In the serverless demo, it's compressed. */
  load(name: EngineName, hasServer: boolean, reply: (failure: string | null) => void): void;
  /** Appends to the worker's copy of the log. A `startIndex` of 0 replaces that copy. */
  add(startIndex: number, records: readonly LoggedEdit[]): void;
  compare(request: ComparisonRequest, reply: (comparison: Comparison) => void): void;
  ledger(request: LedgerRequest, reply: (excerpt: LedgerExcerpt | null) => void): void;
}

/** What the worker calls in the page. */
export interface ComparisonPageCalls {
  /** @param share how much of the engine has been downloaded, from 0 to 1 */
  progress(name: EngineName, share: number): void;
}
