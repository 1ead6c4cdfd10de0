import { expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { showLab } from '#src/simulator/rounds/lab-proof.ts';

/** How many rounds to play with each class size. Large classes take long. */
const ROUNDS: readonly (readonly [nodes: number, rounds: number])[] = [
  [4, 12],
  [8, 24],
  [24, 3],
];
const TIMEOUT_MS = 900_000;
/** The share of rounds that must have an explanation. */
const TOLD = 0.8;

test.each(LABS)(
  'LAB-11 what usually happens in $name is marked as right, and rounds say why it happened',
  async ({ load }) => {
    const lab = withSystemModels((await load()).default);
    for (const [nodes, seeds] of ROUNDS)
      for (const { round, rounds, outcomes, right, stories, sentences } of showLab(lab, {
        nodes,
        firstSeed: 1,
        seeds,
      })) {
        if (rounds === 0) continue;
        const where = `‘${round}’ with ${nodes} nodes: ${JSON.stringify(outcomes)}`;
        const [usual] = Object.entries(outcomes).sort(([, a], [, b]) => b - a)[0]!;
        expect(right, where).toContain(usual);
        expect((stories + sentences.length) / rounds, where).toBeGreaterThanOrEqual(TOLD);
      }
  },
  TIMEOUT_MS,
);
