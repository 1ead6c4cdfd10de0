import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { beginText, engineRow, openLiveText, press, textOn } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

const PATIENT = { timeout: 60_000 };

/** More marks on one letter than a page may draw. */
const PILE = /\p{M}{7}/u;

const note = ({ page }: Student) => textOn(page);
const authorOf = (page: Page, text: string) =>
  page.locator('.parts .part', { hasText: text }).first().getAttribute('title');

/** Runs in a page. Automerge and Loro register each of their objects, and nothing else here does. */
function breakLibraries(): void {
  FinalizationRegistry.prototype.register = () => {
    throw new Error('out of memory');
  };
}

describe('any text of the live class is only text', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let writer: Student;
  let reader: Student;
  const projectorErrors: Error[] = [];
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page.on('pageerror', (error) => projectorErrors.push(error));
    [writer, reader] = (await classroom.join(2)) as [Student, Student];
    await fullMesh([writer, reader]);
    await teacher.watches(2);
    await openLiveText(projector);
    await note(reader).fill('Hello');
    await until(async () => (await note(writer).inputValue()) === 'Hello', { what: 'the first word' });
  });
  afterAll(() => classroom?.close());

  step('thousands of marks reach every board, but no page piles them up', async () => {
    const pile = `Z${'\u0301\u0316'.repeat(1_500)}`;
    await note(writer).fill(`Hello ${pile} there`);
    await reader.until(
      'the paste',
      async ({ board }, text) => (await board.state('yjs'))['note'] === text,
      `Hello ${pile} there`,
    );
    await expect.poll(() => note(reader).inputValue(), PATIENT).toMatch(/^Hello Z.* there$/);
    expect(await note(reader).inputValue()).not.toMatch(PILE);
    await engineRow(projector, 'automerge')
      .locator('.parts', { hasText: /^Hello Z.* there$/ })
      .waitFor();
    for (const page of [reader.page, projector]) expect(await page.locator('body').innerText()).not.toMatch(PILE);
  });

  step('engines that throw lose their results, and the projector and the playground say so', async () => {
    await projector.evaluate(breakLibraries);
    await beginText(projector);
    await expect.poll(() => note(writer).inputValue(), PATIENT).toBe('');
    await note(writer).fill('Rude');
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
    const { name } = await writer.call('self');
    await writer.page.goto('about:blank');
    await until(async () => (await teacher.observe()).nodes.length === 1, { what: 'the author to have left' });
    expect(await authorOf(projector, 'Rude')).toBe(name);
    expect(await authorOf(await classroom.replay(projector), 'Rude')).toBe(name);
    expect([...projectorErrors, ...reader.errors]).toEqual([]);
  });
});
