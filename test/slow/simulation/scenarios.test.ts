import * as automerge from '@automerge/automerge';
import { expect, test } from 'vitest';
import { SIMULATIONS, WITH_AUTOMERGE } from '#src/course/simulations.ts';
import { campaign, type FailedSeed } from '#src/simulator/scenarios/campaign.ts';
import { compareWithTheory } from '#src/simulator/rounds/lab-statistics.ts';
import { servicesOf, SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';
import { sample } from '../../support/sample.ts';
import { tries } from '../../support/tries.ts';

/** The first of these seeds runs twice, to check that the seed determines everything. */
test.each([...SIMULATIONS, WITH_AUTOMERGE.from(automerge)])('scenario $name holds', (simulation) => {
  const failures: FailedSeed[] = [];
  const onFailure = (failure: FailedSeed) => failures.push(failure);
  campaign({ simulation, nodes: 5, firstSeed: 1, seeds: tries(2, 200), onFailure });
  expect(failures).toEqual([]);
});

/** The first two seeds are classes in which somebody reloads or has played before. `slow/src/course/labs/choices.test.ts` has others. */
test.for(sample(SIMULATED_LABS, (lab) => [servicesOf(lab), lab.lane]))(
  'LAB-1 the lab $name measures what theory says in every variant, and ends',
  (lab) => {
    // A round of `pick-your-model` is 200 simulated classes.
    const seeds = tries(lab.uses?.simulator ? 1 : 2, 200);
    const { measures, problems } = compareWithTheory(lab, { nodes: 8, firstSeed: 2, seeds });
    expect(problems).toEqual([]);
    expect(measures.filter(({ differsFromTheory }) => differsFromTheory)).toEqual([]);
  },
);
