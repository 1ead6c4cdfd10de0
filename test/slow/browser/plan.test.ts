import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { DEFAULT_TASK, STEPS } from '#src/board-scene/steps.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf } from '../../support/tabs/played-lab.ts';
import { story } from '../../support/story.ts';
import { click, guideOf, nextButton, planOf, playAlong, skipResult } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

const QUESTION = 'Is the network reliable?';
const WHY = 'Messages get lost, and nobody is told.';
const NOTES = 'Ask the back row first.';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

describe('a lesson is prepared in one room, and taught in another', () => {
  let classroom: Classroom;
  let evening: Page;
  let file: string;
  let teacher: Teacher;
  let student: Student;
  /** All that the server has sent to the student's tab. */
  let sentToStudent = '';
  const step = story();

  beforeAll(async () => void (classroom = await Classroom.open()));
  afterAll(() => classroom?.close());

  async function download(page: Page, label: string): Promise<string> {
    const [saved] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
    return readFile(await saved.path(), 'utf8');
  }

  const openFile = (page: Page, text: string) =>
    page.locator('input[type=file]').setInputFiles({ name: 'week-3.yaml', mimeType: '', buffer: Buffer.from(text) });

  async function copiedLink(label: string): Promise<string> {
    await evening.context().grantPermissions(['clipboard-read']);
    await button(evening, label).click();
    return evening.evaluate(() => navigator.clipboard.readText());
  }

  step('it’s made by clicks, and an unfinished step is pointed out', async () => {
    evening = await classroom.teach(classroom.server.origin);
    await button(evening, 'Make a room').click();
    await button(evening, 'Plan a lesson').click();
    await button(evening, 'Make a plan').click();
    await evening.getByLabel('Title').fill('Week 3');
    for (const label of ['Add a lab', 'Add a question', 'Add a lab', 'Add free play'])
      await button(evening, label).click();
    const row = (number: number) => evening.getByRole('listitem', { name: `Step ${number}` });
    await row(1).getByLabel('Variant').selectOption('The shop recognises repeats');
    await row(3).getByLabel('Lab', { exact: true }).selectOption('two-generals');
    await row(2).getByLabel('Position').selectOption({ label: '1' });
    await row(4).getByRole('button', { name: 'Remove' }).click();
    await button(evening, 'Put it back').click();

    await button(evening, 'Save as a file').click();
    expect(await evening.getByRole('alert').innerText()).toBe('Step 1: The question is missing.');
    await row(1).getByLabel('Question').fill(QUESTION);
    await row(1).getByLabel('B is right').check();
    await row(1).getByLabel('Answer A').fill('Yes');
    await row(1).getByLabel('Answer B').fill('No');
    await row(1).getByLabel('Explanation').fill(WHY);
    await row(1).getByLabel('Your notes').fill(NOTES);

    file = await download(evening, 'Save as a file');
    expect(file.split('\n').slice(1).join('\n')).toBe(`
title: Week 3
steps:
  - question: ${QUESTION}
    answers:
      - Yes
      - No
    right:
      - No
    why: ${WHY}
    notes: ${NOTES}

  - lab: did-it-arrive
    settings:
      remembers: true

  - lab: two-generals

  - watch: board
`);
  });

  step('one link opens it for a colleague, and another for students, without the notes', async () => {
    await button(evening, 'Get a link').click();
    const colleague = await classroom.teach(await copiedLink('Copy a link for teachers'));
    expect(await download(colleague, 'Save as a file')).toBe(file);
    await button(colleague, 'Teach or rehearse it').click();
    await nextButton(colleague, 'A question').waitFor();
    await colleague.context().close();

    const forStudents = await copiedLink('Copy a link for students');
    expect(decodeURIComponent(forStudents)).not.toContain(NOTES);
    const learner = await classroom.teach(forStudents);
    await learner.getByRole('link', { name: 'Start with a question' }).click();
    await learner.getByRole('button', { name: 'Yes' }).click();
    await learner.getByText(WHY).waitFor();
    await guideOf(learner).getByRole('button', { name: 'Next: Did it arrive?' }).waitFor();
    await learner.context().close();
  });

  step('the browser still has it after a reload, and its file makes no second copy', async () => {
    await evening.reload();
    await button(evening, 'Plan a lesson').click();
    await evening.getByRole('listitem', { name: 'Week 3' }).waitFor();
    await openFile(evening, file);
    await evening.getByText('is now among your plans').waitFor();
    expect(await evening.getByRole('listitem', { name: 'Week 3' }).count()).toBe(1);
    await evening.context().close();
  });

  step('PLAN-2 in another room, the file opens, and a wrong one says which line and loses nothing', async () => {
    teacher = await Teacher.of(classroom);
    const { page } = teacher;
    [student] = (await classroom.join(1, undefined, async (tab) => {
      tab.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (sentToStudent += String(payload))));
    })) as [Student];
    await button(page, 'Plan a lesson').click();
    await openFile(page, file);
    const mine = page.getByRole('listitem', { name: 'Week 3' });
    await mine.waitFor();
    await openFile(page, file.replace('two-generals', 'two-generels'));
    expect(await page.getByText('wasn’t opened').innerText()).toMatch(/Line 18 .*Did you mean ‘two-generals’\?/);
    await mine.getByRole('button', { name: 'Teach' }).click();
    await nextButton(page).waitFor();
    await expect(teacher.callConsole('plan', [{ title: 'T', steps: [{ lab: 'x' }] }])).rejects.toThrow(
      /bad-plan: Step 1/,
    );
    expect(await planOf(teacher)).toMatchObject({ title: 'Week 3', at: -1 });
  });

  step('PLAN-4 students answer the teacher’s question, and get its solution only when it’s shown', async () => {
    const { page } = teacher;
    await click(teacher, 'A question');
    await button(student.page, 'No').click();
    await page.getByText('All have answered.').waitFor();
    await click(teacher, 'Show the answers');
    await student.until('the votes', (net) => net.lab.state()?.shown);
    expect(await lessonOf(teacher)).toMatchObject({ question: QUESTION, answers: { Yes: 0, No: 1 }, right: [] });
    expect(sentToStudent).toContain(QUESTION);
    expect(sentToStudent).not.toMatch(/"right"|nobody is told/);

    await page.reload();
    await click(teacher, 'Show the solution');
    await student.page.getByText('You said ‘No’. That’s right.').waitFor();
    await student.page.getByText(WHY).waitFor();
    expect(await lessonOf(teacher)).toMatchObject({ phase: 'result', right: ['No'] });
  });

  step('the notes stay closed until the teacher asks, and a second window has them and follows the plan', async () => {
    const { page } = teacher;
    await page.getByText(WHY).waitFor();
    expect(await page.getByText(NOTES).count()).toBe(0);
    const [second] = await Promise.all([page.context().waitForEvent('page'), button(page, 'Second window').click()]);
    await nextButton(second).waitFor();
    await second.getByText(NOTES).waitFor();
    await click(teacher, 'Did it arrive?');
    await second.getByText('2 of 4').waitFor();
    await second.close();
  });

  step('PLAN-5 one key plays both labs, and a reload in the middle of a round goes on where it was', async () => {
    const stop = playAlong(student.page);
    await student.page.getByText('The shop recognises repeats').first().waitFor();
    await click(teacher, 'Show the answers');
    await click(teacher, 'Play');
    await skipResult(teacher);
    await click(teacher, 'Two generals');
    await click(teacher, 'Show the answers');
    await click(teacher, 'Play');
    await until(async () => (await lessonOf(teacher))?.phase === 'play', { what: 'the round' });
    await teacher.page.reload();
    await teacher.page.getByText('3 of 4').waitFor();
    // The simulated students were reloaded with the page, so the round may have to start over. It does that by itself.
    await skipResult(teacher).finally(stop);
    await nextButton(teacher.page, 'Board').waitFor();
    expect(await lessonOf(teacher)).toMatchObject({ name: 'two-generals', phase: 'result' });
  });

  step('the same key goes through the board’s scene, and ends the plan', async () => {
    await click(teacher, 'Board');
    await student.page.getByRole('heading', { name: DEFAULT_TASK }).waitFor();
    await teacher.page.getByText(/[1-9] of \d ha(s|ve) written/).waitFor();
    await click(teacher, 'Split in two');
    await student.page.getByText(/You only reach/).waitFor();
    // The plan tells the simulated students to write.
    for (const name of ['Blue side', 'Pink side'])
      await teacher.page.getByRole('group', { name }).getByRole('listitem').first().waitFor();
    for (const label of ['What will be left?', 'Heal']) await click(teacher, label);
    await student.page.getByText('Last write wins kept one list.').waitFor();
    for (const { label } of STEPS.slice(4)) await click(teacher, label);
    await click(teacher, 'Finish');
    await student.page.getByRole('heading', { name: 'My clocks' }).waitFor();
    await teacher.page.getByText('is over.').waitFor();
    expect(await planOf(teacher)).toMatchObject({ at: 4, next: null });
  });

  step('the saved lesson has the question and both labs, and nobody got the notes', async () => {
    const lesson = await download(teacher.page, 'Save the lesson');
    for (const text of [QUESTION, '✓ No: 1', WHY, 'The shop recognises repeats', 'Two generals'])
      expect(lesson).toContain(text);
    expect(lesson + sentToStudent).not.toContain(NOTES);
    expect(student.errors).toEqual([]);
  });
});

// A long plan sends them away and calls them back many times, and a page can only have 500 connections.
test('simulated students close all their WebRTC connections when they leave', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const teacher = new Teacher((await classroom.enter(classroom.server.teachUrl)).page);
  const unclosed = () => teacher.page.evaluate(() => window.testConnections!.unclosed());
  await teacher.watches(0);
  await teacher.classmates(3, { webrtc: true });
  expect(await unclosed()).toBeGreaterThan(0);
  await teacher.classmates(0);
  await until(async () => (await unclosed()) === 0, { what: 'no connection left' }, unclosed);
});
