import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { BrowserProcesses } from '../../support/browsers/browser-processes.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { LAB } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { labTitle, lessonOf, openLabOf } from '../../support/tabs/played-lab.ts';
import { click, playAlong, ROUND_MS } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** Real links and sockets come back after a sleep. `slow/class/one-lead.test.ts` has a sleep in each phase of a lab. */

const STUDENTS = 2;
const PHONE = { width: 390, height: 844 };
const SLEEP_MS = 120_000;

/** They have a browser of their own, which stays awake. They take the first choice that a round offers. */
async function studentsAt(joinUrl: string): Promise<Student[]> {
  const phones = await launchBrowser();
  onTestFinished(() => phones.close());
  const students: Student[] = [];
  while (students.length < STUDENTS) {
    const page = await (await phones.newContext({ viewport: PHONE, reducedMotion: 'reduce' })).newPage();
    page.setDefaultTimeout(ROUND_MS);
    students.push(new Student(page));
    await page.goto(joinUrl);
    onTestFinished(playAlong(page));
  }
  return students;
}

test('a round of did-it-arrive goes on after the teacher’s laptop has slept for two minutes', async () => {
  const laptop = new BrowserProcesses();
  const classroom = await Classroom.open({ browser: { args: [laptop.mark] } });
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom, async (page) => page.setDefaultTimeout(ROUND_MS));
  const students = await studentsAt(classroom.joinUrl);
  await teacher.watches(STUDENTS);
  await teacher.callConsole('plan', [{ title: 'A nap', steps: [{ lab: 'did-it-arrive' }] }]);
  await click(teacher, labTitle('did-it-arrive'));
  for (const { page } of students) await page.locator('.answers button').first().click();
  await sees(teacher.page, 'answered', STUDENTS, STUDENTS);
  for (const label of [LAB.showAnswers, LAB.play]) await click(teacher, label);
  await until(async () => (await openLabOf(teacher)).phase === 'play', { what: 'a round', deadlineMs: ROUND_MS });
  const round = (await openLabOf(teacher)).number;

  laptop.freeze();
  await delay(SLEEP_MS);
  laptop.thaw();

  const ended = async () => {
    const lesson = await lessonOf(teacher);
    return lesson?.phase === 'result' && lesson;
  };
  const limits = { what: 'a result', deadlineMs: 2 * ROUND_MS, everyMs: 500 };
  const { result, answers, slides, moment } = await until(ended, limits, () => lessonOf(teacher));
  // They all gave the same answer.
  expect(Object.values(answers).filter((count) => count > 0)).toEqual([STUDENTS]);
  await words(teacher.page, slides![0]!).first().waitFor();
  for (const student of students) await student.until('the result', ({ lab }) => lab.state()?.phase === 'result');
  await click(teacher, '');
  await part(teacher.page, 'result-step', 2, moment!.count).waitFor({ state: 'attached' });

  // A round that has started over has another number, and one that was ended early isn't counted.
  const lab = await openLabOf(teacher);
  expect(lab).toMatchObject({ number: round, slide: 1, isDisturbed: false, gone: [] });
  const lesson = (await lessonOf(teacher))!;
  expect(lesson).toMatchObject({ result, isCounted: true });
  expect(lesson.steps.every(({ done }) => done)).toBe(true);

  // Both students have played, and the phones still follow the teacher.
  for (const student of students) expect(lab.groups.flat()).toContain((await student.call('self')).id);
  await teacher.page.keyboard.press('End');
  await click(teacher, LAB.finish);
  for (const student of students) await student.until('no lab', (net) => net.lab.state() === null);
});
