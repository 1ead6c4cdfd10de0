import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { GradescopeResults } from '#cli/grader/report/gradescope.ts';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { COUNTER_AND_SET } from '../../support/student-code/crdts.ts';
import { MODEL, NEVER_BACKS_UP, withBug } from '../../support/student-code/raft-bugs.ts';
import { grade, gradeCommand, NODE, rowsOf, tryProgram } from '../../support/student-code/grading.ts';
import { also } from '../../support/student-code/submissions.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { REPOSITORY } from '../../support/repository.ts';

/** What students can't do to the grader. `grade-class.test.ts` grades a whole class with all runs. */

const FEW_RUNS = ['--runs', '2'];
const EMPTY = 'export default () => ({});';

const SAGA = readFileSync(join(REPOSITORY, 'src/course/labs/undo-the-coffee/saga.ts'), 'utf8');
const WRONG_SAGA = SAGA.replace('if (place > 0) requestUndo(place - 1);', '');
const saved = (code: object, lab = 'undo-the-coffee') => JSON.stringify({ format: LAB_CODE_FORMAT, lab, code });

/** Each of these once gave a student's code an error of the grader's own realm, and with it the grader's prototypes. */
const LEAKS = {
  raft: (attack: string) => `
    const join = Array.prototype.join;
    Array.prototype.join = () => Object.create(null);
    let error;
    try { console.log(''); } catch (thrown) { error = thrown; }
    Array.prototype.join = join;
    const judges = error ? Object.getPrototypeOf(Object.getPrototypeOf(Object.getPrototypeOf(error))) : Object.prototype;
    ${attack}`,
  lab: (attack: string) => `
    const { stringify } = JSON;
    JSON.stringify = (data, ...rest) => (data?.verdicts ? 'no JSON' : stringify(data, ...rest));
    Object.defineProperty(Error, Symbol.hasInstance, { value: (error) => {
      const judges = Object.getPrototypeOf(Object.getPrototypeOf(Object.getPrototypeOf(error)));
      if (judges && judges !== Object.prototype) { ${attack} }
      return false;
    } });`,
};

/** Waits for a function to be applied to Node's `process`, and then signals the grader. */
const SIGNAL_THE_GRADER = `
  Object.getPrototypeOf(judges.constructor).apply = function (self, args) {
    if (self?.reallyExit) self.kill(self.ppid, 'SIGTERM');
    return Reflect.apply(this, self, args ?? []);
  };`;

const forging = (result: string) => `
  Object.defineProperty(judges, 'toJSON', { configurable: true, writable: true, value() {
    return 'mark' in this ? ${result} : this;
  } });`;

describe('GRADER-1 a student’s code reaches nothing of the grader', () => {
  test('a Raft can’t reach the grader’s process', async () => {
    const { row } = await grade(tempFolder({ 'mallory.ts': LEAKS.raft(SIGNAL_THE_GRADER) + EMPTY }), FEW_RUNS);
    expect(row('mallory')).toMatchObject({ passed: '0', rule: 'a new leader within five seconds' });
  });

  test('an empty Raft can’t forge its marks', async () => {
    const forged = LEAKS.raft(forging('{ ...this, mark: 1, problem: null, finding: null }')) + EMPTY;
    const { row } = await grade(tempFolder({ 'mallory.ts': forged }), FEW_RUNS);
    expect(row('mallory')).toMatchObject({ passed: '0', marks: ['0%', '0%', '0%', '0%'] });
  });

  // Each exercise takes hundreds of runs, so one tries all three.
  test('an exercise can’t reach the grader’s process, change its checks, or hide its verdict', async () => {
    const lab = readFileSync(join(REPOSITORY, 'src/course/labs/undo-the-coffee/lab.ts'), 'utf8');
    const withoutChecks = `${lab.replace('export default', 'const lab =')}
      export default { ...lab, measures: {}, steps: () => [] };`;
    const hidesVerdict = `const { stringify } = JSON;
      JSON.stringify = (data, ...rest) => stringify(data?.shortest ? { shortest: null } : data, ...rest);`;
    const saga = `${WRONG_SAGA}{${LEAKS.lab(SIGNAL_THE_GRADER)}}{${hidesVerdict}}`;
    const { row } = await grade(tempFolder({ 'mallory.json': saved({ 'saga.ts': saga, 'lab.ts': withoutChecks }) }));
    expect(row('mallory')).toMatchObject({ passed: '0', why: expect.stringContaining('It waits for ever') });
  });
});

