import { randomBytes } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  realpathSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { parseArgs, styleText } from 'node:util';
import { csvText } from '#client/platform/save-file.ts';
import { submissionFrom, submissionsIn, makeUniqueNamer } from './grader/handed-in/handed-in.ts';
import { similarity, shinglesOf } from './grader/handed-in/similarity.ts';
import { gradescopeResults } from './grader/report/gradescope.ts';
import { reportHtml } from './grader/report/report-page.ts';
import { safePlainText } from './grader/report/plain-text.ts';
import { ProgressBar } from './grader/report/progress.ts';
import { hasPassed, type StepResult } from './grader/result.ts';
import { startGrading } from './grader/submission.ts';
import { type WorkToGrade, matchWithTasks, MAX_CPU_SECONDS, type GradingTask, TASK_NAMES } from './grader/tasks.ts';
import { commandLine, parseWholeNumber, UsageError } from './usage.ts';
import { RAFT_PROJECT } from './grader/handed-in/project-of.ts';
import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';

/**
 * `netsplit grade`: grades the code that students have handed in, and writes a CSV table and an HTML report for each
 * student. A task is a Raft, a set of CRDTs, or one lab's protocol. Each of its steps gets a mark from 0 to 1.
 */

const USAGE = `${commandLine('grade')} FOLDER
${commandLine('grade')} FILE --gradescope results.json

Grades everything in the folder: a file or a folder for each student.
The files are Rafts and CRDTs (.ts or .js), or were saved on the page /write/LAB of one lab (.json).
With --gradescope, it grades one student’s file or folder, and writes Gradescope’s results instead of a table.

  --out FILE     the table, instead of grades.csv. The pages lie beside it
  --task NAME    ${RAFT_PROJECT}, ${CRDT_PROJECT} or a lab. Work for any other task gets no points
  --secret TEXT  the same text plays the same runs again, and gives the same marks
  --runs N       runs for each step of Raft, instead of 100
  --seconds N    of processor time, after which one of them is left without a mark,
                 instead of ${MAX_CPU_SECONDS.project} for a Raft or a CRDT, and ${MAX_CPU_SECONDS.exercise} for an exercise
  --jobs N       how many at the same time`;

/** Far more runs, jobs or seconds than any grading needs. */
const MAX_OPTION_VALUE = 100_000;

/** The share of code that two files must have in common to be reported. Independent solutions stay below it. */
const MIN_REPORTED_SIMILARITY = 0.5;

/** Even with four bytes for each character, a report's name fits any file system. */
const MAX_REPORT_NAME_LENGTH = 56;

interface GradedWork {
  readonly name: string;
  readonly task: GradingTask;
  /** All of the code, to compare it with others'. */
  readonly sourceText: string;
  readonly results: readonly StepResult[];
  /** Why it wasn't graded, or not to the end. */
  readonly problem: string | null;
  /** False if the problem, such as a timeout, might not arise on another computer. A mark of 0 would be unfair. */
  readonly hasMark: boolean;
  readonly cpuSeconds: number;
}

/** The program that grades one submission. The build makes it from `grader/grader.ts`. */
const GRADING_PROGRAM = join(import.meta.dirname, 'grader.js');

const percent = (share: number) => `${Math.floor(100 * share)}%`;
const problemOf = ({ problem, finding }: StepResult): string | null => problem ?? finding?.says ?? null;

