import { beforeEach, expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { Classroom, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { lessonOf, openLabOf, playToTheEnd, startRound } from '../../support/tabs/played-lab.ts';
import { ServerLine } from '../../support/tabs/server-line.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { LAB, START, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { button, download, press, pressTwice, showNetwork } from '../../support/tabs/press.ts';
import { click, offers } from '../../support/tabs/taught-plan.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const twoGenerals = await courseLab('two-generals');

/** What the teacher's page says and offers when a lesson meets trouble. `quick/class/leading.test.ts` has the logic. */

/** The page adds simulated students up to this number. */
const CLASS = 7;

let classroom: Classroom;
let teacher: Teacher;
let line: ServerLine;
let student: Student;

beforeEach(async ({ onTestFinished }) => {
  classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const page = await classroom.teach('about:blank');
  line = await ServerLine.of(page);
  await page.goto(classroom.server.teachUrl);
  teacher = new Teacher(page);
  [student] = (await classroom.join(1, undefined, withoutFrames)) as [Student];
  await teacher.watches(1);
});

const open = (lab: string, settings = {}) => teacher.callConsole('open', [lab, settings]);
const next = () => teacher.callConsole('next', []);

const pageShows = (phase: string) =>
  until(async () => (await lessonOf(teacher))?.phase === phase, { what: `‘${phase}’ on the teacher’s page` });
const phoneShows = (phase: string) =>
  student.until(`‘${phase}’`, (net, wanted) => net.lab.state()?.phase === wanted, phase);

test('LEAD-1 a page goes on while the server’s replies are late, and the server catches up', async () => {
  const { page } = teacher;
  await open('two-generals');
  await phoneShows('ask');
  // This tab never gets the next lab, so the round waits for it, and only the teacher changes the lesson.
  await student.page.route('**/assets/**', () => {});
  await open('rumours');
  await next();
  await next();
  await button(page, LAB.endRound).waitFor();
  line.hold();
  await pressTwice(page, LAB.endRound);
  await phoneShows('result');
  await pageShows('result');
  await words(page, (await lessonOf(teacher))!.result!)
    .first()
    .waitFor();
  expect(await page.getByRole('alert').count()).toBe(0);
  line.deliverHeld();

  // This reply comes when the panel that has asked has gone.
  line.hold({ onlyReplies: true });
  await press(page, LAB.close);
  await button(page, LAB.close).waitFor({ state: 'detached' });
  line.deliverHeld();
  await student.until('no lab', (net) => net.lab.state() === null);
  await teacher.watches(1);
});

test('‘Back’ only shows the question, and ‘Ask again’ asks it anew, which counts a latecomer', async () => {
  const { page } = teacher;
  await open('rumours');
  await next();
  await classroom.join(1, undefined, withoutFrames);
  await teacher.watches(CLASS + 1);
  const questionFor = (size: number) => words(page.getByRole('heading'), new RegExp(`\\b${size}\\b`)).waitFor();
  await offers(teacher, LAB.play);
  await press(page, LAB.back);
  await sees(page, 'looking-back');
  await questionFor(CLASS);
  expect(await student.run((net) => net.lab.state()?.phase)).toBe('answers');
  for (const name of [LAB.next(LAB.forward), LAB.askAgain]) await press(page, name);
  await questionFor(CLASS + 1);
  await phoneShows('ask');
});

test.for(TEAM_LABS)('no real page throws if a round of $name is ended as soon as it has begun', async ({ name }) => {
  const [phone] = (await classroom.join(1)) as [Student];
  await open(name);
  await next();
  await startRound(teacher);
  await teacher.callConsole('endRound', []);
  const { result, slides, isCounted } = (await lessonOf(teacher))!;
  expect(isCounted).toBe(false);
  // Some labs have an early result at once. That is told in slides, which a phone holds back.
  await teacher.page.getByRole('article', { name: LAB.result }).waitFor();
  if (slides) await sees(phone.page, 'untold');
  else for (const page of [teacher.page, phone.page]) await words(page, result!).first().waitFor();
  await download(teacher.page, TEACHER.saveLesson);
  expect([...phone.errors, ...student.errors]).toEqual([]);
});

test('without the server, the page says what can’t be done, and the open lab and its variants can be played', async () => {
  const { page } = teacher;
  await open('two-generals');
  await teacher.watches(CLASS);
  await student.until('the question', (net) => net.lab.answer('4'));
  await next();
  await next();
  await student.until('a role', (net) => net.lab.state()?.role);
  await classroom.server.kill();
  await sees(page, 'server-gone');
  await playToTheEnd(teacher, [student]);
  await page.getByRole('button', { name: LAB.skipResult }).click();
  await click(teacher, TEAM_LABS[TEAM_LABS.findIndex(({ name }) => name === twoGenerals.name) + 1]!.title);
  await page.getByRole('region', { name: LAB.bar }).getByRole('alert').waitFor();
  expect(await openLabOf(teacher)).toMatchObject({ lab: twoGenerals.name, phase: 'result' });

  await press(page, Object.keys(twoGenerals.variants)[0]!);
  for (const label of [LAB.showAnswers, LAB.play]) await press(page, LAB.next(label));
  await student.until('a role', (net) => net.lab.state()?.phase === 'play' && net.lab.state()?.role);
  expect((await openLabOf(teacher)).settings).toMatchObject({ messages: 2 });
  await button(page, LAB.endRound).waitFor();
  await pressTwice(page, LAB.close);
  await press(page, START.labsAndPlans);
  await sees(page, 'labs-need-server');
  await page.keyboard.press('Escape');
  await showNetwork(page);
  expect(await button(page, TEACHER.healAll).isDisabled()).toBe(true);
  await press(page, START.back);
  await download(page, TEACHER.saveLesson);

  await classroom.server.restart();
  await page.getByRole('button', { name: LAB.goOn }).click();
  await phoneShows('ask');
});
