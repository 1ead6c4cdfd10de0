import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { defaultSettings } from '#src/lesson/lab-kit/lab.ts';
import { playAfterAttack } from '../../support/attacks/attacked-lab.ts';
import { sample } from '../../support/matrix.ts';

test.each(TEAM_LABS)(
  '$name: a player’s extreme messages make no node throw or look hostile (LAB-29), and the round after its removal comes to its result',
  async ({ name, load }) => {
    const lab = withSystemModels((await load()).default);
    // The first two often have roles of their own.
    const attacks = [{}, ...Object.values(lab.variants)].flatMap((variant) =>
      [0, 1, -1].map((place) => ({ variant, place })),
    );
    for (const { variant, place } of sample(attacks, {
      name: `attacks on ${name}`,
      oneIn: 12,
      foldersOf: () => [`src/course/labs/${name}`],
    })) {
      const { stuckStep, groups, offences } = playAfterAttack(lab, { ...defaultSettings(lab), ...variant }, place);
      expect(offences, `${JSON.stringify(variant)}, place ${place}`).toEqual([]);
      expect(stuckStep, `${JSON.stringify(variant)}, place ${place}`).toBeNull();
      expect(groups).not.toEqual([]);
    }
  },
);
