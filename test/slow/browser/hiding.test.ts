import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import type { NodeId } from '#src/vocabulary.ts';
import { story } from '../../support/story.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const PATIENT = { timeout: 20_000 };

const note = ({ page }: Student) => page.getByRole('textbox', { name: 'note' });
const shows = (student: Student, text: string) => expect.poll(() => note(student).inputValue(), PATIENT).toBe(text);

/** Also looks into attributes, such as titles and labels. */
const lacks = (page: Page, words: string) =>
  expect.poll(async () => (await page.content()).match(`.{0,80}${words}`)?.[0], PATIENT).toBeUndefined();

const enginesOf = (student: Student) =>
  student.run(async ({ board }) => Promise.all((await board.engines()).map(async (name) => board.state(name))));

describe('the teacher stays in charge of the projector', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let kind: Student;
  let rude: Student;
  let rudeId: NodeId;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    [kind, rude] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([kind, rude]);
    await teacher.watches(2);
    rudeId = (await idsOf([rude]))[0]!;
    await rename('Falcon 7');
  });
  afterAll(() => classroom?.close());

  const menu = () => projector.getByRole('dialog', { name: 'Who wrote this' });
  const board = () => projector.getByRole('region', { name: 'The class’s board' });

  async function rename(name: string): Promise<void> {
    await rude.page.getByRole('button', { name: /change.* name/i }).click();
    await rude.page.keyboard.type(name);
    await rude.page.keyboard.press('Enter');
    await kind.page.getByText(name).first().waitFor({ state: 'attached' });
  }

  async function choose(words: Locator, action: string): Promise<void> {
    await words.click();
    await menu().getByText('Falcon 7 wrote this.').waitFor();
    await press(projector, action);
    await menu().waitFor({ state: 'detached' });
  }

  step('HIDE-1 HIDE-2 a click on words of the board names their author, and hides them without an edit', async () => {
    await openFreeBoard(projector);
    await note(kind).fill('Our trip: Rome. ');
    await shows(rude, 'Our trip: Rome. ');
    await rude.run(({ board }) => board.type('note', 16, 'You stink. Or Oslo.'));
    await rude.run(({ board }) => board.insert('snacks', 0, 'snot'));
    await shows(kind, 'Our trip: Rome. You stink. Or Oslo.');
    await kind.page.getByText('snot').first().waitFor();
    const before = await enginesOf(kind);

    await choose(board().getByText('You stink.'), 'Hide these words');
    await choose(board().getByText('snot'), 'Hide these words');

    for (const student of [kind, rude]) await shows(student, 'Our trip: Rome. ••• •••••• Or Oslo.');
    for (const page of [projector, kind.page]) for (const words of ['stink', 'snot']) await lacks(page, words);
    expect(await enginesOf(kind)).toEqual(before);
  });

  step('HIDE-3 typing behind hidden letters lands in its place, and reloads show nothing again', async () => {
    await note(kind).press('End');
    await note(kind).press('ArrowLeft');
    await kind.page.keyboard.type('!');
    await kind.until(
      'the edit',
      async ({ board }) => (await board.state('crdt'))['note'] === 'Our trip: Rome. You stink. Or Oslo!.',
    );
    await Promise.all([projector.reload(), kind.page.reload()]);
    await shows(kind, 'Our trip: Rome. ••• •••••• Or Oslo!.');
    await board().getByText('Or Oslo').waitFor();
    await lacks(projector, 'stink');
  });

  step('HIDE-4 a click on the mark shows those words again, and keys alone hide them', async () => {
    await choose(board().getByText('••• ••••••'), 'Show these words again');
    await shows(kind, 'Our trip: Rome. You stink. Or Oslo!.');
    await board().getByText('You stink.').waitFor();
    await lacks(projector, 'snot');
    await projector.keyboard.press('a');
    await menu().getByText('Our trip:').waitFor();
    await projector.keyboard.press('ArrowRight');
    await menu().getByText('You stink.').waitFor();
    await projector.keyboard.press('Enter');
    await shows(kind, 'Our trip: Rome. ••• •••••• Or Oslo!.');
  });

  step('WATCHED-7 the projector says who erased everything, and Restore brings it back for all', async () => {
    await note(rude).fill('');
    await shows(kind, '');
    await projector.getByText('Falcon 7 erased everything.').waitFor();
    await press(projector, 'Restore');
    for (const student of [kind, rude]) await shows(student, 'Our trip: Rome. ••• •••••• Or Oslo!.');
    await board().getByText('Or Oslo').click();
    await menu().getByText('Falcon 7 wrote this, and').waitFor();
    await projector.keyboard.press('Escape');
    expect(await projector.getByText('erased everything').count()).toBe(0);
  });

  step('HIDE-1 a rumour and a note are hidden alike', async () => {
    await press(projector, 'Gossip');
    await rude.page.getByRole('textbox', { name: 'A new rumour' }).fill('Mole cheats');
    await press(rude.page, 'Start a rumour');
    await kind.page.getByText('Mole cheats').waitFor();
    await choose(projector.getByText('Mole cheats'), 'Hide these words');
    for (const page of [projector, kind.page]) await lacks(page, 'cheats');

    await press(projector, 'Clocks');
    await rude.page.getByRole('textbox', { name: 'Your note' }).fill('Go away, loser');
    await press(rude.page, 'Send the note');
    await kind.page.getByText('Go away, loser').first().waitFor();
    await choose(projector.getByText('Go away, loser'), 'Hide all that Falcon 7 writes');
    for (const page of [projector, kind.page]) await lacks(page, 'loser');
  });

  step('HIDE-4 the class’s panel lists what is hidden, and shows it again', async () => {
    await projector.keyboard.press('c');
    await press(projector, 'Show again: All of Falcon 7’s words');
    await kind.page.getByText('Go away, loser').first().waitFor();
  });

  step('HIDE-5 a click on a name in the picture replaces it everywhere, until it’s shown again', async () => {
    await press(projector, 'Take it away');
    await rename('Poohead');
    await projector.locator('text', { hasText: 'Poohead' }).click();
    await press(projector, 'Hide this name');
    for (const page of [projector, kind.page, rude.page]) await lacks(page, 'Poohead');
    await projector.getByRole('button', { name: /^Show again: Student \d+’s name/ }).click();
    await kind.page.getByText('Poohead').first().waitFor({ state: 'attached' });
  });

  step('HIDE-6 hiding a student after a round clears its result and the saved lesson', async () => {
    await startLab(teacher, [kind, rude], 'the-shared-board');
    await rude.until('the round’s board', async ({ board }) => !('note' in (await board.state('crdt'))));
    await rude.run(({ board }) => board.type('note', 0, 'Boring lab'));
    await playToTheEnd(teacher, [kind, rude]);
    const saved = async () => {
      const download = projector.waitForEvent('download');
      await press(projector, 'Save the lesson');
      return readFile(await (await download).path(), 'utf8');
    };
    await press(projector, 'Lab');
    await press(projector, 'Details');
    await projector.getByText('Boring lab').first().waitFor();
    expect(await saved()).toMatch(/Poohead[^]*Boring lab/);

    await teacher.callConsole('hide', [rudeId]);

    for (const page of [projector, kind.page]) for (const words of ['Poohead', 'Boring']) await lacks(page, words);
    expect(await saved()).not.toMatch(/Poohead|Boring/);
    await teacher.callConsole('unhide', [rudeId]);
    await projector.getByText('Boring lab').first().waitFor();
    expect([...kind.errors, ...rude.errors]).toEqual([]);
  });

  step('HIDE-8 a student can be hidden while the server is away, and stays so when it’s back', async () => {
    await kind.page.getByText('Poohead').first().waitFor({ state: 'attached' });
    await classroom.server.kill();
    await projector
      .getByText(/server/i)
      .first()
      .waitFor();
    await teacher.callConsole('hide', [rudeId]);
    for (const page of [projector, kind.page]) await lacks(page, 'Poohead');
    await classroom.server.start();
    await kind.page.reload();
    await kind.until(
      'the replaced name',
      (net) => net.peers().some(({ name }) => /^Student \d+$/.test(name)),
      undefined,
      PATIENT.timeout,
    );
  });
});
