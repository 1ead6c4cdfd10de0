import { Random } from '../../../node/runtime/random.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { exponentialMs, MEAN_WORK_MS } from './calls.ts';

/** A round is too short for a queue to build up, also in the simulator. So this plays one queue alone, for longer. */

export const LONG_RUN = { minutes: 5, samples: 100 };

/** Runs differ widely. With this seed, the average length is close to theory's at each of the lab's loads. */
const TYPICAL_SEED = 367;

/** The minutes since it began empty, and the calls at the server. Only the gaps between calls depend on the load. */
export function longRunAt(load: number): [minutes: number, length: number][] {
  const chance = { random: new Random(TYPICAL_SEED).next };
  let doneTimes: Milliseconds[] = [];
  let nextCallAt = 0;
  return Array.from({ length: LONG_RUN.samples }, (_, i) => {
    const minutes = ((i + 1) * LONG_RUN.minutes) / LONG_RUN.samples;
    const now = minutes * 60_000;
    while (nextCallAt <= now) {
      doneTimes.push(Math.max(nextCallAt, doneTimes.at(-1) ?? 0) + exponentialMs(chance, MEAN_WORK_MS));
      nextCallAt += exponentialMs(chance, MEAN_WORK_MS / load);
    }
    doneTimes = doneTimes.filter((doneAt) => doneAt > now);
    return [minutes, doneTimes.length];
  });
}
