import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Composer } from 'yaml';
import { fragmentOf, MAX_JSON_LENGTH, planInLink } from '#client/views/plan-editor/plan-address.ts';
import { BUNDLED_PLANS } from '#src/plans/bundled.ts';
import { checkedPlan, MAX_LENGTHS, MAX_STEPS } from '#src/plans/check.ts';
import { type Plan, withoutNotes } from '#src/plans/plan.ts';
import { fileOf, MAX_FILE_LENGTH, planInFile } from '#src/plans/plan-file.ts';

const fileWith = (...lines: readonly string[]) => ['title: Week 3', 'steps:', '  - watch: board', ...lines].join('\n');

describe('PLAN-1 a saved plan opens as it was', () => {
  test.each(BUNDLED_PLANS)('$name', async ({ plan }) => {
    expect(await planInFile(fileOf(plan))).toEqual({ plan });
  });

  test('with texts that YAML would read as something else', async () => {
    const answers = ['1.50', 'true', 'null', '*all', 'a: b', '# none', '- one', '“quoted”'];
    const plan: Plan = {
      title: '2027',
      steps: [{ question: 'Which?', answers, right: ['1.50'], notes: 'One\n\nTwo' }],
    };
    expect(await planInFile(fileOf(plan))).toEqual({ plan });
  });

  test('numbers that somebody writes as answers are texts, and those in settings are numbers', async () => {
    const file = fileWith(
      '  - question: How many?',
      '    answers: [2, 1.50, 0]',
      '    right: 0',
      '  - lab: did-it-arrive',
      '    settings: { loss: 0.5, remembers: true }',
    );
    expect(await planInFile(file)).toMatchObject({
      plan: {
        steps: [{}, { answers: ['2', '1.50', '0'], right: ['0'] }, { settings: { loss: 0.5, remembers: true } }],
      },
    });
  });

  test('the largest plan fits into a file, also with a comment above every field, and into a link', async () => {
    const text = (length: number, letter = 'x') => `${letter} `.repeat(length / 2).trim();
    const answers = [...'abcdefgh'].map((letter) => text(MAX_LENGTHS.answer, letter));
    const [question, why, notes] = [text(MAX_LENGTHS.question), text(MAX_LENGTHS.why), text(MAX_LENGTHS.notes)];
    const step = { question, answers, right: answers, why, notes };
    const plan = { title: 'Long', steps: Array.from({ length: MAX_STEPS }, () => step) };
    expect(await planInFile(fileOf(plan))).toEqual({ plan });
    expect(await planInFile(fileOf(plan).replace(/^ *(- )?\w+:/gm, '# A remark\n$&'))).toEqual({ plan });
    expect(await planInLink(fragmentOf(plan))).toEqual({ plan });
  });
});

describe('PLAN-2 a wrong file says which line, and what to do', () => {
  test.each([
    [['  - lab: two kings'], /^Line 4 \(- lab: two kings\): There’s no lab ‘two kings’\. Did you mean ‘two-kings’\?$/],
    [
      ['  - lab: did-it-arrive', '    settings:', '      loss: 0.4'],
      /^Line 6 .*‘loss’ can be ‘0’, ‘0.1’, ‘0.3’ or ‘0.5’/,
    ],
    [['  - lab: did-it-arrive', '    settings:', '      los: 0.3'], /^Line 6 .*no setting ‘los’\. Choose ‘loss’/],
    [['  - lab: did-it-arrive', '    settings:', '      constructor: 1'], /^Line 6 .*no setting ‘constructor’/],
    [['  - lab: eight-fallacies', '    settings: { loss: 0 }'], /^Line 5 .*Leave it out/],
    [['  - lab: rumours', '    note: Hurry'], /^Line 5 .*‘note’ doesn’t belong here/],
    [['  - notes: Hurry'], /^Line 4 .*A step begins with ‘lab’/],
    [['  - watch: raft'], /^Line 4 .*Choose ‘gossip’, ‘clocks’, ‘leader’ or ‘board’/],
    [['  - puzzle:'], /^Line 4 .*The puzzle needs a name/],
    [['', '  - question: Why?'], /^Line 5 .*a list of 2 to 8 answers/],
    [['  - question: Why?', '    answers:', '      - Yes', '      - Yes'], /^Line 7 .*‘Yes’ is there twice/],
    [['  - question: Why?', '    answers: [A, B]', '    right: C'], /^Line 6 .*one of the answers: ‘A’ or ‘B’/],
    [['  - question: Why?', '    answers:', '      - A', '      - CAP: no'], /^Line 7 .*Put it in quotation marks/],
    [['  - question: CAP: why?', '    answers: [A, B]'], /^Line 4 .*a text that has a colon/],
    [['  - lab: rumours', '   notes: Hurry'], /^Line 5 .*Check the indentation/],
    [['  - &step { watch: board }', '  - *step'], /^Line 5 .*in quotation marks/],
    [['  - lab: rumours', '    settings: { loss: *none }'], /^Line 5 .*in quotation marks/],
  ])('%j', async (lines, problem) => {
    expect(await planInFile(fileWith(...lines))).toEqual({ problem: expect.stringMatching(problem) });
  });

  test.each([
    ['', /^Line 1: A plan has a ‘title’/],
    ['<!doctype html>', /^Line 1 .*A plan has a ‘title’/],
    ['steps: []', /^Line 1 .*The title is missing/],
    ['title: Empty\nsteps: []', /^Line 2 .*at least one step/],
    ['['.repeat(20_000), /^Line 1/],
    ['x'.repeat(MAX_FILE_LENGTH + 1), /too large/],
  ])('a file that is no plan, number %#', async (file, problem) => {
    expect(await planInFile(file)).toEqual({ problem: expect.stringMatching(problem) });
  });
});

