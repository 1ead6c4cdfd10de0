import { expect, test } from 'vitest';
import { LIES, type Lie } from '#src/course/labs/the-lying-leader/messages.ts';
import { pbft } from '#src/course/labs/the-lying-leader/pbft.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';
import { measured } from '#src/lesson/lab-kit/measure.ts';

const lab = await courseLab('the-lying-leader');

/** Lies from the second order on, without hesitation, and may switch to another lie later. */
function lyingAtOnce(lies: readonly Lie[], everyMs: number): typeof pbft {
  return {
    ...pbft,
    create: (host) => {
      const choose: typeof host.choose = (question, from, onChoice, until) => {
        if (question !== 'lie') return host.choose(question, from, onChoice, until);
        const lieAgain = (): void => {
          onChoice(lies[Math.floor(lies.length * host.random())] as (typeof from)[number]);
          host.after(everyMs, lieAgain);
        };
        lieAgain();
        return () => {};
      };
      return pbft.create({ ...host, choose });
    },
  };
}

test.each([...LIES.map((lie) => [lie]), [...LIES]])(
  'the-lying-leader: a leader that tells %s splits nobody, and every order is served',
  (...lies) => {
    for (let seed = 1; seed <= 3; seed++) {
      const { groups, stuckStep } = playRound({ ...lab, ...lyingAtOnce(lies, 700) }, { leader: 'lies' }, seed, {
        nodes: 4,
        reportLossShare: 0,
      });
      expect(stuckStep).toBe(null);
      expect(measured(lab.measures['split']!, {}, groups)?.values).toEqual([0]);
    }
  },
);
