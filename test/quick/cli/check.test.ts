import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { checkFile } from '#cli/check.ts';

const folder = mkdtempSync(join(tmpdir(), 'netsplit-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

let histories = 0;

/** The arguments that ask about a register with this history. */
function question(...lines: string[]): string[] {
  const file = join(folder, `history-${++histories}.txt`);
  writeFileSync(file, lines.join('\n'));
  return [file, '--model', 'register'];
}

const WRITE = ['0 :invoke :write 1', '0 :ok :write 1'];
const READ = ['1 :invoke :read nil', '1 :ok :read 1'];

test('a linearizable history: the command says so, exit 0', () => {
  const command = fileURLToPath(new URL('../../../cli/main.ts', import.meta.url));
  // npm removes this separator. Without npm, it may still be there.
  const args = [command, 'check', '--', ...question(...WRITE, ...READ)];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, 'linearizable\n']);
});

test('one that is not: says where it breaks and why, exit 1', () => {
  const asked = question(...WRITE, '1 :invoke :read nil', '1 :ok :read 2', ...WRITE);
  expect(checkFile(asked)).toEqual({
    exitCode: 1,
    text: expect.stringMatching(/^not linearizable\nIt breaks at line 4, with process 1: read "2"/),
  });
});

test.each([
  ['a malformed file', question(...WRITE, 'what?'), '.txt, line 3: '],
  ['a file that is not there', ['nowhere.txt', '--model', 'kv'], 'nowhere.txt cannot be read'],
  ['no model', ['nowhere.txt'], '--model register or kv'],
  ['no file', ['--model', 'kv'], 'Name one file'],
  ['an unknown option', ['--depth', '3'], '--depth'],
])('%s: says so, exit 2', (_, args, problem) => {
  expect(checkFile(args)).toEqual({ exitCode: 2, text: expect.stringContaining(problem) });
});
