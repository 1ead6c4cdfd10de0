import type { AnyLab } from '../../lesson/lab-kit/lab.ts';
import { endingOf } from './run.ts';
import { storyOfRun } from './story.ts';

/** Prepares a lab for the simulator, which doesn't know the course. A lab that runs no system models stays as it is. */
export function withSystemModels(lab: AnyLab): AnyLab {
  const simulator = lab.uses?.simulator;
  if (simulator === undefined) return lab;
  return { ...lab, uses: { ...lab.uses, simulator: { ...simulator, models: { endingOf, storyOfRun } } } };
}
