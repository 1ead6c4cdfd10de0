import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Composer } from 'yaml';
import { fragmentOf, MAX_JSON_LENGTH, planInLink } from '#client/views/plan-editor/plan-address.ts';
import { BUNDLED_PLANS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, MAX_LENGTHS, MAX_ITEMS } from '#src/lesson/plan/check.ts';
import { type Plan, withoutSpeakerNotes } from '#src/lesson/plan/plan.ts';
import { yamlOf, MAX_FILE_LENGTH, planInFile } from '#src/lesson/plan/plan-file.ts';

const fileWith = (...lines: readonly string[]) => ['title: Week 3', 'steps:', '  - watch: board', ...lines].join('\n');

async function problemIn(file: string): Promise<string> {
  const opened = await planInFile(file, CATALOGUE);
  expect(opened).toEqual({ problem: expect.any(String) });
  return (opened as { problem: string }).problem;
}

/** The first number in a problem is that of its line. */
const lineOf = (problem: string) => Number(/\d+/.exec(problem)?.[0]);

describe('PLAN-1 a saved plan opens as it was', () => {
  test.each(BUNDLED_PLANS)('$name', async ({ plan }) => {
    expect(await planInFile(yamlOf(plan), CATALOGUE)).toEqual({ plan });
  });

  test('with texts that YAML would read as something else', async () => {
    const answers = ['1.50', 'true', 'null', '*all', 'a: b', '# none', '- one', '“quoted”'];
    const plan: Plan = {
      title: '2027',
      steps: [{ question: 'Which?', answers, right: ['1.50'], notes: 'One\n\nTwo' }],
    };
    expect(await planInFile(yamlOf(plan), CATALOGUE)).toEqual({ plan });
  });

  test('numbers that somebody writes as answers are texts, and those in settings are numbers', async () => {
    const file = fileWith(
      '  - question: How many?',
      '    answers: [2, 1.50, 0]',
      '    right: 0',
      '  - lab: did-it-arrive',
      '    settings: { loss: 0.5, remembers: true }',
    );
    expect(await planInFile(file, CATALOGUE)).toMatchObject({
      plan: {
        steps: [{}, { answers: ['2', '1.50', '0'], right: ['0'] }, { settings: { loss: 0.5, remembers: true } }],
      },
    });
  });

  test('the largest plan fits into a file, also with a comment above every field, and into a link', async () => {
    const text = (length: number, letter = 'x') => `${letter} `.repeat(length / 2).trim();
    const answers = [...'abcdefgh'].map((letter) => text(MAX_LENGTHS.answer, letter));
    const [question, why, notes] = [text(MAX_LENGTHS.question), text(MAX_LENGTHS.why), text(MAX_LENGTHS.notes)];
    const item = { question, answers, right: answers, why, notes };
    const plan = { title: 'Long', steps: Array.from({ length: MAX_ITEMS }, () => item) };
    expect(await planInFile(yamlOf(plan), CATALOGUE)).toEqual({ plan });
    expect(await planInFile(yamlOf(plan).replace(/^ *(- )?\w+:/gm, '# A remark\n$&'), CATALOGUE)).toEqual({ plan });
    expect(await planInLink(fragmentOf(plan))).toEqual({ plan });
  });
});

describe('a wrong file says which line, and what to do', () => {
  test.each([
    [['  - lab: two kings'], 4],
    [['  - lab: did-it-arrive', '    settings:', '      loss: 0.4'], 6],
    [['  - lab: did-it-arrive', '    settings:', '      los: 0.3'], 6],
    [['  - lab: did-it-arrive', '    settings:', '      constructor: 1'], 6],
    [['  - lab: one-decision', '    settings: { loss: 0 }'], 5],
    [['  - lab: rumours', '    note: Hurry'], 5],
    [['  - notes: Hurry'], 4],
    [['  - watch: raft'], 4],
    [['  - watch: merge', '    minutes: five'], 5],
    [['  - watch: board', '    minutes: 5'], 5],
    [['  - puzzle:'], 4],
    [['', '  - question: Why?'], 5],
    [['  - question: Why?', '    answers:', '      - Yes', '      - Yes'], 7],
    [['  - question: Why?', '    answers: [A, B]', '    right: C'], 6],
    [['  - question: Why?', '    answers:', '      - A', '      - CAP: no'], 7],
    [['  - question: CAP: why?', '    answers: [A, B]'], 4],
    [['  - lab: rumours', '   notes: Hurry'], 5],
    [['  - &step { watch: board }', '  - *step'], 5],
    [['  - lab: rumours', '    settings: { loss: *none }'], 5],
  ])('%j', async (lines, line) => {
    const problem = await problemIn(fileWith(...lines));
    expect(lineOf(problem)).toBe(line);
    expect(problem).toMatchSnapshot();
  });

  test.each([
    ['', 1],
    ['<!doctype html>', 1],
    ['steps: []', 1],
    ['title: Empty\nsteps: []', 2],
    ['['.repeat(20_000), 1],
  ])('a file that is no plan, number %#', async (file, line) => {
    const problem = await problemIn(file);
    expect(lineOf(problem)).toBe(line);
    expect(problem).toMatchSnapshot();
  });

  test('a file that is too large', async () => {
    expect(await problemIn('x'.repeat(MAX_FILE_LENGTH + 1))).toMatchInlineSnapshot(
      `"This file is too large to be a plan."`,
    );
  });
});

