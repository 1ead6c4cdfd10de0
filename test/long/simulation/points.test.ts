import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { CLASS_SIZES, MIN_RIGHT_ANSWER_SHARE, playClasses } from '#src/simulator/rounds/lab-statistics.ts';

/** `npm run sim -- --points` prints the same numbers as a table, with 100 classes for every lab. */

const CLASSES = 100;

/** A class of 28 takes seconds in these labs, so fewer are played. The bar stays the same share. */
const HEAVY = new Set([
  'count-the-goals',
  'eight-fallacies',
  'one-lock-for-all',
  'one-story',
  'pick-your-model',
  'sleeping-holder',
  'slow-server',
  'the-last-seat',
]);
const HEAVY_CLASSES = 20;

/** Labs that can't reach the bar in a class of some size, and the share that they must reach instead. `src/course/labs/README.md` says why. */
const EXCEPTIONS = new Map([
  ['rumours with 7', 0.7],
  ['spread-the-news with 7', 0.3],
  ['spread-the-news with 28', 0.9],
]);

const TIMEOUT_MS = 900_000;

test.each(TEAM_LABS.flatMap((lab) => CLASS_SIZES.map((nodes) => ({ ...lab, nodes }))))(
  'classes of $nodes with people’s habits see the point of $name in their own round',
  async ({ name, load, nodes }) => {
    const seeds = HEAVY.has(name) ? HEAVY_CLASSES : CLASSES;
    const { failedClasses: misses } = playClasses(withSystemModels(await load()), {
      nodes,
      firstSeed: 1,
      seeds,
    });
    const share = (seeds - misses.length) / seeds;
    expect(share, JSON.stringify(misses)).toBeGreaterThanOrEqual(
      EXCEPTIONS.get(`${name} with ${nodes}`) ?? MIN_RIGHT_ANSWER_SHARE,
    );
  },
  TIMEOUT_MS,
);
