import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test, type TestContext, vi } from 'vitest';
import { LESSONS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { type Item, type Plan, titleOf, CLASS_LABS } from '#src/lesson/plan/plan.ts';
import { type Phase, PHASES, isVoted } from '#src/room/activity/activity.ts';
import { BrowserProcesses } from '../../support/browsers/browser-processes.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { LAB, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { lessonOf, openLabOf } from '../../support/tabs/played-lab.ts';
import { click, lookBack, offers, playAlong, ROUND_MS, labelsToPlay } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/**
 * No slip of the thumb, and no laptop that falls asleep, costs a class a vote, a round or a result. The teacher leads by
 * keys alone. `slow/class/one-lead.test.ts` has the same stories in virtual time.
 */

const STUDENTS = 2;
const FIRST_PLAN = LESSONS[0]!.plan;
const PHONE = { width: 390, height: 844 };
const BETWEEN_PRESSES_MS = 150;
const BACK_PRESSES = 5;
const SLEEP_MS = 120_000;
const LESSON_MS = 25 * 60_000;

// These classes mostly wait, so all of them are taught at once.
vi.setConfig({ maxConcurrency: 2 + PHASES.length, testTimeout: LESSON_MS });

/** The students' tabs stay awake in here, while a teacher's browser sleeps. */
let phones: Browser;
beforeAll(async () => void (phones = await launchBrowser()));
afterAll(() => phones?.close());

interface TaughtClass {
  readonly classroom: Classroom;
  readonly teacher: Teacher;
  readonly laptop: BrowserProcesses;
  readonly students: readonly Student[];
}

/** The students take the first choice that a round offers. */
async function openClass(plan: Plan, { onTestFinished }: TestContext): Promise<TaughtClass> {
  const laptop = new BrowserProcesses();
  const classroom = await Classroom.open({ browser: { args: [laptop.mark] } });
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom, async (page) => page.setDefaultTimeout(ROUND_MS));
  const students: Student[] = [];
  while (students.length < STUDENTS) {
    const page = await (await phones.newContext({ viewport: PHONE, reducedMotion: 'reduce' })).newPage();
    page.setDefaultTimeout(ROUND_MS);
    students.push(new Student(page));
    await page.goto(classroom.joinUrl);
    const stopPlaying = playAlong(page);
    onTestFinished(() => (stopPlaying(), page.context().close()));
  }
  await teacher.watches(STUDENTS);
  await teacher.callConsole('plan', [plan]);
  return { classroom, teacher, laptop, students };
}

async function vote({ students }: TaughtClass): Promise<void> {
  for (const student of students) {
    await student.until('a question', ({ lab }) => lab.state()?.phase === 'ask');
    await student.page.locator('.answers button').first().click();
  }
}

/** @returns the round's number */
async function roundBegins({ teacher }: TaughtClass): Promise<number> {
  const begun = async () => {
    const { phase, number } = await openLabOf(teacher);
    return (phase === 'play' || phase === 'result') && { number };
  };
  return (await until(begun, { what: 'a round', deadlineMs: ROUND_MS })).number;
}

/** Waits until the projector and the phones show the result, which must have every vote. @returns its sentence */
async function resultIsShown({ teacher, students }: TaughtClass): Promise<string> {
  const ended = async () => {
    const lesson = await lessonOf(teacher);
    return lesson?.phase === 'result' && lesson;
  };
  const limits = { what: 'a result', deadlineMs: 2 * ROUND_MS, everyMs: 500 };
  const { result, answers, slides } = await until(ended, limits, () => lessonOf(teacher));
  // They all gave the same answer.
  expect(Object.values(answers).filter((count) => count > 0)).toEqual([STUDENTS]);
  await words(teacher.page, slides?.[0] ?? result!)
    .first()
    .waitFor();
  for (const student of students) await student.until('the result', ({ lab }) => lab.state()?.phase === 'result');
  return result!;
}

