import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runCommand, UsageError, parseWholeNumber } from '#cli/usage.ts';
import { REPOSITORY, repositoryFiles } from '../support/repository.ts';
import { type History, inTurn, lineOf } from '../tools/long-turns.ts';

const USAGE = `npm run test:long -- [--minutes N] [PATH …]

Runs the files of test/long/ one after the other, first those that passed longest
ago. With --minutes, it passes over those that won't fit, and stops when the time is
up. With paths, it only takes files whose names contain one of them.

It notes each file's outcome in test/long/history.json. Commit that, so that the
next run goes on where this one has stopped.`;

const HISTORY = join(REPOSITORY, 'test/long/history.json');

const MAX_MINUTES = 24 * 60;

async function main(): Promise<number> {
  const { values, positionals: paths } = parseArgs({
    allowPositionals: true,
    options: { minutes: { type: 'string' }, help: { type: 'boolean' } },
  });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const endsAt =
    performance.now() + 60_000 * parseWholeNumber('minutes', values.minutes ?? `${MAX_MINUTES}`, 1, MAX_MINUTES);
  const all = repositoryFiles().filter((file) => /^test\/long\/.*\.test\.ts$/.test(file));
  const files = all.filter((file) => paths.length === 0 || paths.some((path) => file.includes(path)));
  if (files.length === 0) throw new UsageError(`No file of test/long/ has '${paths.join("' or '")}' in its name.`);

  const history = JSON.parse(readFileSync(HISTORY, 'utf8')) as History;
  const outcomes = { passed: [] as string[], failed: [] as string[], 'left out': [] as string[] };
  for (const file of inTurn(files, history)) {
    const secondsLeft = (endsAt - performance.now()) / 1_000;
    if (secondsLeft <= (history[file]?.seconds ?? 0)) {
      outcomes['left out'].push(file);
      continue;
    }
    const { hasPassed, seconds } = run(file, secondsLeft);
    outcomes[hasPassed ? 'passed' : seconds >= secondsLeft ? 'left out' : 'failed'].push(file);
    const passedAt = hasPassed ? new Date().toISOString() : (history[file]?.passedAt ?? null);
    // A file that didn't get to its end takes at least as long as it ran.
    history[file] = { passedAt, seconds: hasPassed ? seconds : Math.max(seconds, history[file]?.seconds ?? 0) };
    const kept = all.flatMap((each) => (history[each] ? [[each, history[each]]] : []));
    writeFileSync(HISTORY, `${JSON.stringify(Object.fromEntries(kept), null, 2)}\n`);
  }

  for (const [outcome, some] of Object.entries(outcomes))
    for (const file of some) console.log(`${outcome}: ${lineOf(file, history)}`);
  const counts = Object.entries(outcomes).map(([outcome, some]) => `${some.length} ${outcome}`);
  console.log(`Files: ${counts.join(', ')}`);
  return outcomes.failed.length === 0 ? 0 : 1;
}

function run(file: string, withinSeconds: number) {
  const startedAt = performance.now();
  const { status } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', file], {
    cwd: REPOSITORY,
    stdio: 'inherit',
    env: { ...process.env, NETSPLIT_TEST_MINUTES: String(withinSeconds / 60) },
  });
  return { hasPassed: status === 0, seconds: Math.ceil((performance.now() - startedAt) / 1_000) };
}

await runCommand(main);
