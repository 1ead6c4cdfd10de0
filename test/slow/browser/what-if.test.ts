import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf, playLab, startLab } from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

let classroom: Classroom;
let teacher: Teacher;
let student: Student;

beforeAll(async () => {
  classroom = await Classroom.open();
  teacher = await Teacher.of(classroom);
  [student] = (await classroom.join(1)) as [Student];
  await teacher.watches(1);
});
afterAll(() => classroom?.close());

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('WHATIF-8 after a round with a student’s own code, every page offers a simulated one, says so, and marks it', async () => {
  const editor = await student.page.context().newPage();
  await editor.goto(new URL('/write/did-it-arrive', classroom.server.joinUrl).href);
  await editor.waitForFunction(() => 'write' in (window.netsplit ?? {}));
  await editor.evaluate(`netsplit.write.source('// mine\\n' + netsplit.write.source()), netsplit.write.use()`);
  await editor.close();
  const { authors } = await playLab(teacher, [student], 'did-it-arrive');
  expect(authors).toHaveLength(1);

  const { isSimulated, messages } = (await teacher.callConsole('whatIf', [])) as {
    isSimulated: boolean;
    messages: { from: string }[];
  };
  expect(isSimulated).toBe(true);
  expect(messages.map(({ from }) => from)).toContain(authors[0]);

  const [latecomer] = (await classroom.join(1)) as [Student];
  for (const page of [teacher.page, student.page, latecomer.page, await classroom.replay(teacher.page)]) {
    await button(page, 'What if …?').click();
    await page.getByText(/This is a simulated round like yours.*Its\s+7 nodes/s).waitFor();
    await page.getByText('A change to this message changes the ending.').waitFor();
    await button(page, 'Stop looking').waitFor({ state: 'detached' });
    expect(await page.locator('figure .diamond').count()).toBeGreaterThan(0);
    await button(page, 'The next marked message').click();
    await page.getByTitle('This changes the ending').first().click();
    await page.getByRole('region', { name: 'What if?' }).locator('del').waitFor();
  }

  // The puzzle's solution would be among the marks.
  await button(student.page, 'Can you break it yourself?').click();
  await student.page.getByRole('region', { name: 'Puzzle' }).waitFor();
  expect(await student.page.locator('.diamond').count()).toBe(0);
});

test('WHATIF-9 a lab without messages of its own says why it has no ‘What if?’', async () => {
  await startLab(teacher, [student], 'one-lock-for-all');
  await until(async () => (await lessonOf(teacher))?.phase === 'play', { what: 'the round' });
  await teacher.callConsole('endRound', []);
  await button(teacher.page, 'Details').click();
  for (const page of [teacher.page, student.page]) {
    await page.getByText('because it sends no messages of its own').waitFor();
    expect(await button(page, 'What if …?').count()).toBe(0);
  }
});