async function expectUndisturbed({ teacher }: TaughtClass, round: number): Promise<void> {
  // A round that has started over has another number, and one that was ended early isn't counted.
  expect(await openLabOf(teacher)).toMatchObject({ number: round, isDisturbed: false, gone: [] });
  const { isCounted, steps } = (await lessonOf(teacher))!;
  expect({ isCounted, areDone: steps.every(({ done }) => done) }).toEqual({ isCounted: true, areDone: true });
}

/** What a teacher's thumb does wrong. */
interface Thumb {
  /** Moves the lesson on, once the button offers this. */
  next(teacher: Teacher, label: string): Promise<void>;
  /** What it does while a round runs. */
  fidget(teacher: Teacher): Promise<void>;
}

/** The presses don't wait for the page, as a clicker's don't. */
async function hammer({ page }: Teacher, key: string, count: number): Promise<void> {
  const pressAt = async (nth: number) => delay(nth * BETWEEN_PRESSES_MS).then(() => page.keyboard.press(key));
  await Promise.all(Array.from({ length: count }, (_, nth) => pressAt(nth)));
}

const DOUBLING_THUMB: Thumb = {
  async next(teacher, label) {
    await offers(teacher, label);
    await hammer(teacher, 'PageDown', 2);
  },
  fidget: (teacher) => hammer(teacher, 'PageDown', 2),
};

async function backAndForth(teacher: Teacher): Promise<void> {
  const { activity, planIndex } = (await teacher.observe()).lesson;
  await hammer(teacher, 'PageUp', BACK_PRESSES);
  // The plan's first screen has none before it.
  const hasEarlierScreen = activity !== null && (planIndex > 0 || (isVoted(activity) && activity.phase !== 'ask'));
  if (hasEarlierScreen) await sees(teacher.page, 'looking-back');
  await lookBack(teacher, 0);
  await part(teacher.page, 'looking-back').waitFor({ state: 'detached' });
}

const BACKING_THUMB: Thumb = {
  async next(teacher, label) {
    await offers(teacher, label);
    await backAndForth(teacher);
    await click(teacher, label);
  },
  fidget: backAndForth,
};

/** @returns its result */
async function teachLabOrQuestion(taught: TaughtClass, item: Item, thumb: Thumb): Promise<string> {
  const { teacher } = taught;
  await vote(taught);
  await sees(teacher.page, 'answered', STUDENTS, STUDENTS);
  await thumb.next(teacher, LAB.showAnswers);
  if (!('lab' in item)) {
    await thumb.next(teacher, LAB.showSolution);
    return resultIsShown(taught);
  }
  for (const label of await labelsToPlay(item.lab)) await thumb.next(teacher, label);
  const round = await roundBegins(taught);
  if (!CLASS_LABS.includes(item.lab)) {
    await teacher.page.getByRole('button', { name: LAB.endRound, disabled: false }).waitFor();
    await thumb.fidget(teacher);
  }
  const result = await resultIsShown(taught);
  await expectUndisturbed(taught, round);
  expect((await lessonOf(teacher))!.moment!.index).toBe(0);

  for (;;) {
    await offers(teacher, '');
    const { index, count } = (await lessonOf(teacher))!.moment!;
    await part(teacher.page, 'result-step', index + 1, count).waitFor({ state: 'attached' });
    if (index === count - 1) return result;
    await thumb.next(teacher, '');
    await until(async () => (await openLabOf(teacher)).slide > index, { what: 'the next slide' });
  }
}

