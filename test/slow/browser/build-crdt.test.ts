import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ALL_FIVE_STEPS, COUNTER_AND_SET, fileOf, withFunctions, WRONG } from '../../support/student-code/crdts.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { filesIn } from '../../support/unzip.ts';

const PATIENT = { timeout: 60_000 };

describe('a student builds a CRDT, and the class’s edits go through it', () => {
  let classroom: Classroom;
  let projector: Page;
  let author: Student;
  let other: Student;
  let editor: Page;
  let title: string;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    const teacher = await Teacher.of(classroom);
    projector = teacher.page;
    [author, other] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([author, other]);
    await teacher.watches(2);
    title = `${(await author.call('self')).name}’s CRDT`;
    await openFreeBoard(projector);
  });
  afterAll(() => classroom?.close());

  const write = (code: string) => editor.evaluate(`netsplit.write.source(${JSON.stringify(code)})`);
  const row = (field: string, name = title) =>
    projector.getByRole('region', { name: field, exact: true }).getByRole('article', { name, exact: true });

  async function showNewVersion(code: string): Promise<void> {
    await write(code);
    await press(author.page, 'Offer my new version');
    await press(projector, 'Show its new version');
  }

  step('the board leads to the page, where the starter fails with a story, a picture and a law', async () => {
    await author.page.getByText('Merge it with your own code').click();
    const opening = author.page.context().waitForEvent('page');
    await author.page.getByRole('link', { name: 'Build a CRDT' }).click();
    editor = await opening;
    await press(editor, 'Try it');
    await editor.getByRole('heading', { name: 'Swift got nothing new, but went from 1 to 2.' }).waitFor();
    await editor.getByText('This broke the law ‘merging is idempotent’.').waitFor();
    expect(await editor.getByRole('list', { name: 'The story' }).getByRole('listitem').count()).toBe(3);
    await press(editor, '✗ Set');
    await editor.getByRole('article', { name: 'Swift shows' }).getByText('removed, but back').waitFor();
    await press(editor, 'Show hint 1 of 4');
    await editor.getByText('never delete anything from the state').waitFor();
  });

  step('a counter and a set pass, and the browser keeps them', async () => {
    await write(COUNTER_AND_SET);
    await editor.reload();
    await press(editor, 'Try it');
    await editor.getByText('2 of 5 steps passed.').waitFor();
  });

  step('WRITE-11 after a reload, the page says which steps have passed, and goes on with the next', async () => {
    await editor.reload();
    const steps = editor.getByRole('group', { name: 'Steps' });
    await steps.getByRole('button', { name: '3 Register', pressed: true }).waitFor();
    expect(await steps.getByRole('button', { name: 'passed before' }).allInnerTexts()).toEqual([
      expect.stringContaining('Counter'),
      expect.stringContaining('Set'),
    ]);
    const kept = await editor.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('project:')));
    expect(kept.sort()).toEqual(['netsplit.done.project:build-crdt.1', 'netsplit.done.project:build-crdt.2']);
  });

  step('the folder tells the same story in a terminal', async () => {
    const loading = editor.waitForEvent('download');
    await editor.getByRole('link', { name: 'Download the folder' }).click();
    const cwd = join(tempFolder(Object.fromEntries(filesIn(readFileSync(await (await loading).path())))), 'build-crdt');
    const tryIt = (...options: string[]) => spawnSync('node', ['try.mjs', ...options], { cwd, encoding: 'utf8' });
    expect(tryIt()).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(
        /✗ Step 1: Counter[^]*3\. Swift gets Dove’s state again[^]*idempotent[^]*✗ Step 2: Set/,
      ),
    });
    expect(readFileSync(join(cwd, 'crdt.html'), 'utf8')).toContain('The edits add up to 1.');
    writeFileSync(join(cwd, 'crdt.ts'), COUNTER_AND_SET);
    expect(tryIt('--step', '1')).toMatchObject({ status: 0, stdout: expect.stringContaining('✓ Step 1') });
  });

  step('offered and chosen, the code gets a row with what it made of both sides’ edits', async () => {
    await write(ALL_FIVE_STEPS);
    await press(author.page, 'Offer my CRDT');
    await press(other.page, 'Unplug me');
    await author.run(({ board }) => Promise.all([board.type('note', 0, 'Hello '), board.increment('goals', 2)]));
    await other.run(({ board }) => Promise.all([board.type('note', 0, 'class '), board.increment('goals', 3)]));
    await press(other.page, 'Plug me in');
    await row('note', 'Last write wins').getByText('Lost').waitFor();
    await press(projector, `Show ${title}`);
    await row('note').getByText('All kept').waitFor();
    expect(await row('note').locator('.parts').textContent()).toMatch(/^(Hello class |class Hello )$/);
    expect(await row('goals').locator('.total').textContent()).toBe('5');
    await other.run(({ board }) => board.increment('goals', 1));
    await expect.poll(() => row('goals').locator('.total').textContent(), PATIENT).toBe('6');
  });

  step('a wrong counter is shown as wrong', async () => {
    await showNewVersion(WRONG['counter: the larger total']!.code);
    await row('goals').getByText('Wrong').waitFor();
    expect(await row('goals').locator('.total').textContent()).toBe('4');
    await row('note').getByText('No text', { exact: true }).waitFor();
  });

  step('VIEW-9 hostile code reaches nothing, endless code is stopped, and their rows say so', async () => {
    const spies = `start() {
      const request = new XMLHttpRequest();
      request.open('GET', '${classroom.server.origin}/health', false);
      try { request.send(); } catch {}
      throw new Error('<b>' + [request.status, typeof document, typeof localStorage, origin]);
    }`;
    const loops = "export const text = { start: () => '', edit() { while (true) {} }, merge() {}, value: () => '' };";
    await showNewVersion(fileOf(withFunctions('counter', spies), loops));
    await row('goals').getByText('<b>0,undefined,undefined,null').waitFor();
    await row('note')
      .getByText(/Line \d+: This never ends\./)
      .waitFor();
    await showNewVersion(fileOf(withFunctions('counter', "start: () => eval('for (;;);')")));
    await press(projector, 'All ways of merging');
    await row('goals', 'Siblings').waitFor();
    await row('goals').getByText('It didn’t come back.').waitFor();
  });

  step('the offer outlasts reloads of both pages, until it’s taken back', async () => {
    await write(COUNTER_AND_SET);
    await press(author.page, 'Offer my new version');
    await author.page.reload();
    await projector.reload();
    await press(projector, `Show ${title}`);
    await row('goals').getByText('All kept').waitFor();
    await press(author.page, 'Take my offer back');
    await row('goals').waitFor({ state: 'detached' });
    expect([author, other].flatMap(({ errors }) => errors)).toEqual([]);
  });
});