describe('PLAN-6 a hostile plan costs little work', () => {
  const numbered = (count: number, each: (nth: number) => string) => Array.from({ length: count }, (_, i) => each(i));

  test.each([
    ['thousands of keys', numbered(5_000, (i) => `key${i}: 1`).join('\n'), 201],
    ['keys without values', `{${numbered(5_000, (i) => `key${i}`).join()}}`, 1],
    ['many maps', numbered(150, () => `- {${numbered(150, (i) => `key${i}`).join()}}`).join('\n'), 67],
    ['nested lists', fileWith(`  - ${'['.repeat(500)}${']'.repeat(500)}`), 4],
    ['nested keys', '? '.repeat(500), 1],
    ['a mistake in every character', ']'.repeat(50_000), 1],
    ['a text full of mistakes', fileWith(`    notes: "${'\\q'.repeat(50_000)}"`), 4],
  ])('no document is built from %s', async (_, file, line) => {
    const building = vi.spyOn(Composer.prototype, 'compose');
    onTestFinished(() => building.mockRestore());
    const problem = await problemIn(file);
    expect(building.mock.calls.length).toBe(0);
    expect(lineOf(problem)).toBe(line);
    expect(problem).toMatchSnapshot();
  });

  test('a link that is too long isn’t parsed', async () => {
    const fragment = `plan={"title":"T","steps":[{"watch":"board"}]${' '.repeat(MAX_JSON_LENGTH)}}`;
    expect(await planInLink(fragment)).toMatchInlineSnapshot(`
      {
        "problem": "This link is too long to be a plan. Ask for a new one.",
      }
    `);
  });

  const LONG = 'x'.repeat(100_000);
  test.each([
    ['a field', `? ${LONG}\n: 1`],
    ['a lab', fileWith(`  - lab: ${LONG}`)],
    ['a tag', `title: !${LONG}! T`],
  ])('a problem doesn’t repeat the endless name of %s', async (_, file) => {
    const problem = await problemIn(file);
    expect(problem).toMatch(/^.{1,500}$/);
    expect(problem).toMatchSnapshot();
  });
});

test('the board can have a task of the teacher’s own, and no lens can', async () => {
  const plan: Plan = { title: 'T', steps: [{ watch: 'board', task: 'What do we cook?' }] };
  expect(await planInFile(yamlOf(plan), CATALOGUE)).toEqual({ plan });
  const problem = await problemIn(fileWith('  - watch: gossip', '    task: Talk'));
  expect(lineOf(problem)).toBe(5);
  expect(problem).toMatchInlineSnapshot(`"Line 5 (task: Talk): Only the board has a ‘task’."`);
});

test('in the console, the right answer is a text, a list of texts, or an index', async () => {
  for (const right of ['No', ['No'], 1]) {
    const { steps } = await checkedPlan(
      { title: 'T', steps: [{ question: 'Q', answers: ['Yes', 'No'], right }] },
      CATALOGUE,
    );
    expect(steps).toEqual([{ question: 'Q', answers: ['Yes', 'No'], right: ['No'] }]);
  }
});

test('a plan for students has no notes', () => {
  expect(withoutSpeakerNotes({ title: 'T', steps: [{ watch: 'board', notes: 'Secret' }] }).steps).toEqual([
    { watch: 'board' },
  ]);
});
