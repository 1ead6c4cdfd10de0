import { expect, test } from 'vitest';
import { whyNoWhatIf } from '#src/course/contents.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { roundToChange } from '#src/simulator/what-if/round-to-change.ts';
import { reproduceRound, whatIf } from '#src/simulator/what-if/what-if.ts';
import { recordRound } from '../../support/simulated/record-round.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';

const ROUNDS = 10;
/** For labs on the shared board, whose engines also draw random numbers. All other labs repeat all ten. */
const MIN_REPEATED = 8;

test.each(SIMULATED_LABS)('most rounds of $name can be repeated', (lab) => {
  const rounds = Object.values({ [DEFAULT_VARIANT]: {}, ...lab.variants });
  const repeated = Array.from({ length: ROUNDS }, (_, seed) => {
    const settings = { ...defaultSettings(lab), ...rounds[seed % rounds.length] };
    return reproduceRound(lab, recordRound(lab, settings, seed)!);
  });
  expect(repeated.filter((one) => one !== null).length).toBeGreaterThanOrEqual(MIN_REPEATED);
});

const WITH_MESSAGES = SIMULATED_LABS.filter(({ name }) => whyNoWhatIf(name) === undefined);

test.each(WITH_MESSAGES)('every variant of $name has a simulated round to change', (lab) => {
  for (const variant of [{}, ...Object.values(lab.variants)]) {
    const settings = { ...defaultSettings(lab), ...variant };
    const names = Array.from({ length: Math.max(7, ...fixedSizesOf(lab, settings)) }, (_, place) => `Student ${place}`);
    const found = roundToChange(lab, { settings, names, outcome: null, recorded: null });
    expect(found, JSON.stringify(variant)).toMatchObject({ isSimulated: true, round: { settings } });
    const { result, story } = whatIf(lab, found!.round);
    expect(result).not.toBeNull();
    expect(story!.arrows.filter(({ number }) => number !== undefined)).not.toEqual([]);
    expect(names).toEqual(expect.arrayContaining(story!.rows.map(({ name }) => name)));
  }
});