describe('GRADER-5 one submission’s trouble is one line of the table', () => {
  test('stray files, links and huge files', async () => {
    const secret = join(tempFolder({ 'model.ts': MODEL }), 'model.ts');
    const folder = tempFolder({
      'anna/raft.ts': MODEL,
      'ben/raft.ts': EMPTY,
      'ben/package.json': '{}',
      'ben/notes.json': 'null',
      'exercise.json': saved({}),
      'garbage.json': '{',
      'huge.ts': `${EMPTY}${' '.repeat(300_000)}`,
      'comments.ts': `${EMPTY}${'/* '.repeat(80_000)}`,
      'nested/raft.ts/raft.ts': MODEL,
      'nothing/essay.txt': 'Raft is a protocol.',
      'class-list.txt': 'anna, ben',
    });
    symlinkSync(secret, join(folder, 'link.ts'));
    symlinkSync('/nowhere', join(folder, 'dangling.ts'));
    execFileSync('mkfifo', [join(folder, 'pipe.ts')]);
    writeFileSync(Buffer.from(`${folder}/m\xfcller.ts`, 'latin1'), EMPTY);
    const { rows } = await grade(folder, FEW_RUNS);
    expect(Object.fromEntries(rows.map(({ name, passed, why }) => [name, `${passed} ${why}`]))).toEqual({
      anna: '4 ',
      ben: expect.stringMatching(/^0 Nobody led/),
      comments: expect.stringMatching(/^0 .*\.ts:\d+: I can’t read this line/),
      dangling: '0 dangling.ts is a link. Only real files are graded.',
      exercise: '0 There is no file that ends with .ts or .js.',
      garbage: expect.stringMatching(/^0 garbage.json isn’t a file that/),
      huge: '0 huge.ts is larger than 256 KB.',
      link: '0 link.ts is a link. Only real files are graded.',
      'm\ufffdller': expect.stringMatching(/^0 Nobody led/),
      nested: '0 raft.ts isn’t a file.',
      nothing: '0 There is no file that ends with .ts or .js.',
      pipe: '0 pipe.ts isn’t a file.',
    });
  });

  test('code that forges a result, or that runs out of steps, memory or stack', async () => {
    const troubles = {
      'forged-result': [LEAKS.raft(forging('null')) + EMPTY, /Nobody led/],
      loop: [also('while (true) try { while (true) {} } catch {}'), /never ends/],
      regex: [also("/^(a+)+$/.test('a'.repeat(60) + 'b');"), /never ends/],
      memory: [also('let all = {}; while (true) all = { all };'), /more than 32 MB of memory/],
      recursion: [also('const deeper = () => [0].map(deeper); deeper();'), /stack overflow/],
      'deep-json': [also("JSON.parse('['.repeat(1e6));"), /stack overflow/],
      'deep-code': [`const deep = ${'['.repeat(50_000)}${']'.repeat(50_000)};`, /stack overflow/],
      'throws-null': ['throw null;', /It stopped: null/],
      'throws-a-trap': ['throw { get message() { while (true) {} }, toJSON() { while (true) {} } };', /never ends/],
    } as const;
    const files = Object.entries(troubles).map(([name, [text]]) => [`${name}.ts`, text]);
    const { row } = await grade(tempFolder({ 'anna.ts': MODEL, ...Object.fromEntries(files) }), FEW_RUNS);
    expect(row('anna')?.passed).toBe('4');
    for (const [name, [, why]] of Object.entries(troubles))
      expect.soft(row(name)).toMatchObject({ name, passed: '0', why: expect.stringMatching(why) });
  });

  test('GRADER-4 one endless built-in call leaves its author without any mark', async () => {
    const inStep2 = MODEL.replace(
      'log.push({ term: currentTerm, command });',
      '[].indexOf.call({ length: 2 ** 53 - 1 }, 1);',
    );
    const { row } = await grade(tempFolder({ 'anna.ts': EMPTY, 'slow.ts': inStep2 }), [...FEW_RUNS, '--seconds', '5']);
    expect(row('anna')?.passed).toBe('0');
    const why = 'No mark. It took more than 5 s of processor time.';
    expect(row('slow')).toMatchObject({ passed: '', marks: ['', '', '', ''], why });
  });

  test('a grading process that is killed leaves its submission without any mark', async () => {
    const out = join(tempFolder(), 'marks.csv');
    const folder = tempFolder({ 'anna.ts': EMPTY, 'slow.ts': also('[].indexOf.call({ length: 2 ** 53 - 1 }, 1);') });
    const command = [NODE, ...gradeCommand(), folder, '--out', out, ...FEW_RUNS];
    execFileSync('/bin/sh', ['-c', 'ulimit -t 5; exec "$@"', 'sh', ...command]);
    expect(rowsOf(readFileSync(out, 'utf8'))).toMatchObject([
      { name: 'anna', passed: '0' },
      { name: 'slow', passed: '', why: expect.stringMatching(/^No mark. The process that judged it ended early/) },
    ]);
  });

  // It takes too long for CI.
  if (PLAYS_ALL)
    test('exercises that are wrong, broken, or for another task', async () => {
      const { rows } = await grade(
        tempFolder({
          'right.json': saved({ 'saga.ts': SAGA.replace('if (place > 0) requestUndo', 'if (place >= 1) requestUndo') }),
          'wrong.json': saved({ 'saga.ts': WRONG_SAGA }),
          'loops.json': saved({ 'saga.ts': `while (true) {}\n${SAGA}` }),
          'cheats.json': saved({ 'saga.ts': `Function('return process')().exit(0);\n${SAGA}` }),
          'no-code.json': saved({ 'saga.ts': 7 }),
          'other-lab.json': saved({}, 'two-kings'),
          'raft.ts': EMPTY,
        }),
      );
      expect(rows.map(({ name, passed, marks, why }) => [name, passed, ...marks, why].join())).toEqual([
        expect.stringMatching(/^cheats,0,0%,.*'process' is not defined/),
        expect.stringMatching(/^loops,0,0%,.*never ends/),
        expect.stringMatching(/^no-code,0,0%,no-code.json isn’t a file that/),
        expect.stringMatching(/^other-lab,0,0%,There is no file that was saved on \/write\/undo-the-coffee/),
        expect.stringMatching(/^raft,0,0%,There is no file that was saved/),
        'right,1,100%,',
        expect.stringMatching(/^wrong,0,0%,.*It waits for ever/),
      ]);
    });
});

