import { beforeEach, describe, expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { sample } from '../../support/matrix.ts';
import { Classroom, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd } from '../../support/tabs/played-lab.ts';
import { ServerLine } from '../../support/tabs/server-line.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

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
const sharedLesson = async () => (await teacher.observe()).choices.lesson!;

const pageShows = (phase: string) =>
  until(async () => (await lessonOf(teacher))?.phase === phase, { what: `‘${phase}’ on the teacher’s page` });
const phoneShows = (phase: string) =>
  student.until(`‘${phase}’`, (net, wanted) => net.lab.state()?.phase === wanted, phase);

test('LEAD-1 a page complains when a reply is late, and stops once it has caught up', async () => {
  await open('two-generals');
  await phoneShows('ask');
  // This tab never gets the next lab, so the round waits for it, and only the teacher changes the lesson.
  await student.page.route('**/assets/**', () => {});
  await open('rumours');
  await next();
  await next();
  await teacher.page.getByRole('button', { name: 'End it now' }).waitFor();
  line.hold();
  await teacher.page.getByRole('button', { name: 'End it now' }).click();
  await phoneShows('result');
  const complaint = teacher.page.getByText('The server does not answer');
  await complaint.waitFor();
  line.deliverHeld();
  await pageShows('result');
  await complaint.waitFor({ state: 'hidden' });
  await teacher.page.getByRole('button', { name: 'Close the lab' }).click();
  await student.until('no lab', (net) => net.lab.state() === null);
});

describe('LEAD-3 as many play as the question says', () => {
  test('a latecomer takes the place of a simulated student, and is counted when the teacher asks again', async () => {
    await open('rumours');
    await next();
    const [late] = await classroom.join(1, undefined, withoutFrames);
    await until(async () => (await teacher.observe()).nodes.filter(({ state }) => state === 'joined').length > CLASS, {
      what: 'the latecomer',
    });
    await next();
    const players = (await sharedLesson()).groups.flat();
    expect(players).toHaveLength(CLASS);
    expect(players).toContain((await late!.call('self')).id);
    for (const back of ['Back to the answers', 'Ask again'])
      await teacher.page.getByRole('button', { name: back }).click();
    await teacher.page.getByRole('heading', { name: `all ${CLASS + 1} of you` }).waitFor();
  });

  test('if nobody can take that place, the class is asked again', async () => {
    await open('rumours');
    await next();
    await student.page.goto('about:blank');
    await teacher.watches(CLASS - 1);
    await classroom.server.kill();
    await teacher.page.getByText('The server is gone').waitFor();
    await teacher.page.getByRole('button', { name: 'Next: Play', exact: true }).click();
    await teacher.page.getByRole('heading', { name: `all ${CLASS - 1} of you` }).waitFor();
    await teacher.page.getByText(`Only ${CLASS - 1} of ${CLASS} nodes are ready`).waitFor();
  });
});

/** The server takes 60 changes at once from one page, and a lab takes four. On an idle machine, this test is that fast. */
const LABS_AT_ONCE = 12;

const ENDED_LABS = sample(LABS, {
  name: 'real pages of labs',
  oneIn: 3,
  foldersOf: ({ name }) => [`src/labs/${name}`],
});

const LAB_BATCHES = Array.from({ length: Math.ceil(ENDED_LABS.length / LABS_AT_ONCE) }, (_, nth) => ({
  from: nth * LABS_AT_ONCE + 1,
  labs: ENDED_LABS.slice(nth * LABS_AT_ONCE, (nth + 1) * LABS_AT_ONCE),
}));

test.each(LAB_BATCHES)(
  'LAB-14 no real page throws if a round is ended as soon as it has begun (from lab $from)',
  { timeout: 300_000 },
  async ({ labs }) => {
    const [phone] = (await classroom.join(1)) as [Student];
    for (const { name } of labs) {
      await open(name);
      for (const _phase of ['ask', 'answers']) await next();
      await teacher.callConsole('endRound', []);
      const { result } = (await lessonOf(teacher))!;
      expect(result, name).toMatch('Ended early');
      for (const page of [teacher.page, phone.page]) await page.getByText(result!).first().waitFor();
    }
    const download = teacher.page.waitForEvent('download');
    await teacher.page.getByRole('button', { name: 'Save the lesson' }).click();
    await download;
    expect([...phone.errors, ...student.errors]).toEqual([]);
  },
);

test('without the server, the page says what can’t be done, and the open lab and its variants can be played', async () => {
  const { page } = teacher;
  await open('two-generals');
  await teacher.watches(CLASS);
  await student.until('the question', (net) => net.lab.answer('4'));
  await next();
  await next();
  await student.until('a role', (net) => net.lab.state()?.role);
  await classroom.server.kill();
  await page.getByText('you can’t change the network or open another lab').waitFor();
  expect(await page.getByRole('button', { name: 'Wall' }).isDisabled()).toBe(true);
  await playToTheEnd(teacher, [student]);
  await page.getByRole('button', { name: 'Skip to the end' }).click();
  await page.getByRole('button', { name: /^Next: /, disabled: true }).waitFor();

  await page.getByRole('button', { name: 'Two messages' }).click();
  for (const button of ['Next: Show the answers', 'Next: Play'])
    await page.getByRole('button', { name: button, exact: true }).click();
  expect((await playToTheEnd(teacher, [student])).result).toMatch('attacked together');
  expect((await teacher.observe()).choices.lesson!.settings).toMatchObject({ messages: 2 });
  await phoneShows('result');
  await page.getByRole('button', { name: 'Close the lab' }).click();
  await page.getByText('you can’t open one until it’s back').waitFor();
  await page.getByRole('button', { name: 'Who believes whom' }).click();
  await page.getByText('Reload this page when the server is back').waitFor();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the lesson' }).click();
  await download;

  await classroom.server.restart();
  await page.getByRole('button', { name: /^Go on with/ }).click();
  await phoneShows('ask');
});
