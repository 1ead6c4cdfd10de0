import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';

/** One of the course's team labs, ready for the simulator. */
export async function courseLab(name: string): Promise<TeamLab> {
  const lab = await labToSimulate(name);
  if (lab === null) throw new Error(`There’s no lab ‘${name}’.`);
  return lab;
}
