import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { term } from '#src/course/glossary.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { MODEL } from '../../support/student-code/raft-bugs.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { playLab, startLab, stepEnds } from '../../support/tabs/played-lab.ts';
import { button, download, engineRow, openLiveText, press, showNetwork, textOn } from '../../support/tabs/press.ts';
import { until } from '../../support/until.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, HIDING, LAB, START, STUDENT, TEACHER, WHAT_IF } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

const PATIENT = { timeout: 20_000 };

const note = ({ page }: Student) => textOn(page);
const shows = (student: Student, text: string) => expect.poll(() => note(student).inputValue(), PATIENT).toBe(text);

/** Also looks into attributes, such as titles and labels. */
const lacks = (page: Page, text: string) =>
  expect.poll(async () => (await page.content()).match(`.{0,80}${text}`)?.[0], PATIENT).toBeUndefined();

const enginesOf = (student: Student) =>
  student.run(async ({ board }) => Promise.all((await board.engines()).map(async (name) => board.state(name))));

describe('the teacher stays in charge of the projector', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let kind: Student;
  let rude: Student;
  let rudeId: NodeId;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    [kind, rude] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([kind, rude]);
    await teacher.watches(2);
    rudeId = (await idsOf([rude]))[0]!;
    await rename('Eagle 7');
  });
  afterAll(() => classroom?.close());

  const menu = () => projector.getByRole('dialog', { name: HIDING.menu });
  const board = () => engineRow(projector, 'yjs');
  const saved = () => download(projector, TEACHER.saveLesson);

  async function rename(name: string): Promise<void> {
    await rude.page.getByRole('button', { name: STUDENT.rename }).click();
    await rude.page.keyboard.type(name);
    await rude.page.keyboard.press('Enter');
    await words(kind.page, name).first().waitFor({ state: 'attached' });
  }

  async function choose(chosen: Locator, action: string): Promise<void> {
    await chosen.click();
    await words(menu().getByRole('status'), 'Eagle 7').first().waitFor();
    await press(projector, action);
    await menu().waitFor({ state: 'detached' });
  }

  step(
    'HIDE-1 HIDE-2 a click on words of the live text names their author, and hides them without an edit',
    async () => {
      await openLiveText(projector);
      await note(kind).fill('Our trip: Rome. ');
      await shows(rude, 'Our trip: Rome. ');
      await rude.run(({ board }) => board.type('note', 16, 'You stink. Or Oslo.'));
      await shows(kind, 'Our trip: Rome. You stink. Or Oslo.');
      const before = await enginesOf(kind);

      await choose(words(board(), 'You stink.'), HIDING.hideWords);

      for (const student of [kind, rude]) await shows(student, 'Our trip: Rome. ••• •••••• Or Oslo.');
      for (const page of [projector, kind.page]) await lacks(page, 'stink');
      expect(await enginesOf(kind)).toEqual(before);
    },
  );

  step('typing behind hidden letters lands in its place, and reloads show nothing again', async () => {
    await note(kind).press('End');
    await note(kind).press('ArrowLeft');
    await kind.page.keyboard.type('!');
    // An edit only leaves its node once it's stored.
    await rude.until(
      'the edit',
      async ({ board }) => (await board.state('yjs'))['note'] === 'Our trip: Rome. You stink. Or Oslo!.',
    );
    await Promise.all([projector.reload(), kind.page.reload()]);
    await shows(kind, 'Our trip: Rome. ••• •••••• Or Oslo!.');
    await words(board(), 'Or Oslo').waitFor();
    await lacks(projector, 'stink');
  });

  step('a click on the mark shows those words again, and keys alone hide them', async () => {
    await choose(words(board(), '••• ••••••'), HIDING.showWords);
    await shows(kind, 'Our trip: Rome. You stink. Or Oslo!.');
    await words(board(), 'You stink.').waitFor();
    await projector.keyboard.press('a');
    await words(menu(), 'Our trip:').waitFor();
    await projector.keyboard.press('ArrowRight');
    await words(menu(), 'You stink.').waitFor();
    await projector.keyboard.press('Enter');
    await shows(kind, 'Our trip: Rome. ••• •••••• Or Oslo!.');
  });

  step('the projector says who erased everything, and Restore brings it back for all', async () => {
    await note(rude).fill('');
    await shows(kind, '');
    await sees(projector, 'erasure-all', 'Eagle 7');
    await press(projector, BOARD.restore);
    for (const student of [kind, rude]) await shows(student, 'Our trip: Rome. ••• •••••• Or Oslo!.');
    await words(board(), 'Or Oslo').click();
    await words(menu().getByRole('status'), new RegExp(`Eagle 7.*${(await kind.call('self')).name}`)).waitFor();
    await projector.keyboard.press('Escape');
    expect(await part(projector, 'erasure-all').count()).toBe(0);
  });

  step('HIDE-1 all words of a student are hidden at once', async () => {
    await rude.run(({ board }) => board.type('note', 0, 'Go away, bozo. '));
    await choose(words(board(), 'Go away, bozo'), HIDING.hideAllOf('Eagle 7'));
    await expect.poll(() => note(kind).inputValue(), PATIENT).not.toMatch(/bozo/);
    await lacks(projector, 'bozo');
  });

  step('the class’s panel lists what is hidden, and shows it again', async () => {
    await projector.keyboard.press('c');
    await press(projector, HIDING.showAllOf('Eagle 7'));
    await expect.poll(() => note(kind).inputValue(), PATIENT).toContain('Go away, bozo');
    await teacher.callConsole('close', []);
  });

  step('a click on a name on the start page replaces it everywhere, until it’s shown again', async () => {
    await rename('Poohead');
    await words(projector.getByRole('region', { name: START.whoIsHere }), 'Poohead').click();
    await press(projector, HIDING.hideName);
    for (const page of [projector, kind.page, rude.page]) await lacks(page, 'Poohead');
    await showNetwork(projector);
    await projector.getByRole('button', { name: HIDING.showName }).click();
    await words(kind.page, 'Poohead').first().waitFor({ state: 'attached' });
  });

  step('a Raft whose file is named after a hidden student is only ‘a student’s’', async () => {
    await teacher.callConsole('choose', [{ raft: { by: 'Poohead-2', code: MODEL } }]);
    await sees(projector, 'student-raft', 'Poohead');
    await teacher.callConsole('hide', [rudeId]);
    await lacks(projector, 'Poohead');
    await teacher.callConsole('unhide', [rudeId]);
    await teacher.callConsole('choose', [{ raft: null }]);
  });

  step('hiding a student after a round clears its result and the saved lesson', async () => {
    await startLab(teacher, [kind, rude], 'one-story');
    // The saved lesson shows the board that most nodes had when the round ended, so all must have the new one.
    await stepEnds(teacher, 1);
    const storyKey = await rude.until('the round’s story', async ({ board }) =>
      Object.keys(await board.state('crdt')).find((key) => key.startsWith('story')),
    );
    const editsOfRude = `netsplit.trace({ limit: 100000 }).filter(({ node, kind }) => node === '${rudeId}' && kind === 'edit').length`;
    const countBefore = await projector.evaluate<number>(editsOfRude);
    await rude.run(({ board }, key) => board.type(key, 0, 'Boring lab '), storyKey);
    await expect.poll(async () => JSON.stringify(await enginesOf(kind)), { timeout: 60_000 }).toContain('Boring lab');
    // The saved lesson only has what the nodes had reported by the round's end.
    await until(async () => (await projector.evaluate<number>(editsOfRude)) > countBefore, {
      what: 'the edit’s report',
    });
    await teacher.callConsole('endRound', []);
    await press(projector, TEACHER.labPanel);
    await press(projector, LAB.details);
    await words(projector, 'Boring lab').first().waitFor();
    expect(await saved()).toMatch(/Poohead[^]*Boring lab/);

    await teacher.callConsole('hide', [rudeId]);

    for (const page of [projector, kind.page]) for (const text of ['Poohead', 'Boring']) await lacks(page, text);
    expect(await saved()).not.toMatch(/Poohead|Boring/);
    await teacher.callConsole('unhide', [rudeId]);
    await words(projector, 'Boring lab').first().waitFor();
    expect([...kind.errors, ...rude.errors]).toEqual([]);
  });

  step('hidden names leave the saved lesson’s slides, and a ‘What if …?’ that is already open', async () => {
    // The projector announces a newcomer to screen readers.
    const newcomers = await classroom.join(1);
    await playLab(teacher, [kind, rude, ...newcomers], 'two-generals');
    const reachesLastSlide = async () => {
      await projector.keyboard.press('End');
      return words(projector, term('Two Generals’ Problem').definition).count();
    };
    await expect.poll(reachesLastSlide, { ...PATIENT, interval: 1_000 }).toBeGreaterThan(0);
    // Chance picks the pair that is drawn, and it may be of simulated students, so all names are hidden.
    const names = (await teacher.observe()).nodes.map(({ id, name }) => ({ by: id, text: name }));
    const anyName = `(?<![\\w+/])(${names.map(({ text }) => text).join('|')})\\b`;
    const pages = [kind.page, projector];
    const whatIfShows = (page: Page, name: RegExp) =>
      words(page.getByRole('region', { name: WHAT_IF.section }), name)
        .first()
        .waitFor({ state: 'attached' });
    for (const page of pages) {
      await press(page, WHAT_IF.open);
      await whatIfShows(page, new RegExp(anyName));
    }

    const announcement = projector.locator('p.visually-hidden[aria-live]');
    expect(await announcement.textContent()).not.toBe('');

    await teacher.callConsole('choose', [{ hidden: { authors: [], words: [], names } }]);

    await expect.poll(() => announcement.textContent(), PATIENT).toBe('');
    for (const page of pages) {
      await whatIfShows(page, /Student \d{3}/);
      await lacks(page, anyName);
    }
    if (!(await button(projector, TEACHER.saveLesson).isVisible())) await press(projector, TEACHER.labPanel);
    const lesson = await saved();
    expect(lesson).toMatch(/Two generals[^]*Student \d{3}/);
    expect(lesson.match(anyName)?.[0]).toBeUndefined();
  });
});
