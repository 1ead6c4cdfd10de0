import { spawnSync } from 'node:child_process';
import { runCommand, UsageError } from '#cli/usage.ts';
import { LAB_PIECES, MAX_PIECE_MINUTES, type Piece, PIECES, SUBJECT_PIECES } from '../long/pieces.ts';
import { REPOSITORY } from '../support/repository.ts';

const USAGE = `npm run test:long -- PIECE [VITEST'S OPTIONS]
npm run test:long -- --all     every piece, one after the other, which takes hours
npm run test:long -- --list    the names of all pieces, as JSON

Runs one piece of the long tier. It's stopped, and fails, after ${MAX_PIECE_MINUTES} minutes. The list's two pieces take about an hour each.
NETSPLIT_TEST_MINUTES gives a slow machine more time.

${SUBJECT_PIECES.map(({ name, guards }) => `  ${name.padEnd(18)}${guards}`).join('\n')}

Each lab is a piece, too: ${LAB_PIECES.map(({ name }) => name).join(', ')}.`;

function passes({ paths, titles, minutes = MAX_PIECE_MINUTES }: Piece, options: readonly string[]): boolean {
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--mode', 'long', '--hideSkippedTests'];
  const { status } = spawnSync(process.execPath, [...vitest, ...paths, '-t', titles.source, ...options], {
    cwd: REPOSITORY,
    env: { NETSPLIT_TEST_MINUTES: String(minutes), ...process.env },
    stdio: 'inherit',
  });
  return status === 0;
}

async function main(): Promise<number> {
  const [name, ...options] = process.argv.slice(2);
  if (name === '--help' || name === '--list') {
    console.log(name === '--help' ? USAGE : JSON.stringify(PIECES.map((piece) => piece.name)));
    return 0;
  }
  if (name === '--all') {
    const failed = PIECES.filter((piece) => !passes(piece, options)).map((piece) => piece.name);
    console.log(failed.length === 0 ? 'All pieces have passed.' : `These pieces have failed: ${failed.join(', ')}.`);
    return failed.length === 0 ? 0 : 1;
  }
  if (name === undefined) throw new UsageError(USAGE);
  const piece = PIECES.find((each) => each.name === name);
  if (piece === undefined) throw new UsageError(`There's no piece '${name}'.\n\n${USAGE}`);
  return passes(piece, options) ? 0 : 1;
}

await runCommand(main);
