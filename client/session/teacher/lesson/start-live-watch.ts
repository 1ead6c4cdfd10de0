import { LiveWatch } from '#src/lesson/observer/live/live-watch.ts';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../../loading/retry-download.ts';
import type { Observer } from '../../observer/observer.ts';

/** Connects a `LiveWatch` to this page. It's a module of its own, so that it isn't part of the page's first load. */
export function startLiveWatch(observer: Observer): LiveWatch {
  const engines = new EngineCache(OUR_ENGINES_BY_NAME);
  for (const name of ['yjs', 'automerge'] as const)
    void retryDownload(observer.roomConnection.timers, DOWNLOAD_RETRY_MS, async () => {
      await engines.load(name, { retriesAfterFailure: true });
      if (engines.failureOf(name)?.isFinal === false) throw new Error(`${name} hasn’t arrived.`);
    });
  return new LiveWatch({
    traceIndex: observer.collector.traceIndex,
    edition: () => observer.roomState.choices.boardEdition,
    trueTime,
    engine: (name) => engines.get(name),
  });
}
