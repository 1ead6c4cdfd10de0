import type { CompareOptions, Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import type { Fate, Ledger, LedgerEntry } from '#src/protocols/merge/comparison/ledger.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';

/** What a phone's page asks about its board. All of it is plain data, because it's copied to a worker. */

interface Request {
  /** The engines that the board runs. */
  readonly running: readonly EngineName[];
}

export interface ComparisonRequest extends Request {
  readonly engines: readonly EngineName[];
  readonly options: Omit<CompareOptions, 'wasShared'>;
}

export interface LedgerRequest extends Request {
  readonly engine: EngineName;
  readonly fate: Fate;
  /** The ids of fields whose edits aren't listed. */
  readonly leftOut: ReadonlySet<string>;
  readonly limit: number;
}

export interface LedgerExcerpt {
  readonly counts: Ledger['counts'];
  /** The edits with that fate, the newest first. */
  readonly newest: readonly LedgerEntry[];
  /** How many are beyond the limit. */
  readonly more: number;
}

/** Null until there's an answer. An answer may be from a moment ago, while the next is being worked out. */
export interface Comparisons {
  compare(log: readonly LoggedEdit[], request: ComparisonRequest): Comparison | null;
  ledger(log: readonly LoggedEdit[], request: LedgerRequest): LedgerExcerpt | null;
}

export interface WorkerCalls {
  /** `reply` gets why the engine couldn't be loaded, or null. Its progress comes through `PageCalls`. */
  load(name: EngineName, isSiteShared: boolean, reply: (failure: string | null) => void): void;
  add(from: number, records: readonly LoggedEdit[]): void;
  compare(request: ComparisonRequest, reply: (comparison: Comparison) => void): void;
  ledger(request: LedgerRequest, reply: (excerpt: LedgerExcerpt | null) => void): void;
}

export interface PageCalls {
  /** @param share of the download, from 0 to 1 */
  progress(name: EngineName, share: number): void;
}
