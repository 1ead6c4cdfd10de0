import { afterAll, beforeAll, expect, test } from 'vitest';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { playLab } from '../../support/tabs/played-lab.ts';
import { Teacher, waitForRoomState } from '../../support/tabs/teacher.ts';
import { PUZZLE, WHAT_IF } from '../../support/tabs/controls.ts';
import { sees } from '../../support/tabs/parts.ts';
import { button } from '../../support/tabs/press.ts';
import { skipResult } from '../../support/tabs/taught-plan.ts';

/** The page gives up its search for marks after a minute. */
const SEARCH_MS = 90_000;

/** The shape that marks a message in the diagram. */
const DIAMOND = 'figure path[d*="l12 12l-12 12"]';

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

test('after a round with a student’s own code, every page offers a simulated one, says so, and marks it', async () => {
  const editor = await classroom.openEditor(student, 'did-it-arrive');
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

  // A newcomer sees no result, so it has no round to change.
  const [latecomer] = (await classroom.join(1)) as [Student];
  await waitForRoomState([latecomer], (await teacher.observe()).version);
  expect(await latecomer.run((net) => net.lab.state())).toBeNull();
  await latecomer.page.context().close();

  // A phone only offers it after the last slide.
  await skipResult(teacher);
  const replay = await classroom.replay(teacher.page);
  for (const page of [replay, teacher.page, student.page]) {
    await button(page, WHAT_IF.open).click();
    await sees(page, 'simulated-round', 7);
    await sees(page, 'marks-of-messages');
    // All pages search alike, so the replay only waits for its first mark.
    if (page !== replay) await button(page, WHAT_IF.stopLooking).waitFor({ state: 'detached', timeout: SEARCH_MS });
    expect(await page.locator(DIAMOND).count()).toBeGreaterThan(0);
    await button(page, WHAT_IF.nextMarked).click();
    await page.getByTitle(WHAT_IF.changesEnding).first().click();
    await page.getByRole('region', { name: WHAT_IF.section }).locator('del').waitFor();
    if (page === replay) await page.context().close();
  }

  // The puzzle's solution would be among the marks.
  await button(student.page, WHAT_IF.breakIt).click();
  await student.page.getByRole('region', { name: PUZZLE.section }).waitFor();
  expect(await student.page.locator(DIAMOND).count()).toBe(0);
});
