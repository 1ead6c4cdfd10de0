import { expect, test } from 'vitest';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { compareWithTheory } from '#src/simulator/rounds/lab-statistics.ts';
import { searchOn } from '../../support/student-code/try-it.ts';

/** Tries more and more seeds, until the bug shows. So few never make a correct protocol look wrong. */
const SEEDS = [4, 12, 40];

test.each(EXERCISE_LABS)('the deliberate bug of $name is caught', async ({ name }) => {
  const { written } = await searchOn({ lab: name, begin: 'bug', changes: [] });
  const isCaught = (seeds: number) =>
    compareWithTheory(written, { nodes: 12, firstSeed: 1, seeds }).measures.some(
      ({ differsFromTheory }) => differsFromTheory,
    );
  expect(SEEDS.some(isCaught)).toBe(true);
});

test.each(EXERCISE_LABS)('the empty protocol of $name runs, and isn’t done', async ({ name }) => {
  const { gamble } = await searchOn({ lab: name, begin: 'empty', changes: [] });
  expect(gamble(10), 'No class broke a limit, and all finished').toMatchObject({ builtInFailsToo: false });
});

test.each(EXERCISE_LABS)('$name: its own protocol does nothing that it isn’t known for', async ({ load }) => {
  const lab = withSystemModels(await load());
  const search = new CounterexampleSearch(lab, lab);
  for (let run = 0; run < 200; run++) search.playRandom(run);
  expect(search.shortest(() => null)?.builtInFailsToo ?? true).toBe(true);
});
