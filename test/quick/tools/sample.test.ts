import { expect, test } from 'vitest';
import { coverOf } from '../../support/sample.ts';

const FAULTS = ['lose', 'delay', 'crash'];
const LABS = Array.from({ length: 30 }, (_, nth) => `lab ${nth}`);
const CASES = LABS.flatMap((lab) => FAULTS.map((fault) => ({ lab, fault })));

const sampleOf = (cases: typeof CASES) => coverOf(cases, ({ lab, fault }) => [lab, fault]);

test('a sample has every kind, no more cases than kinds, and doesn’t give all labs the same fault', () => {
  const chosen = sampleOf(CASES);
  expect([...new Set(chosen.map(({ lab }) => lab))]).toEqual(LABS);
  expect(chosen.length).toBeLessThan(LABS.length + FAULTS.length);
  for (const fault of FAULTS) expect(chosen.filter((one) => one.fault === fault).length, fault).toBeGreaterThan(3);
});

test('the sample stays the same if the labs change places', () => {
  expect(sampleOf(CASES.toReversed())).toEqual(sampleOf(CASES).toReversed());
});
