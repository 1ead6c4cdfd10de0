import { expect, test } from 'vitest';
import { EXERCISES } from '../../support/student-code/exercises.ts';
import { RANDOM_CLASSES, searchOn } from '../../support/student-code/try-it.ts';

/** Against false marks, in both directions. `test/long/simulation/try-it.test.ts` has every lab and every mistake. */

const PLAYED = EXERCISES.slice(0, 1);

test.for(PLAYED)('$lab: its solution passes', async ({ lab, begin, solution }) => {
  const { gamble, aim } = await searchOn({ lab, begin, changes: solution });
  expect(gamble(RANDOM_CLASSES)).toBeNull();
  expect(aim()?.builtInFailsToo ?? true).toBe(true);
});

test.for(PLAYED)('$lab: a typical mistake fails', async ({ lab, begin, solution, mistakes }) => {
  const { gamble } = await searchOn({ lab, begin, changes: [...solution, ...Object.values(mistakes)[0]!] });
  expect(gamble(RANDOM_CLASSES)?.builtInFailsToo).toBe(false);
});
