import { expect, test } from 'vitest';
import { answerBoundsOf, doneChancesOf } from '#src/course/labs/rumours/facts.ts';
import { CROWD, growthIn } from '#src/course/labs/rumours/slides.ts';

/** The slide about a thousand nodes is theory, so it's compared with the literature. */

test('push takes a round or two more than log₂ n + ln n (Pittel, 1987)', () => {
  const extraRounds = growthIn({ way: 'tell', loss: 0 }).length - 1 - Math.log2(CROWD) - Math.log(CROWD);
  expect(extraRounds).toBeGreaterThan(0);
  expect(extraRounds).toBeLessThan(2);
});

test('four nodes are done after two rounds if both callers of the second hit a different new one', () => {
  expect(doneChancesOf(4, 2)).toEqual([0, 0, expect.closeTo((2 / 3) * (1 / 3))]);
});

test.for([4, 5, 6, 7, 8, 9, 13, 28, 150])('most games of %i take as many rounds as the marked answer says', (size) => {
  const { quick, slow } = answerBoundsOf({ way: 'tell', loss: 0 }, size);
  const chances = doneChancesOf(size, slow);
  expect(chances[slow - 1]! - chances[quick]!).toBeGreaterThan(0.5);
});

test('with m calls for each node, the share that never hears is e⁻ᵐ (Demers et al., 1987)', () => {
  const toldShare = growthIn({ way: 'tell twice', loss: 0 }).at(-1)! / CROWD;
  expect(1 - toldShare).toBeCloseTo(Math.exp(-2 * toldShare), 2);
});
