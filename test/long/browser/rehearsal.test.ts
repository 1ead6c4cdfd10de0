import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Plan } from '#src/lesson/plan/plan.ts';
import { saveContactSheet } from '../../soak/rehearsal/contact-sheet.ts';
import type { PhoneStudent } from '../../soak/rehearsal/phone-student.ts';
import { type Pace, RehearsedClass, USUAL_PACE } from '../../soak/rehearsal/rehearsed-class.ts';
import type { ProblemKind, Report } from '../../soak/rehearsal/report.ts';
import { expectPageErrors } from '../../support/evidence.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { simulatedWorkerOf } from '../../support/tabs/teacher.ts';

/** A rehearsal in which one defect of each kind is planted. */

const REHEARSAL_MS = 600_000;

const PLAN: Plan = { title: 'Planted <defects>', steps: [{ lab: 'did-it-arrive' }] };

/** Just enough for the lab, so that everybody plays. */
const CLASS_SIZE = 8;

/** The sleepy phone never wakes up. */
const PACE: Pace = { ...USUAL_PACE, awakeMs: 0, asleepMs: REHEARSAL_MS, roundMs: 20_000 };

expectPageErrors(/planted in the (page|worker)/);

let classroom: Classroom;
let report: Report;
let sleeper: string;

beforeAll(async () => {
  classroom = await Classroom.open();
  const rehearsed = await RehearsedClass.gather(classroom, CLASS_SIZE, PACE);
  const [android, sleepy, slow] = rehearsed.students as [PhoneStudent, PhoneStudent, PhoneStudent];
  const { page } = rehearsed.teacher;
  sleeper = (await sleepy.phone.student.call('self')).name;

  // The class would go on without a sleeper that it knows of. This one's node runs on, and never gets to the lab's code.
  sleepy.phone.freeze = async () => {};
  await rehearsed.teacher.callConsole('open', ['two-generals']);
  await sleepy.phone.student.until('a first lab', (net) => net.lab.state());
  await rehearsed.teacher.callConsole('close', []);
  await sleepy.phone.page.route('**/assets/**', () => {});
  await page.evaluate(plantTexts);
  await page.evaluate(`setTimeout(() => { throw new Error('planted in the page'); })`);
  await (await simulatedWorkerOf(page)).evaluate(`setTimeout(() => { throw new Error('planted in the worker'); })`);
  await android.phone.page.evaluate(`console.error('planted in a phone')`);
  await android.phone.page.evaluate(() => addEventListener('click', (event) => event.stopPropagation(), true));
  await slow.phone.page.evaluate(() =>
    addEventListener('touchstart', () => document.querySelector('.answers')?.remove(), true),
  );
  report = await rehearsed.teach(PLAN);
}, REHEARSAL_MS);
afterAll(() => classroom?.close());

/** Runs in the page. */
function plantTexts(): void {
  const plant = (text: string, style: string) => {
    const element = Object.assign(document.createElement('div'), { textContent: text });
    element.style.cssText = `position: absolute; z-index: 1000; left: 0; font-size: 20px; white-space: nowrap; ${style}`;
    // A fault only quotes the first few texts that have it.
    document.body.prepend(element);
  };
  const picture = Object.assign(document.createElement('div'), { className: 'picture' });
  picture.innerHTML = '<svg><text y="20">Plan…</text></svg>';
  picture.style.cssText = 'position: absolute; top: 400px';
  document.body.prepend(picture);
  plant('Planted low', 'top: 100px; height: 8px; overflow: hidden');
  plant('Planted below', 'top: 200px');
  plant('Planted above', 'top: 204px');
  plant('', 'top: 250px; width: 200px; height: 30px; background: black');
  plant('Planted covered', 'top: 250px');
  plant('Planted tiny', 'top: 300px; font-size: 7px');
}

const found = (kind: ProblemKind) =>
  report.steps.flatMap(({ problems }) => problems.flatMap((problem) => (problem.kind === kind ? problem.text : [])));

test.each<[string, ProblemKind, RegExp]>([
  ['a tap that the page ignores', 'tap', /^The android phone tapped .* didn’t know it/],
  ['a button that goes away under the finger', 'tap', /^The slow phone aimed at .* it had gone/],
  ['a round that never ends', 'stuck', /still running after 20 s/],
  ['an error in the teacher’s page', 'error', /^The teacher’s page: .*planted in the page/],
  ['an error in its worker', 'error', /^The teacher’s page: .*planted in the worker/],
  ['an error in a phone', 'error', /^The android phone: planted in a phone/],
  ['a text that is cut off', 'cut off', /^projector: .*Planted low/],
  ['a name that is shortened', 'cut off', /^projector: names are shortened: .*Plan…/],
  ['texts that overlap', 'overlap', /^projector: .*Planted above.*Planted below/],
  ['a text that is covered', 'overlap', /^projector: something is drawn over: .*Planted covered/],
  ['a text that is too small', 'too small', /^projector: text of 7 px, below 16: .*Planted tiny/],
])('it reports %s', (_, kind, sentence) => {
  expect(found(kind)).toContainEqual(expect.stringMatching(sentence));
});

test.each(['The question', 'The round'])('it reports that ‘%s’ waits for a sleeper', (what) => {
  expect(found('wait')).toContainEqual(expect.stringMatching(`^${what}.* waited \\d+ s: .*${sleeper} \\(asleep\\)`));
});

test('it goes on to the end of the plan', () => {
  expect(report.failure).toBeNull();
  expect(report.steps.map(({ title }) => title)).toEqual(['The class arrives', 'Did it arrive?', 'The plan is over']);
});

test('the contact sheet has every step', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-rehearsal-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await saveContactSheet(report, folder);
  const sheets = (await readdir(folder)).filter((file) => file.endsWith('.png'));
  expect(sheets.sort()).toEqual(['overview-1.png', 'step-0.png', 'step-1.png', 'step-2.png']);
  expect(await readFile(join(folder, 'index.html'), 'utf8')).toContain('<h1>Planted &#60;defects&#62;</h1>');
});
