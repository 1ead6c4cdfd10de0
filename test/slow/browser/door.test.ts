import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Teacher } from '../../support/tabs/teacher.ts';
import { dropServerMessages } from '../../support/tabs/drop-server-messages.ts';
import { Classroom, fullMesh, Student, waitForShownState } from '../../support/tabs/classroom.ts';
import { story } from '../../support/story.ts';

/** What people see if they can't get in, or can't stay. Each case is caused for real. */
describe('the door of a room', () => {
  let classroom: Classroom;
  let teacher: Page;
  let inside: Student;
  let outside: Student;
  /** The same node as `inside`, in another tab. */
  let second: Student;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await classroom.teach();
    await teacher.getByRole('button', { name: /^Class/ }).click();
    await teacher.getByRole('heading', { name: 'Class' }).waitFor();
  });
  afterAll(() => classroom?.close());

  step('a browser without WebRTC is told so, and joins nothing', async () => {
    const context = await classroom.browser.newContext();
    await context.addInitScript(() => {
      for (const name of ['RTCPeerConnection', 'webkitRTCPeerConnection'])
        Object.defineProperty(window, name, { value: undefined });
    });
    const page = await context.newPage();
    await page.goto(classroom.server.joinUrl);
    await seen(page, 'This browser has no WebRTC');
    await context.close();
  });

  step('a room that does not exist', async () => {
    const { page } = await classroom.enter(`${classroom.server.origin}/r/AAAAAA`);
    await seen(page, 'No such room');
    await page.close();
  });

  step('a wrong key opens no teacher’s page', async () => {
    const page = await classroom.teach(`${classroom.server.joinUrl}/teach#${'0'.repeat(32)}`);
    await seen(page, 'Not the teacher’s key');
    await page.close();
  });

  step('the teacher’s key is not in the address, and its tab keeps it', async () => {
    const page = await classroom.teach();
    const context = page.context();
    const isTeachers = (page: Page) => page.getByRole('button', { name: /^Class/ }).waitFor();
    const address = `${classroom.server.joinUrl}/teach`;
    await isTeachers(page);
    expect(page.url()).toBe(address);
    await page.reload();
    await isTeachers(page);
    const [duplicate] = await Promise.all([context.waitForEvent('page'), page.evaluate('void open(location.href)')]);
    await isTeachers(duplicate);

    await context.grantPermissions(['clipboard-read']);
    await page.getByRole('button', { name: /^Class/ }).click();
    await page.getByRole('button', { name: 'Copy the Teach link' }).click();
    await page.getByText('Copied.').waitFor();
    const copied = new URL(await page.evaluate('navigator.clipboard.readText()'));
    expect(`${copied.pathname}${copied.hash}`).toBe(`/r/${classroom.server.code}/teach#${classroom.server.key}`);

    const other = await context.newPage();
    await other.goto(address);
    await seen(other, 'The teacher’s key is missing');
    await other.goto(`${address}${copied.hash}`);
    await isTeachers(other);
    await context.close();
  });

  step('a room with somebody in it tells its code, to be shared', async () => {
    [inside] = (await classroom.join(1)) as [Student];
    await inside.page.getByText(classroom.server.code).first().waitFor();
  });

  step('a locked room lets nobody new in, and who is inside comes back after a reload', async () => {
    const { id } = await inside.call('self');
    await teacher.getByRole('switch', { name: /Lock/ }).click();
    await teacher.getByRole('switch', { name: /Locked/, checked: true }).waitFor();
    outside = await classroom.enter();
    await seen(outside.page, 'The room is locked');
    await inside.page.reload();
    await inside.is('joined');
    expect((await inside.call('self')).id).toBe(id);
    await teacher.getByRole('switch', { name: /Locked/ }).click();
    await teacher.getByRole('switch', { name: /Lock/, checked: false }).waitFor();
  });

  step('a full room says so, until the teacher makes it larger', async () => {
    await resize(teacher, 1);
    await teacher
      .getByText(/1 of 1\b/)
      .first()
      .waitFor();
    await outside.page.getByRole('button', { name: 'Try again' }).click();
    await seen(outside.page, 'The room is full');
    await expect(new Teacher(teacher).classmates(1)).rejects.toThrow('room-full: ');
    await expect(new Teacher(teacher).classmates(101)).rejects.toThrow('A page can hold 0 to 100');
    await resize(teacher, 12);
    await teacher.getByText('1 of 12').first().waitFor();
    await outside.page.getByRole('button', { name: 'Try again' }).click();
    await fullMesh([inside, outside]);
  });

  step('a name belongs to one student: another is told so, or joins with a number', async () => {
    const rename = async ({ page }: Student, name: string) => {
      await page.getByRole('button', { name: /change my name/ }).click();
      await page.getByLabel('my name').fill(name);
      await page.keyboard.press('Enter');
    };
    const before = await outside.call('self');
    await rename(inside, 'Ada');
    await outside.until('the new name', (net) => net.peers().some(({ name }) => name === 'Ada'));
    await rename(outside, ' ada ');
    await outside.page.getByText('Somebody in this room has that name').waitFor();
    expect(await outside.call('self')).toEqual(before);

    // It chose the name in a room where it was free.
    await outside.page.evaluate(() => {
      const identity = JSON.parse(sessionStorage.getItem('netsplit.node')!);
      sessionStorage.setItem('netsplit.node', JSON.stringify({ ...identity, chosenName: 'Ada' }));
    });
    await outside.page.reload();
    await outside.is('joined');
    expect((await outside.call('self')).name).toBe('Ada 2');
    await waitForShownState(teacher, outside, 'in the mesh');
  });

  step('a node that the teacher removes is out, and stays out over a reload', async () => {
    const { name } = await outside.call('self');
    await teacher
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .first()
      .click();
    await teacher.getByRole('button', { name: `Remove ${name}` }).click();
    await teacher.getByRole('button', { name: 'Yes, remove it' }).click();
    await seen(outside.page, 'Out of the room');
    await inside.hasOpenLinks(0);
    await outside.page.reload();
    await seen(outside.page, 'Out of the room');
  });

  step('a second tab of the same node sends the first one out, if that does not answer', async () => {
    await inside.page.addInitScript(dropServerMessages, { starts: '42', ends: '["there"]' });
    await inside.page.reload();
    await inside.is('joined');
    const session = await inside.session();
    // Separate contexts share no BroadcastChannel, so only the server can notice.
    const context = await classroom.browser.newContext();
    const page = await context.newPage();
    await page.addInitScript((copy) => {
      for (const [key, value] of Object.entries(copy)) sessionStorage.setItem(key, value);
    }, session);
    await page.goto(classroom.server.joinUrl);
    await seen(inside.page, 'Open in another tab');
    second = new Student(page);
    await second.is('joined');
  });

  step('a room that the teacher ends has ended for everybody, for good', async () => {
    await teacher.getByRole('button', { name: 'End the room' }).click();
    await teacher.getByRole('button', { name: 'Yes, end it' }).click();
    await seen(second.page, 'The room has ended');
    await seen(teacher, 'The room has ended');
    const late = await classroom.enter();
    await seen(late.page, 'The room has ended');
  });
});

async function seen(page: Page, title: string): Promise<void> {
  await page.getByRole('heading', { name: title }).waitFor();
}

async function resize(teacher: Page, capacity: number): Promise<void> {
  await teacher.getByLabel('Room for').fill(String(capacity));
  await teacher.getByLabel('Room for').press('Tab');
}
