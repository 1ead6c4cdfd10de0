import { LogComparisons } from '#client/pages/student/board/comparing/log-comparisons.ts';
import type { Comparisons } from '#client/pages/student/board/comparing/requests.ts';
import { EngineCache } from '#client/session/loading/engine-cache.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';

function loaded(log: readonly LoggedEdit[]): LogComparisons {
  const comparisons = new LogComparisons(new EngineCache(LIGHT_ENGINES));
  comparisons.add(0, structuredClone(log));
  return comparisons;
}

/** What a phone's worker does, but at once. Everything is copied, as it is between threads. */
export const COMPARISONS_IN_THREAD: Comparisons = {
  compare: (log, request) => structuredClone(loaded(log).compare(structuredClone(request))),
  ledger: (log, request) => structuredClone(loaded(log).ledger(structuredClone(request))),
};
