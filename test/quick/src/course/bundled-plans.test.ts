import { expect, test } from 'vitest';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { LABS } from '#src/course/contents.ts';
import { BUNDLED_PLANS, COURSE, LESSONS, TOPIC_OF } from '#src/course/bundled-plans.ts';
import { minutesOf } from '#src/lesson/plan/plan.ts';
import { roomStateFor } from '#src/room/audience.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { BLANK_LAB, OWN_QUESTION } from '#src/room/activity/activity.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';
import { solutionAsResult, teachersQuestion } from '#src/lesson/lead/question.ts';

/** `long/class/bundled-plans.test.ts` plays each of them to its end. */

test('every lab belongs to a topic, and is in the course', () => {
  const names = LABS.map(({ name }) => name);
  expect([...TOPIC_OF.keys()].sort()).toEqual(names.toSorted());
  expect(COURSE.steps.flatMap((item) => ('lab' in item && !item.settings ? item.lab : []))).toEqual(
    LABS.flatMap(({ name, variantOf }) => (variantOf ? [] : name)),
  );
  expect(COURSE.steps).toContainEqual({ puzzle: 'what-came-first' });
});

test('the course plays a round with ballots before the puzzle on Paxos', () => {
  const puzzleIndex = COURSE.steps.findIndex((item) => 'puzzle' in item && item.puzzle === 'the-duel');
  expect(COURSE.steps[puzzleIndex - 1]).toEqual({ lab: 'the-duel', settings: { asks: 'a majority' } });
});

test('they only use a lab’s named variants, whose marked answers the labs’ own tests check', async () => {
  for (const item of BUNDLED_PLANS.flatMap(({ plan }) => plan.steps))
    if ('lab' in item && item.settings)
      expect(Object.values((await courseLab(item.lab)).variants), item.lab).toContainEqual(item.settings);
});

test('the first three lessons fit into 45 minutes, and the chapter into two lectures', () => {
  const [first, merging, failures, chapter] = LESSONS.map(({ plan }) => minutesOf(plan, CATALOGUE));
  expect(Math.max(first!, merging!, failures!, chapter! / 2)).toBeLessThanOrEqual(45);
});

test('PLAN-4 no node gets the solution of a question', () => {
  const activity = { ...BLANK_LAB, lab: OWN_QUESTION, solution: { right: ['No'], why: 'Messages get lost.' } };
  const document = { ...INITIAL_ROOM_STATE, lesson: { ...NO_LESSON, activity } };
  expect(roomStateFor(testNodeId(1), document).lesson.activity).toMatchObject({ lab: OWN_QUESTION });
  expect(JSON.stringify(roomStateFor(testNodeId(1), document))).not.toContain(activity.solution.why);
});

test.each([
  [['No'], { Yes: 3 }],
  [['Yes', 'No'], {}],
  [[], { Yes: 1, No: 2 }],
  [[], { Yes: 2, No: 2 }],
  [[], {}],
])('a question whose right answers are %j, with the votes %j', (right, counts) => {
  const asked = teachersQuestion({ question: 'Is it?', answers: ['Yes', 'No'], right }, 1);
  expect(solutionAsResult({ ...asked, answers: counts }).result).toMatchSnapshot();
});
