import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { contentsOf } from '#client/views/playground/copy.ts';
import { TRUNCATED_LINK_TEXT } from '#client/views/playground/playground-address.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { beginText, engineRow, openLiveText, press, textOn } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, LIVE, STUDENT } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { until } from '../../support/until.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { textOf } from '../../support/tabs/live-text.ts';

const PATIENT = { timeout: 60_000 };

/** More marks on one letter than a page may draw. */
const PILE = /\p{M}{7}/u;

const note = ({ page }: Student) => textOn(page);
const struckOut = (within: Locator) => within.locator('del').allTextContents();

const authorOf = (page: Page, text: string) =>
  page.locator('.parts .part', { hasText: text }).first().getAttribute('title');

/** Runs in a page. Automerge and Loro register each of their objects, and nothing else here does. */
function breakLibraries(): void {
  FinalizationRegistry.prototype.register = () => {
    throw new Error('out of memory');
  };
}

async function append(student: Student, text: string): Promise<void> {
  await note(student).press('End');
  await student.page.keyboard.type(text);
}

describe('the live class shares a text, by clicks alone', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let first: Student;
  let second: Student;
  let firstName: string;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    [first, second] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([first, second]);
    await teacher.watches(2);
    firstName = (await first.call('self')).name;
  });
  afterAll(() => classroom?.close());

  const sides = () => projector.getByRole('article', { name: LIVE.textOfSide });

  step('what one types reaches the other and the projector', async () => {
    await openLiveText(projector);
    await append(first, 'The exam is');
    await expect.poll(() => note(second).inputValue(), PATIENT).toBe('The exam is');
    await words(engineRow(projector, 'automerge'), 'The exam is').waitFor();
  });

  step('behind a wall, each side has its own text', async () => {
    await press(projector, LIVE.split);
    for (const student of [first, second])
      await student.until('no neighbour', ({ live }) => live.state().neighbours.length === 0);
    await append(first, ' on Monday');
    await words(projector.getByRole('article'), 'on Monday').first().waitFor();
    await append(second, ' hard');
    for (const text of ['on Monday', 'hard']) await words(sides(), text).waitFor();
    expect(await sides().filter({ hasText: 'on Monday' }).filter({ hasText: 'hard' }).count()).toBe(0);
    expect(await sides().locator('.shared').allTextContents()).toEqual(['The exam is', 'The exam is']);
    expect(await note(second).inputValue()).toBe('The exam is hard');
  });

  step('healed, neither library has lost a letter, and last write wins has lost one side’s', async () => {
    await press(projector, LIVE.heal);
    await sees(engineRow(projector, 'lww'), 'verdict-lost');
    expect(await struckOut(engineRow(projector, 'lww'))).toEqual([' on Monday']);
    await words(engineRow(projector, 'lww'), firstName).first().waitFor();
    const whole = /^The exam is( on Monday hard| hard on Monday)$/;
    for (const engine of ['yjs', 'automerge'] as const) {
      await sees(engineRow(projector, engine), 'verdict-kept');
      expect(await engineRow(projector, engine).locator('.parts').textContent()).toMatch(whole);
    }
    // The projector replays the edits, and must get what the nodes have.
    const replayed = await engineRow(projector, 'yjs').locator('.parts').textContent();
    for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe(replayed);
  });

  step('a teacher’s page that is reloaded shows the same, even if the author has reloaded, too', async () => {
    await first.page.reload();
    await expect.poll(() => note(first).inputValue(), PATIENT).toContain('on Monday');
    await projector.reload();
    await expect.poll(() => struckOut(engineRow(projector, 'lww')), PATIENT).toEqual([' on Monday']);
  });

  step('a new text is empty everywhere, also for a student who is unplugged', async () => {
    await press(second.page, STUDENT.unplug);
    await beginText(projector);
    for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
    expect(await textOf(first)).toBe('');
  });

  step('that student writes alone, and comes back', async () => {
    await append(second, 'Alone');
    await expect.poll(() => textOf(second), PATIENT).toBe('Alone');
    await append(first, 'Here');
    await words(projector.getByRole('article'), 'Here').first().waitFor();
    await press(second.page, STUDENT.plugIn);
    await expect.poll(() => struckOut(engineRow(projector, 'lww')), PATIENT).toEqual(['Alone']);
    await expect.poll(() => note(first).inputValue(), PATIENT).toMatch(/^(AloneHere|HereAlone)$/);
  });

  step('the recording replays the live class', async () => {
    const replay = await classroom.replay(projector);
    await expect.poll(() => struckOut(engineRow(replay, 'lww')), PATIENT).toEqual(['Alone']);
    expect([first, second].flatMap(({ errors }) => errors)).toEqual([]);
    await replay.context().close();
  });

  step('the playground: predict, merge, edit, and pass it on as a link', async () => {
    const { page } = await classroom.enter(`${classroom.server.origin}/merge#typed-backwards`);
    const { before, apart } = EXAMPLES.find(({ name }) => name === 'typed-backwards')!.mergeCase;
    const [start, ofDove, ofSwift] = [[], apart['Dove']!, apart['Swift']!].map((edits) =>
      contentsOf({ kind: 'text', key: TEXT_KEY }, [...before, ...edits]).join(''),
    ) as [string, string, string];
    const bothWords = ofDove + ofSwift.slice(start.length);
    await page.getByRole('radio', { name: bothWords }).check();
    await press(page, BOARD.merge);
    await sees(engineRow(page, 'automerge'), 'verdict-interleaved');
    await sees(page, 'prediction-wrong', bothWords);
    await page.getByRole('textbox', { name: BOARD.noteOf('Dove') }).press('End');
    await page.keyboard.type('fish');
    await page.waitForURL(/#edits=.*%22h%22/);

    const { page: other } = await classroom.enter(page.url());
    await press(other, BOARD.merge);
    expect(await struckOut(engineRow(other, 'lww'))).toEqual([`${ofDove.slice(start.length)}fish`]);
    await press(other, BOARD.allEngines);
    await sees(engineRow(other, 'loro'), 'verdict-kept');
    await press(other, BOARD.costs);
    await other.getByRole('row', { name: BOARD.costsOf(ENGINE_WORDS.loro.name) }).waitFor();
    await other.goto(page.url().slice(0, -20));
    await words(other.getByRole('alert'), TRUNCATED_LINK_TEXT).waitFor();

    const goal = { do: 'increment', key: 'goals', by: 1 };
    const played = await page.evaluate(
      `netsplit.merge.play(${JSON.stringify({ before: [goal], apart: { Dove: [goal], Swift: [goal] } })})`,
    );
    const [lost, kept] = [
      { board: { goals: 2 }, verdict: 'lost' },
      { board: { goals: 3 }, verdict: 'kept' },
    ];
    expect(played).toMatchObject({
      lww: lost,
      'yjs-read-write': lost,
      crdt: kept,
      yjs: kept,
      automerge: kept,
      loro: kept,
    });
  });

  step('thousands of marks reach every board, but no page piles them up', async () => {
    await beginText(projector);
    for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
    const pile = `Z${'\u0301\u0316'.repeat(1_500)}`;
    await note(first).fill(`Hello ${pile} there`);
    await second.until(
      'the paste',
      async ({ board }, text) => (await board.state('yjs'))['note'] === text,
      `Hello ${pile} there`,
    );
    await expect.poll(() => note(second).inputValue(), PATIENT).toMatch(/^Hello Z.* there$/);
    expect(await note(second).inputValue()).not.toMatch(PILE);
    await engineRow(projector, 'automerge')
      .locator('.parts', { hasText: /^Hello Z.* there$/ })
      .waitFor();
    for (const page of [second.page, projector]) expect(await page.locator('body').innerText()).not.toMatch(PILE);
  });

  step('engines that throw lose their results, and the projector and the playground say so', async () => {
    await projector.evaluate(breakLibraries);
    await beginText(projector);
    await expect.poll(() => note(first).inputValue(), PATIENT).toBe('');
    await note(first).fill('Rude');
    await words(engineRow(projector, 'yjs'), 'Rude').waitFor();
    await sees(engineRow(projector, 'automerge'), 'text-status', 'out of memory');

    const { page: playground } = await classroom.enter(`${classroom.server.origin}/merge#typed-backwards`);
    await press(playground, BOARD.merge);
    await press(playground, BOARD.allEngines);
    for (const engine of ['automerge', 'loro'] as const) await engineRow(playground, engine).waitFor();
    await playground.evaluate(breakLibraries);
    await playground.getByRole('textbox', { name: BOARD.noteOf('Dove') }).fill('Later');
    await words(engineRow(playground, 'crdt'), 'Later').waitFor();

    await part(playground, 'engine-failure-loro').and(playground.getByRole('alert')).waitFor();
    expect(await engineRow(playground, 'loro').count()).toBe(0);
    await playground.close();
  });

  step('an author who has left keeps their name, on the projector and in the recording', async () => {
    const { name } = await first.call('self');
    await first.page.goto('about:blank');
    await until(async () => (await teacher.observe()).nodes.length === 1, { what: 'the author to have left' });
    expect(await authorOf(projector, 'Rude')).toBe(name);
    expect(await authorOf(await classroom.replay(projector), 'Rude')).toBe(name);
    expect(second.errors).toEqual([]);
  });
});
