import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { LiveWatch, WATCHED_PROTOCOLS } from '#src/lesson/observer/live/live-watch.ts';
import { LIST_LIBRARIES } from '#src/room/live/live-class.ts';
import { inSteps } from '../../../platform/time/coalesced.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../../loading/retry-download.ts';
import type { Observer } from '../../observer/observer.ts';

/** Connects a `LiveWatch` to this page. It's a module of its own, so that it isn't part of the page's first load. */
export function startLiveWatch(observer: Observer): LiveWatch {
  const engines = new EngineCache({});
  for (const name of LIST_LIBRARIES)
    void retryDownload(observer.roomConnection.timers, DOWNLOAD_RETRY_MS, async () => {
      await engines.load(name, { retriesAfterFailure: true });
      if (engines.failureOf(name)?.isFinal === false) throw new Error(`${name} hasn’t arrived.`);
    });
  const { traceIndex } = observer.collector;
  const watch = new LiveWatch(boardsOf(traceIndex), (name) => engines.listOf(name));
  for (const protocol of WATCHED_PROTOCOLS) for (const event of traceIndex.annotationsOf(protocol)) watch.add(event);
  const catchUp = inSteps(observer.roomConnection.timers, () => watch.catchUp());
  traceIndex.follow((event) => {
    if (event.type !== 'annotation') return;
    watch.add(event);
    catchUp();
  });
  return watch;
}
