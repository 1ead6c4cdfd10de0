import { randomBytes } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, realpathSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { parseArgs, styleText } from 'node:util';
import { csvText } from '#client/platform/save-file.ts';
import { submissionFrom, submissionsIn, uniqueNames } from './grader/handed-in/handed-in.ts';
import { similarity, shinglesOf } from './grader/handed-in/similarity.ts';
import { gradescopeResults } from './grader/report/gradescope.ts';
import { pageOf } from './grader/report/report-page.ts';
import { plainText } from './grader/report/plain-text.ts';
import { ProgressBar } from './grader/report/progress.ts';
import { hasPassed, type StepResult } from './grader/result.ts';
import { startGrading } from './grader/submission.ts';
import { type Assignment, assignmentsOf, MAX_SECONDS, type Task, TASK_NAMES } from './grader/tasks.ts';
import { commandLine, UsageError } from './usage.ts';
import { RAFT } from './grader/handed-in/project-of.ts';
import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';

const USAGE = `${commandLine('grade')} FOLDER
${commandLine('grade')} FILE --gradescope results.json

Grades everything in the folder: a file or a folder for each student.
The files are Rafts and CRDTs (.ts or .js), or were saved on the page /write/LAB of one lab (.json).
With --gradescope, it grades one student’s file or folder, and writes Gradescope’s results instead of a table.

  --out FILE     the table, instead of grades.csv. The pages lie beside it
  --task NAME    ${RAFT}, ${CRDT_PROJECT} or a lab. Work for any other task gets no points
  --secret TEXT  the same text plays the same runs again, and gives the same marks
  --runs N       runs for each step of Raft, instead of 100
  --seconds N    of processor time, after which one of them is left without a mark,
                 instead of ${MAX_SECONDS.project} for a Raft or a CRDT, and ${MAX_SECONDS.exercise} for an exercise
  --jobs N       how many at the same time`;

/** The share of code that two files must have in common to be reported. Independent solutions stay below it. */
const MIN_REPORTED_SIMILARITY = 0.5;

/** Even with four bytes for each character, a page's name fits any file system. */
const MAX_PAGE_NAME = 56;

interface Graded {
  readonly name: string;
  readonly task: Task;
  /** All of the code, to compare it with others'. */
  readonly text: string;
  readonly results: readonly StepResult[];
  /** Why it wasn't graded, or not to the end. */
  readonly problem: string | null;
  /** False if the problem might not arise on another computer. */
  readonly hasMark: boolean;
  /** Of processor time. */
  readonly seconds: number;
}

/** `grader/grading.ts`. The build puts it beside this file. */
const GRADING_PROGRAM = join(import.meta.dirname, 'grading.js');

const percent = (share: number) => `${Math.floor(100 * share)}%`;
const problemOf = ({ problem, finding }: StepResult): string | null => problem ?? finding?.says ?? null;

/** `netsplit grade`. Returns the exit code. */
export async function grade(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      out: { type: 'string', default: 'grades.csv' },
      gradescope: { type: 'string' },
      task: { type: 'string' },
      secret: { type: 'string', default: randomBytes(8).toString('hex') },
      runs: { type: 'string', default: '100' },
      seconds: { type: 'string' },
      jobs: { type: 'string', default: `${availableParallelism()}` },
      help: { type: 'boolean', short: 'h' },
    },
  });
  const { out, secret, gradescope, task: named } = values;
  const [folder] = positionals;
  const [runs, jobs] = [Number(values.runs), Number(values.jobs)];
  const seconds = values.seconds === undefined ? null : Number(values.seconds);
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (!folder || !(Number.isInteger(runs) && runs >= 1 && (seconds ?? 1) >= 1 && jobs >= 1))
    throw new UsageError(USAGE);
  if (named !== undefined && !TASK_NAMES.includes(named))
    throw new UsageError(`There’s no task ${named}. These are the tasks: ${TASK_NAMES.join(', ')}.`);
  if (gradescope !== undefined) {
    if (!existsSync(folder)) throw new UsageError(`There’s no file or folder ${folder}.`);
    const assignments = await assignmentsOf([submissionFrom(folder)], runs, secret, named);
    return gradeForGradescope(assignments, seconds, gradescope);
  }
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw new UsageError(`There’s no folder ${folder}.`);

  const pages = `${out.replace(/\.csv$/, '')}-pages`;
  mkdirSync(dirname(out), { recursive: true });
  const isAmongSubmissions = realpathSync(dirname(out)) === realpathSync(folder);
  const isGraderOutput = (name: string) => isAmongSubmissions && [basename(out), basename(pages)].includes(name);
  const submissions = submissionsIn(folder, isGraderOutput);
  if (submissions.length === 0) throw new UsageError(`${folder} has no files that end with .ts, .js or .json.`);
  if (isAmongSubmissions) [out, pages].forEach(removeLink);
  mkdirSync(pages, { recursive: true });

  const assignments = await assignmentsOf(submissions, runs, secret, named);
  const graded = await gradeAll(assignments, seconds, jobs);
  writeFileSync(out, `\ufeff${tableOf(graded)}`);
  writePages(pages, graded);
  console.log(`\n${out} has a line for each, and ${pages}/ a page.`);
  if (graded.some(({ task }) => [RAFT, CRDT_PROJECT].includes(task.name)))
    console.log(`To play the same runs again: --secret ${secret}`);
  return 0;
}

/** Returns the exit code, which is 1 if there's no mark. */
async function gradeForGradescope(all: readonly Assignment[], seconds: number | null, out: string): Promise<number> {
  if (all.length > 1) throw new UsageError('This has both a Raft and a CRDT. Choose one with --task.');
  const graded = (await gradeAll(all, seconds, 1))[0]!;
  mkdirSync(dirname(out), { recursive: true });
  removeLink(out);
  writeFileSync(out, `${JSON.stringify(gradescopeResults(graded.task.titles, graded), null, 2)}\n`);
  console.log(`\n${out} has the results.`);
  return graded.hasMark ? 0 : 1;
}

