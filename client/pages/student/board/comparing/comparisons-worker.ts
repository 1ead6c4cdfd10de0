import type { WebAssemblyEngine } from '#src/protocols/merge/light-engines.ts';
import { callerOf, handleCalls } from '../../../../platform/worker/calls.ts';
import { site } from '../../../../route.ts';
import { loadEngine, reasonOf } from '../../../../session/loading/load-engine.ts';
import { LogComparisons } from './log-comparisons.ts';
import type { PageCalls, WorkerCalls } from './requests.ts';

const page = callerOf<PageCalls>(self);
const comparisons = new LogComparisons();

handleCalls<WorkerCalls>(self, {
  load(name, isShared, reply) {
    if (comparisons.factories.has(name)) return reply(null);
    Object.assign(site, { isShared });
    loadEngine(name as WebAssemblyEngine, ({ received, total }) => page('progress', name, received / total)).then(
      (factory) => {
        comparisons.factories.set(name, factory);
        reply(null);
      },
      (error: unknown) => reply(reasonOf(error)),
    );
  },
  add: (from, records) => comparisons.add(from, records),
  compare: (request, reply) => reply(comparisons.compare(request)),
  ledger: (request, reply) => reply(comparisons.ledger(request)),
});
