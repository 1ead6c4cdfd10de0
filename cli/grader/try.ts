import { spawn } from 'node:child_process';
import { readFileSync, rmSync, watch, writeFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, styleText } from 'node:util';
import { STEPS } from '#src/projects/build-raft/steps.ts';
import type { Finding } from '#src/projects/build-raft/search.ts';
import { gradeRaft, type RaftOrder } from './grade-raft.ts';
import { pageOf } from './picture.ts';
import { plainText } from './plain-text.ts';
import type { StepResult } from './result.ts';
import { isGradingProcess, type Grading, serveGrading, startGrading } from './submission.ts';

const USAGE = `node try.mjs [raft.ts]   looks for runs that break your Raft

  --watch    again whenever you save it
  --open     shows the picture of what went wrong in your browser
  --step N   only up to this step. Otherwise, until one fails
  --runs N   runs for each step, instead of 200`;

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
      step: { type: 'string', default: `${STEPS.length}` },
      runs: { type: 'string', default: '200' },
    },
  });
  const [upTo, runs] = [values.step, values.runs].map(Number) as [number, number];
  if (values.help || !(upTo >= 1 && upTo <= STEPS.length && Number.isInteger(runs) && runs >= 1))
    return console.log(USAGE);
  const file = resolve(positionals[0] ?? 'raft.ts');
  const steps = STEPS.map((_, i) => i + 1).slice(0, upTo);
  let lastFailure: RaftOrder['again'] = null;
  let grading: Grading | null = null;

  const tryFile = async (): Promise<boolean> => {
    grading?.stop();
    let isGood = true;
    const again = lastFailure;
    lastFailure = null;
    const order = {
      file: basename(file),
      code: readFileSync(file, 'utf8'),
      steps,
      runs,
      secret: '',
      again,
      isGraded: false,
    };
    const onResult = (result: StepResult, seconds: number) => {
      show(result, seconds);
      const { step, finding } = result;
      isGood &&= finding === null && result.problem === null;
      if (finding === null) return;
      lastFailure = { step, seed: finding.seed };
      if (finding.story) savePicture(file, step, finding, values.open === true);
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

function show({ step, runs, problem, finding, printed }: StepResult, seconds: number): void {
  const title = `Step ${step}: ${STEPS[step - 1]!.title}`;
  const took = dim(`${runs} ${runs === 1 ? 'run' : 'runs'}, ${seconds.toFixed(1)} s`);
  const says = problem ?? finding?.says;
  if (says === undefined) return console.log(`${styleText('green', '✓')} ${title}  ${took}`);
  console.log(`${styleText('red', '✗')} ${title}  ${took}\n\n  ${styleText('bold', plainText(says))}\n`);
  if (finding === null) return;
  for (const [i, { at, says: moment }] of finding.story?.moments.entries() ?? [])
    console.log(`  ${at.toFixed(0).padStart(6)} ms  ${plainText(moment)}  ${dim(finding.lines[i] ?? '')}`);
  console.log(dim(`\n  This broke the rule ‘${finding.rule}’.`));
  if (printed.length > 0)
    console.log(dim(`\n  Your code printed:\n${printed.map((line) => `  │ ${plainText(line)}`).join('\n')}`));
}

const pageOfFile = (file: string) => `${file.replace(/\.\w+$/, '')}.html`;

function savePicture(file: string, step: number, { says, story }: Finding, opensBrowser: boolean): void {
  const page = pageOfFile(file);
  writeFileSync(page, pageOf(says, [{ title: `Step ${step}: ${STEPS[step - 1]!.title}`, text: '', story }]));
  console.log(dim(`  The picture: ${page}`));
  if (!opensBrowser) return;
  const opener = { darwin: ['open'], win32: ['cmd', '/c', 'start', ''] }[process.platform as string] ?? ['xdg-open'];
  spawn(opener[0]!, [...opener.slice(1), page], { stdio: 'ignore', detached: true })
    .on('error', () => console.log(dim('  I can’t start a browser here. Open it yourself.')))
    .unref();
}

if (isGradingProcess()) await serveGrading(program, gradeRaft);
else main();
