import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DEFAULT_TASK, STEPS } from '#src/board-scene/steps.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { COURSE, LESSONS, TOPICS } from '#src/plans/bundled.ts';
import { type PlanStep, titleOf } from '#src/plans/plan.ts';
import { WATCH_TITLES } from '#src/room/choices.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf } from '../../support/tabs/played-lab.ts';
import { click, guideOf, learnLab, nextButton, planOf, playAlong, skipResult } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

/** PLAN-3 in real tabs. Labs play at a class's pace, so this takes most of an hour, and is part of `npm run test:all`. */

const MINUTE_MS = 60_000;
const PHONE = { width: 390, height: 844 };

const goalOf = async (puzzle: string) => (await PUZZLES.get(puzzle)!.load()).default.goal;

let classroom: Classroom;
beforeAll(async () => void (classroom = await Classroom.open()));
afterAll(() => classroom?.close());

describe('a teacher takes a class to the end with one key', () => {
  let teacher: Teacher;
  let student: Student;
  let stopPlaying: () => void;

  beforeAll(async () => {
    teacher = await Teacher.of(classroom);
    [student] = (await classroom.join(1)) as [Student];
    await student.page.setViewportSize(PHONE);
    stopPlaying = playAlong(student.page);
  });
  afterAll(async () => {
    stopPlaying();
    await Promise.all([teacher.page.close(), student.page.close()]);
  });

  async function teach(step: PlanStep, onward: string): Promise<void> {
    const bothShow = (text: string) =>
      Promise.all([teacher.page, student.page].map((page) => page.getByText(text).first().waitFor()));
    if ('puzzle' in step) await bothShow(await goalOf(step.puzzle));
    else if ('example' in step) {
      await bothShow('Before the split');
      await click(teacher, 'Merge');
      await bothShow('The term for it is');
    } else if ('watch' in step) {
      const title = step.watch === 'board' ? DEFAULT_TASK : WATCH_TITLES[step.watch];
      await student.page.getByRole('heading', { name: title }).first().waitFor();
      if (step.watch !== 'board') return;
      await teacher.page.getByText(/[1-9] of \d+ ha(s|ve) written/).waitFor();
      for (const { label } of STEPS.slice(1)) await click(teacher, label);
    } else {
      await student.page.locator('.answers button').first().click();
      await teacher.page.getByText('All have answered.').waitFor();
      await click(teacher, 'Show the answers');
      await click(teacher, 'lab' in step ? 'Play' : 'Show the solution');
      if ('lab' in step) await skipResult(teacher);
      await nextButton(teacher.page, onward).waitFor({ timeout: 3 * MINUTE_MS });
      const { phase, result, steps } = (await lessonOf(teacher))!;
      expect({ phase, areDone: steps.every(({ done }) => done) }).toEqual({ phase: 'result', areDone: true });
      expect(result).not.toMatch(/^Ended early/);
      await student.until('the result', (net) => net.lab.state()?.result);
    }
  }

  test.each([...LESSONS, ...TOPICS])('$name', { timeout: 15 * MINUTE_MS }, async ({ plan }) => {
    await teacher.callConsole('plan', [plan]);
    const labels = [...plan.steps.map((step) => ('question' in step ? 'A question' : titleOf(step))), 'Finish'];
    for (const [index, step] of plan.steps.entries()) {
      await click(teacher, labels[index]!);
      await teacher.page
        .getByRole('region', { name: 'The plan' })
        .getByText(`${index + 1} of`)
        .waitFor();
      await teach(step, labels[index + 1]!);
    }
    await click(teacher, 'Finish');
    await teacher.page.getByText('is over.').waitFor();
    expect(await planOf(teacher)).toMatchObject({ at: plan.steps.length, next: null });
    expect(student.errors.splice(0)).toEqual([]);
  });
});

test('a learner on a phone takes the whole course', { timeout: 45 * MINUTE_MS }, async () => {
  const { page, errors } = await classroom.enter(`${classroom.server.origin}/learn`);
  await page.setViewportSize(PHONE);
  await page.getByRole('link', { name: /^Start with/ }).click();
  const press = (name: string | RegExp) => guideOf(page).getByRole('button', { name }).click();
  for (const [index, step] of COURSE.steps.entries()) {
    await page.getByText(`Step ${index + 1} of`).waitFor();
    if ('puzzle' in step) await page.getByText(await goalOf(step.puzzle)).waitFor();
    if ('lab' in step) await learnLab(page);
    if ('watch' in step && step.watch === 'board') {
      await page.locator('[data-words]').first().waitFor();
      for (const { label } of STEPS.slice(1)) await press(label);
    }
    await press('puzzle' in step ? 'Skip' : /^(Next|Back to the map)/);
  }
  const done = COURSE.steps.filter((step) => !('puzzle' in step)).length;
  await page.getByText(`You have done ${done} of ${COURSE.steps.length} steps`).waitFor();
  expect(errors).toEqual([]);
});
