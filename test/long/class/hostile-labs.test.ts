import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { attackOf } from '../../support/virtual/monkey/hostile/attack.ts';
import { playAttack } from '../../support/virtual/monkey/hostile/play-attack.ts';

/** `slow/class/hostile-monkey.test.ts` plays one of these. */

test.for(TEAM_LABS.map(({ name }) => name))(
  '%s: one hostile student among 28 breaks no invariant',
  async (activity) => {
    const { broken, log } = await playAttack(attackOf(`${activity}-0`, { activity, students: 28 }));
    expect([...broken.keys()], log.join('\n')).toEqual([]);
  },
);
