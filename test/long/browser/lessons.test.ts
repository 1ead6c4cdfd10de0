import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { type Assumptions, GUARANTEE_TEXTS } from '#src/lesson/lab-kit/system-models.ts';
import { LESSONS } from '#src/course/bundled-plans.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf, openLabOf, playLab, playToTheEnd, startRound, stepEnds } from '../../support/tabs/played-lab.ts';
import { download } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { LAB, REPLAY, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { words } from '../../support/tabs/parts.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const pickYourModel = await courseLab('pick-your-model');

/** Together with two students, they fill groups of two, three and four. */
const SIMULATED_COUNT = 10;

const PHONE = { width: 390, height: 844 };

/** A lab's result, and a time at which the projector showed it. */
interface ShownResult {
  readonly text: string;
  readonly at: number;
}

/** Plays a lab through all its steps, and closes it. It must leave no fault behind. */
async function playAndClose(teacher: Teacher, students: readonly Student[], name: string): Promise<ShownResult> {
  const { result, steps } = await playLab(teacher, students, name);
  expect(result).toMatch(/\.$/);
  expect(steps.every(({ done }) => done)).toBe(true);
  for (const student of students) await student.until('the result', (net) => net.lab.state()?.result);
  const at = Date.now();
  expect((await teacher.observe()).rules).toEqual([]);
  await teacher.callConsole('close', []);
  for (const { page } of students) await page.getByRole('heading', { name: STUDENT.clocks }).waitFor();
  return { text: result!, at };
}

async function showsAgain(replay: Page, { text, at }: ShownResult): Promise<void> {
  await replay.getByLabel(REPLAY.moment).evaluate((slider: HTMLInputElement, value) => {
    slider.value = String(value);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  }, at);
  await replay.getByRole('status').filter({ hasText: text }).waitFor();
}

describe('every lab, from the question to the result', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[] = [];

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(2);
    await students[0]!.page.setViewportSize(PHONE);
    await teacher.classmates(SIMULATED_COUNT);
    await teacher.watches(SIMULATED_COUNT + students.length);
  });
  afterEach(() => expect(students.flatMap(({ errors }) => errors)).toEqual([]));
  afterAll(() => classroom?.close());

  test.each(TEAM_LABS)('$name, with two students and simulated students', async ({ name }) => {
    await playAndClose(teacher, students, name);
  });

  /** Those of the first lesson. */
  const results: ShownResult[] = [];

  test('the labs of the first lesson end with one page that has all of them', async () => {
    const { steps } = LESSONS[0]!.plan;
    const hour = TEAM_LABS.filter(({ name }) => steps.some((step) => 'lab' in step && step.lab === name));
    expect(hour.length).toBe(3);
    for (const { name } of hour) results.push(await playAndClose(teacher, students, name));
    const page = await download(teacher.page, TEACHER.saveLesson);
    for (const { title } of hour) expect(page).toContain(title.replace('?', ''));
    for (const { text } of results) expect(page).toContain(text);
  });

  test('a run of the simulator that went wrong is played on the mesh', async () => {
    const { page } = teacher;
    const settings = { algorithm: 'Bully election', delays: 'bounded in the end', failures: 'stop' } as const;
    await teacher.callConsole('open', ['pick-your-model', settings]);
    await startRound(teacher);
    const { measures, slides } = await playToTheEnd(teacher, students);
    const [harm] = GUARANTEE_TEXTS[settings.algorithm];
    // The summary is followed by the run's three decisive moments.
    expect(slides![3]).toContain(harm);
    await page.getByRole('button', { name: LAB.details }).click();
    await words(page, LAB.allSettings).click();
    const cellOf = (assumed: Assumptions) => page.getByRole('button', { name: LAB.cell(Object.values(assumed)) });
    const percentOf = async (measure: 'safe' | 'live') => {
      const text = await cellOf(settings).getByTitle(pickYourModel.measures[measure]!.label).innerText();
      return Number(text.match(/\d+/g)?.at(-1));
    };
    expect(await percentOf('safe')).toBe(Math.round(100 * measures['safe']!.value));
    expect(await percentOf('live')).toBe(100);
    const opened = page.context().waitForEvent('page');
    await page.getByRole('link', { name: LAB.shortestRun }).click();
    const replay = await opened;
    await replay.getByLabel(REPLAY.moment).press('End');
    await replay.getByRole('group', { name: REPLAY.faces }).waitFor();
    await replay.close();
    const notPlayed = { algorithm: 'Raft', delays: 'bounded', failures: 'stop' } as const;
    await cellOf(notPlayed).filter({ hasNotText: /\d/ }).click();
    await words(page, pickYourModel.question(notPlayed, 0).setup).waitFor();
  });

  test('a teacher’s page that is reloaded in the middle brings its simulated students back, and goes on', async () => {
    await teacher.callConsole('open', ['all-or-nothing']);
    await teacher.callConsole('next', []);
    await teacher.callConsole('next', []);
    const coordinators = (await openLabOf(teacher)).groups.map((group) => group[0]!);
    // They promise to pay, and never back out.
    const votes = (student: Student) =>
      student.until('a vote', (net, ids) => ids.includes(net.self().id!) || net.lab.choose('vote', true), coordinators);
    await Promise.all(students.map(votes));
    await stepEnds(teacher, 1);
    await teacher.page.reload();
    const { measures } = await playToTheEnd(teacher, []);
    expect(measures['paid']?.value).toBe(SIMULATED_COUNT + 1);
  });

  test('the recording goes on after that reload, and shows the labs from before it', async () => {
    const reloaded = { text: (await lessonOf(teacher))!.result!, at: Date.now() };
    const replay = await classroom.replay(teacher.page);
    for (const result of [...results, reloaded]) await showsAgain(replay, result);
    await replay.context().close();
  });
});
