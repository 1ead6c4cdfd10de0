import type { AnyLab } from '../../lesson/lab-kit/lab.ts';
import { endingOf } from './run.ts';
import { timelineOfRun } from './timeline.ts';

/**
 * Gives a lab the functions that run algorithms under system models, if it uses the simulator as a service. They're
 * added here, so that the simulator needn't import the course, and phones needn't load them with the lab.
 */
export function withSystemModels(lab: AnyLab): AnyLab {
  const simulator = lab.uses?.simulator;
  if (simulator === undefined) return lab;
  return { ...lab, uses: { ...lab.uses, simulator: { ...simulator, models: { endingOf, timelineOfRun } } } };
}
