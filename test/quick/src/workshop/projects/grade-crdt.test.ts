import { expect, test } from 'vitest';
import { gradeCrdt } from '#cli/grader/grade-crdt.ts';
import { projectOf } from '#cli/grader/handed-in/project-of.ts';
import type { StepResult } from '#cli/grader/result.ts';
import { checkOptionsOf } from '#client/sandbox/guest/sandboxed-crdt.ts';
import { checkStep } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { MODEL } from '../../../../support/student-code/raft-bugs.ts';
import { COUNTER_AND_SET, UNFIT, WRONG } from '../../../../support/student-code/crdts.ts';

/** The grader's sandbox in the test's own process. `slow/simulation/grade-crdts.test.ts` starts the real programs. */

async function graded(crdt: string, step: number): Promise<StepResult> {
  const results: StepResult[] = [];
  await gradeCrdt(
    { crdt, steps: [step], secret: '' },
    { onResult: (result) => void results.push(result), onProgress() {} },
  );
  return results[0]!;
}

test('GRADER-4 the grader finds the same counterexample as the page', async () => {
  const { code, step } = WRONG['set: a plain union']!;
  const { finding } = checkStep(CRDT_STEPS[step - 1]!, checkOptionsOf(code));
  expect(await graded(code, step)).toMatchObject({ mark: 0, crdtCounterexample: { finding } });
});

test.each([
  'throws',
  'changes its state',
  'counts outside the state',
  'reads the clock',
  'rolls dice',
  'returns a Map',
])('in the grader, too, a counter that %s is told so', async (name) => {
  const code = UNFIT[name]!;
  expect((await graded(code, 1)).finding!.says).toMatchSnapshot();
});

test.each([
  ['a CRDT', 'anna.ts', COUNTER_AND_SET, 'build-crdt'],
  ['a CRDT with a misleading name', 'raft.ts', COUNTER_AND_SET, 'build-crdt'],
  ['a list of exports', 'anna.js', 'const mine = {}; export { mine as text };', 'build-crdt'],
  ['a CRDT with a default export', 'anna.ts', `${COUNTER_AND_SET} export default { counter };`, 'build-crdt'],
  ['a Raft', 'anna.ts', MODEL, 'build-raft'],
  ['a Raft that exports a helper', 'anna.ts', `${MODEL} export const set = () => {};`, 'build-raft'],
  ['a comment', 'anna.ts', '// export const counter = {}', null],
  ['an empty crdt.ts', 'crdt.ts', '', 'build-crdt'],
])('the project of %s', (_what, name, text, project) => {
  expect(projectOf(name, text)).toBe(project);
});
