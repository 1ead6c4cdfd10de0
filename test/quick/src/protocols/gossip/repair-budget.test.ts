import { expect, test } from 'vitest';
import { INITIAL_CREDIT_BYTES, PROBE_AFTER_MS, RepairBudget } from '#src/protocols/gossip/quotas/repair-budget.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const ITEM_BYTES = 4_096;

function budgetFor(itemCount: number) {
  const clock = { now: 0 };
  const budget = new RepairBudget({ monotonic: () => clock.now }, () => ITEM_BYTES);
  const items = Array.from({ length: itemCount }, () => ({}));
  /** How many items a neighbour gets that says it has this many. */
  const ask = (hasCount: number) => budget.grant(testNodeId(0), items.slice(hasCount)).length;
  return { clock, ask };
}

test('GOSSIP-8 a neighbour that confirms one item at a time, and starts again, only gets its credit', () => {
  const { ask } = budgetFor(100);
  let sentCount = 0;
  for (let i = 0; i < 500; i++) sentCount += ask(i % 100);
  expect(sentCount).toBeLessThanOrEqual(INITIAL_CREDIT_BYTES / ITEM_BYTES + 2 * 100);
});

test('GOSSIP-8 a link that loses every third repair never has to wait', () => {
  const { ask } = budgetFor(1_000);
  for (let round = 0, hasCount = 0; hasCount < 1_000; round++) {
    const sentCount = ask(hasCount);
    expect(sentCount).toBeGreaterThan(0);
    if (round % 3 !== 0) hasCount += sentCount;
  }
});

test('GOSSIP-8 a neighbour without credit gets a probe, and then twice as much each time', () => {
  const { clock, ask } = budgetFor(1_000);
  for (let hasCount = 0; hasCount <= 50; hasCount++) ask(hasCount);
  expect(ask(50)).toBe(0);
  clock.now += PROBE_AFTER_MS;
  expect([50, 51, 53, 57].map(ask)).toEqual([1, 2, 4, 8]);
});
