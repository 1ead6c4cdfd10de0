import { expect, test } from 'vitest';
import { LABS } from '#src/labs/contents.ts';
import { startingSettings } from '#src/labs/lab.ts';
import { repeat } from '#src/simulator/what-if.ts';
import { recordRound } from '../support/record-round.ts';

const ROUNDS = 10;
/** For labs on the shared board, whose engines also draw random numbers. All other labs repeat all ten. */
const MIN_REPEATED = 8;

test.each(LABS)('WHATIF-6 most rounds of $name can be repeated', async ({ load }) => {
  const { default: lab } = await load();
  const rounds = Object.values({ 'As it is': {}, ...lab.variants });
  const repeated = Array.from({ length: ROUNDS }, (_, seed) => {
    const settings = { ...startingSettings(lab), ...rounds[seed % rounds.length] };
    return repeat(lab, recordRound(lab, settings, seed)!, []);
  });
  expect(repeated.filter((one) => one !== null).length).toBeGreaterThanOrEqual(MIN_REPEATED);
});
