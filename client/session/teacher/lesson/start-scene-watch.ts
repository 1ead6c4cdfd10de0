import { SceneWatch } from '#src/lesson/observer/scene-watch.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { runInSlices } from '../../../platform/time/slices.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import type { Observer } from '../../observer/observer.ts';

/**
 * Connects a `SceneWatch` to this page's observer. It follows the students' edits during the guided exercise on the
 * class's shared document, and merges them with each engine (a way of merging, such as a CRDT). This code is only
 * downloaded when that exercise first opens.
 */
export function startSceneWatch(observer: Observer): SceneWatch {
  return new SceneWatch({
    nodes: () => observer.nodes(),
    traceIndex: () => observer.collector.traceIndex,
    // The students' names and texts that the teacher has hidden.
    hidden: () => observer.roomState.choices.hidden,
    trueTime,
    // The light engines are those that need no WebAssembly. The cache downloads the others on demand.
    engines: new EngineCache(LIGHT_ENGINES),
    runInSlices,
  });
}
