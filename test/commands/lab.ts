import { spawnSync } from 'node:child_process';
import { runCommand, UsageError } from '#cli/usage.ts';
import { LABS } from '#src/course/contents.ts';
import { REPOSITORY } from '../support/repository.ts';

const NAMES = LABS.map(({ name }) => name);

const USAGE = `npm run test:lab -- NAME [VITEST'S OPTIONS]

Plays all cases of one lab, of which CI only plays a sample: every test of any tier
that has the lab's name in its title, with all variants, faults and seeds.

The labs are ${NAMES.toSorted().join(', ')}.`;

async function main(): Promise<number> {
  const [name, ...options] = process.argv.slice(2);
  if (name === '--help') {
    console.log(USAGE);
    return 0;
  }
  if (name === undefined) throw new UsageError(USAGE);
  if (!NAMES.includes(name)) throw new UsageError(`There's no lab '${name}'.\n\n${USAGE}`);

  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--mode', 'long', '--hideSkippedTests'];
  const { status } = spawnSync(process.execPath, [...vitest, '-t', `\\b${name}\\b`, ...options], {
    cwd: REPOSITORY,
    stdio: 'inherit',
  });
  return status ?? 1;
}

await runCommand(main);
