import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { ALGORITHMS, DELAYS, FAILURES, isLive, isSafe, type Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { TOTAL_RUNS } from '#src/course/labs/pick-your-model/trials.ts';
import { timelineSchema } from '#src/room/activity/timeline.ts';
import { runOf } from '#src/course/system-models/run.ts';
import { timelineOfRun } from '#src/course/system-models/timeline.ts';
import { tries } from '../../support/tries.ts';

const ALL: readonly Assumptions[] = ALGORITHMS.flatMap((algorithm) =>
  DELAYS.flatMap((delays) => FAILURES.map((failures) => ({ algorithm, delays, failures }))),
);

/** Too rare for so few runs: a write must be late, and the resource must lose its disk in between. */
const isSeldom = ({ algorithm, failures }: Assumptions) =>
  algorithm === 'Lock with tokens' && failures === 'come back empty';

/** Only a liar that stays silent would block it for ever. Ours changes values, and retries get past it. */
const needsSilence = ({ algorithm, failures }: Assumptions) => algorithm === 'Two-phase commit' && failures === 'lie';

/** The first run that broke a guarantee or never finished. */
const firstBad = (assumed: Assumptions, runs: number) =>
  Array.from({ length: runs }, (_, i) => i + 1).find((run) => {
    const { unsafeAt, doneAt } = runOf(assumed, run);
    return unsafeAt !== null || doneAt === null;
  });

/** Most combinations fail sooner. */
const MAX_TRIED = 5;

const endings = function* (assumed: Assumptions, runs: number) {
  for (let run = 1; run <= runs; run++) yield runOf(assumed, run);
};

describe.each(ALGORITHMS)('pick-your-model with %s', (algorithm) => {
  const cells = ALL.filter((assumed) => assumed.algorithm === algorithm);

  test('MODEL-6 what theory calls safe is never broken, and what it calls live always ends', () => {
    for (const assumed of cells.filter((assumed) => isSafe(assumed) || isLive(assumed)))
      for (let run = 1; run <= tries(2, TOTAL_RUNS); run++) {
        const { unsafeAt, doneAt } = runOf(assumed, run);
        if (isSafe(assumed)) expect([assumed, run, unsafeAt !== null]).toEqual([assumed, run, false]);
        if (isLive(assumed)) expect([assumed, doneAt]).not.toEqual([assumed, null]);
      }
  });

  test('a run that went wrong tells what its nodes believed, what got in the way and how it ended', () => {
    const told = cells.flatMap((assumed) => {
      const run = isSafe(assumed) && isLive(assumed) ? undefined : firstBad(assumed, MAX_TRIED);
      return run === undefined ? [] : [{ assumed, story: timelineOfRun(assumed, run) }];
    });
    expect(told.length).toBeGreaterThan(0);
    for (const { assumed, story } of told) {
      expect([assumed, v.is(timelineSchema, story)]).toEqual([assumed, true]);
      expect([assumed, story.moments.length]).not.toEqual([assumed, 1]);
      const isBlank = story.rows.every(({ states }) => states.length === 0);
      // With a liar among them, the others may never get anything.
      if (assumed.failures !== 'lie') expect([assumed, isBlank]).toEqual([assumed, false]);
    }
  });

  test.runIf(tries(0, 1))('the runs of a class show all else', () => {
    for (const assumed of cells) {
      const shows = (what: 'unsafeAt' | 'doneAt', isSo: (at: number | null) => boolean) => {
        for (const ending of endings(assumed, TOTAL_RUNS)) if (isSo(ending[what])) return true;
        return false;
      };
      if (!isSafe(assumed) && !isSeldom(assumed))
        expect([assumed, shows('unsafeAt', (at) => at !== null)]).toEqual([assumed, true]);
      if (!isLive(assumed) && !needsSilence(assumed))
        expect([assumed, shows('doneAt', (at) => at === null)]).toEqual([assumed, true]);
    }
  });
});
