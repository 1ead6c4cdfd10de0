import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { callerOf, handleCalls } from '../../../../platform/worker/calls.ts';
import { site } from '../../../../route.ts';
import { EngineCache } from '../../../../session/loading/engine-cache.ts';
import { LogComparisons } from './log-comparisons.ts';
import type { PageCalls, WorkerCalls } from './requests.ts';

const page = callerOf<PageCalls>(self);
const engines: EngineCache = new EngineCache(LIGHT_ENGINES, {
  onChange(name) {
    const share = engines.progressOf(name);
    if (share !== null) page('progress', name, share);
  },
});
const comparisons = new LogComparisons(engines);

handleCalls<WorkerCalls>(self, {
  load(name, isShared, reply) {
    Object.assign(site, { isShared });
    void engines.load(name, { isNeeded: true }).then(() => reply(engines.failureOf(name)?.failed ?? null));
  },
  add: (from, records) => comparisons.add(from, records),
  compare: (request, reply) => reply(comparisons.compare(request)),
  ledger: (request, reply) => reply(comparisons.ledger(request)),
});
