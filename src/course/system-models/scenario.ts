import { ALGORITHMS, DELAYS, FAILURES, isLive, isSafe, type Assumptions } from '../../lesson/lab-kit/system-models.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import { Random } from '../../node/runtime/random.ts';
import type { SimulationResult } from '../../simulator/scenarios/simulate.ts';
import { TraceHash } from '../../simulator/trace-hash.ts';
import { runOf } from './run.ts';

/** The seed draws the assumptions. Whatever theory guarantees under them must hold. */
export const modelsSimulation = {
  name: 'models',
  run(
    _nodes: number,
    seed: number,
    _only?: readonly number[],
    onEvent?: (event: TraceEvent) => void,
  ): SimulationResult {
    const random = new Random(seed);
    const any = <Value>(of: readonly Value[]) => of[random.below(of.length)]!;
    const assumed: Assumptions = {
      algorithm: any(ALGORITHMS),
      delays: any(DELAYS),
      failures: any(FAILURES),
    };
    const hash = new TraceHash();
    const { unsafeAt, doneAt } = runOf(assumed, seed, {
      event: (event) => {
        hash.event(event);
        onEvent?.(event);
      },
    });
    const text = Object.values(assumed).join(', ');
    const violations = [
      ...(unsafeAt !== null && isSafe(assumed) ? [{ rule: 'what is safe stays safe', text }] : []),
      ...(doneAt === null && isLive(assumed) ? [{ rule: 'what is live comes to an end', text }] : []),
    ];
    return { violations, hash: hash.hex, faults: [], history: [] };
  },
};
