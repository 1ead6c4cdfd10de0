import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { grade } from '#cli/grade.ts';
import type { GradescopeResults } from '#cli/grader/report/gradescope.ts';
import { matchWithTasks } from '#cli/grader/tasks.ts';
import { UsageError } from '#cli/usage.ts';
import crdtStarter from '#client/pages/write/crdt/download/crdt.ts?raw';
import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import raftStarter from '#client/pages/write/raft/download/raft.ts?raw';
import { LAB_CODE_FORMAT } from '#client/sandbox/own-code.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { tempFolder } from '../../support/temp-folder.ts';

// The pages of a whole class need Svelte, and Gradescope's results don't.
vi.mock('#cli/grader/report/report-page.ts', () => ({}));
vi.mock('#cli/grader/report/progress.ts');
vi.spyOn(console, 'log').mockImplementation(() => {});

/** Its own protocol passes its exercise. */
const LAB = 'what-came-first';
const builtIn = Object.fromEntries(await sourcesOf(LAB));
const reformatted = `// Mine.\n${builtIn['vector.ts']!.replaceAll(';\n', '\n\n').replaceAll("'", '"')}`;

const saved = (code: object) => ({ 'work.json': JSON.stringify({ format: LAB_CODE_FORMAT, lab: LAB, code }) });

test.for([
  ['no file', saved({}), /no code/],
  ['only a comment', saved({ 'vector.ts': '// Later.' }), /no code/],
  ['files beside the protocol', saved({ 'mine.ts': 'let a;', 'lab.ts': 'let b;' }), /no code/],
  ['the lab’s own protocol', saved(builtIn), /handed out/],
  ['that in another layout', saved({ 'vector.ts': reformatted }), /handed out/],
  ['the empty starter', saved(await starterCodeOf(LAB, builtIn, 'empty')), /handed out/],
  ['the starter with a bug', saved(await starterCodeOf(LAB, builtIn, 'bug')), /handed out/],
  ['an empty Raft', { 'raft.ts': '' }, /no code/],
  ['Raft’s starter', { 'raft.ts': raftStarter }, /handed out/],
  ['the CRDTs’ starter', { 'crdt.ts': crdtStarter }, /handed out/],
] as const)('there are no marks for %s, and the report says why', async ([, files, why]) => {
  const out = join(tempFolder(), 'results.json');
  expect(await grade([tempFolder(files), '--gradescope', out])).toBe(0);
  const { tests } = JSON.parse(readFileSync(out, 'utf8')) as GradescopeResults;
  expect([Math.max(...tests.map(({ score }) => score)), tests[0]!.output]).toEqual([0, expect.stringMatching(why)]);
});

test('in every lab, one changed statement is work', async () => {
  for (const { name } of EXERCISE_LABS) {
    const [{ task } = expect.unreachable()] = await matchWithTasks(
      [{ name, solutions: [], problem: null }],
      1,
      '',
      name,
    );
    const [[file, text] = expect.unreachable()] = await sourcesOf(name);
    expect(task.whyNoWork({ [file]: text }), name).not.toBeNull();
    expect(task.whyNoWork({ [file]: `${text}\nconsole.log(1);` }), name).toBeNull();
  }
});

test('wrong arguments get a sentence', async () => {
  const folder = tempFolder({ 'anna.ts': '' });
  const belowFile = join(folder, 'anna.ts', 'below');
  const mistakes = [
    [[], /^Name the folder/],
    [[folder, folder], /^Name one folder/],
    [[belowFile], /^There’s no folder/],
    [[belowFile, '--gradescope', 'results.json'], /^There’s no file/],
    [[folder, '--runs', 'many'], /^--runs must be/],
    [[folder, '--jobs', '1.5'], /^--jobs must be/],
    [[folder, '--seconds', '0'], /^--seconds must be/],
    [[folder, '--out', folder], /^The results need the name of a file/],
    [[folder, '--gradescope', belowFile], /^The results can’t be written/],
  ] as const;
  for (const [args, sentence] of mistakes) {
    const error: unknown = await grade([...args]).catch((thrown: unknown) => thrown);
    expect(error instanceof UsageError && error.message, args.join(' ')).toMatch(sentence);
  }
});