/** A student may have handed in a link with the name of our output. Writing would follow it to anywhere. */
function removeLink(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) unlinkSync(path);
}

/** Grades `jobs` assignments at a time, and returns the results sorted by name. */
async function gradeAll(all: readonly Assignment[], seconds: number | null, jobs: number): Promise<Graded[]> {
  const bar = new ProgressBar(all.length);
  const graded: Graded[] = [];
  // All jobs take from this one iterator.
  const waiting = all.entries();
  const work = async () => {
    for (const [index, assignment] of waiting) {
      const one = await gradeOne(assignment, seconds ?? assignment.task.maxSeconds, (share) => bar.set(index, share));
      graded[index] = one;
      bar.print(`${summaryOf(one)}  ${one.name}`);
      bar.set(index, 1);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, all.length) }, work));
  bar.erase();
  return graded.sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

async function gradeOne(
  { name, task, code, problem }: Assignment,
  maxSeconds: number,
  onProgress: (share: number) => void,
): Promise<Graded> {
  if (code === null) {
    const { message = task.missingMessage, isStudentsFault = true } = problem ?? {};
    return {
      name,
      task,
      text: '',
      results: [],
      problem: isStudentsFault ? message : `No mark. ${message}`,
      hasMark: isStudentsFault,
      seconds: 0,
    };
  }
  const text = Object.values(code).join('\n');
  const results: StepResult[] = [];
  const onResult = (result: StepResult) => void results.push(result);
  const { unfinished, seconds } = await startGrading(GRADING_PROGRAM, task.orderOf(code), maxSeconds, {
    onResult,
    onProgress,
  }).end;
  if (unfinished === null) return { name, task, text, results, problem: null, hasMark: true, seconds };
  // How many steps were done by then depends on the computer, so none of them counts.
  return { name, task, text, results: [], problem: `No mark. ${unfinished}`, hasMark: false, seconds };
}

function summaryOf({ task: { titles }, results, hasMark }: Graded): string {
  if (!hasMark) return styleText('yellow', 'no mark');
  const passed = results.filter(hasPassed).length;
  return styleText(passed === titles.length ? 'green' : 'red', `${passed} of ${titles.length}`);
}

/** Each task has its own columns of marks, which stay empty in the lines of another task. */
function tableOf(graded: readonly Graded[]): string {
  const tasks = [...new Set(graded.map(({ task }) => task))].sort((a, b) => a.label.localeCompare(b.label, 'en'));
  const columns = tasks.flatMap((task) =>
    task.titles.map((title, i) => ({ task, step: i + 1, title: tasks.length > 1 ? `${task.label} ${title}` : title })),
  );
  const shingles = new Map(graded.map(({ name, text }) => [name, shinglesOf(text)]));
  const rows = graded.map(({ name, task, results, problem, hasMark, seconds }) => {
    const { starterCode, modelSolution } = task;
    const common = shinglesOf(starterCode);
    const marks = columns.map((column) =>
      column.task === task ? percent(results.find(({ step }) => step === column.step)?.mark ?? 0) : '',
    );
    const first = results.find((result) => !hasPassed(result));
    const [alike] = graded
      .filter((other) => other.name !== name && other.task === task)
      .map((other) => ({ name: other.name, share: similarity(shingles.get(name)!, shingles.get(other.name)!, common) }))
      .sort((a, b) => b.share - a.share);
    return [
      name,
      ...[results.filter(hasPassed).length, ...marks].map((mark) => (hasMark ? mark : '')),
      first?.finding?.rule ?? '',
      plainText(problem ?? (first && problemOf(first)) ?? ''),
      modelSolution === null ? '' : percent(similarity(shingles.get(name)!, shinglesOf(modelSolution), common)),
      alike && alike.share >= MIN_REPORTED_SIMILARITY ? `${alike.name}: ${percent(alike.share)}` : '',
      seconds.toFixed(1),
    ];
  });
  const about = ['broken rule', 'why', 'like our own', 'like another', 'processor seconds'];
  return csvText([['name', 'steps passed', ...columns.map(({ title }) => title), ...about], ...rows]);
}

function writePages(folder: string, graded: readonly Graded[]): void {
  const unique = uniqueNames();
  for (const one of graded) {
    const path = join(folder, `${unique(fileNameOf(one.name))}.html`);
    try {
      removeLink(path);
      writeFileSync(path, pageFor(one));
    } catch (error) {
      console.log(`There’s no page for ${one.name}: ${plainText((error as Error).message)}`);
    }
  }
}

/** A name that means a plain file in this very folder, on any system. Windows takes `con` and the like for devices. */
function fileNameOf(name: string): string {
  const safe = name.replace(/[^\p{L}\p{M}\p{N} ()_.,'-]|^[.-]/gu, '_');
  return [...safe.replace(/^(con|prn|aux|nul|com\d|lpt\d)\b/i, '_$&')].slice(0, MAX_PAGE_NAME).join('');
}

function pageFor({ name, task: { titles }, results, problem }: Graded): string {
  const sections = results.map((result) => ({
    title: `${hasPassed(result) ? '✓' : '✗'} ${titles[result.step - 1]}`,
    text: problemOf(result) ?? `All ${result.runs} runs went well.`,
    story: result.finding?.story ?? null,
    crdtStory: result.crdtStory,
  }));
  const last = problem === null ? [] : [{ title: '✗ It couldn’t be judged', text: problem, story: null }];
  return pageOf(name, [...sections, ...last]);
}
