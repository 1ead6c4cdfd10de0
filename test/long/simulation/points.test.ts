import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { CLASS_SIZES, MIN_RIGHT_ANSWER_SHARE, playClasses } from '#src/simulator/rounds/lab-check.ts';
import { absenceFor, playClass } from '#src/simulator/rounds/lab-statistics.ts';

/** `npm run sim -- --points` prints the same numbers, with 100 classes for every lab. */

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

const CASES = TEAM_LABS.flatMap((lab) => CLASS_SIZES.map((nodes) => ({ ...lab, nodes })));

const shareFor = (name: string, nodes: number) => EXCEPTIONS.get(`${name} with ${nodes}`) ?? MIN_RIGHT_ANSWER_SHARE;

test.each(CASES)(
  'classes of $nodes with people’s habits see the point of $name in their own round',
  async ({ name, load, nodes }) => {
    const seeds = HEAVY.has(name) ? HEAVY_CLASSES : CLASSES;
    const lab = withSystemModels(await load());
    const { rightCount, problems } = playClasses(lab, defaultSettings(lab), { nodes, firstSeed: 1, seeds });
    expect(rightCount / seeds, JSON.stringify(problems)).toBeGreaterThanOrEqual(shareFor(name, nodes));
  },
  TIMEOUT_MS,
);

const DISTANT_SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

test.for(CASES)(
  'classes of $nodes see the point of $name as often with 50 to 120 ms on every link as on a LAN',
  { timeout: TIMEOUT_MS },
  async ({ name, load, nodes }) => {
    const lab = withSystemModels(await load());
    const missesOn = (network: 'lan' | 'distant') =>
      DISTANT_SEEDS.filter((seed) => {
        const ending = playClass(lab, defaultSettings(lab), nodes, seed, absenceFor(seed), network);
        return 'hang' in ending || !ending.isRight || !ending.isExplained;
      });
    const misses = missesOn('distant');
    if (misses.length === 0) return;
    const onLan = missesOn('lan');
    console.log(`${name} with ${nodes} misses seeds ${misses.join()}, and on a LAN ${onLan.join() || 'none'}`);
    expect(misses.length).toBeLessThanOrEqual(onLan.length);
  },
);
