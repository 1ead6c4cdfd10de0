import { afterAll, expect, test } from 'vitest';
import { endEverywhere, type Plan } from '../../support/simulated/ended-rounds.ts';
import { LAB_VARIANTS } from '../../support/simulated/lab-variants.ts';

/** `test/slow/client/views/round/ended-rounds.test.ts` only has a calm class. Each of these has its own seed. */
const CLASSES: readonly Omit<Plan, 'variant'>[] = [
  { nodes: 7, seed: 1, endsPerStep: 7 },
  { nodes: 4, seed: 2, endsPerStep: 3 },
  { nodes: 7, seed: 3, actions: [{ do: 'leave', place: -1 }], endsPerStep: 2 },
  { nodes: 7, seed: 4, actions: [{ do: 'crash', place: 0 }], endsPerStep: 2 },
  { nodes: 7, seed: 5, lagging: 0, endsPerStep: 3 },
  { nodes: 7, seed: 6, lagging: -1, endsPerStep: 3 },
  { nodes: 7, seed: 8, isReloaded: true, endsPerStep: 1 },
  { nodes: 12, seed: 7, inTeams: true, endsPerStep: 1 },
];

const total = { endings: 0, pictures: 0 };
afterAll(() => console.table(total));

const ROUNDS = LAB_VARIANTS.flatMap(({ name, variant }) => CLASSES.map((plan) => ({ name, variant, ...plan })));

test.for(ROUNDS)(
  '$name, $variant, class $seed: no page throws or shows a hole, whenever the round ends, and whoever has left',
  async ({ name, ...plan }) => {
    const { problems, endings, pictures } = await endEverywhere(name, plan);
    total.endings += endings;
    total.pictures += pictures;
    expect(problems).toEqual([]);
  },
);
