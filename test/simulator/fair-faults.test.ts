import { expect, test } from 'vitest';
import allOrNothing from '#src/labs/all-or-nothing/lab.ts';
import twoGenerals from '#src/labs/two-generals/lab.ts';
import { Attack } from '#src/simulator/search.ts';

test('the lane and `recovers` say which faults are fair', () => {
  const kindsIn = (lab: typeof allOrNothing | typeof twoGenerals) =>
    [...new Set(new Attack(lab, lab).aimed.classes.flatMap(({ faults }) => faults.map(({ does }) => does)))].sort();
  expect(kindsIn(allOrNothing)).toEqual(['delay', 'pause', 'reload']);
  expect(kindsIn(twoGenerals)).toEqual(['delay', 'lose', 'pause', 'repeat']);
});
