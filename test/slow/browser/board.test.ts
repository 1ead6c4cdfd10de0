import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const PATIENT = { timeout: 60_000 };

const note = ({ page }: Student) => page.getByRole('textbox', { name: 'note' });
const row = (page: Page, engine: string) => page.getByRole('article', { name: engine, exact: true });
const absence = (page: Page, words: string) =>
  page.getByRole('table', { name: 'Written while cut off' }).getByRole('row').filter({ hasText: words });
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
  const step = story();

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

  const sides = () => projector.getByRole('region', { name: /^Side \d/ });

  step('two clicks put it on every phone, and what one writes reaches the other and the projector', async () => {
    await openFreeBoard(projector);
    await projector.getByText('The board is empty.').waitFor();
    await append(first, 'The exam is');
    await expect.poll(() => note(second).inputValue(), PATIENT).toBe('The exam is');
    await sides().getByText('The exam is').waitFor();
  });

  step('a wall leads back to the board, where each side has its own', async () => {
    await press(projector, 'Draw a wall');
    const mesh = projector.getByRole('group', { name: 'The mesh as the nodes report it' });
    await mesh.getByLabel(`${firstName}:`).press('Space');
    await mesh.getByLabel(`${firstName}:`).press('Enter');
    await projector.getByText('The class is split.').waitFor();
    await first.page.getByText('You only reach 0 of 1 others').waitFor();
    await append(first, ' on Monday');
    await sides().getByText('on Monday').waitFor();
    await append(second, ' hard');
    await sides().getByText('hard').waitFor();
    expect(await sides().filter({ hasText: 'on Monday' }).filter({ hasText: 'hard' }).count()).toBe(0);
  });

  step('healed, the projector and the phones show what last write wins lost, and whose it was', async () => {
    await press(projector, 'Heal');
    for (const page of [projector, first.page, second.page]) {
      await row(page, 'Last write wins').getByText(`Lost: ${firstName}’s words`).waitFor();
      expect(await struckOut(row(page, 'Last write wins'))).toEqual([' on Monday']);
      await row(page, 'Our CRDTs').getByText('All kept').waitFor();
    }
    await absence(projector, 'on Monday').getByText('Last write wins lost it. The CRDT kept it.').waitFor();
    await absence(projector, 'hard').getByText('Last write wins kept it.').waitFor();
    // The projector replays the edits, and must get what the nodes have.
    const { note: merged } = await first.run(({ board }) => board.state('crdt'));
    expect(await row(projector, 'Our CRDTs').locator('.parts').textContent()).toBe(merged);
  });

  step('the other engines and their costs are a click away', async () => {
    await press(projector, 'All ways of merging');
    await row(projector, 'Loro').getByText('All kept').waitFor();
    await row(projector, 'Automerge').getByText('All kept').waitFor();
    await press(projector, 'Costs');
    await projector.getByRole('row', { name: /^Loro \d+ \d+/ }).waitFor();
  });

  step('a phone has downloaded no library so far, and its worker replays them when the student looks', async () => {
    const files = await second.page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    expect(files.filter((file) => /\.wasm$|yjs|documents/.test(file))).toEqual([]);
    await press(second.page, 'All ways of merging');
    for (const engine of ['Yjs', 'Automerge', 'Loro']) await row(second.page, engine).getByText('All kept').waitFor();
    await press(second.page, 'Side by side');
    await second.page.getByText('What became of each edit').click();
    const ledger = second.page.getByRole('region', { name: 'Ledger of edits' });
    await ledger.getByText(`erased ${firstName}’s`).first().waitFor();
    await ledger.getByRole('combobox').selectOption('automerge');
    await ledger.getByText('None.').waitFor();
  });

  step('a classic example goes on the projector, and the class’s board comes back as it was', async () => {
    await projector.getByRole('combobox', { name: 'Classic examples' }).selectOption('typed-backwards');
    await press(projector, 'Merge');
    await row(projector, 'Automerge').getByText('Mixed up').waitFor();
    await press(projector, 'Back to the class’s board');
    await expect.poll(() => struckOut(row(projector, 'Last write wins')), PATIENT).toEqual([' on Monday']);
  });

  step('a teacher’s page that is reloaded shows the same, even if the author has reloaded, too', async () => {
    await first.page.reload();
    await expect.poll(() => note(first).inputValue(), PATIENT).toContain('on Monday');
    await projector.reload();
    await expect.poll(() => struckOut(row(projector, 'Last write wins')), PATIENT).toEqual([' on Monday']);
  });

  step('a new board is empty everywhere, also for a student who was unplugged', async () => {
    await press(second.page, 'Unplug me');
    await press(first.page, 'Write a name…: change captain');
    await first.page.keyboard.type('a draft for the old board');
    await press(projector, 'New board');
    await press(projector, 'Wipe it');
    for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
    expect(await first.run(({ board }) => board.state('crdt'))).toEqual({});
  });

  step('that student writes alone, and comes back', async () => {
    await append(second, 'Alone');
    await absence(projector, 'Alone').getByText('Not merged yet.').waitFor();
    await append(first, 'Here');
    await sides().getByText('Here').waitFor();
    await press(second.page, 'Plug me in');
    await absence(projector, 'Alone').getByText('Last write wins lost it.').waitFor();
    await expect.poll(() => struckOut(row(projector, 'Last write wins')), PATIENT).toEqual(['Alone']);
  });

  for (const crdt of ['Yjs', 'Automerge'])
    step(`the teacher begins a board in ${crdt}, and the class writes in that`, async () => {
      await press(projector, 'New board');
      await projector.getByRole('combobox', { name: 'The CRDT that phones write in' }).selectOption({ label: crdt });
      await press(projector, 'Wipe it');
      for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe('');
      await press(second.page, 'Unplug me');
      await append(second, 'Alone');
      await absence(projector, 'Alone').getByText('Not merged yet.').waitFor();
      await append(first, 'Here');
      await sides().getByText('Here').waitFor();
      await press(second.page, 'Plug me in');
      for (const page of [projector, first.page]) await row(page, crdt).getByText('All kept').waitFor();
      const merged = await row(projector, crdt).locator('.parts').textContent();
      expect(merged).toMatch(/^(AloneHere|HereAlone)$/);
      for (const student of [first, second]) await expect.poll(() => note(student).inputValue(), PATIENT).toBe(merged);
    });

  step('taken away, it leaves the phones, and the recording shows it again', async () => {
    await press(projector, 'Take it away');
    await note(first).waitFor({ state: 'detached' });
    const replay = await classroom.replay(projector);
    await press(replay, 'Board');
    await expect.poll(() => struckOut(row(replay, 'Last write wins')), PATIENT).toEqual(['Alone']);
    expect([first, second].flatMap(({ errors }) => errors)).toEqual([]);
  });

  step('the playground: predict, merge, edit, and pass it on as a link', async () => {
    const { page } = await classroom.enter(`${classroom.server.origin}/merge#typed-backwards`);
    await page.getByRole('radio', { name: 'Our mascot is a catdog' }).check();
    await press(page, 'Merge');
    await row(page, 'Automerge').getByText('Mixed up').waitFor();
    await page.getByText('You expected ‘Our mascot is a catdog’.').waitFor();
    await page.getByRole('textbox', { name: 'Dove’s note' }).press('End');
    await page.keyboard.type('fish');
    await page.waitForURL(/#edits=.*%22h%22/);

    const { page: other } = await classroom.enter(page.url());
    await press(other, 'Merge');
    expect(await struckOut(row(other, 'Last write wins'))).toEqual(['catfish']);
    await other.goto(page.url().slice(0, -20));
    await other.getByRole('alert').getByText('A part of it seems to be missing.').waitFor();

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
