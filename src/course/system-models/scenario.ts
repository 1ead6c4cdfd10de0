import { ALGORITHMS, DELAYS, FAILURES, isLive, isSafe, type Assumptions } from '../../lesson/lab-kit/system-models.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import { Random } from '../../node/runtime/random.ts';
import type { SimulationResult } from '../../simulator/scenarios/simulate.ts';
import { TraceHash } from '../../simulator/trace-hash.ts';
import { runOf } from './run.ts';

/**
 * The scenario `models` of `npm run sim`. The seed draws an algorithm and a system model, and whatever theory
 * guarantees in that model must hold. Each algorithm has its own number of nodes, and faults can't be picked, so two
 * parameters are unused.
 */
export const modelsSimulation = {
  name: 'models',
  run(
    _nodes: number,
    seed: number,
    _onlyFaults?: readonly number[],
    onEvent?: (event: TraceEvent) => void,
  ): SimulationResult {
    const random = new Random(seed);
    const pick = <Value>(values: readonly Value[]) => values[random.below(values.length)]!;
    const assumptions: Assumptions = {
      algorithm: pick(ALGORITHMS),
      delays: pick(DELAYS),
      failures: pick(FAILURES),
    };
    // A hash of all events shows whether a seed gives the same run each time.
    const hash = new TraceHash();
    // When safety was violated, and when the goal was reached. Each is null if that never happened.
    const { unsafeAt, doneAt } = runOf(assumptions, seed, {
      event: (event) => {
        hash.addEvent(event);
        onEvent?.(event);
      },
    });
    const text = Object.values(assumptions).join(', ');
    // `isSafe` and `isLive` say what theory guarantees under these assumptions.
    const violations = [
      ...(unsafeAt !== null && isSafe(assumptions) ? [{ rule: 'what is safe stays safe', text }] : []),
      ...(doneAt === null && isLive(assumptions) ? [{ rule: 'what is live comes to an end', text }] : []),
    ];
    return { violations, hash: hash.hex, faults: [], history: [] };
  },
};
