import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildIfStale, COMMAND } from '#cli/setup/build.js';
import { simulation } from '../../support/simulated/planted-bug.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { REPOSITORY } from '../../support/repository.ts';

const PLANTED = 'test/support/simulated/planted-bug.ts';

interface Ended {
  readonly status: unknown;
  readonly stderr: string;
  readonly lines: readonly string[];
}

beforeAll(() => buildIfStale(REPOSITORY, COMMAND));

function command(name: string, ...options: string[]): Promise<Ended> {
  const args = ['run', '--silent', name, '--', ...options];
  return new Promise((resolve) =>
    execFile('npm', args, { cwd: REPOSITORY, timeout: 100_000 }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, stderr, lines: stdout.trim().split('\n') }),
    ),
  );
}

const sim = (...options: string[]) => command('sim', ...options);

test('a planted bug is found within 200 seeds, shrinks to the least faults and is replayed by the printed command', async () => {
  const found = await sim('--scenario-file', PLANTED, '--nodes', '3', '--seeds', '200');
  expect(found.status).toBe(1);
  const line = found.lines.find((text) => text.startsWith('seed '))!;
  const seed = Number(/^seed (\d+)/.exec(line)![1]);
  const numbers = /--faults=([\d,]+)/.exec(line)![1]!.split(',').map(Number);

  // The bug needs a pause and a later crash of the same node, and nothing else.
  const { faults, violations } = simulation.run(3, seed, numbers);
  expect(violations).not.toEqual([]);
  expect(faults.map(({ fault }) => fault)).toMatchObject([{ do: 'pause' }, { do: 'crash', keepDisk: true }]);
  expect(new Set(faults.map(({ fault }) => 'node' in fault && fault.node)).size).toBe(1);
  for (const left of numbers) {
    const without = numbers.filter((number) => number !== left);
    expect(simulation.run(3, seed, without).violations).toEqual([]);
  }

  const command = /npm run sim -- (.*)$/.exec(line)![1]!.split(' ');
  const replayed = await sim(...command);
  expect(replayed.status).toBe(1);
  expect(replayed.lines[0]).toBe(line);
  expect(replayed.lines.at(-1)).toMatch(/^seeds 1 failed 1 hash [0-9a-f]{16}$/);
});

test('what the clients of a seed did is written down, and the checker reads it', async () => {
  const file = join(tempFolder(), 'history.txt');
  const run = ['--nodes', '5', '--seed', '2', '--seeds', '1', '--history', file];
  expect((await sim('--scenario', 'raft', ...run)).status).toBe(0);
  expect(readFileSync(file, 'utf8').split('\n').length).toBeGreaterThan(20);
  const checked = await command('check', file, '--model', 'kv');
  expect([checked.status, checked.lines]).toEqual([0, ['linearizable']]);

  const none = await sim('--scenario', 'membership', ...run);
  expect([none.status, none.stderr.trim()]).toEqual([2, 'membership has no history for a checker']);
});

test('--list names scenarios and labs; a bad question is answered with these names and exit 2', async () => {
  const names = (await sim('--list')).lines;
  expect(names).toEqual(expect.arrayContaining(['raft', 'two-generals']));
  const unknown = await sim('--scenario', 'none');
  const answer = `--scenario must be one of ${names.join(', ')}`;
  expect([unknown.status, unknown.stderr.trim()]).toEqual([2, answer]);
  expect((await sim('--scenario', 'membership', '--nodes', 'many')).status).toBe(2);
  expect((await sim('--nonsense')).status).toBe(2);
});

test('--puzzles finds the fewest moves, and says which puzzles there are', async () => {
  const found = await sim('--puzzles', '--scenario', 'two-generals');
  expect([found.status, ...found.lines.slice(1)]).toEqual([
    0,
    "  moves 1 [ { message: 3, do: 'lose' } ]",
    'puzzles 1 failed 0',
  ]);
  const none = await sim('--puzzles', '--scenario', 'slow-server');
  expect([none.status, none.stderr]).toEqual([2, expect.stringContaining('two-generals')]);
});
