import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { LiveWatch, WATCHED_PROTOCOLS } from '#src/lesson/observer/live/live-watch.ts';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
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
  const { traceIndex } = observer.collector;
  const watch = new LiveWatch(boardsOf(traceIndex), (name) => engines.get(name));
  for (const protocol of WATCHED_PROTOCOLS) for (const event of traceIndex.annotationsOf(protocol)) watch.add(event);
  traceIndex.follow((event) => void (event.type === 'annotation' && watch.add(event)));
  return watch;
}
