import { expect, test } from 'vitest';
import { CHAPTERS } from '#src/course/contents.ts';
import { startingSettings } from '#src/lab-kit/lab.ts';
import { playAfterAttack } from '../../support/attacks/attacked-lab.ts';

test.each(CHAPTERS.flatMap(({ labs }) => labs))(
  '$name: a player’s extreme messages make no node throw, and the round after its removal comes to its result',
  async ({ load }) => {
    const { default: lab } = await load();
    for (const variant of [{}, ...Object.values(lab.variants)])
      // The first two often have roles of their own.
      for (const place of [0, 1, -1]) {
        const { stuckAt, groups } = playAfterAttack(lab, { ...startingSettings(lab), ...variant }, place);
        expect(stuckAt, `${JSON.stringify(variant)}, place ${place}`).toBeNull();
        expect(groups).not.toEqual([]);
      }
  },
);
