import type { Simulation } from '#src/scenarios/campaign.ts';
import { recordingOf } from '#src/simulator/recording.ts';
import { ANIMALS } from '../test/browser/gallery/names.ts';
import { LESSON_BEGAN_AT } from '../test/support/lesson-trace.ts';

/** A simulated run as a recording of a class. */
export const recordingOfSeed = ({ run }: Simulation, nodes: number, seed: number, only?: readonly number[]): string =>
  recordingOf(
    (onEvent) => {
      run(nodes, seed, only, onEvent);
      return Infinity;
    },
    ANIMALS,
    LESSON_BEGAN_AT,
  );