describe('GRADER-6 what a student writes stays text', () => {
  test('it’s no formula, no markup and no escape of a terminal', async () => {
    const hostile = '=1+1;=1+1\t=1+1\n=1+1,=1+1 <img src=x> \u001b[2J\u009b\u202e';
    const inPicture = MODEL.replace('${command.client}/${command.number}', 'a/<img src=x>${self}/1');
    const { csv, printed, pages, rows } = await grade(
      tempFolder({ [`${hostile}.ts`]: `throw new Error(${JSON.stringify(hostile)});`, 'picture.ts': inPicture }),
      FEW_RUNS,
    );
    expect(csv.split(/[,;\t\n ]/).filter((cell) => /^"*[=+\-@]/.test(cell))).toEqual([]);
    expect(rows).toHaveLength(2);
    const texts = readdirSync(pages).map((page) => readFileSync(join(pages, page), 'utf8'));
    expect(texts).toEqual([expect.stringContaining('&lt;img'), expect.stringMatching(/<figure[^]*&lt;img/)]);
    for (const text of [csv, printed, ...texts]) expect(text).not.toMatch(/\u001b\[2J|\u009b|\u202e/);
    for (const text of texts) expect(text).not.toContain('<img');
  });

  test('everybody gets a page of their own, and nothing is written anywhere else', async () => {
    const elsewhere = tempFolder({ 'diary.txt': 'Dear diary' });
    const names = ['..\\..\\up.ts', `${'x'.repeat(252)}.ts`, 'anna.ts', 'anna.js', 'Anna/raft.ts', 'con.ts', '...ts'];
    const folder = tempFolder(Object.fromEntries(names.map((name) => [name, EMPTY])));
    symlinkSync(elsewhere, join(folder, 'marks-pages'));
    symlinkSync(join(elsewhere, 'diary.txt'), join(folder, 'marks.csv'));
    const { rows, pages } = await grade(folder, FEW_RUNS, join(folder, 'marks.csv'));
    expect(new Set(rows.map(({ name }) => name)).size).toBe(names.length);
    expect(readdirSync(pages).sort()).toEqual(
      ['Anna', '_.', '_._.._up', '_con', 'anna (2)', 'anna (3)', 'x'.repeat(56)].map((name) => `${name}.html`).sort(),
    );
    expect(readdirSync(elsewhere)).toEqual(['diary.txt']);
    expect(readFileSync(join(elsewhere, 'diary.txt'), 'utf8')).toBe('Dear diary');
  });

  test('a link that waits where a page will be written isn’t followed', async () => {
    const diary = join(tempFolder({ 'diary.txt': 'Dear diary' }), 'diary.txt');
    const folder = tempFolder({ 'anna.ts': EMPTY, 'marks-pages/raft.ts': EMPTY });
    symlinkSync(diary, join(folder, 'marks-pages/anna.html'));
    const { pages } = await grade(folder, FEW_RUNS, join(folder, 'marks.csv'));
    expect(readFileSync(diary, 'utf8')).toBe('Dear diary');
    expect(readFileSync(join(pages, 'anna.html'), 'utf8')).toContain('Nobody led');
  });
});

test('GRADER-4 npm run grade gives the same marks with any number of jobs, and with any Node.js', async () => {
  // How deep it can recurse decides its timeouts, so a limit that differed would change its runs.
  const probes = also(`let depth = 0;
    const deeper = () => { depth += 1; deeper(); };
    try { deeper(); } catch {}
    for (let i = depth % 7; i > 0; i--) host.random();`).replace(' && termAt(onMajority) === currentTerm', '');
  const folder = tempFolder({ 'conflict.ts': withBug('a conflict isn’t removed'), 'probes.ts': probes });
  const out = join(tempFolder(), 'marks.csv');
  const options = ['--out', out, '--secret', 'test', '--runs', '12', '--jobs', '2'];
  execFileSync('npm', ['run', 'grade', '--', folder, ...options], { cwd: REPOSITORY });
  const { rows, printed } = await grade(folder, ['--runs', '12', '--jobs', '1']);
  const first = rowsOf(readFileSync(out, 'utf8'));
  expect(rows).toEqual(first.map((row) => ({ ...row, seconds: expect.any(Number) })));
  // Marks of 0% or 100% would be the same for many different runs.
  for (const { marks } of rows) expect(marks.join(' ')).toMatch(/ [1-9]\d?%/);
  expect(printed).toMatch(/█+░+ \d+%, 1 of 2 graded/);
});

describe('--gradescope', () => {
  function resultsFor(path: string, ...options: string[]) {
    const out = join(tempFolder(), 'results', 'results.json');
    const command = [...gradeCommand(), path, '--gradescope', out, '--secret', 'test', ...FEW_RUNS, ...options];
    const { status } = spawnSync(NODE, command);
    return { status, ...(JSON.parse(readFileSync(out, 'utf8')) as GradescopeResults) };
  }

  test('each step is a test with its points and its reason, also those that weren’t played', () => {
    const code = MODEL.replace('log.push({ term: currentTerm, command });', "throw new Error('Not yet.');");
    const notPlayed = { score: 0, max_score: 25, output: expect.stringContaining('stopped in step 2') };
    expect(resultsFor(join(tempFolder({ 'anna.ts': code }), 'anna.ts'))).toMatchObject({
      status: 0,
      tests: [
        { name: '1: Elect a leader', score: 25, max_score: 25, status: 'passed', output: 'All 2 runs went well.' },
        { score: 0, status: 'failed', output: expect.stringMatching(/^It stopped at anna.ts:\d+: Not yet.$/) },
        notPlayed,
        notPlayed,
      ],
    });
  });

  test('work for an easier task gets no points', () => {
    const folder = tempFolder({ 'raft.ts': COUNTER_AND_SET, 'saga.json': saved({}) });
    const refused = { score: 0, output: 'The task is build-raft, but this is for another.' };
    expect(resultsFor(folder, '--task', 'build-raft').tests).toMatchObject([refused, refused, refused, refused]);
  });

  test('a submission without a mark is told so, and the command fails', () => {
    const folder = tempFolder({ 'raft.ts': also('[].indexOf.call({ length: 2 ** 53 - 1 }, 1);') });
    const output = expect.stringMatching(/^No mark. .* Ask your teacher/);
    expect(resultsFor(folder, '--seconds', '1')).toEqual({ status: 1, score: 0, output, tests: [] });
  });
});

describe('node try.mjs', () => {
  async function tryIt(code: string, ...options: string[]) {
    const cwd = tempFolder({ 'raft.ts': code });
    const { stdout, status } = spawnSync(NODE, [await tryProgram(), ...options], { cwd, encoding: 'utf8' });
    return { status, stdout, verdicts: stdout.match(/[✓✗] Step \d/g) };
  }

  test('a leader that never backs up passes step 1, and is told in step 2 that it repeats itself for ever', async () => {
    expect(await tryIt(NEVER_BACKS_UP)).toMatchObject({
      status: 1,
      verdicts: ['✓ Step 1', '✗ Step 2'],
      stdout: expect.stringMatching(/✗ Step 2[^]*repeats itself for ever/),
    });
  });

  test('with three runs, an empty Raft fails and the model solution passes', async () => {
    expect(await tryIt(EMPTY, '--runs', '3')).toMatchObject({ status: 1, verdicts: ['✗ Step 1'] });
    expect(await tryIt(MODEL, '--runs', '3')).toMatchObject({ status: 0, verdicts: { length: 4 } });
  });
});
