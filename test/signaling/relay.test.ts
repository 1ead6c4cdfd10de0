import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseIceServers } from '#cli/start-options.ts';
import { lanAddresses } from '#signaling/addresses.ts';
import { DEFAULT_RELAY_PORT } from '#signaling/relay.ts';
import type { IceAdvice } from '#src/wire/signaling-messages.ts';
import { whyWithout } from '../support/programs.ts';
import { startTestServer } from '../support/server.ts';
import { until } from '../support/until.ts';
import { openRoom, serve, serveAll, tab } from './support.ts';

/** The real coturn next to a real server, checked by coturn's own test client. */

const [address] = lanAddresses(networkInterfaces());
const excuse = address === undefined ? 'this machine is on no network' : whyWithout('turnserver', 'turnutils_uclient');
const title = 'a relay beside the server';

type Relay = NonNullable<IceAdvice['relay']>;

async function adviceFrom(server: { readonly port: number }): Promise<IceAdvice> {
  const { code } = await openRoom(server);
  const entered = await tab(server).enter(code);
  if (!entered.ok) expect.fail(entered.refusal.code);
  return entered.ice;
}

/** Two clients send each other packets through the relay. */
function converse({ port, username, credential }: Relay, ...more: string[]): Promise<string> {
  const words = ['-c', '-n', '3', '-p', String(port), '-u', username, '-w', credential, ...more];
  return new Promise((resolve) =>
    execFile('turnutils_uclient', [...words, address!], { timeout: 30_000 }, (_, said, problem) =>
      resolve(said + problem),
    ),
  );
}

function accepts({ port }: Relay): Promise<boolean> {
  const socket = connect(port, address);
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

const isUp = (relay: Relay) => until(() => accepts(relay), { what: 'a relay that listens', deadlineMs: 20_000 });
const isDown = (relay: Relay) => until(async () => !(await accepts(relay)), { what: 'its end', deadlineMs: 20_000 });

describe.skipIf(excuse !== null)(excuse === null ? title : `${title} (skipped: ${excuse})`, async () => {
  const server = excuse === null ? await serveAll({ host: '0.0.0.0' }) : { port: 0 };

  test('SIG-46 carries packets between two who have its credentials, by UDP and TCP, and for nobody else', async () => {
    const relay = (await adviceFrom(server)).relay!;
    await isUp(relay);
    expect(await converse(relay, '-y')).toContain('tot_recv_msgs=6');
    expect(await converse(relay, '-y', '-t')).toContain('tot_recv_msgs=6');
    const late = { ...relay, username: relay.username.replace(/^\d+/, '1000000000') };
    expect(await converse(late, '-y')).toContain('Cannot complete Allocation');
  });

  test('SIG-47 reaches no other machine', async () => {
    const relay = (await adviceFrom(server)).relay!;
    await isUp(relay);
    expect(await converse(relay, '-e', '192.0.2.77')).toContain('error 403 (Forbidden IP)');
  });

  test('SIG-46 another port is used if its own is taken', async () => {
    const other = createServer().listen(DEFAULT_RELAY_PORT);
    onTestFinished(() => void other.close());
    // Another relay may already have this port.
    await Promise.race([once(other, 'listening'), once(other, 'error')]).catch(() => undefined);
    const relay = (await adviceFrom(await serve({ host: '0.0.0.0' }))).relay!;
    expect(relay.port).not.toBe(DEFAULT_RELAY_PORT);
    await isUp(relay);
  });

  test('SIG-48 one that ends by itself is told of once, and to no tab', async () => {
    const problems: string[] = [];
    const own = await serve({ host: '0.0.0.0', report: (problem) => problems.push(problem) });
    const relay = (await adviceFrom(own)).relay!;
    await isUp(relay);
    const children = execFileSync('pgrep', ['-P', String(process.pid), 'turnserver'], {
      encoding: 'utf8',
    });
    process.kill(Number(children.trim().split('\n').at(-1)), 'SIGTERM');
    await until(() => problems.length > 0, { what: 'a word about it', deadlineMs: 20_000 });
    expect(problems).toEqual([expect.stringMatching(/^The relay \(turnserver\) has ended\./)]);
    expect((await adviceFrom(own)).relay).toBeNull();
  });

  test('SIG-48 it dies with a server that is killed', async () => {
    const killed = await startTestServer({ host: '0.0.0.0' });
    onTestFinished(() => killed.stop());
    const relay = (await adviceFrom({ port: Number(new URL(killed.origin).port) })).relay!;
    await isUp(relay);
    await killed.kill('SIGKILL');
    await isDown(relay);
  });
});

test('SIG-46 a site’s own coturn takes credentials that the server makes of their secret', async () => {
  const iceServers = parseIceServers('[{"urls":"turn:a.example","secret":"north"}]');
  if (typeof iceServers === 'string') expect.fail(iceServers);
  const { servers } = await adviceFrom(await serve({ iceServers }));
  expect(servers).toEqual([
    {
      urls: 'turn:a.example',
      username: expect.stringMatching(/^\d{10}:\w+$/),
      credential: expect.stringMatching(/^[\w+/]{27}=$/),
    },
  ]);
});