describe('PLAN-6 a hostile plan costs little work', () => {
  const numbered = (count: number, each: (nth: number) => string) => Array.from({ length: count }, (_, i) => each(i));

  test.each([
    ['thousands of keys', numbered(5_000, (i) => `key${i}: 1`).join('\n'), /^Line 201 .*too long.*100 steps/],
    ['keys without values', `{${numbered(5_000, (i) => `key${i}`).join()}}`, /^Line 1 .*too long/],
    ['many maps', numbered(150, () => `- {${numbered(150, (i) => `key${i}`).join()}}`).join('\n'), /Shorten it/],
    ['nested lists', fileWith(`  - ${'['.repeat(500)}${']'.repeat(500)}`), /^Line 4 .*nested more deeply/],
    ['nested keys', '? '.repeat(500), /^Line 1 .*nested more deeply/],
    ['a mistake in every character', ']'.repeat(50_000), /^Line 1 .*Shorten it/],
    ['a text full of mistakes', fileWith(`    notes: "${'\\q'.repeat(50_000)}"`), /^Line 4 .*Invalid escape/],
  ])('no document is built from %s', async (_, file, problem) => {
    const building = vi.spyOn(Composer.prototype, 'compose');
    onTestFinished(() => building.mockRestore());
    const opened = await planInFile(file);
    expect(building.mock.calls.length).toBe(0);
    expect(opened).toEqual({ problem: expect.stringMatching(problem) });
  });

  test('a link that is too long isn’t parsed', async () => {
    const fragment = `plan={"title":"T","steps":[{"watch":"board"}]${' '.repeat(MAX_JSON_LENGTH)}}`;
    expect(await planInLink(fragment)).toEqual({ problem: expect.stringMatching(/too long/) });
  });

  const LONG = 'x'.repeat(100_000);
  test.each([
    ['a field', `? ${LONG}\n: 1`],
    ['a lab', fileWith(`  - lab: ${LONG}`)],
    ['a tag', `title: !${LONG}! T`],
  ])('a problem doesn’t repeat the endless name of %s', async (_, file) => {
    expect(await planInFile(file)).toEqual({ problem: expect.stringMatching(/^Line .{1,500}$/) });
  });
});

test('the board can have a task of the teacher’s own, and no other free play can', async () => {
  const plan: Plan = { title: 'T', steps: [{ watch: 'board', task: 'What do we cook?' }] };
  expect(await planInFile(fileOf(plan))).toEqual({ plan });
  expect(await planInFile(fileWith('  - watch: gossip', '    task: Talk'))).toEqual({
    problem: expect.stringMatching(/^Line 5 .*Only the board has a ‘task’/),
  });
});

test('in the console, the right answer is a text, a list of texts, or an index', async () => {
  for (const right of ['No', ['No'], 1]) {
    const { steps } = await checkedPlan({ title: 'T', steps: [{ question: 'Q', answers: ['Yes', 'No'], right }] });
    expect(steps).toEqual([{ question: 'Q', answers: ['Yes', 'No'], right: ['No'] }]);
  }
});

test('a plan for students has no notes', () => {
  expect(withoutNotes({ title: 'T', steps: [{ watch: 'board', notes: 'Secret' }] }).steps).toEqual([
    { watch: 'board' },
  ]);
});
