import { expect, test } from 'vitest';
import { type AnyLab, startingSettings } from '#src/lab-kit/lab.ts';
import lab from '#src/labs/traitors/lab.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';

const withIdleCommanders: AnyLab = {
  ...lab,
  choices: { ...lab.choices, order: { ...lab.choices.order, classmate: () => undefined } },
};

test.each([
  { nodes: 7, traitors: 1, outcome: 'Groups of four' },
  { nodes: 10, traitors: 4, outcome: 'No' },
])('a class of $nodes sees the right answer, even if no commander taps', ({ nodes, traitors, outcome }) => {
  const settings = { ...startingSettings(lab), traitors };
  const { groups, stuckAt } = playRound(withIdleCommanders, settings, 1, { nodes, notesLost: 0 });
  expect(stuckAt).toBeNull();
  expect(withIdleCommanders.outcome?.(groups, settings)).toBe(outcome);
});
