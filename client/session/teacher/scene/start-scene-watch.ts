import { SceneWatch } from '#src/lesson/observer/scene-watch.ts';
import { runInSlices } from '../../../platform/time/slices.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { loadEngine } from '../../loading/load-engine.ts';
import type { Observer } from '../../observer/observer.ts';

/** Gives a `SceneWatch` what it needs of this page. Like it, this file is only loaded with the first scene. */
export function startSceneWatch(observer: Observer): SceneWatch {
  return new SceneWatch({
    nodes: () => observer.nodes(),
    traceIndex: () => observer.collector.traceIndex,
    hidden: () => observer.network.choices.hidden,
    trueTime,
    loadEngine,
    runInSlices,
  });
}
