import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { addressOf } from '#client/views/plan-editor/learn-address.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { COURSE, LESSONS, TOPICS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { titleOf } from '#src/lesson/plan/plan.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { click, guideOf, learnLab, planOf } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, LAB, LEARN } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';

/** What only real pages show of the bundled plans. `long/class/bundled-plans.test.ts` plays each of them to its end. */

const PHONE = { width: 390, height: 844 };

const PLANS_OF_EXERCISES = [...LESSONS, ...TOPICS].flatMap(({ name, plan }) => {
  const steps = plan.steps.filter((item) => 'puzzle' in item || 'example' in item);
  return steps.length > 0 ? { name, plan: { ...plan, steps } } : [];
});

const goalOf = async (puzzle: string) => (await PUZZLES.get(puzzle)!.load()).default.goal;

let classroom: Classroom;
beforeAll(async () => void (classroom = await Classroom.open()));
afterAll(() => classroom?.close());

describe('the projector and a phone show the puzzles and examples', () => {
  let teacher: Teacher;
  let student: Student;

  beforeAll(async () => {
    teacher = await Teacher.of(classroom);
    [student] = (await classroom.join(1)) as [Student];
    await student.page.setViewportSize(PHONE);
  });
  afterAll(() => Promise.all([teacher.page.close(), student.page.close()]));

  test.each(PLANS_OF_EXERCISES)('of $name', async ({ plan }) => {
    const pages = [teacher.page, student.page];
    await teacher.callConsole('plan', [plan]);
    for (const [index, item] of plan.steps.entries()) {
      await click(teacher, titleOf(item, CATALOGUE));
      await sees(teacher.page, 'plan-step', index + 1, plan.steps.length);
      if ('puzzle' in item) {
        const goal = await goalOf(item.puzzle);
        for (const page of pages) await words(page, goal).first().waitFor();
      } else {
        for (const page of pages) await sees(page, 'before-split');
        await click(teacher, BOARD.merge);
        for (const page of pages) await sees(page, 'example-term');
      }
    }
    await click(teacher, LAB.finish);
    await sees(teacher.page, 'plan-over');
    expect(await planOf(teacher)).toMatchObject({ at: plan.steps.length, next: null });
    expect(student.errors.splice(0)).toEqual([]);
  });
});

const COURSE_STEPS = COURSE.steps.map((item, itemIndex) => ({
  item,
  itemIndex,
  what: 'lab' in item ? item.lab : titleOf(item, CATALOGUE),
}));

test.for(COURSE_STEPS)('a learner on a phone takes step %$ of the course, $what', async ({ item, itemIndex }) => {
  const address = `${classroom.server.origin}/learn${addressOf({ plan: COURSE, itemIndex })}`;
  const { page, errors } = await classroom.enter(address, (tab) => tab.setViewportSize(PHONE));
  onTestFinished(() => page.context().close());
  await sees(page, 'learner-step', itemIndex + 1, COURSE.steps.length);
  if ('puzzle' in item) await words(page, await goalOf(item.puzzle)).waitFor();
  if ('lab' in item) await learnLab(page);
  await guideOf(page)
    .getByRole('button', { name: 'puzzle' in item ? LEARN.skip : LEARN.onward })
    .click();
  if (itemIndex + 1 < COURSE.steps.length) await sees(page, 'learner-step', itemIndex + 2, COURSE.steps.length);
  else await sees(page, 'course-progress');
  expect(errors).toEqual([]);
});
