import { expect, test } from 'vitest';
import { countOutcomesByVariant, DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';

/** How many rounds to play with each class size. Large classes take long. */
const ROUNDS: readonly (readonly [nodes: number, rounds: number])[] = [
  [4, 12],
  [8, 24],
  [24, 3],
];
const TIMEOUT_MS = 900_000;

/** Push gossip is asked about a large class. It mostly reaches all of eight, whose slides then show a simulated larger one. */
const roundsOf = (name: string) => ROUNDS.filter(([nodes]) => name !== 'spread-the-news' || nodes > 8);

test.each(SIMULATED_LABS)(
  'what usually happens in $name is marked as right, and rounds say why it happened',
  (lab) => {
    for (const [nodes, seeds] of roundsOf(lab.name))
      for (const { variant, roundCount, outcomes, rightAnswers, explainedCount } of countOutcomesByVariant(lab, {
        nodes,
        firstSeed: 1,
        seeds,
      })) {
        if (roundCount === 0) continue;
        const where = `‘${variant}’ with ${nodes} nodes: ${JSON.stringify(outcomes)}`;
        const [usual] = Object.entries(outcomes).sort(([, a], [, b]) => b - a)[0]!;
        expect(rightAnswers, where).toContain(usual);
        // A round without the slides' case says so, and goes on with a simulated one.
        if (variant === DEFAULT_VARIANT) expect(explainedCount, where).toBeGreaterThan(0);
      }
  },
  TIMEOUT_MS,
);
