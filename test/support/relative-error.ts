import type { LinkRule, LinkFaults } from '#src/node/network/link-rule.ts';
import { testNodeId } from './node-ids.ts';

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** The relative error. Vitest's `toBeCloseTo` has the absolute one. */
export function errorOf(actual: number, expected: number): number {
  return Math.abs(actual - expected) / expected;
}

export function rule(faults: LinkFaults, from = 1, to = 2): LinkRule {
  return { from: testNodeId(from), to: testNodeId(to), ...faults };
}
