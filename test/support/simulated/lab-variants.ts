import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';

/** Every lab that teams play, ready for the simulator. */
export const SIMULATED_LABS: TeamLab[] = await Promise.all(
  TEAM_LABS.map(async ({ load }) => withSystemModels(await load())),
);

/** Each of them as it is, and in each of its variants. */
export const LAB_VARIANTS = SIMULATED_LABS.flatMap((lab) =>
  Object.entries({ [DEFAULT_VARIANT]: {}, ...lab.variants }).map(([variant, changes]) => ({
    lab,
    name: lab.name,
    variant,
    settings: { ...defaultSettings(lab), ...changes },
  })),
);

/** Labs that use the same services run much of the same code outside their own folders. */
export const servicesOf = ({ uses = {} }: TeamLab): string => Object.keys(uses).join(' and ');
