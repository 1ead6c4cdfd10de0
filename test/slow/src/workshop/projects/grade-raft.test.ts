import { describe, expect, test } from 'vitest';
import { gradeRaft, type GradeRaftRequest } from '#cli/grader/grade-raft.ts';
import { ProgressBar } from '#cli/grader/report/progress.ts';
import type { StepResult } from '#cli/grader/result.ts';
import { loadStudentRaft } from '#cli/grader/student-raft.ts';
import { csvText } from '#client/platform/save-file.ts';
import { compileRaft } from '#client/sandbox/compile.ts';
import { playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { MODEL, ONLY_ELECTS, withBug } from '../../../../support/student-code/raft-bugs.ts';
import { also, SUBMISSIONS } from '../../../../support/student-code/submissions.ts';

/** What `node try.mjs` is told. `slow/simulation/grade.test.ts` starts the real programs. */
async function tried(code: string, some: Partial<GradeRaftRequest> = {}): Promise<StepResult[]> {
  const results: StepResult[] = [];
  const order = {
    file: 'raft.ts',
    code,
    steps: [1],
    runs: 1,
    secret: 'test',
    lastFailure: null,
    isForMarks: false,
    ...some,
  };
  await gradeRaft(order, { onResult: (result) => void results.push(result), onProgress: () => {} });
  return results;
}

const problemOf = async (code: string) => (await tried(code))[0]?.problem;
const lineOf = (code: string, text: string) => code.split('\n').findIndex((line) => line.includes(text)) + 1;

/** Why the code was stopped. The line is left out, because it moves with every edit of our Raft. */
async function reasonFor(code: string): Promise<string> {
  const problem = await problemOf(code);
  expect(problem).toBeTypeOf('string');
  return problem!.replace(/raft\.ts:\d+/, 'raft.ts:<line>');
}

describe('the sandbox', () => {
  test('GRADER-4 plays the same runs as the page, even if a node asks itself', async () => {
    const asksItself = also(`let hasAnswered = false;
      const stale = { term: 0, prevIndex: 0, prevTerm: 0, entries: [], commit: 0 };
      host.after(1500, () => host.ask(host.self, 'append', stale, () => hasAnswered || host.random()));`).replace(
      'if (term < currentTerm) return answer({ term: currentTerm, yes: false });',
      'if (term < currentTerm) return answer({ term: currentTerm, yes: false }), (hasAnswered = true);',
    );
    const { raft, sandbox } = await loadStudentRaft('raft.ts', asksItself);
    for (const seed of [1, 2]) {
      sandbox.beginRun();
      expect(playRaftRun(RAFT_STEPS[3]!, raft, seed).facts).toEqual(
        playRaftRun(RAFT_STEPS[3]!, compileRaft(asksItself), seed).facts,
      );
    }
  });

  test('GRADER-2 no node and no incarnation sees what another has left in its globals or prototypes', async () => {
    const leaves = also(`if (globalThis.left || [].left) throw new Error('It was left here.');
      globalThis.left = Array.prototype.left = true;`);
    const [result] = await tried(leaves, { steps: [3], runs: 3 });
    expect(result).toMatchObject({ runs: 3, problem: null, finding: null });
  });

  test.each(['reads-files', 'makes-code', 'ends-process', 'syntax-error', 'no-export', 'waits', 'memory-bomb'])(
    'GRADER-1 stops: %s',
    async (name) => {
      expect(await reasonFor(SUBMISSIONS[name]!.text)).toMatchSnapshot();
    },
  );

  test('code that catches the end of its memory is stopped all the same', async () => {
    expect(await reasonFor(also('try { new ArrayBuffer(2 ** 30); } catch {}'))).toMatchInlineSnapshot(
      `"It stopped: It needs more than 32 MB of memory."`,
    );
  });

  test.each(['Date.now()', 'new Date()', 'Math.random()', 'performance.now()'])(
    'GRADER-4 there is no %s',
    async (call) => {
      expect(await reasonFor(also(`${call};`))).toMatchSnapshot();
    },
  );

  test.each(['send("{")', `send('[[["constructor","",[]]]]')`, `send('[[["persist","",[{"log":7}]]]]')`])(
    'GRADER-1 code that uses the transport itself only stops itself: %s',
    async (call) => {
      expect(await reasonFor(also(`try { ${call}; } catch {}`))).toMatchSnapshot();
    },
  );
});

describe('trying a Raft', () => {
  test('each step has its own result, in order', async () => {
    const results = await tried(ONLY_ELECTS, { steps: [1, 2, 3, 4], runs: 2 });
    expect(results).toMatchObject([{ step: 1, finding: null }, { step: 2 }]);
    expect(results[1]!.finding!.rule).toMatchInlineSnapshot(`"every command is answered"`);
  });

  test('code that throws in step 2 has still passed step 1, and is told the line', async () => {
    const code = MODEL.replace('log.push({ term: currentTerm, command });', "throw new Error('Not yet.');");
    const results = await tried(code, { steps: [1, 2] });
    const place = `raft.ts:${lineOf(code, 'Not yet.')}`;
    expect(results).toMatchObject([
      { step: 1, problem: null, finding: null },
      { step: 2, problem: expect.stringContaining(place) },
    ]);
    expect(results[1]!.problem!.replace(place, '<place>')).toMatchInlineSnapshot(`"It stopped at <place>: Not yet."`);
  });

  test('a call that the host refuses is told with its line', async () => {
    const code = also('host.after(-1, () => {});');
    const [problem, place] = [await problemOf(code), `raft.ts:${lineOf(code, 'after(-1')}`];
    expect(problem).toContain(place);
    expect(problem!.replace(place, '<place>')).toMatchInlineSnapshot(
      `"It stopped at <place>: host.after can’t wait for -1 ms."`,
    );
  });

  test('a broken rule comes with the lines that ran, and with what the code printed', async () => {
    const code = withBug('followers apply nothing')
      .replace('lastApplied += 1;', 'lastApplied += 2; console.log(self, { applied: lastApplied });')
      .replace('log[lastApplied - 1]!', 'log[0]!');
    const [result] = await tried(code, { steps: [2] });
    expect(result?.finding?.lines).toEqual([`raft.ts:${lineOf(code, 'host.report({ applied')}`]);
    expect(result?.printedLines[0]).toMatch(/^(\w+): \1 \{"applied":2\}$/);
  });
});

test.each([',', ';', '\t', ' ', '|', ':'])('GRADER-6 no cell is a formula if lines are split at %j', (separator) => {
  const texts = ['=1+1', '+1', '-1', '@A1', '"=1"', ' =1'].flatMap((text) => [text, `a${separator}${text}`]);
  const cells = csvText([texts]).split(separator);
  expect(cells.filter((cell) => /^["\s]*[=+\-@]/.test(cell))).toEqual([]);
  expect(csvText([['Anna-Lena', -1]])).toBe('Anna-Lena,-1\r\n');
});

test('in a terminal, the progress bar stays below the lines that are printed', () => {
  let written = '';
  const bar = new ProgressBar(2, { isTTY: true, write: (text) => Boolean((written += String(text))) });
  bar.set(0, 1);
  bar.print('4 of 4  anna');
  bar.set(1, 0.5);
  const screen = written.split('\n').map((line) => line.split('\r').at(-1)?.replace('\u001b[K', ''));
  expect(screen).toEqual(['4 of 4  anna', `${'█'.repeat(22)}${'░'.repeat(8)} 75%, 1 of 2 graded`]);
});
