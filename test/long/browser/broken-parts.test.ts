import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { writeTraceFile } from '#src/node/trace/file/trace-file.ts';
import { expectPageErrors } from '../../support/evidence.ts';
import { TraceBuilder } from '../../support/traces/trace-builder.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { TEST_ROOM, testNodeId } from '../../support/node-ids.ts';
import { button, press } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BROKEN, PAGE, REPLAY, START, STUDENT } from '../../support/tabs/controls.ts';
import { sees } from '../../support/tabs/parts.ts';

const PHONE = { width: 390, height: 844 };
const BUG = 'A planted bug';
expectPageErrors(new RegExp(BUG));

declare global {
  interface Window {
    /** While it's set, building markup that matches this selector throws. */
    testBrokenPart?: string | null;
  }
}

/** Runs in the page. Svelte builds all markup by importing templates, so this can make any part of any page throw. */
function breakPart([selector, bug]: readonly [string, string]): void {
  window.testBrokenPart = selector;
  const importNode = document.importNode.bind(document);
  document.importNode = (node, options) => {
    const broken = window.testBrokenPart;
    const isMarkup = node instanceof Element || node instanceof DocumentFragment;
    if (broken && isMarkup && (node.querySelector(broken) || (node instanceof Element && node.matches(broken))))
      throw new Error(bug);
    return importNode(node, options);
  };
}

/** The notice of a failure in this place of a page. */
const noticeIn = (place: Locator) =>
  place.getByRole('alert').filter({ has: place.page().getByRole('button', { name: PAGE.tryAgain }) });

/** Waits for the notice that names the part, takes the bug out, and waits until ‘Try again’ has brought the part back. */
async function mend(place: Locator, name: string, selector: string): Promise<void> {
  const page = place.page();
  const notice = noticeIn(place).filter({ hasText: name });
  await notice.waitFor();
  await page.evaluate(() => (window.testBrokenPart = null));
  await notice.getByRole('button', { name: PAGE.tryAgain }).click();
  await page.locator(selector).first().waitFor({ state: 'attached' });
  await notice.waitFor({ state: 'detached' });
}

function errorsOf(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  return errors;
}

let classroom: Classroom;
beforeAll(async () => {
  classroom = await Classroom.open();
});
afterAll(() => classroom?.close());

describe('pages without a class', () => {
  async function open(path: string, brokenPart: string) {
    const context = await classroom.browser.newContext();
    onTestFinished(() => context.close());
    const page = await context.newPage();
    await page.addInitScript(breakPart, [brokenPart, BUG] as const);
    const errors = errorsOf(page);
    await page.goto(`${classroom.server.origin}${path}`);
    return { page, errors };
  }

  test.each([
    ['/plan', BROKEN.plans, 'main', 'input[type=file]'],
    ['/puzzles#two-generals', BROKEN.puzzle, 'main', 'figure'],
    ['/merge', BROKEN.copies, 'main', 'textarea'],
    ['/write/build-raft', BROKEN.results, 'section.test-results', 'span.number'],
  ])('at %s, a notice replaces %s, and the error is reported', async (path, name, place, selector) => {
    const { page, errors } = await open(path, selector);
    await noticeIn(page.locator(place)).waitFor();
    await page.getByRole('banner').waitFor();
    await mend(page.locator(place), name, selector);
    expect(errors).toEqual([BUG]);
  });

  test('a page that throws outside all of its parts doesn’t go blank', async () => {
    const { page } = await open('/learn', 'main');
    await mend(page.locator('body'), BROKEN.page, 'main');
  });

  test('a replay plays without its diagram, and says when it can’t update', async () => {
    const { page, errors } = await open('/replay', '.spacetime');
    const { events } = new TraceBuilder()
      .did(testNodeId(0), 0, { type: 'start' })
      .did(testNodeId(1), 3_600_000, { type: 'start' });
    const buffer = Buffer.from([...writeTraceFile({ room: TEST_ROOM, exportedAt: 0, names: {} }, events)].join(''));
    await page.locator('input[type=file]').setInputFiles({ name: 'lesson.ndjson', mimeType: 'text/plain', buffer });
    await press(page, REPLAY.play);
    await press(page, REPLAY.pause);
    const body = page.locator('body');
    await mend(body, BROKEN.diagram, '.spacetime');

    // Every moment of the class sorts its nodes.
    await page.evaluate(`window.sort = [].sort; Array.prototype.sort = () => { throw new Error('${BUG}'); }; null`);
    await press(page, REPLAY.play);
    await noticeIn(body).waitFor();
    await page.evaluate('Array.prototype.sort = window.sort; null');
    await page.getByRole('button', { name: REPLAY.pause }).waitFor();
    await noticeIn(body).waitFor({ state: 'detached' });
    expect(errors).toEqual([BUG, BUG]);
  });
});

describe('a class', () => {
  let teacher: Teacher;
  let projector: Page;
  let projectorErrors: string[];
  let ada: Student;
  let ben: Student;
  const step = orderedSteps();

  beforeAll(async () => {
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    projectorErrors = errorsOf(projector);
    [ada, ben] = (await classroom.join(2, undefined, (page) => page.setViewportSize(PHONE))) as [Student, Student];
    await fullMesh([ada, ben]);
    await teacher.watches(2);
  });

  step('a part that throws when a classmate arrives leaves the phone a node', async () => {
    await ada.page.evaluate(breakPart, ['li', BUG] as const);
    const [newcomer] = (await classroom.join(1)) as [Student];
    const classmates = ada.page.getByRole('region', { name: STUDENT.classmates });
    await noticeIn(classmates).waitFor();
    await ada.page.getByRole('heading', { name: STUDENT.clocks }).waitFor();
    await ben.hasDelivered((await ada.call('broadcast', 'Still here')).id);
    await mend(classmates, BROKEN.classmates, 'li');
    await newcomer.page.goto('about:blank');
    await teacher.watches(2);
    expect(ada.errors.splice(0)).toEqual([`Error: ${BUG}`]);
  });

  step('a lab goes on while the projector can’t show its question, nor a phone its lesson', async () => {
    const [question, lesson] = ['[aria-labelledby=question]', '[aria-labelledby=lesson]'];
    await projector.evaluate(breakPart, [question, BUG] as const);
    await ada.page.evaluate(breakPart, [lesson, BUG] as const);
    await teacher.callConsole('open', ['two-generals']);
    await noticeIn(projector.locator('body')).waitFor();
    await ben.page.locator('.answers button').first().click();
    await sees(projector, 'answered', 1, 2);
    await mend(projector.locator('body'), BROKEN.lab, question);
    await mend(ada.page.locator('.lab'), BROKEN.lesson, lesson);
    expect([projectorErrors.splice(0), ada.errors.splice(0)]).toEqual([[BUG], [`Error: ${BUG}`]]);
    await teacher.callConsole('close', []);
    await button(projector, START.labsAndPlans).waitFor();
  });
});
