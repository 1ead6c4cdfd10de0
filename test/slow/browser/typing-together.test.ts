import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { beginningOf } from '#src/course/labs/one-story/typing.ts';
import { MAX_POSITION } from '#src/protocols/merge/edit.ts';
import { typeAtRandom, type TypingStage } from '../../support/merge/random-typing.ts';
import { Phone, PHONE_SCREEN } from '../../support/phones/phone.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { button, press, textOn } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { tries } from '../../support/tries.ts';
import { BOARD, LAB, startingWith, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { textOf } from '../../support/tabs/live-text.ts';

const PATIENT = { timeout: 60_000 };

const STORY = 'story';

/** What is left of the screen while the keyboard is open. */
const ABOVE_KEYBOARD = { width: 390, height: 450 };

describe('a phone types in the live class, while a classmate writes', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let phone: Phone;
  let classmate: Student;
  let area: Locator;

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    [classmate] = (await classroom.join(1)) as [Student];
    await fullMesh([phone.student, classmate]);
    area = textOn(phone.page);
    await teacher.callConsole('open', ['live']);
  });
  afterAll(() => classroom?.close());

  /** Resolves when both pages show an empty text, and the phone's text has the focus. */
  async function newText(): Promise<void> {
    await phone.commit();
    await phone.page.setViewportSize(PHONE_SCREEN.viewport);
    const pages = [phone.page, classmate.page];
    const oldAreas = await Promise.all(pages.map((page) => page.locator('textarea').elementHandles()));
    await teacher.callConsole('live', [{ shares: 'text', lens: 'merge', hopMs: 0 }]);
    for (const old of oldAreas.flat()) await old.waitForElementState('hidden');
    for (const page of pages) await page.locator('textarea').waitFor(PATIENT);
    await area.focus();
  }

  const boardHas = (student: Student, text: string) => expect.poll(() => textOf(student), PATIENT).toContain(text);
  const phoneShows = (text: string) => expect.poll(() => area.inputValue(), PATIENT).toBe(text);

  /** Resolves when the phone's board has it. */
  async function classmateTypes(position: number, text: string): Promise<void> {
    await classmate.run(({ board }, edit) => board.type('note', edit.position, edit.text), { position, text });
    await boardHas(phone.student, text);
  }

  test('composed words arrive once, also the last one without a space', async () => {
    await newText();
    let news = '';
    await phone.page.keyboard.type('see ');
    let composed = 'see ';
    for (const word of ['two ', 'red ', 'hens']) {
      await phone.compose(word.slice(0, 2));
      await boardHas(classmate, composed + word.slice(0, 2));
      news = `${word.toUpperCase()}${news}`;
      await classmateTypes(0, word.toUpperCase());
      await phone.compose(word.slice(2));
      composed += word;
    }
    await expect.poll(() => textOf(classmate), PATIENT).toBe(`${news}see two red hens`);
    await phoneShows(`${news}see two red hens`);

    await phone.compose(' run ');
    await expect.poll(() => textOf(classmate), PATIENT).toBe(`${news}see two red hens run `);
  });

  test('VIEW-15 Ctrl+Z, the browser’s own undo and the button take back only the student’s words', async () => {
    await newText();
    await phone.page.keyboard.type('one two three');
    await boardHas(classmate, 'three');
    await classmateTypes(MAX_POSITION, '!');
    await classmateTypes(4, 'AND ');
    await phoneShows('one AND two three!');

    await phone.page.keyboard.press('Control+z');
    await phoneShows('one AND two !');
    await area.evaluate((field) =>
      field.dispatchEvent(new InputEvent('beforeinput', { inputType: 'historyUndo', bubbles: true, cancelable: true })),
    );
    await phoneShows('one AND !');
    await phone.page.getByRole('button', { name: TEACHER.undo }).tap();
    await phoneShows('AND !');
    await phone.page.keyboard.press('Control+Shift+z');
    await expect.poll(() => textOf(classmate), PATIENT).toBe('one AND !');
  });

  test('the caret’s line stays in sight while lines come in above it', async () => {
    await newText();
    const below = '\nbelow'.repeat(10);
    const above = `${'A paragraph that is long enough to wrap. '.repeat(4)}\n`.repeat(2);
    const measure = () =>
      area.evaluate(({ selectionEnd, scrollTop, scrollHeight }: HTMLTextAreaElement) => ({
        selectionEnd,
        scrollTop,
        scrollHeight,
      }));
    await phone.page.keyboard.type('mine');
    await boardHas(classmate, 'mine');
    await classmateTypes(MAX_POSITION, below);
    await phoneShows(`mine${below}`);
    const before = await measure();

    await classmateTypes(0, above);
    await phoneShows(`${above}mine${below}`);
    const longer = 'It gets longer at its start. '.repeat(3);
    await classmateTypes(0, longer);
    await phoneShows(`${longer}${above}mine${below}`);
    // Its first two paragraphs equal one that is there already, and count all the same.
    const beside = `${above}This ends in the caret’s own paragraph, which now wraps, too: `;
    await classmateTypes(`${longer}${above}`.length, beside);
    await phoneShows(`${longer}${above}${beside}mine${below}`);

    const { selectionEnd, scrollTop, scrollHeight } = await measure();
    expect(selectionEnd).toBe(`${longer}${above}${beside}mine`.length);
    expect(Math.abs(scrollTop - (scrollHeight - before.scrollHeight))).toBeLessThan(4);
  });

  test('no control moves when the text grows', async () => {
    await newText();
    const { page } = phone;
    await page.setViewportSize(ABOVE_KEYBOARD);
    // Safari has no scroll anchoring, which would hide some of the jumps.
    await page.locator('main').evaluate((main) => main.style.setProperty('overflow-anchor', 'none'));
    const controls = [area, button(page, BOARD.undo), button(page, STUDENT.unplug)];
    const places = () => Promise.all(controls.map((control) => control.boundingBox()));
    const before = await places();

    const story = 'A long story. '.repeat(30);
    await classmateTypes(0, story);
    await phoneShows(story);
    expect(await places()).toEqual(before);
  });

  const realStage = (): TypingStage => ({
    look: async () => ({
      word: await phone.openWord(),
      ...(await area.evaluate((field: HTMLTextAreaElement) => ({ value: field.value, caret: field.selectionEnd }))),
    }),
    compose: (letter) => phone.compose(letter),
    commit: (word) => phone.commit(word),
    type: (letter) => phone.page.keyboard.type(letter),
    backspace: () => phone.page.keyboard.press('Backspace'),
    moveCaret: (share) =>
      area.evaluate((field: HTMLTextAreaElement, share) => {
        field.selectionStart = field.selectionEnd = Math.round(share * field.value.length);
      }, share),
    revert: (direction) => phone.page.keyboard.press(direction === 'undo' ? 'Control+z' : 'Control+y'),
    canUndo: () => phone.page.getByRole('button', { name: TEACHER.undo }).isEnabled(),
    classmateText: () => textOf(classmate),
    classmateTypes,
    async classmateErases(letter) {
      await classmate.run(
        async ({ board }, letter) => board.erase('note', String((await board.state('yjs'))['note']).indexOf(letter)),
        letter,
      );
      await expect.poll(() => textOf(phone.student), PATIENT).not.toContain(letter);
    },
    eventually: (check) => vi.waitFor(check, PATIENT),
  });

  test('VIEW-15 composing, autocorrect, undo and others’ edits double and lose no letter', async () => {
    for (let seed = 1; seed <= tries(1, 20); seed++) {
      await newText();
      await typeAtRandom(realStage(), seed, 60);
    }
  });

  test('on the projector, erasing a lost sentence takes no other words from last write wins', async () => {
    await newText();
    await classmateTypes(0, 'Before. ');
    await phoneShows('Before. ');
    await phone.student.call('unplug');
    await phone.page.keyboard.type('Lost. ');
    await boardHas(phone.student, 'Lost. ');
    await classmate.run(({ board }, end) => board.type('note', end, 'Later.'), MAX_POSITION);
    await phone.student.call('plug');
    await phoneShows('Lost. Before. Later.');

    await area.evaluate((field: HTMLTextAreaElement) => field.setSelectionRange(0, 'Lost. '.length));
    await phone.page.keyboard.type('!');
    await boardHas(classmate, '!Before');

    const parts = teacher.page.getByRole('article', { name: BOARD.lastWriteWins, exact: true }).locator('.part.kept');
    const kept = async () => (await parts.allTextContents()).join('');
    await expect.poll(kept, PATIENT).toContain('!');
    expect(await kept()).toBe('!Before. Later.');
    expect([phone.errors, classmate.errors]).toEqual([[], []]);
  });

  test('a lab’s text takes composed words, too', async () => {
    await phone.commit();
    await teacher.callConsole('open', ['one-story', { writeS: 60 }]);
    await press(teacher.page, LAB.next(LAB.showAnswers));
    await press(teacher.page, LAB.next(LAB.play));
    const storyOn = ({ page }: Student) => page.getByRole('textbox', { name: startingWith(STORY) });
    // Simulated students only write at the ends of paragraphs.
    await storyOn(phone.student).press('Control+Home', PATIENT);
    await phone.compose('zeb');
    await expect.poll(() => storyOn(classmate).inputValue(), PATIENT).toMatch(startingWith(`zeb${beginningOf(0)}`));
    await storyOn(classmate).press('Control+Home');
    await classmate.page.keyboard.type('Look! ');
    await phone.compose('ras');
    for (const student of [classmate, phone.student])
      await expect
        .poll(() => storyOn(student).inputValue(), PATIENT)
        .toMatch(startingWith(`Look! zebras${beginningOf(0)}`));
  });
});
