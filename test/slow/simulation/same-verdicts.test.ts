import { describe, expect, test } from 'vitest';
import { gradeCrdt } from '#cli/grader/grade-crdt.ts';
import type { StepResult } from '#cli/grader/result.ts';
import { loadStudentLab } from '#cli/grader/student-lab.ts';
import { loadStudentRaft } from '#cli/grader/student-raft.ts';
import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import { builtInLab, compileLab, compileRaft, problemOf } from '#client/sandbox/compile.ts';
import { checkOptionsOf } from '#client/sandbox/guest/sandboxed-crdt.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { checkStep } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type TryStepsOptions, findViolation } from '#src/workshop/projects/build-raft/search.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { sample } from '../../support/sample.ts';
import { RIGHT, TIMES_AS_TEXT, UNFIT, WRONG } from '../../support/student-code/crdts.ts';
import { changed, EXERCISES } from '../../support/student-code/exercises.ts';
import { PLACES } from '../../support/student-code/places.ts';
import {
  BUGS,
  IN_SMALL_BATCHES,
  ONLY_ELECTS,
  withBug,
  withCommitBeyondRequest,
} from '../../support/student-code/raft-bugs.ts';
import { SUBMISSIONS } from '../../support/student-code/submissions.ts';
import { type Written, WRONG_PROTOCOLS } from '../../support/student-code/try-it.ts';
import { RIGHT_RAFTS } from '../../support/student-code/unusual-rafts.ts';

/** Every right and wrong solution of these tests, in the page and in the grader. They play the same runs, so few will do. */

/** Of the last step, which has all faults and all rules. */
const RAFT_RUNS = 20;
const CLASSES = 6;

/** Each case starts a sandbox, so CI only plays the first of most lists. */
const firstOf = <Case>(cases: readonly Case[]) => sample(cases, () => ['any']);

describe('CONTRACT-4 Raft', () => {
  /** Only a real sandbox stops these, and here the page's checks run in the test's own process. */
  const HOSTILE = ['endless-regex', 'memory-bomb', 'ends-process', 'makes-code'];

  const verdictOf = (opening: Promise<Pick<TryStepsOptions, 'raft' | 'onRun'>>) =>
    opening
      .then((student) => findViolation({ ...student, step: 4, seeds: Array(RAFT_RUNS).keys() }))
      .catch((error) => problemOf(error).message);
  const inPage = (code: string) => verdictOf(Promise.resolve().then(() => ({ raft: compileRaft(code) })));
  const inGrader = (code: string) =>
    verdictOf(
      loadStudentRaft('raft.ts', code).then(({ raft, sandbox }) => ({ raft, onRun: () => sandbox.beginRun() })),
    );

  test.each(firstOf(Object.entries(RIGHT_RAFTS)))('one that %s passes both, and runs a class', async (_name, code) => {
    expect([await inPage(code), await inGrader(code)]).toEqual([null, null]);
    expect(await PLACES['a live class'].raft(code)).toBeNull();
  });

  const namesByCode = new Map([
    ...Object.entries(SUBMISSIONS).flatMap(([name, { text, passes }]) =>
      passes === 4 || HOSTILE.includes(name) ? [] : [[text, name] as const],
    ),
    ...Object.keys(BUGS).map((name) => [withBug(name), name] as const),
    ...Object.entries(IN_SMALL_BATCHES).map(([name, code]) => [withCommitBeyondRequest(code), name] as const),
    [ONLY_ELECTS, 'it only elects'],
  ]);
  test.each(firstOf([...namesByCode].map(([code, name]) => [name, code] as const)))(
    'wrong: %s',
    async (_name, code) => {
      expect(await inGrader(code)).toEqual(await inPage(code));
    },
  );
});

describe('CONTRACT-4 CRDTs', () => {
  /** QuickJS only gets to the end of its stack in the grader's own process: see `grade-crdts.test.ts`. */
  const unfit = Object.entries(UNFIT).filter(([name]) => name !== 'recurses for ever');

  const solutions = [
    ...Object.entries(RIGHT).map(([name, [step, code]]) => ({ name, step, code })),
    ...Object.entries(WRONG).map(([name, { step, code }]) => ({ name, step, code })),
    ...unfit.map(([name, code]) => ({ name, step: 1, code })),
    { name: 'times as text', step: 3, code: TIMES_AS_TEXT },
  ];
  test.each(firstOf(solutions))('$name', async ({ name, step, code }) => {
    const results: StepResult[] = [];
    const { requiredStep } = CRDT_STEPS[step - 1]!;
    await gradeCrdt(
      { crdt: code, steps: requiredStep ? [requiredStep, step] : [step], secret: '' },
      { onResult: (result) => void results.push(result), onProgress() {} },
    );
    const { finding } = checkStep(CRDT_STEPS[step - 1]!, checkOptionsOf(code));
    const { mark, crdtCounterexample } = results.at(-1)!;
    expect(mark).toBe(finding ? 0 : 1);
    // Each engine has its own words for a TypeError, so only what comes before them is compared.
    const says = name === 'throws' ? expect.stringContaining(finding!.says.split(':')[0]!) : finding?.says;
    expect(crdtCounterexample?.finding ?? null).toEqual(finding && { ...finding, says });
  });
});

describe('CONTRACT-4 labs', () => {
  const solutions: (Written & { readonly name: string })[] = [
    ...EXERCISES.map(({ lab, begin, solution }) => ({ lab, name: 'its solution', begin, changes: solution })),
    ...WRONG_PROTOCOLS,
  ];
  test.each(sample(solutions, ({ begin }) => [begin ?? 'built-in']))(
    '$lab: $name',
    async ({ lab: name, begin, changes }) => {
      const sources = Object.fromEntries(await sourcesOf(name));
      const code = changed(begin ? await starterCodeOf(name, sources, begin) : sources, changes);
      const verdictOf = (search: CounterexampleSearch) => {
        for (let run = 0; run < CLASSES; run++) search.playRandom(run);
        return { measures: search.measures, properties: search.properties, found: search.shortest(() => null) };
      };
      const [inPage, inGrader] = [withSystemModels(builtInLab(name, sources)), (await labToSimulate(name))!];
      const { lab, sandbox } = await loadStudentLab(inGrader, code);
      expect(verdictOf(new CounterexampleSearch(lab, inGrader, () => sandbox.beginRun()))).toEqual(
        verdictOf(new CounterexampleSearch(compileLab(inPage, code), inPage)),
      );
    },
  );
});
