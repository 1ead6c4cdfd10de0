import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { makeFolder, tab, verdict } from '../../support/server/signaling.ts';
import { spawnSupervised } from '../../support/server/supervised.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { until } from '../../support/until.ts';

async function startSupervised() {
  const supervised = spawnSupervised(await makeFolder());
  onTestFinished(supervised.stop);
  return supervised;
}

describe.skipIf(process.platform === 'win32')('the supervisor (needs POSIX signals)', () => {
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

test('a container has no supervisor', () => {
  expect(readFileSync(join(REPOSITORY, 'Dockerfile'), 'utf8')).toMatch(/^ENV .* NO_RESTART=1$/m);
});
