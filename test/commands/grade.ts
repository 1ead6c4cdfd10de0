import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundle } from '#cli/grader/bundle.ts';

/** `npm run grade`: `cli/grader/grade.ts` as one file, because only the bundler can build the programs that run in QuickJS. */
const folder = mkdtempSync(join(tmpdir(), 'netsplit-grade-'));
try {
  const program = join(folder, 'grade.mjs');
  writeFileSync(program, await bundle('grade'));
  const { status } = spawnSync(process.execPath, [program, ...process.argv.slice(2)], { stdio: 'inherit' });
  process.exitCode = status ?? 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