/** Returns the exit code. */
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
  const { out, secret, gradescope, task: namedTask } = values;
  const [folder] = positionals;
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (!folder) throw new UsageError(`Name the folder that has the students’ files.\n\n${USAGE}`);
  if (positionals.length > 1)
    throw new UsageError(`Name one folder or file, not ${positionals.length}. A name with spaces needs quotes.`);
  const runs = parseWholeNumber('runs', values.runs, 1, MAX_OPTION_VALUE);
  const jobs = parseWholeNumber('jobs', values.jobs, 1, MAX_OPTION_VALUE);
  const maxCpuSeconds =
    values.seconds === undefined ? null : parseWholeNumber('seconds', values.seconds, 1, MAX_OPTION_VALUE);
  if (namedTask !== undefined && !TASK_NAMES.includes(namedTask))
    throw new UsageError(`There’s no task ${namedTask}. These are the tasks: ${TASK_NAMES.join(', ')}.`);
  if (gradescope !== undefined) {
    if (!existsSync(folder)) throw new UsageError(`There’s no file or folder ${folder}.`);
    const allWork = await matchWithTasks([submissionFrom(folder)], runs, secret, namedTask);
    return gradeForGradescope(allWork, maxCpuSeconds, gradescope);
  }
  if (!isFolder(folder)) throw new UsageError(`There’s no folder ${folder}.`);

  const reportsFolder = `${out.replace(/\.csv$/, '')}-pages`;
  prepareToWrite(out);
  const isOutputAmongSubmissions = realpathSync(dirname(out)) === realpathSync(folder);
  const isGraderOutput = (name: string) =>
    isOutputAmongSubmissions && [basename(out), basename(reportsFolder)].includes(name);
  const submissions = submissionsIn(folder, isGraderOutput);
  if (submissions.length === 0) throw new UsageError(`${folder} has no files that end with .ts, .js or .json.`);
  if (isOutputAmongSubmissions) [out, reportsFolder].forEach(removeSymlink);
  makeWritableFolder(reportsFolder);

  const allWork = await matchWithTasks(submissions, runs, secret, namedTask);
  const graded = await gradeAll(allWork, maxCpuSeconds, jobs);
  // The byte order mark makes Excel read the file as UTF-8.
  writeFileSync(out, `\ufeff${csvTableOf(graded)}`);
  writeReports(reportsFolder, graded);
  console.log(`\n${out} has a line for each, and ${reportsFolder}/ a page.`);
  if (graded.some(({ task }) => [RAFT_PROJECT, CRDT_PROJECT].includes(task.name)))
    console.log(`To play the same runs again: --secret ${secret}`);
  return 0;
}

/** Returns the exit code, which is 1 if there's no mark. */
async function gradeForGradescope(
  allWork: readonly WorkToGrade[],
  maxCpuSeconds: number | null,
  outFile: string,
): Promise<number> {
  if (allWork.length > 1) throw new UsageError('This has both a Raft and a CRDT. Choose one with --task.');
  prepareToWrite(outFile);
  const graded = (await gradeAll(allWork, maxCpuSeconds, 1))[0]!;
  removeSymlink(outFile);
  writeFileSync(outFile, `${JSON.stringify(gradescopeResults(graded.task.stepTitles, graded), null, 2)}\n`);
  console.log(`\n${outFile} has the results.`);
  return graded.hasMark ? 0 : 1;
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Grading takes minutes, so a wrong place for its results is refused beforehand. */
function prepareToWrite(file: string): void {
  makeWritableFolder(dirname(file));
  if (file === '' || lstatSync(file, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(`The results need the name of a file, and ‘${file}’ isn’t one.`);
}

function makeWritableFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch (error) {
    throw new UsageError(`The results can’t be written into ${folder}: ${(error as Error).message}.`);
  }
}

/** A student may have handed in a symbolic link with an output file's name. Writing would follow it to anywhere. */
function removeSymlink(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) unlinkSync(path);
}

/** Grades `jobs` pieces of work at a time, and returns the results sorted by name. */
async function gradeAll(
  allWork: readonly WorkToGrade[],
  maxCpuSeconds: number | null,
  jobs: number,
): Promise<GradedWork[]> {
  const bar = new ProgressBar(allWork.length);
  const graded: GradedWork[] = [];
  // All jobs take from this one iterator.
  const queue = allWork.entries();
  const runJob = async () => {
    for (const [index, work] of queue) {
      const gradedWork = await gradeOne(work, maxCpuSeconds ?? work.task.maxCpuSeconds, (share) =>
        bar.set(index, share),
      );
      graded[index] = gradedWork;
      bar.print(`${summaryOf(gradedWork)}  ${gradedWork.name}`);
      bar.set(index, 1);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, allWork.length) }, runJob));
  bar.erase();
  return graded.sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

async function gradeOne(
  { name, task, code, problem }: WorkToGrade,
  maxCpuSeconds: number,
  onProgress: (share: number) => void,
): Promise<GradedWork> {
  if (code === null) {
    const { message = task.missingMessage, isStudentsFault = true } = problem ?? {};
    return {
      name,
      task,
      sourceText: '',
      results: [],
      problem: isStudentsFault ? message : `No mark. ${message}`,
      hasMark: isStudentsFault,
      cpuSeconds: 0,
    };
  }
  const sourceText = Object.values(code).join('\n');
  const whyNoWork = task.whyNoWork(code);
  if (whyNoWork !== null)
    return { name, task, sourceText, results: [], problem: whyNoWork, hasMark: true, cpuSeconds: 0 };
  const results: StepResult[] = [];
  const onResult = (result: StepResult) => void results.push(result);
  const { unfinishedReason, cpuSeconds } = await startGrading(GRADING_PROGRAM, task.requestFor(code), maxCpuSeconds, {
    onResult,
    onProgress,
  }).end;
  if (unfinishedReason === null) return { name, task, sourceText, results, problem: null, hasMark: true, cpuSeconds };
  // How many steps were done before grading stopped depends on the computer, so none of them counts.
  return { name, task, sourceText, results: [], problem: `No mark. ${unfinishedReason}`, hasMark: false, cpuSeconds };
}

