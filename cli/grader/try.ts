import { spawn } from 'node:child_process';
import { readFileSync, rmSync, watch, writeFileSync, existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, styleText } from 'node:util';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { gradeRaft, type GradeRaftRequest } from './grade-raft.ts';
import { reportHtml, type ReportSection } from './report/report-page.ts';
import { safePlainText } from './report/plain-text.ts';
import { counterexampleLines } from './report/counterexample-lines.ts';
import type { StepResult } from './result.ts';
import { isGradingProcess, type GradingProcess, serveGrading, startGrading } from './submission.ts';
import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type GradeCrdtRequest, gradeCrdt } from './grade-crdt.ts';
import { projectOf } from './handed-in/project-of.ts';

/**
 * `try.mjs`, which students download to test their Raft or their CRDTs at home. It runs the grader's checks step by
 * step, and explains the first failure. The same file is also the child process that does the checking.
 */

const USAGE = `node try.mjs [FILE]   looks for what breaks your raft.ts or your crdt.ts

  --watch    again whenever you save it
  --open     shows the picture of what went wrong in your browser
  --step N   only up to this step. Otherwise a Raft is tried until a step fails
  --runs N   runs for each step of a Raft, instead of 200
  --hints N  prints the hints for this step of a CRDT`;

/** Only code that hangs should reach this limit, even on a slow laptop. */
const MAX_CPU_SECONDS = 600;

/** An editor may cause several events when it saves a file. */
const DEBOUNCE_MS = 50;

const thisProgramPath = fileURLToPath(import.meta.url);
const dim = (text: string) => styleText('dim', text);

function main(): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      watch: { type: 'boolean' },
      open: { type: 'boolean' },
      help: { type: 'boolean' },
      step: { type: 'string' },
      hints: { type: 'string' },
      runs: { type: 'string', default: '200' },
    },
  });
  const file = resolve(positionals[0] ?? (existsSync(CRDT_FILE) && !existsSync('raft.ts') ? CRDT_FILE : 'raft.ts'));
  const isCrdt = existsSync(file) && projectOf(basename(file), readFileSync(file, 'utf8')) === CRDT_PROJECT;
  const stepTitles = (isCrdt ? CRDT_STEPS : RAFT_STEPS).map(({ title }, i) => `Step ${i + 1}: ${title}`);
  const [lastStep, runs] = [values.step ?? stepTitles.length, values.runs].map(Number) as [number, number];
  if (values.help || !(lastStep >= 1 && lastStep <= stepTitles.length && Number.isInteger(runs) && runs >= 1))
    return console.log(USAGE);
  if (values.hints !== undefined) return console.log(CRDT_STEPS[Number(values.hints) - 1]?.hints.join('\n\n') ?? USAGE);
  const steps = stepTitles.map((_, i) => i + 1).slice(0, lastStep);
  // With --watch, the run that failed last time is played first, so the student sees at once whether it's fixed.
  let lastFailure: GradeRaftRequest['lastFailure'] = null;
  let grading: GradingProcess | null = null;

  const tryFile = async (): Promise<boolean> => {
    grading?.stop();
    let hasPassedAll = true;
    const failureToReplay = lastFailure;
    lastFailure = null;
    const code = readFileSync(file, 'utf8');
    // A teacher's `secret` changes the seeds of the runs. At home there is none.
    const request: GradeRaftRequest | GradeCrdtRequest = isCrdt
      ? { crdt: code, steps, secret: '' }
      : { file: basename(file), code, steps, runs, secret: '', lastFailure: failureToReplay, isForMarks: false };
    const onResult = (result: StepResult, cpuSeconds: number) => {
      // A finding is a rule that the code broke. `finding.says` explains it in a sentence.
      const { step, finding, crdtCounterexample } = result;
      // A CRDT's steps go on after one has failed. Only the first failure is explained in full.
      const isFirstFailure = hasPassedAll;
      printStepResult(stepTitles[step - 1]!, result, cpuSeconds, isFirstFailure);
      hasPassedAll &&= finding === null && result.problem === null;
      if (finding === null || !isFirstFailure) return;
      lastFailure = { step, seed: finding.seed };
      const section = {
        title: stepTitles[step - 1]!,
        text: '',
        counterexample: finding.counterexample,
        crdtCounterexample,
      };
      if (finding.counterexample || crdtCounterexample)
        saveReportPage(file, finding.says, section, values.open === true);
    };
    const thisGrading = startGrading(thisProgramPath, request, MAX_CPU_SECONDS, { onResult });
    grading = thisGrading;
    const { unfinishedReason } = await thisGrading.end;
    // The file was saved again in the meantime.
    if (grading !== thisGrading) return false;
    // The HTML report of an earlier failure would only mislead.
    if (unfinishedReason === null && hasPassedAll) rmSync(reportPathOf(file), { force: true });
    if (unfinishedReason !== null) console.log(`${styleText('red', '✗')} ${safePlainText(unfinishedReason)}`);
    return unfinishedReason === null && hasPassedAll;
  };

  const firstTry = tryFile();
  if (!values.watch) return void firstTry.then((hasPassedAll) => (process.exitCode = hasPassedAll ? 0 : 1));
  let debounce: NodeJS.Timeout | undefined;
  // Many editors replace a file when they save it, so this watches its folder.
  watch(dirname(file), (_event, name) => {
    if (name !== basename(file)) return;
    clearTimeout(debounce);
    debounce = setTimeout(() => {
      console.clear();
      void tryFile();
    }, DEBOUNCE_MS);
  });
}

function printStepResult(title: string, result: StepResult, cpuSeconds: number, showsDetails: boolean): void {
  const { runs, problem, finding, printedLines } = result;
  const summary = dim(`${runs} ${runs === 1 ? 'run' : 'runs'}, ${cpuSeconds.toFixed(1)} s`);
  const sentence = problem ?? finding?.says;
  if (sentence === undefined) return console.log(`${styleText('green', '✓')} ${title}  ${summary}`);
  if (!showsDetails) return console.log(`${styleText('red', '✗')} ${title}  ${dim(safePlainText(sentence))}`);
  console.log(`${styleText('red', '✗')} ${title}  ${summary}\n\n  ${styleText('bold', safePlainText(sentence))}\n`);
  for (const line of counterexampleLines(result, dim)) console.log(line && `  ${line}`);
  if (printedLines.length > 0)
    console.log(dim(`\n  Your code printed:\n${printedLines.map((line) => `  │ ${safePlainText(line)}`).join('\n')}`));
}

const reportPathOf = (file: string) => `${file.replace(/\.\w+$/, '')}.html`;

function saveReportPage(file: string, sentence: string, section: ReportSection, opensBrowser: boolean): void {
  const page = reportPathOf(file);
  writeFileSync(page, reportHtml(sentence, [section]));
  console.log(dim(`  The picture: ${page}`));
  if (!opensBrowser) return;
  const opener = { darwin: ['open'], win32: ['cmd', '/c', 'start', ''] }[process.platform as string] ?? ['xdg-open'];
  spawn(opener[0]!, [...opener.slice(1), page], { stdio: 'ignore', detached: true })
    .on('error', () => console.log(dim('  I can’t start a browser here. Open it yourself.')))
    .unref();
}

if (isGradingProcess())
  await serveGrading<GradeRaftRequest | GradeCrdtRequest>(thisProgramPath, (request, listener) =>
    'crdt' in request ? gradeCrdt(request, listener) : gradeRaft(request, listener),
  );
else main();
