import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';
import { until } from '../until.ts';

/** `npx` installs packages, maybe over a slow line. */
const START_MS = 120_000;

/**
 * Starts Netsplit as a user would, and stops it after the test.
 *
 * @returns the address for students that it prints
 */
export async function printedJoinUrl(command: string, args: readonly string[], cwd: string): Promise<string> {
  const where = ['--port', '0', '--host', '127.0.0.1'];
  const child = spawn(command, [...args, ...where], { cwd, detached: true });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    if (child.exitCode === null) process.kill(-child.pid!, 'SIGTERM');
    await exited;
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (said += text));
  const found = await until(
    () => (child.exitCode === null ? /Join\s+(\S+)/.exec(said)?.[1] : 'it has ended'),
    { what: 'its Join line', deadlineMs: START_MS },
    () => said,
  );
  if (!found.startsWith('http')) throw new Error(`${command} has ended: ${said}`);
  return found;
}
