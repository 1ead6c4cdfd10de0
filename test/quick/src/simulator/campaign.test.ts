import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { campaign, ddmin, type FailedSeed, type Simulation } from '#src/simulator/scenarios/campaign.ts';
import type { TimedFault } from '#src/simulator/fault.ts';
import type { Scenario, Violation } from '#src/simulator/scenarios/scenario.ts';
import { gossipScenario } from '#src/simulator/scenarios/gossip.ts';
import { storeScenario } from '#src/simulator/scenarios/store.ts';
import { simulate } from '#src/simulator/scenarios/simulate.ts';
import { randomExecution } from '../../../support/simulated/random-execution.ts';
import { tries } from '../../../support/tries.ts';

describe('one run', () => {
  test('SIM-4 the same seed gives the same trace, another seed another', () => {
    const traceOf = (seed: string) => JSON.stringify(randomExecution(seed).events);
    const first = traceOf('one');
    expect(traceOf('one') === first).toBe(true);
    expect(traceOf('two') === first).toBe(false);
  });

  test('an answer that waits for three slow writes in a row still counts as progress', () => {
    // Found by a long campaign: node 3 restarts just before the heal and pushes up others' Lamport clocks.
    expect(simulate(storeScenario, 5, 832, [0, 1, 7, 10]).violations).toEqual([]);
  });

  test('GOSSIP-2 after the faults every broadcast is everywhere, and pushes alone reach all', () => {
    for (let seed = 1; seed <= tries(1, 50); seed++)
      expect([seed, simulate(gossipScenario, 6, seed).violations]).toEqual([seed, []]);
  });

  test('what a watcher sees is a violation, whatever else holds', () => {
    const wrong: Violation = { rule: 'nobody starts', text: 'somebody did' };
    const scenario: Scenario<null> = {
      name: 'watched',
      faults: [],
      safetyMs: 1_000,
      livenessMs: 1_000,
      watch: () => ({
        add: ({ type, lamport }) => (type === 'start' && lamport === 1 ? [wrong] : []),
      }),
      protocols: () => null,
      operate() {},
      healed() {},
      safety: () => [],
      liveness: () => [],
    };
    expect(simulate(scenario, 1, 1).violations).toEqual([wrong]);
  });
});

const FAULTS = Array.from({ length: 8 }, (_, number) => {
  const fault: TimedFault = { do: 'crash', at: number, node: 0 };
  return { number, fault };
});

function failuresOf(run: Simulation['run']): FailedSeed[] {
  const failures: FailedSeed[] = [];
  const onFailure = (failure: FailedSeed) => failures.push(failure);
  const simulation = { name: 'a test', run };
  campaign({ simulation, nodes: 1, firstSeed: 1, seeds: 1, onFailure });
  return failures;
}

describe('many', () => {
  test('a list of faults is shrunk until no single one can be left out', async () => {
    const items = Array.from({ length: 24 }, (_, index) => index);
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(23), { maxLength: 5 }), (needed) => {
        const fails = (list: readonly number[]) => needed.every((item) => list.includes(item));
        expect(ddmin(items, fails)).toEqual(needed.sort((a, b) => a - b));
      }),
    );
    const either = (list: readonly number[]) => list.includes(3) || list.includes(4);
    expect(ddmin(items, either)).toHaveLength(1);
  });

  test('it keeps to the rule that was broken first, though a shorter list breaks another', () => {
    const [failure] = failuresOf((_nodes, _seed, only) => {
      const faults = FAULTS.filter(({ number }) => only?.includes(number) ?? true);
      const has = (...numbers: number[]) => numbers.every((number) => faults.some((fault) => fault.number === number));
      const found = { rule: 'found', text: `node ${faults.length} lost a write` };
      const other = { rule: 'other', text: 'another bug' };
      const violations = [has(2, 5) && found, (has(3) || !has(0)) && other];
      return {
        violations: violations.filter((each) => each !== false),
        faults,
        hash: '',
        history: [],
      };
    });
    expect(failure!.faults.map(({ number }) => number)).toEqual([2, 5]);
    // It's the same bug, though its text differs: with fewer faults, it hits another node or at another time.
    expect(failure!.violations).toEqual([{ rule: 'found', text: 'node 2 lost a write' }]);
  });

  test('a run that is not the same twice is a failure with all its faults', () => {
    let runs = 0;
    const die = () => ({ violations: [], faults: FAULTS, hash: String(runs++), history: [] });
    expect(failuresOf(die)).toMatchObject([{ seed: 1, faults: FAULTS }]);
  });
});
