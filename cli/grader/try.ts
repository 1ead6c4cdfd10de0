import { spawn } from 'node:child_process';
import { readFileSync, rmSync, watch, writeFileSync, existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, styleText } from 'node:util';
import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { gradeRaft, type GradeRaftRequest } from './grade-raft.ts';
import { pageOf, type ReportSection } from './report/report-page.ts';
import { plainText } from './report/plain-text.ts';
import { storyLines } from './report/story-lines.ts';
import type { StepResult } from './result.ts';
import { isGradingProcess, type Grading, serveGrading, startGrading } from './submission.ts';
import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type GradeCrdtRequest, gradeCrdt } from './grade-crdt.ts';
import { projectOf } from './handed-in/project-of.ts';

const USAGE = `node try.mjs [FILE]   looks for what breaks your raft.ts or your crdt.ts

  --watch    again whenever you save it
  --open     shows the picture of what went wrong in your browser
  --step N   only up to this step. Otherwise a Raft is tried until a step fails
  --runs N   runs for each step of a Raft, instead of 200
  --hints N  prints the hints for this step of a CRDT`;

const MAX_SECONDS = 600;

const program = fileURLToPath(import.meta.url);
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
  const titles = (isCrdt ? CRDT_STEPS : STEPS).map(({ title }, i) => `Step ${i + 1}: ${title}`);
  const [upTo, runs] = [values.step ?? titles.length, values.runs].map(Number) as [number, number];
  if (values.help || !(upTo >= 1 && upTo <= titles.length && Number.isInteger(runs) && runs >= 1))
    return console.log(USAGE);
  if (values.hints !== undefined) return console.log(CRDT_STEPS[Number(values.hints) - 1]?.hints.join('\n\n') ?? USAGE);
  const steps = titles.map((_, i) => i + 1).slice(0, upTo);
  let lastFailure: GradeRaftRequest['again'] = null;
  let grading: Grading | null = null;

  const tryFile = async (): Promise<boolean> => {
    grading?.stop();
    let isGood = true;
    const again = lastFailure;
    lastFailure = null;
    const code = readFileSync(file, 'utf8');
    const order: GradeRaftRequest | GradeCrdtRequest = isCrdt
      ? { crdt: code, steps, secret: '' }
      : { file: basename(file), code, steps, runs, secret: '', again, isGraded: false };
    const onResult = (result: StepResult, seconds: number) => {
      const { step, finding, crdtStory } = result;
      // A CRDT's steps go on after one has failed. Only the first failure is told in full.
      const isFirstFailure = isGood;
      show(titles[step - 1]!, result, seconds, isFirstFailure);
      isGood &&= finding === null && result.problem === null;
      if (finding === null || !isFirstFailure) return;
      lastFailure = { step, seed: finding.seed };
      const section = { title: titles[step - 1]!, text: '', story: finding.story, crdtStory };
      if (finding.story || crdtStory) savePicture(file, finding.says, section, values.open === true);
    };
    const current = startGrading(program, order, MAX_SECONDS, { onResult });
    grading = current;
    const { unfinished: problem } = await current.end;
    // The file was saved again in the meantime.
    if (grading !== current) return false;
    // The picture of an earlier problem would only mislead.
    if (problem === null && isGood) rmSync(pageOfFile(file), { force: true });
    if (problem !== null) console.log(`${styleText('red', '✗')} ${plainText(problem)}`);
    return problem === null && isGood;
  };

  const first = tryFile();
  if (!values.watch) return void first.then((isGood) => (process.exitCode = isGood ? 0 : 1));
  let debounce: NodeJS.Timeout | undefined;
  // Many editors replace a file when they save it, so this watches its folder.
  watch(dirname(file), (_event, name) => {
    if (name !== basename(file)) return;
    clearTimeout(debounce);
    debounce = setTimeout(() => {
      console.clear();
      void tryFile();
    }, 50);
  });
}

function show(title: string, result: StepResult, seconds: number, isInFull: boolean): void {
  const { runs, problem, finding, printed } = result;
  const took = dim(`${runs} ${runs === 1 ? 'run' : 'runs'}, ${seconds.toFixed(1)} s`);
  const says = problem ?? finding?.says;
  if (says === undefined) return console.log(`${styleText('green', '✓')} ${title}  ${took}`);
  if (!isInFull) return console.log(`${styleText('red', '✗')} ${title}  ${dim(plainText(says))}`);
  console.log(`${styleText('red', '✗')} ${title}  ${took}\n\n  ${styleText('bold', plainText(says))}\n`);
  for (const line of storyLines(result, dim)) console.log(line && `  ${line}`);
  if (printed.length > 0)
    console.log(dim(`\n  Your code printed:\n${printed.map((line) => `  │ ${plainText(line)}`).join('\n')}`));
}

const pageOfFile = (file: string) => `${file.replace(/\.\w+$/, '')}.html`;

function savePicture(file: string, says: string, section: ReportSection, opensBrowser: boolean): void {
  const page = pageOfFile(file);
  writeFileSync(page, pageOf(says, [section]));
  console.log(dim(`  The picture: ${page}`));
  if (!opensBrowser) return;
  const opener = { darwin: ['open'], win32: ['cmd', '/c', 'start', ''] }[process.platform as string] ?? ['xdg-open'];
  spawn(opener[0]!, [...opener.slice(1), page], { stdio: 'ignore', detached: true })
    .on('error', () => console.log(dim('  I can’t start a browser here. Open it yourself.')))
    .unref();
}

if (isGradingProcess())
  await serveGrading<GradeRaftRequest | GradeCrdtRequest>(program, (order, listener) =>
    'crdt' in order ? gradeCrdt(order, listener) : gradeRaft(order, listener),
  );
else main();
