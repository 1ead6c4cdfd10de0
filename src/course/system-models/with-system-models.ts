import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import { endingOf } from './run.ts';
import { timelineOfRun } from './timeline.ts';

/**
 * In one kind of lab, each node simulates an algorithm under a system model. This gives such a lab the functions that
 * run the simulation (`endingOf`) and draw it (`timelineOfRun`). They're added here, so that the simulator needn't
 * import the course, and phones needn't load them with the lab.
 */
export function withSystemModels(lab: TeamLab): TeamLab {
  const simulator = lab.uses?.simulator;
  if (simulator === undefined) return lab;
  return { ...lab, uses: { ...lab.uses, simulator: { ...simulator, models: { endingOf, timelineOfRun } } } };
}
