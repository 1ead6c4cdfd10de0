import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { createCaller, handleCalls } from '../../../../platform/worker/calls.ts';
import { site } from '../../../../route.ts';
import { EngineCache } from '../../../../session/loading/engine-cache.ts';
import { LogComparisons } from './log-comparisons.ts';
import type { ComparisonPageCalls, ComparisonWorkerCalls } from './requests.ts';

/**
 * The entry point of the worker that compares how several merge engines merge the shared board's edits. It answers the
 * calls of `WorkerComparisons`, so that this slow work never holds up typing.
 */

const callPage = createCaller<ComparisonPageCalls>(self);
const engines: EngineCache = new EngineCache(LIGHT_ENGINES, {
  onChange(name) {
    const loadedShare = engines.progressOf(name);
    if (loadedShare !== null) callPage('progress', name, loadedShare);
  },
});
const comparisons = new LogComparisons(engines);

handleCalls<ComparisonWorkerCalls>(self, {
  load(name, hasServer, reply) {
    // A worker can't tell whether the site is the serverless demo, so the page says so.
    Object.assign(site, { hasServer });
    void engines.load(name, { retriesAfterFailure: true }).then(() => reply(engines.failureOf(name)?.failed ?? null));
  },
  add: (startIndex, records) => comparisons.add(startIndex, records),
  compare: (request, reply) => reply(comparisons.compare(request)),
  ledger: (request, reply) => reply(comparisons.ledger(request)),
});
