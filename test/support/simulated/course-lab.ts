import { labNamed } from '#src/course/contents.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import type { TeamLab, ClassLab } from '#src/lesson/lab-kit/kinds.ts';
import { fetchLab } from '#client/session/loading/guarded-lab.ts';

/** One of the course's team labs, ready for the simulator. */
export async function courseLab(name: string): Promise<TeamLab> {
  const lab = await labToSimulate(name);
  if (lab === null) throw new Error(`There’s no lab ‘${name}’.`);
  return lab;
}

export async function courseClassLab(name: string): Promise<ClassLab> {
  const lab = await labNamed(name);
  if (lab?.kind !== 'class') throw new Error(`There’s no class lab ‘${name}’.`);
  return lab;
}

/** As a page has it: its functions report what they throw, and return a fallback. */
export async function guardedLab(name: string): Promise<TeamLab> {
  const lab = await fetchLab(name);
  if (lab?.kind !== 'teams') throw new Error(`There’s no team lab ‘${name}’.`);
  return lab;
}

/** The same lab, if every student presses this. With `undefined`, nobody presses anything. */
export const pressing = (lab: TeamLab, question: string, choice: unknown): TeamLab => ({
  ...lab,
  choices: { ...lab.choices, [question]: { ...lab.choices[question]!, simulatedChoice: () => choice } },
});
