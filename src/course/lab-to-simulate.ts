import type { TeamLab } from '../lesson/lab-kit/kinds.ts';
import { labNamed } from './contents.ts';
import { withSystemModels } from './system-models/with-system-models.ts';

/** Loads a lab for the simulator, with the system models that it needs, if any. Null if no team lab has that name. */
export async function labToSimulate(name: string): Promise<TeamLab | null> {
  const lab = await labNamed(name);
  return lab?.kind === 'teams' ? withSystemModels(lab) : null;
}
