import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, lessonOf } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { click, guideOf, nextButton, planOf } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { LAB, LEARN, LOBBY, PLANS, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { button, download, showPlans } from '../../support/tabs/press.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const didItArrive = await courseLab('did-it-arrive');

const QUESTION = 'Is the network reliable?';
const WHY = 'Messages get lost, and nobody is told.';
const NOTES = 'Ask the back row first.';
const TITLE = 'Week 3';
const [WRONG, RIGHT] = ['Yes', 'No'];
const [VARIANT] = Object.keys(didItArrive.variants) as [string];

describe('a lesson is prepared in one room, and taught in another', () => {
  let classroom: Classroom;
  let evening: Page;
  let file: string;
  let teacher: Teacher;
  let student: Student;
  /** All that the server has sent to the student's tab. */
  let sentToStudent = '';
  const step = orderedSteps();

  beforeAll(async () => void (classroom = await Classroom.open()));
  afterAll(() => classroom?.close());

  const openFile = (page: Page, text: string) =>
    page.locator('input[type=file]').setInputFiles({ name: 'week-3.yaml', mimeType: '', buffer: Buffer.from(text) });

  async function copiedLink(label: string): Promise<string> {
    await evening.context().grantPermissions(['clipboard-read']);
    await button(evening, label).click();
    return evening.evaluate(() => navigator.clipboard.readText());
  }

  step('it’s made by clicks, and an unfinished step is pointed out', async () => {
    evening = await classroom.teach(classroom.server.origin);
    await button(evening, LOBBY.makeRoom).click();
    await showPlans(evening);
    await button(evening, PLANS.make).click();
    await evening.getByLabel(PLANS.title).fill(TITLE);
    for (const label of [PLANS.addLab, PLANS.addQuestion, PLANS.addLab, PLANS.addLiveClass])
      await button(evening, label).click();
    const row = (number: number) => evening.getByRole('listitem', { name: PLANS.step(number) });
    await row(1).getByLabel(PLANS.lab, { exact: true }).selectOption('did-it-arrive');
    await row(1).getByLabel(PLANS.variant).selectOption(VARIANT);
    await row(3).getByLabel(PLANS.lab, { exact: true }).selectOption('two-generals');
    await row(2).getByLabel(PLANS.position).selectOption({ label: '1' });
    await row(4).getByRole('button', { name: PLANS.remove }).click();
    await button(evening, PLANS.putBack).click();

    await button(evening, PLANS.save).click();
    expect(await evening.getByRole('alert').innerText()).toMatchInlineSnapshot(`"Step 1: The question is missing."`);
    await row(1).getByLabel(PLANS.question).fill(QUESTION);
    await row(1).getByLabel(PLANS.isBRight).check();
    await row(1).getByLabel(PLANS.answerA).fill(WRONG);
    await row(1).getByLabel(PLANS.answerB).fill(RIGHT);
    await row(1).getByLabel(PLANS.explanation).fill(WHY);
    await row(1).getByLabel(PLANS.notes).fill(NOTES);

    file = await download(evening, PLANS.save);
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

  - watch: gossip
`);
  });

  step('one link opens it for a colleague, and another for students, without the notes', async () => {
    await button(evening, PLANS.getLink).click();
    const colleague = await classroom.teach(await copiedLink(PLANS.teachersLink));
    expect(await download(colleague, PLANS.save)).toBe(file);
    await button(colleague, PLANS.rehearse).click();
    await nextButton(colleague, LAB.question).waitFor();
    await colleague.context().close();

    const forStudents = await copiedLink(PLANS.studentsLink);
    expect(decodeURIComponent(forStudents)).not.toContain(NOTES);
    const learner = await classroom.teach(forStudents);
    await learner.getByRole('link', { name: LEARN.start }).click();
    await learner.getByRole('button', { name: WRONG }).click();
    await words(learner, WHY).waitFor();
    await guideOf(learner)
      .getByRole('button', { name: LAB.next(labTitle('did-it-arrive')) })
      .waitFor();
    await learner.context().close();
  });

  step('the browser still has it after a reload, and its file makes no second copy', async () => {
    await evening.reload();
    await showPlans(evening);
    await evening.getByRole('listitem', { name: TITLE }).waitFor();
    await openFile(evening, file);
    await words(evening.getByRole('status'), TITLE).waitFor();
    expect(await evening.getByRole('listitem', { name: TITLE }).count()).toBe(1);
    await evening.context().close();
  });

  step('in another room, the file opens, and a wrong one says which line and loses nothing', async () => {
    teacher = await Teacher.of(classroom);
    const { page } = teacher;
    [student] = (await classroom.join(1, undefined, async (tab) => {
      tab.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (sentToStudent += String(payload))));
    })) as [Student];
    await showPlans(page);
    await openFile(page, file);
    const mine = page.getByRole('listitem', { name: TITLE });
    await mine.waitFor();
    await openFile(page, file.replace('two-generals', 'two-generels'));
    await words(page.getByRole('alert'), /week-3\.yaml.*\b18\b.*two-generals/).waitFor();
    await mine.getByRole('button', { name: PLANS.teach }).click();
    await nextButton(page).waitFor();
    await expect(teacher.callConsole('plan', [{ title: 'T', steps: [{ lab: 'x' }] }])).rejects.toThrow(
      /bad-plan: .*\b1\b/,
    );
    expect(await planOf(teacher)).toMatchObject({ title: 'Week 3', at: -1 });
  });

  step('PLAN-4 students answer the teacher’s question, and get its solution only when it’s shown', async () => {
    const { page } = teacher;
    await click(teacher, LAB.question);
    await button(student.page, RIGHT).click();
    await sees(page, 'answered', 1, 1);
    await click(teacher, LAB.showAnswers);
    await student.until('the votes', (net) => net.lab.state()?.shown);
    expect(await lessonOf(teacher)).toMatchObject({ question: QUESTION, answers: { Yes: 0, No: 1 }, right: [] });
    expect(sentToStudent).toContain(QUESTION);
    expect(sentToStudent).not.toMatch(/"right"|nobody is told/);

    await page.reload();
    await click(teacher, LAB.showSolution);
    await words(student.page.locator('.good'), RIGHT).waitFor();
    await words(student.page, WHY).waitFor();
    expect(await lessonOf(teacher)).toMatchObject({ phase: 'result', right: ['No'] });
  });

  step('the notes stay closed until the teacher asks, and a second window has them and follows the plan', async () => {
    const { page } = teacher;
    await words(page, WHY).waitFor();
    expect(await words(page, NOTES).count()).toBe(0);
    const [second] = await Promise.all([
      page.context().waitForEvent('page'),
      button(page, TEACHER.secondWindow).click(),
    ]);
    await nextButton(second).waitFor();
    await words(second, NOTES).waitFor();
    await click(teacher, labTitle('did-it-arrive'));
    await sees(second, 'plan-step', 2, 4);
    await second.close();
  });

  step('that lab is in its variant, and nobody has got the notes', async () => {
    await words(student.page, VARIANT).first().waitFor();
    expect(sentToStudent).not.toContain(NOTES);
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
