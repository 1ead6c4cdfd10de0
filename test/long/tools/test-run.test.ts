import { spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { started } from '../../tools/started-processes.js';
import { until } from '../../support/until.ts';
import { REPOSITORY } from '../../support/repository.ts';

const TIMEOUT_MS = 60_000;

/** A Vitest worker, a server and a browser, whose own processes die with it. */
const MANY = 3;

/** Starts a test run with real tabs, and collects what it prints. */
function run(env: NodeJS.ProcessEnv = {}, ...otherFiles: string[]) {
  const args = ['node_modules/vitest/vitest.mjs', 'run', 'test/quick/browser/lesson', ...otherFiles];
  const child = spawn(process.execPath, args, { cwd: REPOSITORY, env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill('SIGKILL'));
  const said = { text: '', code: null as number | null };
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (said.text += text));
  child.on('exit', (code) => (said.code = code));
  return { child, said };
}

const ends = ({ code }: { code: number | null }) => code !== null;

test.each(['SIGINT', 'SIGTERM'] as const)(
  'a run that %s ends says what was under way, and leaves no process behind',
  async (signal) => {
    const { child, said } = run();
    await until(() => started(child.pid!).length >= MANY, {
      what: 'tabs',
      deadlineMs: TIMEOUT_MS,
    });
    child.kill(signal);
    await until(() => ends(said), { what: 'its end', deadlineMs: TIMEOUT_MS });
    expect(said.text).toContain(`stopped: it was ended by ${signal}`);
    expect(said.text).toContain('not run to the end: test/quick/browser/lesson.test.ts');
    expect(said.code).toBe(1);
    expect(started(child.pid!)).toEqual([]);
  },
);

test('so does one that meets its limit', async () => {
  // A run in which no test has ended counts as failed, so a short file runs beside the tabs.
  const { child, said } = run({ NETSPLIT_TEST_MINUTES: '0.3' }, 'test/quick/tools/sample');
  await until(() => ends(said), { what: 'its end', deadlineMs: TIMEOUT_MS });
  expect(said.text).toMatch(/stopped: it may take 0.3 minutes.*\nunder way: .*a lesson with two tabs/);
  expect(said.text.trimEnd()).toMatch(/\d+ passed, 0 failed$/);
  expect(started(child.pid!)).toEqual([]);
});
