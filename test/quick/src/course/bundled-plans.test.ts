import { expect, test } from 'vitest';
import { labNamed, LABS } from '#src/course/contents.ts';
import { BUNDLED_PLANS, COURSE, LESSONS, TOPIC_OF } from '#src/course/bundled-plans.ts';
import { verdictOf } from '#src/lesson/plan/own-question.ts';
import { minutesOf } from '#src/lesson/plan/plan.ts';
import { seenBy, UNTOUCHED } from '#src/room/room-state.ts';
import { NO_LESSON, OWN_QUESTION } from '#src/room/lesson/lesson.ts';
import { testNodeId } from '../../../support/node-ids.ts';

/** `long/browser/bundled-plans.test.ts` plays each of them to its end in real tabs. */

test('PLAN-3 every lab belongs to a topic, and is in the course', () => {
  const names = LABS.map(({ name }) => name);
  expect([...TOPIC_OF.keys()].sort()).toEqual(names.toSorted());
  expect(COURSE.steps.flatMap((step) => ('lab' in step ? step.lab : []))).toEqual(names);
});

test('PLAN-3 they only use a lab’s named variants, whose marked answers the labs’ own tests check', async () => {
  for (const step of BUNDLED_PLANS.flatMap(({ plan }) => plan.steps))
    if ('lab' in step && step.settings)
      expect(Object.values((await labNamed(step.lab))!.variants), step.lab).toContainEqual(step.settings);
});

test('the first two lessons fit into 45 minutes, and the chapter into two lectures', () => {
  const [first, merging, chapter] = LESSONS.map(({ plan }) => minutesOf(plan));
  expect(Math.max(first!, merging!, chapter! / 2)).toBeLessThanOrEqual(45);
});

test('PLAN-4 no node gets the solution of a question', () => {
  const lesson = { ...NO_LESSON, lab: OWN_QUESTION, solution: { right: ['No'], why: 'Messages get lost.' } };
  const document = { ...UNTOUCHED, choices: { ...UNTOUCHED.choices, lesson } };
  expect(seenBy(testNodeId(1), document).choices.lesson).toEqual({ ...lesson, solution: null });
});

test.each([
  [['No'], { Yes: 3 }],
  [['Yes', 'No'], {}],
  [[], { Yes: 1, No: 2 }],
  [[], { Yes: 2, No: 2 }],
  [[], {}],
])('a question whose right answers are %j, with the votes %j', (right, counts) => {
  expect(verdictOf({ right, why: '' }, counts)).toMatchSnapshot();
});
