import { expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { tries } from '../../../../support/tries.ts';
import { SIMULATED_LABS } from '../../../../support/simulated/lab-variants.ts';

const CLASS = { nodes: 8, reportLossShare: 0, isBrief: true };

const first = (from: readonly unknown[]) => from[0];
const last = (from: readonly unknown[]) => from.at(-1);

const LEAVES = [{ do: 'leave', place: -1 }] as const;

/** What all students choose, and whether somebody leaves. */
const CLASSES = [
  [first, []],
  [last, LEAVES],
  [first, LEAVES],
  [last, []],
] as const;

test.each(SIMULATED_LABS)('LAB-1 $name ends, whatever the class chooses, and even if somebody leaves', (lab) => {
  for (const [simulatedChoice, actions] of CLASSES.slice(0, tries(2, 4))) {
    const choices = Object.entries(lab.choices).map(([question, choice]) => [question, { ...choice, simulatedChoice }]);
    const played: TeamLab = { ...lab, choices: Object.fromEntries(choices) };
    const { stuckStep } = playRound(played, defaultSettings(lab), 1, { ...CLASS, actions });
    expect(stuckStep).toBeNull();
  }
});
