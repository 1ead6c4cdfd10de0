import type { AnyLab } from '../lesson/lab-kit/lab.ts';
import { labNamed } from './contents.ts';
import { withSystemModels } from './system-models/with-system-models.ts';

/** Like `labNamed`, for a lab that will be played in the simulator. */
export async function labToSimulate(name: string): Promise<AnyLab | null> {
  const lab = await labNamed(name);
  return lab && withSystemModels(lab);
}
