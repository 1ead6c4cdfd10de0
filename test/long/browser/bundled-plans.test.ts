import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { PUZZLES } from '#src/course/puzzles.ts';
import { COURSE, LESSONS, TOPICS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { type Item, titleOf } from '#src/lesson/plan/plan.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf } from '../../support/tabs/played-lab.ts';
import {
  click,
  guideOf,
  learnLab,
  nextButton,
  planOf,
  playAlong,
  skipResult,
  labelsToPlay,
} from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, LAB, LEARN } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

/** The bundled plans in real tabs. Labs play at a class's pace, so this takes most of an hour. */

const MINUTE_MS = 60_000;
const PHONE = { width: 390, height: 844 };

/** This matches a count such as ‘3 of 7’. How many simulated students take part depends on the steps before. */
const ALL = /^\D*(\d+)\D+\1\D*$/;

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

  async function teach(item: Item, onward: string): Promise<void> {
    const pages = [teacher.page, student.page];
    if ('puzzle' in item) {
      const goal = await goalOf(item.puzzle);
      for (const page of pages) await words(page, goal).first().waitFor();
    } else if ('example' in item) {
      for (const page of pages) await sees(page, 'before-split');
      await click(teacher, BOARD.merge);
      for (const page of pages) await sees(page, 'example-term');
    } else if ('watch' in item) {
      await sees(teacher.page, 'live-sentence');
      await sees(student.page, 'own-live-sentence');
      await teacher.callConsole('close', []);
    } else {
      await student.page.locator('.answers button').first().click();
      await part(teacher.page, 'answered').filter({ hasText: ALL }).waitFor();
      await click(teacher, LAB.showAnswers);
      for (const label of 'lab' in item ? await labelsToPlay(item.lab) : [LAB.showSolution])
        await click(teacher, label);
      if ('lab' in item) await skipResult(teacher);
      await nextButton(teacher.page, onward).waitFor({ timeout: 3 * MINUTE_MS });
      const { phase, isCounted, steps } = (await lessonOf(teacher))!;
      expect({ phase, areDone: steps.every(({ done }) => done) }).toEqual({ phase: 'result', areDone: true });
      // A round that has ended early isn't counted.
      expect(isCounted).toBe(true);
      await student.until('the result', (net) => net.lab.state()?.result);
    }
  }

  test.each([...LESSONS, ...TOPICS])('$name', { timeout: 15 * MINUTE_MS }, async ({ plan }) => {
    await teacher.callConsole('plan', [plan]);
    const labels = [
      ...plan.steps.map((item) => ('question' in item ? LAB.question : titleOf(item, CATALOGUE))),
      LAB.finish,
    ];
    for (const [index, item] of plan.steps.entries()) {
      await click(teacher, labels[index]!);
      await sees(teacher.page, 'plan-step', index + 1, plan.steps.length);
      await teach(item, labels[index + 1]!);
    }
    await click(teacher, LAB.finish);
    await sees(teacher.page, 'plan-over');
    expect(await planOf(teacher)).toMatchObject({ at: plan.steps.length, next: null });
    expect(student.errors.splice(0)).toEqual([]);
  });
});

test('a learner on a phone takes the whole course', { timeout: 45 * MINUTE_MS }, async () => {
  const { page, errors } = await classroom.enter(`${classroom.server.origin}/learn`);
  await page.setViewportSize(PHONE);
  await page.getByRole('link', { name: LEARN.start }).click();
  const press = (name: string | RegExp) => guideOf(page).getByRole('button', { name }).click();
  for (const [index, item] of COURSE.steps.entries()) {
    await sees(page, 'learner-step', index + 1, COURSE.steps.length);
    if ('puzzle' in item) await words(page, await goalOf(item.puzzle)).waitFor();
    if ('lab' in item) await learnLab(page);
    await press('puzzle' in item ? LEARN.skip : LEARN.onward);
  }
  const done = COURSE.steps.filter((item) => !('puzzle' in item)).length;
  await sees(page, 'course-progress', done, COURSE.steps.length);
  expect(errors).toEqual([]);
});
