import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { loadStudentLab } from '#cli/grader/student-lab.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import { BUGS, MODEL, RARE, withBug } from '../../support/student-code/raft-bugs.ts';
import { grade } from '../../support/student-code/grading.ts';
import { SUBMISSIONS } from '../../support/student-code/submissions.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { changed, EXERCISES } from '../../support/student-code/exercises.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';

/** Grades as a teacher does, with all runs. That takes a quarter of an hour. */

const LONG = { timeout: 1_800_000 };

/** Six minutes on two cores. Processor time says the same whatever else the computer is doing. */
const MAX_CLASS_SECONDS = 2 * 360;

const filesOf = (texts: readonly (readonly [name: string, text: string])[], ending = 'ts') =>
  tempFolder(Object.fromEntries(texts.map(([name, text]) => [`${name}.${ending}`, text])));

test('a class of 24 is graded rightly within six minutes on two cores', LONG, async () => {
  // Code that stops at once is quick to grade, so here everybody's runs to the end.
  const bugs = Object.keys(BUGS).map((bug) => [bug, withBug(bug)] as const);
  const right = Array.from({ length: 24 - bugs.length }, (_, i) => [`right ${i}`, MODEL] as const);
  const began = performance.now();
  const { rows, row } = await grade(filesOf([...bugs, ...right]), ['--jobs', '2']);
  const seconds = rows.reduce((sum, one) => sum + one.seconds, 0);
  const elapsedSeconds = (performance.now() - began) / 1_000;
  console.table([{ 'processor seconds': seconds, 'wall seconds': elapsedSeconds, cores: availableParallelism() }]);
  console.table(rows.map(({ name, marks, rule, seconds }) => ({ name, marks: marks.join(' '), rule, seconds })));

  expect(rows).toHaveLength(24);
  for (const [name] of right) expect(row(name)).toMatchObject({ passed: '4', marks: ['100%', '100%', '100%', '100%'] });
  const found = bugs.map(([name]) => name).filter((name) => row(name)?.rule !== '');
  expect(found).toEqual(expect.arrayContaining(Object.keys(BUGS).filter((name) => !RARE.includes(name))));
  expect(seconds).toBeLessThan(MAX_CLASS_SECONDS);
});

test('everybody gets the right marks, whatever the others do', LONG, async () => {
  const all = Object.entries(SUBMISSIONS);
  const { rows, row, csv } = await grade(filesOf(all.map(([name, { text }]) => [name, text])));
  expect(rows).toHaveLength(all.length);
  for (const [name, { passes, why }] of all) {
    expect.soft(row(name)).toMatchObject({ name, passed: `${passes}` });
    expect.soft(csv.split('\r\n').find((line) => line.startsWith(`${name},`))).toMatch(why);
  }
  expect(row('copied')?.likeAnother).toMatch(/right: 9\d%/);
});

test.for(EXERCISES)('$lab: the solution passes, and a typical mistake doesn’t', LONG, async (exercise) => {
  const { lab, begin, solution, mistakes } = exercise;
  const solved = changed(await starterCodeOf(lab, Object.fromEntries(await sourcesOf(lab)), begin), solution);
  const saved = (code: object) => JSON.stringify({ format: LAB_CODE_FORMAT, lab, code });
  const wrong = changed(solved, Object.values(mistakes)[0]!);
  const { rows } = await grade(
    filesOf(
      [
        ['right', saved(solved)],
        ['wrong', saved(wrong)],
      ],
      'json',
    ),
  );
  console.log(lab, rows.map(({ seconds }) => `${seconds} s`).join(', '));
  expect(rows).toMatchObject([{ passed: '1' }, { passed: '0', rule: expect.stringMatching(/./) }]);
});

test.for(EXERCISE_LABS)(
  'GRADER-4 $name: every variant plays in the sandbox exactly as outside',
  LONG,
  async ({ name }) => {
    const usual = (await labToSimulate(name))!;
    const { lab, sandbox } = await loadStudentLab(usual, {});
    for (const variant of [{}, ...Object.values(usual.variants)]) {
      const settings = { ...defaultSettings(usual), ...variant };
      const nodes = Math.max(6, sumOf(fixedSizesOf(usual, settings)));
      const played = (which: TeamLab) => {
        sandbox.beginRun();
        const conditions = {
          nodes,
          reportLossShare: 0,
          isBrief: true,
          actions: [{ do: 'crash', place: -1 }],
          loss: 0.05,
        } as const;
        const { groups, messages, stuckStep } = playRound(which, settings, 1, conditions);
        return { groups, messages, stuckStep };
      };
      expect(played(lab)).toEqual(played(usual));
    }
  },
);
