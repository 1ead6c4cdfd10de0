import { SceneWatch } from '#src/lesson/observer/scene-watch.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { runInSlices } from '../../../platform/time/slices.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import type { Observer } from '../../observer/observer.ts';

/** Gives a `SceneWatch` what it needs of this page. Like it, this file is only loaded with the first scene. */
export function startSceneWatch(observer: Observer): SceneWatch {
  return new SceneWatch({
    nodes: () => observer.nodes(),
    traceIndex: () => observer.collector.traceIndex,
    hidden: () => observer.network.choices.hidden,
    trueTime,
    engines: new EngineCache(LIGHT_ENGINES),
    runInSlices,
  });
}
