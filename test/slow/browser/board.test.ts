import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { DEFAULT_KEYS } from '#client/session/student/board/default-board-fields.ts';
import { contentsOf } from '#client/views/playground/copy.ts';
import { TRUNCATED_LINK_TEXT } from '#client/views/playground/playground-address.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { draws } from '../../support/tabs/class-labs.ts';

const PATIENT = { timeout: 60_000 };

const note = ({ page }: Student) => page.getByRole('textbox', { name: DEFAULT_KEYS.text });
const row = (page: Page, engine: EngineName) =>
  page.getByRole('article', { name: ENGINE_WORDS[engine].name, exact: true });
const absence = (page: Page, text: string) =>
  page.getByRole('table', { name: BOARD.absences }).getByRole('row').filter({ hasText: text });
const struckOut = (within: Locator) => within.locator('del').allTextContents();

async function append(student: Student, text: string): Promise<void> {
  await note(student).press('End');
  await student.page.keyboard.type(text);
}

describe('the board as free play, by clicks alone', () => {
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

  const sides = () => projector.getByRole('region', { name: BOARD.anySide });

  step('two clicks put it on every phone, and what one writes reaches the other and the projector', async () => {
    await openFreeBoard(projector);
    await sees(projector, 'board-empty');
    await append(first, 'The exam is');
    await expect.poll(() => note(second).inputValue(), PATIENT).toBe('The exam is');
    await words(sides(), 'The exam is').waitFor();
  });

  step('a wall leads back to the board, where each side has its own', async () => {
    await press(projector, BOARD.drawWall);
    const mesh = projector.getByRole('group', { name: TEACHER.mesh });
    await mesh.getByLabel(TEACHER.node(firstName)).press('Space');
    await mesh.getByLabel(TEACHER.node(firstName)).press('Enter');
    await sees(projector, 'board-split');
    await sees(first.page, 'own-reach', 0, 1);
    await append(first, ' on Monday');
    await words(sides(), 'on Monday').waitFor();
    await append(second, ' hard');
    await words(sides(), 'hard').waitFor();
    expect(await sides().filter({ hasText: 'on Monday' }).filter({ hasText: 'hard' }).count()).toBe(0);
  });

  step('healed, the projector and the phones show what last write wins lost, and whose it was', async () => {
    await press(projector, BOARD.heal);
    for (const page of [projector, first.page, second.page]) {
      await sees(row(page, 'lww'), 'verdict-lost', firstName);
      expect(await struckOut(row(page, 'lww'))).toEqual([' on Monday']);
      await sees(row(page, 'crdt'), 'verdict-kept');
    }
    await draws(projector, /lost an edit: 1 of 2.*lost an edit: 0 of 2/);
    await projector.locator('details:not([open]) summary', { hasText: BOARD.absences }).click();
    await sees(absence(projector, 'on Monday'), 'fate-lww-lost-crdt-kept');
    await sees(absence(projector, 'hard'), 'fate-lww-kept-crdt-kept');
    // The projector replays the edits, and must get what the nodes have.
    const { note: merged } = await first.run(({ board }) => board.state('crdt'));
    expect(await row(projector, 'crdt').locator('.parts').textContent()).toBe(merged);
  });

  step('the other engines and their costs are a click away', async () => {
    await press(projector, BOARD.allEngines);
    await sees(row(projector, 'loro'), 'verdict-kept');
    await sees(row(projector, 'automerge'), 'verdict-kept');
    await press(projector, BOARD.costs);
    await projector.getByRole('row', { name: BOARD.costsOf(ENGINE_WORDS.loro.name) }).waitFor();
  });

  step('a phone has downloaded no library so far, and its worker replays them when the student looks', async () => {
    const files = await second.page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    expect(files.filter((file) => /\.wasm$|yjs/.test(file))).toEqual([]);
    await press(second.page, BOARD.allEngines);
    for (const engine of ['yjs', 'automerge', 'loro'] as const) await sees(row(second.page, engine), 'verdict-kept');
    await press(second.page, BOARD.sideBySide);
    await words(second.page, BOARD.openLedger).click();
    const ledger = second.page.getByRole('region', { name: BOARD.ledger });
    const { name: secondName } = await second.call('self');
    // The entry says whose edit erased whose, and who had not seen it.
    await sees(ledger, 'ledger-entry', secondName, firstName, secondName);
    await ledger.getByRole('combobox').selectOption('automerge');
    await sees(ledger, 'ledger-empty');
  });

  step('a classic example goes on the projector, and the class’s board comes back as it was', async () => {
    await projector.getByRole('combobox', { name: BOARD.examples }).selectOption('typed-backwards');
    await press(projector, BOARD.merge);
    await sees(row(projector, 'automerge'), 'verdict-interleaved');
    await press(projector, BOARD.backToClass);
    await expect.poll(() => struckOut(row(projector, 'lww')), PATIENT).toEqual([' on Monday']);
  });

  step('a teacher’s page that is reloaded shows the same, even if the author has reloaded, too', async () => {
    await first.page.reload();
    await expect.poll(() => note(first).inputValue(), PATIENT).toContain('on Monday');
    await projector.reload();
    await expect.poll(() => struckOut(row(projector, 'lww')), PATIENT).toEqual([' on Monday']);
  });

  step('a new board is empty everywhere, also for a student who was unplugged', async () => {
    await press(second.page, STUDENT.unplug);
    await press(first.page, BOARD.change('captain'));
    await first.page.keyboard.type('a draft for the old board');
    await press(projector, BOARD.renew);
    await press(projector, BOARD.wipe);
    for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
    expect(await first.run(({ board }) => board.state('crdt'))).toEqual({});
  });

  step('that student writes alone, and comes back', async () => {
    await append(second, 'Alone');
    await sees(absence(projector, 'Alone'), 'fate-unmerged');
    await append(first, 'Here');
    await words(sides(), 'Here').waitFor();
    await press(second.page, STUDENT.plugIn);
    await projector.locator('details:not([open]) summary', { hasText: BOARD.absences }).click();
    await sees(absence(projector, 'Alone'), 'fate-lww-lost-crdt-kept');
    await expect.poll(() => struckOut(row(projector, 'lww')), PATIENT).toEqual(['Alone']);
  });

  for (const crdt of ['yjs', 'automerge'] as const)
    step(`the teacher begins a board in ${ENGINE_WORDS[crdt].name}, and the class writes in that`, async () => {
      await press(projector, BOARD.renew);
      await projector.getByRole('combobox', { name: BOARD.crdtOfPhones }).selectOption(crdt);
      await press(projector, BOARD.wipe);
      for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
      await press(second.page, STUDENT.unplug);
      await append(second, 'Alone');
      await sees(absence(projector, 'Alone'), 'fate-unmerged');
      await append(first, 'Here');
      await words(sides(), 'Here').waitFor();
      await press(second.page, STUDENT.plugIn);
      for (const page of [projector, first.page]) await sees(row(page, crdt), 'verdict-kept');
      const merged = await row(projector, crdt).locator('.parts').textContent();
      expect(merged).toMatch(/^(AloneHere|HereAlone)$/);
      for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe(merged);
    });

  step('taken away, it leaves the phones, and the recording shows it again', async () => {
    await press(projector, TEACHER.takeAway);
    await note(first).waitFor({ state: 'detached' });
    const replay = await classroom.replay(projector);
    await press(replay, TEACHER.board);
    await expect.poll(() => struckOut(row(replay, 'lww')), PATIENT).toEqual(['Alone']);
    expect([first, second].flatMap(({ errors }) => errors)).toEqual([]);
  });

  step('the playground: predict, merge, edit, and pass it on as a link', async () => {
    const { page } = await classroom.enter(`${classroom.server.origin}/merge#typed-backwards`);
    const { before, apart } = EXAMPLES.find(({ name }) => name === 'typed-backwards')!.mergeCase;
    const [start, ofDove, ofSwift] = [[], apart['Dove']!, apart['Swift']!].map((edits) =>
      contentsOf({ kind: 'text', key: DEFAULT_KEYS.text }, [...before, ...edits]).join(''),
    ) as [string, string, string];
    const bothWords = ofDove + ofSwift.slice(start.length);
    await page.getByRole('radio', { name: bothWords }).check();
    await press(page, BOARD.merge);
    await sees(row(page, 'automerge'), 'verdict-interleaved');
    await sees(page, 'prediction-wrong', bothWords);
    await page.getByRole('textbox', { name: BOARD.noteOf('Dove') }).press('End');
    await page.keyboard.type('fish');
    await page.waitForURL(/#edits=.*%22h%22/);

    const { page: other } = await classroom.enter(page.url());
    await press(other, BOARD.merge);
    expect(await struckOut(row(other, 'lww'))).toEqual([`${ofDove.slice(start.length)}fish`]);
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
});
