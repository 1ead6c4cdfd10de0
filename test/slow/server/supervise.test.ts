import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { RoomCode } from '#src/vocabulary.ts';
import { makeFolder, tab, verdict } from '../../support/server/signaling.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { until } from '../../support/until.ts';

/** `npm start` with its supervisor. */

/** The processes that `fork` has started for this data folder. */
function serversOf(data: string): number[] {
  const lines = execFileSync('ps', ['-Aww', '-o', 'pid=,args='], { encoding: 'utf8' }).split('\n');
  const own = lines.filter((line) => line.includes('cli/main.ts start') && line.includes(`--data ${data}`));
  return own.map((line) => Number.parseInt(line, 10));
}

async function startSupervised() {
  const data = await makeFolder();
  const options = ['--host', '127.0.0.1', '--port', '0', '--data', data];
  // A group of its own, as in a terminal.
  const supervisor = spawn(process.execPath, ['--import', 'tsx', 'cli/main.ts', ...options], {
    cwd: REPOSITORY,
    detached: true,
  });
  const exited = once(supervisor, 'close').then(([exitCode]) => exitCode as number | null);
  onTestFinished(async () => {
    supervisor.kill('SIGTERM');
    await exited;
  });
  let output = '';
  for (const stream of [supervisor.stdout, supervisor.stderr]) stream.on('data', (text) => (output += text));

  /** Waits for the links of the server that has started as this one, from 0. */
  async function started(number: number) {
    const [link, port, code, key] = await until(
      () => [...output.matchAll(/^Teach +http:\S+:(\d+)\/r\/(\w+)\/teach#(\w+)$/gm)][number],
      { what: `the links of server ${number}` },
      () => output,
    );
    // By the time that it answers, it has sent its first heartbeat.
    await fetch(`http://127.0.0.1:${port}/health`);
    const [processId] = serversOf(data);
    return { link, port: Number(port), code: code as RoomCode, key, processId: processId! };
  }
  return { supervisor, exited, started, servers: () => serversOf(data), output: () => output };
}

describe.skipIf(process.platform === 'win32')('SIG-67 the supervisor (needs POSIX signals)', () => {
  test('starts the server again after a hang and after a crash, with the same room, and gives up in the end', async () => {
    const { exited, started, servers, output } = await startSupervised();
    const first = await started(0);
    const teacher = tab(first);
    await teacher.enter(first.code, { role: 'observer', key: first.key });
    await teacher.ask('settings', { name: 'Physics' });

    process.kill(first.processId, 'SIGSTOP');
    const second = await started(1);
    expect(output()).toMatch(/The server stopped responding\. Netsplit starts it again/);
    process.kill(second.processId, 'SIGKILL');
    const third = await started(2);
    expect(output()).toMatch(/The server crashed \(SIGKILL\)\. Netsplit starts it again/);
    expect([second.link, third.link]).toEqual([first.link, first.link]);
    const entered = await tab(third, teacher).enter(first.code, { role: 'observer', key: first.key });
    expect(entered).toMatchObject({ room: { name: 'Physics' } });

    let exitCode: number | null | undefined;
    void exited.then((code) => (exitCode = code));
    const killNext = () => {
      for (const processId of servers()) process.kill(processId, 'SIGKILL');
      return exitCode !== undefined;
    };
    await until(killNext, { what: 'the supervisor to give up', everyMs: 200 });
    expect(exitCode).toBe(1);
    expect(output()).toMatch(/It has failed 5 times within a minute, so Netsplit gives up\. .*\n$/);
  });

  test('lets the server say goodbye at Ctrl+C', async () => {
    const { supervisor, exited, started, output } = await startSupervised();
    const server = await started(0);
    const student = tab(server);
    expect(verdict(await student.enter(server.code))).toBe('ok');
    const closed = student.closed();
    process.kill(-supervisor.pid!, 'SIGINT');
    await closed;
    expect([await exited, student.refusals()]).toEqual([0, ['closing']]);
    expect(output()).not.toContain('starts it again');
  });

  test.each([
    ['ends a server that hangs at Ctrl+C', 'SIGSTOP', 'SIGINT'],
    ['takes the server along if it’s killed', 'SIGCONT', 'SIGKILL'],
  ] as const)('%s', async (_what, forServer, forSupervisor) => {
    const { supervisor, exited, started, servers, output } = await startSupervised();
    const { processId } = await started(0);
    process.kill(processId, forServer);
    supervisor.kill(forSupervisor);
    await exited;
    await until(() => servers().length === 0, { what: 'the end of the server' });
    expect(output()).not.toContain('starts it again');
  });
});

test('SIG-67 a container has no supervisor', () => {
  expect(readFileSync(join(REPOSITORY, 'Dockerfile'), 'utf8')).toMatch(/^ENV .* NO_RESTART=1$/m);
});
