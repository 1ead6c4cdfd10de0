import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { NAME_TAKEN_TEXT } from '#src/node/wire/refusal-texts.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { PAGE, ROOM, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { press } from '../../support/tabs/press.ts';

/** What people see if they can't get in, or can't stay. `slow/class/door.test.ts` has who gets in. */
describe('the door of a room', () => {
  let classroom: Classroom;
  let teacher: Page;
  let inside: Student;
  let outside: Student;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await classroom.teach();
    await teacher.getByRole('button', { name: TEACHER.classPanel }).click();
    await teacher.getByRole('heading', { name: TEACHER.classHeading }).waitFor();
  });
  afterAll(() => classroom?.close());

  step('a room that does not exist', async () => {
    const { page } = await classroom.enter(`${classroom.server.origin}/r/AAAAAA`);
    await sees(page, 'refusal-unknown-room');
    await page.close();
  });

  step('a wrong key opens no teacher’s page', async () => {
    const page = await classroom.teach(`${classroom.server.joinUrl}/teach#${'0'.repeat(32)}`);
    await sees(page, 'refusal-wrong-key');
    await page.close();
  });

  step('the teacher’s key is not in the address, and its tab keeps it', async () => {
    const page = await classroom.teach();
    const context = page.context();
    const isTeachers = (page: Page) => page.getByRole('button', { name: TEACHER.classPanel }).waitFor();
    const address = `${classroom.server.joinUrl}/teach`;
    await isTeachers(page);
    expect(page.url()).toBe(address);
    await page.reload();
    await isTeachers(page);
    const [duplicate] = await Promise.all([context.waitForEvent('page'), page.evaluate('void open(location.href)')]);
    await isTeachers(duplicate);

    await context.grantPermissions(['clipboard-read']);
    await page.getByRole('button', { name: TEACHER.classPanel }).click();
    await page.getByRole('button', { name: ROOM.copyTeachLink }).click();
    await sees(page, 'copy-done');
    const copied = new URL(await page.evaluate('navigator.clipboard.readText()'));
    expect(`${copied.pathname}${copied.hash}`).toBe(`/r/${classroom.server.code}/teach#${classroom.server.key}`);

    const other = await context.newPage();
    await other.goto(address);
    await sees(other, 'refusal-no-key');
    await other.goto(`${address}${copied.hash}`);
    await isTeachers(other);
    await context.close();
  });

  step('a room with somebody in it tells its code, to be shared', async () => {
    [inside] = (await classroom.join(1)) as [Student];
    await words(inside.page, classroom.server.code).first().waitFor();
  });

  step('a switch locks the room, and a field makes it full', async () => {
    const lock = (checked: boolean) => teacher.getByRole('switch', { name: ROOM.lock, checked });
    await lock(false).click();
    await lock(true).waitFor();
    outside = await classroom.enter();
    await sees(outside.page, 'refusal-room-locked');
    await lock(true).click();
    await resize(teacher, 1);
    await press(outside.page, PAGE.tryAgain);
    await sees(outside.page, 'refusal-room-full');
    await resize(teacher, 12);
    await press(outside.page, PAGE.tryAgain);
    await fullMesh([inside, outside]);
  });

  step('a student changes their name, or reads that another has it', async () => {
    const rename = async ({ page }: Student, name: string) => {
      await page.getByRole('button', { name: STUDENT.rename }).click();
      await page.getByLabel(STUDENT.name).fill(name);
      await page.keyboard.press('Enter');
    };
    await rename(inside, 'Ada');
    await outside.until('the new name', (net) => net.peers().some(({ name }) => name === 'Ada'));
    await rename(outside, 'Ada');
    await words(outside.page, NAME_TAKEN_TEXT).waitFor();
  });

  step('a room that the teacher ends has ended for everybody', async () => {
    await teacher.getByRole('button', { name: ROOM.end }).click();
    await teacher.getByRole('button', { name: ROOM.confirmEnd }).click();
    for (const page of [inside.page, teacher]) await sees(page, 'refusal-room-ended');
  });
});

async function resize(teacher: Page, capacity: number): Promise<void> {
  await teacher.getByLabel(ROOM.capacity).fill(String(capacity));
  await teacher.getByLabel(ROOM.capacity).press('Tab');
  await sees(teacher, 'class-size', 1, capacity);
}
