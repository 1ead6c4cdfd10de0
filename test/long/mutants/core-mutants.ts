import type * as linearizability from '#src/simulator/checkers/linearizability.ts';
import type * as vector from '#src/node/clocks/event-clock.ts';
import { deliveriesOneWay, scenario, vectorsAgainstTruth } from './checks.ts';
import { textMutant, mutant, type Mutant } from './mutant.ts';

/** Bugs in what every protocol depends on, and in what checks the protocols. */
export const CORE_MUTANTS: readonly Mutant[] = [
  /** A step's messages leave immediately, even if its writes aren't durable yet. */
  textMutant(
    {
      name: 'lost-store-before-send',
      module: 'node/runtime/outbox.ts',
      caughtBy: scenario('store'),
      withFaultsOff: 'missed',
    },
    'this.#currentOutputs.push({ bytes, release, afterWrite: 0 });',
    'release();',
  ),

  /** A vector clock ignores the clocks in received messages. */
  mutant<typeof vector>(
    {
      name: 'vector-forgets-to-merge',
      module: 'node/clocks/event-clock.ts',
      caughtBy: vectorsAgainstTruth,
      withFaultsOff: 'caught',
    },
    ({ EventClock }) => ({
      EventClock: class extends EventClock {
        override merge(): void {}
      },
    }),
  ),

  /** A rule for one direction also applies to the other. */
  textMutant(
    {
      name: 'shaper-ignores-direction',
      module: 'node/network/shaper.ts',
      caughtBy: deliveriesOneWay,
      withFaultsOff: 'missed',
    },
    'const rule = this.rules.rule(from, to);\n    if (rule === undefined) return null;',
    'const rule = this.rules.rule(from, to) ?? this.rules.rule(to, from);\n    if (rule === undefined) return null;',
  ),

  /** The checker leaves out operations of unknown outcome, as if they had failed. */
  mutant<typeof linearizability>(
    {
      name: 'checker-drops-pending',
      module: 'simulator/checkers/linearizability.ts',
      caughtBy: scenario('raft'),
      withFaultsOff: 'missed',
    },
    ({ checkLinearizability }) => ({
      checkLinearizability: (history, ...rest) =>
        checkLinearizability(
          history.filter(({ outcome }) => outcome !== 'unknown'),
          ...rest,
        ),
    }),
  ),
];
