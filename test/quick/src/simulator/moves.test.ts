import { expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playClass } from '#src/simulator/rounds/lab-statistics.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

const lab = await courseLab('did-it-arrive');

const SEED_WITHOUT_ABSENCE = 3;

test('the buyers count as having a move, and the shop, which only guesses, doesn’t', () => {
  expect(playClass(lab, defaultSettings(lab), 7, SEED_WITHOUT_ABSENCE)).toMatchObject({
    choiceShare: 6 / 7,
    opinionShare: expect.closeTo(1 / 7),
  });
});
