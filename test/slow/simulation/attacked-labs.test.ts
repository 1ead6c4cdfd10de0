import { expect, test } from 'vitest';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { playAfterAttack } from '../../support/attacks/attacked-lab.ts';
import { sample } from '../../support/sample.ts';
import { LAB_VARIANTS } from '../../support/simulated/lab-variants.ts';

/** The attacker's place in its group. The first two often have roles of their own. */
const ATTACKS = LAB_VARIANTS.flatMap((variant) => [0, 1, -1].map((place) => ({ ...variant, place })));

test.for(sample(ATTACKS, ({ name, variant, place }) => [name, variant === DEFAULT_VARIANT, place]))(
  'LAB-29 $name, $variant: extreme messages from place $place make no node throw or look hostile, and the round after the removal comes to its result',
  ({ lab, settings, place }) => {
    const { stuckStep, groups, offences } = playAfterAttack(lab, settings, place);
    expect(offences).toEqual([]);
    expect(stuckStep).toBeNull();
    expect(groups).not.toEqual([]);
  },
);
