import { afterAll, expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { sample } from '../../support/matrix.ts';
import { endEverywhere, type Plan } from '../../support/simulated/ended-rounds.ts';

/** `test/quick/client/views/round/ended-rounds.test.ts` has a sample of these. */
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

test.for(TEAM_LABS)(
  'LAB-14 no page throws or shows a hole, whenever a round of $name ends, and whoever has left',
  async ({ name, load }) => {
    const lab = withSystemModels((await load()).default);
    const problems: string[] = [];
    const plans = ['As it is', ...Object.keys(lab.variants)].flatMap((variant) =>
      CLASSES.map((plan) => ({ ...plan, variant })),
    );
    for (const plan of sample(plans, {
      name: `ends of ${name}`,
      oneIn: 12,
      foldersOf: () => [`src/course/labs/${name}`],
    })) {
      const found = await endEverywhere(name, plan);
      problems.push(...found.problems);
      total.endings += found.endings;
      total.pictures += found.pictures;
    }
    expect(problems).toEqual([]);
  },
);
