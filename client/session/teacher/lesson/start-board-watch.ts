import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { runInSlices } from '../../../platform/time/slices.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import { BoardWatch } from '#src/lesson/observer/board-watch.ts';
import { timeOfDay, timeToTheSecond } from '../../../platform/time-words.ts';
import { THINGS } from '../../simulated/words.ts';
import type { TaughtRoom } from '../taught-room.ts';

/** Connects a `BoardWatch` to this page. This code is only downloaded for a class lab. */
export function startBoardWatch(room: TaughtRoom): BoardWatch {
  const { observer } = room;
  return new BoardWatch({
    nodes: () => observer.nodes(),
    traceIndex: () => observer.collector.traceIndex,
    formerNameOf: observer.formerNameOf,
    timeOf: (wallClockMs, isExact) => (isExact ? timeOfDay : timeToTheSecond)(wallClockMs),
    simulatedText: (promptNumber) => (room.simulatedSettings.alive ? null : THINGS[promptNumber % THINGS.length]!),
    trueTime,
    // The light engines are those that need no WebAssembly. The cache downloads the others on demand.
    engines: new EngineCache(LIGHT_ENGINES),
    runInSlices,
  });
}