function summaryOf({ task: { stepTitles }, results, hasMark }: GradedWork): string {
  if (!hasMark) return styleText('yellow', 'no mark');
  const passedCount = results.filter(hasPassed).length;
  return styleText(passedCount === stepTitles.length ? 'green' : 'red', `${passedCount} of ${stepTitles.length}`);
}

/** Each task has its own columns of marks, which stay empty in the lines of another task. */
function csvTableOf(graded: readonly GradedWork[]): string {
  const tasks = [...new Set(graded.map(({ task }) => task))].sort((a, b) => a.label.localeCompare(b.label, 'en'));
  const columns = tasks.flatMap((task) =>
    task.stepTitles.map((title, i) => ({
      task,
      step: i + 1,
      title: tasks.length > 1 ? `${task.label} ${title}` : title,
    })),
  );
  // Shingles are short sequences of tokens. Files that share many of them may be copies.
  const shinglesByName = new Map(graded.map(({ name, sourceText }) => [name, shinglesOf(sourceText)]));
  const rows = graded.map(({ name, task, results, problem, hasMark, cpuSeconds }) => {
    const { starterCode, modelSolution } = task;
    const starterShingles = shinglesOf(starterCode);
    const marks = columns.map((column) =>
      column.task === task ? percent(results.find(({ step }) => step === column.step)?.mark ?? 0) : '',
    );
    const firstFailure = results.find((result) => !hasPassed(result));
    const [mostSimilar] = graded
      .filter((other) => other.name !== name && other.task === task)
      .map((other) => ({
        name: other.name,
        share: similarity(shinglesByName.get(name)!, shinglesByName.get(other.name)!, starterShingles),
      }))
      .sort((a, b) => b.share - a.share);
    return [
      name,
      ...[results.filter(hasPassed).length, ...marks].map((mark) => (hasMark ? mark : '')),
      firstFailure?.finding?.rule ?? '',
      safePlainText(problem ?? (firstFailure && problemOf(firstFailure)) ?? ''),
      modelSolution === null
        ? ''
        : percent(
            similarity(
              shinglesByName.get(name)!,
              shinglesOf(modelSolution.code),
              shinglesOf(modelSolution.starterCode),
            ),
          ),
      mostSimilar && mostSimilar.share >= MIN_REPORTED_SIMILARITY
        ? `${mostSimilar.name}: ${percent(mostSimilar.share)}`
        : '',
      cpuSeconds.toFixed(1),
    ];
  });
  // 'like our own' is the similarity to the model solution, and 'like another' that to the most similar classmate.
  const detailHeadings = ['broken rule', 'why', 'like our own', 'like another', 'processor seconds'];
  return csvText([['name', 'steps passed', ...columns.map(({ title }) => title), ...detailHeadings], ...rows]);
}

function writeReports(folder: string, graded: readonly GradedWork[]): void {
  const uniqueName = makeUniqueNamer();
  for (const gradedWork of graded) {
    const path = join(folder, `${uniqueName(safeFileName(gradedWork.name))}.html`);
    try {
      removeSymlink(path);
      writeFileSync(path, reportHtmlOf(gradedWork));
    } catch (error) {
      console.log(`There’s no page for ${gradedWork.name}: ${safePlainText((error as Error).message)}`);
    }
  }
}

/** Turns a student's name into a file name that has no path, and isn't a device name on Windows, such as `con`. */
function safeFileName(name: string): string {
  const safe = name.replace(/[^\p{L}\p{M}\p{N} ()_.,'-]|^[.-]/gu, '_');
  return [...safe.replace(/^(con|prn|aux|nul|com\d|lpt\d)\b/i, '_$&')].slice(0, MAX_REPORT_NAME_LENGTH).join('');
}

function reportHtmlOf({ name, task: { stepTitles }, results, problem }: GradedWork): string {
  const sections = results.map((result) => ({
    title: `${hasPassed(result) ? '✓' : '✗'} ${stepTitles[result.step - 1]}`,
    text: problemOf(result) ?? `All ${result.runs} runs went well.`,
    counterexample: result.finding?.counterexample ?? null,
    crdtCounterexample: result.crdtCounterexample,
  }));
  const problemSections =
    problem === null ? [] : [{ title: '✗ It couldn’t be judged', text: problem, counterexample: null }];
  return reportHtml(name, [...sections, ...problemSections]);
}
