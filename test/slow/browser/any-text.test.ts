import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { DEFAULT_KEYS } from '#client/session/student/board/default-board-fields.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

const PATIENT = { timeout: 60_000 };

/** More marks on one letter than a page may draw. */
const PILE = /\p{M}{7}/u;

const note = ({ page }: Student) => page.getByRole('textbox', { name: DEFAULT_KEYS.text });
const rows = (page: Page, engine: EngineName) =>
  page.getByRole('article', { name: ENGINE_WORDS[engine].name, exact: true });
const authorOf = (page: Page, text: string) =>
  page.locator('.parts .part', { hasText: text }).first().getAttribute('title');

/** Runs in a page. Automerge and Loro register each of their objects, and nothing else here does. */
function breakLibraries(): void {
  FinalizationRegistry.prototype.register = () => {
    throw new Error('out of memory');
  };
}

describe('any text on the board is only text', () => {
  let classroom: Classroom;
  let projector: Page;
  let writer: Student;
  let reader: Student;
  const projectorErrors: Error[] = [];
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    const teacher = await Teacher.of(classroom);
    projector = teacher.page.on('pageerror', (error) => projectorErrors.push(error));
    [writer, reader] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([writer, reader]);
    await teacher.watches(2);
    await openFreeBoard(projector);
    await note(reader).fill('Hello');
    await until(async () => (await note(writer).inputValue()) === 'Hello', { what: 'the first word' });
  });
  afterAll(() => classroom?.close());

  step('MERGE-9 a slash in a text’s name and an item that looks like Loro’s own reach every engine', async () => {
    await writer.run(({ board }) =>
      Promise.all([board.type('and/or', 0, 'maybe'), board.insert('snacks', 0, '🦜:cid:0@1:Map')]),
    );
    const state = () => reader.run(({ board }) => board.state('automerge'));
    await expect.poll(state, PATIENT).toEqual({ note: 'Hello', 'and/or': 'maybe', snacks: ['🦜:cid:0@1:Map'] });
  });

  step('VIEW-11 thousands of marks reach every board, but no page piles them up', async () => {
    const pile = `Z${'\u0301\u0316'.repeat(1_500)}`;
    await note(writer).fill(`Hello ${pile} there`);
    await writer.run(
      ({ board }, text) => Promise.all([board.add(text.slice(0, 64), text), board.set('captain', text)]),
      pile.slice(0, 900),
    );
    await reader.until(
      'the paste',
      async ({ board }, text) => (await board.state('yjs'))['note'] === text,
      `Hello ${pile} there`,
    );
    await expect.poll(() => note(reader).inputValue(), PATIENT).toMatch(/^Hello Z.* there$/);
    expect(await note(reader).inputValue()).not.toMatch(PILE);
    await words(projector, /^\s*captain\s*$/).waitFor();
    await projector.locator('.parts', { hasText: /^Hello Z.* there$/ }).waitFor();
    await reader.page.getByRole('button', { name: BOARD.change('captain') }).waitFor();
    for (const page of [reader.page, projector]) expect(await page.locator('body').innerText()).not.toMatch(PILE);
  });

  step('the projector compares all engines once edits have collided', async () => {
    await press(reader.page, STUDENT.unplug);
    await writer.hasOpenLinks(0);
    await writer.run(({ board }) => board.type('note', 0, 'Rude '));
    await reader.run(({ board }) => board.type('note', 0, 'Kind '));
    await press(reader.page, STUDENT.plugIn);
    await press(projector, BOARD.allEngines);
    await words(rows(projector, 'loro'), '🦜:cid:0@1:Map').waitFor();
    await words(rows(projector, 'automerge'), 'maybe').waitFor();
  });

  step('VIEW-13 engines that throw lose their rows, and the projector and the playground say so', async () => {
    await projector.evaluate(breakLibraries);
    await reader.run(({ board }) => board.type('note', 0, 'Later '));
    await words(rows(projector, 'crdt'), 'Later').waitFor();

    const { page: playground } = await classroom.enter(`${classroom.server.origin}/merge#typed-backwards`);
    await press(playground, BOARD.merge);
    await press(playground, BOARD.allEngines);
    for (const engine of ['automerge', 'loro'] as const) await rows(playground, engine).waitFor();
    await playground.evaluate(breakLibraries);
    await playground.getByRole('textbox', { name: BOARD.noteOf('Dove') }).fill('Later');
    await words(rows(playground, 'crdt'), 'Later').waitFor();

    for (const page of [projector, playground]) {
      await part(page, 'engine-failure-loro').and(page.getByRole('alert')).waitFor();
      expect(await rows(page, 'loro').count()).toBe(0);
    }
    await playground.close();
  });

  step('VIEW-10 a phone draws the beginning of a flood of fields, and counts the rest', async () => {
    await writer.run(({ board }) =>
      Promise.all(Array.from({ length: 314 }, (_, nth) => board.increment(`flood ${nth}`))),
    );
    await sees(reader.page, 'hidden-fields', 300);
    expect(await reader.page.locator('.field').count()).toBe(4 + 16);
  });

  step(
    'VIEW-12 an author who has left keeps their name: on the projector, on a new phone, and in the recording',
    async () => {
      const { name } = await writer.call('self');
      await writer.page.goto('about:blank');
      // The words of somebody who has left are grey.
      await projector.locator('.part[style*="--text-muted"]', { hasText: 'Rude' }).first().waitFor();
      const [late] = (await classroom.join(1)) as [Student];
      expect(await authorOf(projector, 'Rude')).toBe(name);
      expect(await authorOf(late.page, 'Rude')).toBe(name);
      await press(projector, TEACHER.takeAway);
      const replay = await classroom.replay(projector);
      await press(replay, TEACHER.board);
      expect(await authorOf(replay, 'Rude')).toBe(name);
      expect([...projectorErrors, ...reader.errors, ...late.errors]).toEqual([]);
    },
  );
});