async function teachFirstPlan(thumb: Thumb, context: TestContext): Promise<void> {
  const taught = await openClass(FIRST_PLAN, context);
  const { teacher, students } = taught;
  const { page } = teacher;
  const results: string[] = [];
  for (const [index, item] of FIRST_PLAN.steps.entries()) {
    await thumb.next(teacher, 'question' in item ? LAB.question : titleOf(item, CATALOGUE));
    await sees(page, 'plan-step', index + 1, FIRST_PLAN.steps.length);
    results.push(await teachLabOrQuestion(taught, item, thumb));
  }
  await thumb.next(teacher, LAB.finish);
  await sees(page, 'plan-over');

  const [download] = await Promise.all([page.waitForEvent('download'), thumb.next(teacher, TEACHER.saveLesson)]);
  const saved = await page.context().newPage();
  await saved.setContent(await readFile(await download.path(), 'utf8'));
  const text = (await saved.locator('body').textContent())!.replace(/\s+/g, ' ');
  expect(results.filter((result) => !text.includes(result))).toEqual([]);
  expect(students.flatMap(({ errors }) => errors)).toEqual([]);
}

test.concurrent('the first plan loses nothing if every press is doubled', (context) =>
  teachFirstPlan(DOUBLING_THUMB, context),
);

test.concurrent('MOVE-4 the first plan loses nothing if ‘Back’ is pressed five times at every step', (context) =>
  teachFirstPlan(BACKING_THUMB, context),
);

test.concurrent.for(PHASES)(
  'the lesson goes on after the teacher’s laptop has slept for two minutes in the phase ‘%s’',
  async (sleepsIn, context) => {
    const item = { lab: 'did-it-arrive' };
    const taught = await openClass({ title: 'A nap', steps: [item] }, context);
    const { teacher, laptop, students } = taught;
    const during = async (phase: Phase, meanwhile = async () => {}) => {
      if (phase !== sleepsIn) return meanwhile();
      expect((await openLabOf(teacher)).phase).toBe(phase);
      laptop.freeze();
      try {
        await Promise.all([delay(SLEEP_MS), meanwhile()]);
      } finally {
        laptop.thaw();
      }
    };

    await click(teacher, titleOf(item, CATALOGUE));
    await offers(teacher, LAB.showAnswers);
    await during('ask', () => vote(taught));
    await sees(teacher.page, 'answered', STUDENTS, STUDENTS);
    await click(teacher, LAB.showAnswers);
    await offers(teacher, LAB.play);
    await during('answers');
    await click(teacher, LAB.play);
    const round = await roundBegins(taught);
    await during('play');
    const result = await resultIsShown(taught);
    await during('result');
    await click(teacher, '');
    await until(async () => (await openLabOf(teacher)).slide === 1, { what: 'the second slide' });

    await expectUndisturbed(taught, round);
    expect((await lessonOf(teacher))!.result).toBe(result);
    // Both students have played, and the phones still follow the teacher.
    const { groups } = await openLabOf(teacher);
    for (const student of students) expect(groups.flat()).toContain((await student.call('self')).id);
    await part(teacher.page, 'result-step', 2, (await lessonOf(teacher))!.moment!.count).waitFor({ state: 'attached' });
    await teacher.page.keyboard.press('End');
    await click(teacher, LAB.finish);
    for (const student of students) await student.until('no lab', ({ lab }) => lab.state() === null);
  },
);

test('LEAD-1 a Teach link goes on where a page that was closed without its server had got to', async (context) => {
  const steps = ['Is it up?', 'Is it down?'].map((question) => ({ question, answers: ['Yes', 'No'], right: ['Yes'] }));
  const taught = await openClass({ title: 'A power cut', steps }, context);
  const { classroom, teacher } = taught;
  await click(teacher, LAB.question);
  await vote(taught);
  await sees(teacher.page, 'answered', STUDENTS, STUDENTS);
  await classroom.server.kill();
  for (const label of [LAB.showAnswers, LAB.showSolution, LAB.question]) await click(teacher, label);
  await vote(taught);
  const reopened = new Teacher(await teacher.page.context().newPage());
  await teacher.page.close();

  await classroom.server.start();
  await reopened.page.goto(classroom.teachUrl);
  await sees(reopened.page, 'plan-step', 2, 2);
  await sees(reopened.page, 'answered', STUDENTS, STUDENTS);
  for (const label of [LAB.showAnswers, LAB.showSolution]) await click(reopened, label);
  await resultIsShown({ ...taught, teacher: reopened });
});
