import { spawn } from 'node:child_process';
import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { createServer, isIPv4 } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { Writable } from 'node:stream';
import type { NodeId } from '#src/vocabulary.ts';
import type { IceAdvice, IceServer } from '#src/wire/signaling-messages.ts';
import { bindFamilies } from './stun-server.ts';

/** Relays links between tabs that can't connect directly (TURN, RFC 8656), by coturn. */

export const DEFAULT_RELAY_PORT = 3479;

/** Long enough for a school day: an open page makes new links without joining again. */
const CREDENTIALS_LAST_S = 24 * 60 * 60;

/**
 * The shell becomes coturn. A second one kills coturn when the pipe to this process breaks, however it ended. A line on
 * the pipe means that coturn has already ended.
 */
const RUN = `(trap '' TERM; read -r line <&3 || kill -9 $$; rm -r "$0") & exec turnserver -c "$0/conf" 3<&-`;

export interface Relay {
  /** Null once coturn has ended. */
  advice(id: NodeId): IceAdvice['relay'];
  close(): Promise<void>;
}

/** With a shared secret, each tab gets its own credentials. */
export interface SiteIceServer extends IceServer {
  readonly secret?: string;
}

/**
 * @param urls the pages' addresses, where the relay listens too
 * @returns null if coturn isn't installed, or only this machine can open the pages
 */
export async function startRelay(urls: readonly string[], report: (problem: string) => void): Promise<Relay | null> {
  const addresses = urls.map((url) => new URL(url).hostname).filter((name) => isIPv4(name));
  const folders = (process.env.PATH ?? '').split(delimiter);
  const isInstalled = folders.some((folder) => existsSync(join(folder, 'turnserver')));
  const port = isInstalled && addresses.length > 0 ? await freePort() : null;
  if (port === null) return null;

  const secret = randomBytes(32).toString('hex');
  // Only this user can read this folder.
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-relay-'));
  await writeFile(join(folder, 'conf'), settings(port, addresses, secret));
  const child = spawn('sh', ['-c', RUN, folder], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    // Ctrl+C only reaches this process, which then ends the relay.
    detached: true,
  });
  const pipe = child.stdio[3] as Writable;
  pipe.on('error', () => undefined);
  let isRunning = true;
  const over = (): void => {
    if (isRunning) report('The relay (turnserver) has ended. To get it back, stop Netsplit and start it again.');
    isRunning = false;
    pipe.end('\n');
  };
  const ended = once(child, 'exit').then(over, over);
  return {
    advice: (id) => (isRunning ? { port, ...credentials(secret, id) } : null),
    async close() {
      isRunning = false;
      pipe.destroy();
      await ended;
    },
  };
}

/** Only relays to ports of this machine, where other relayed links are. So it doesn't open up a school's network. */
function settings(port: number, addresses: readonly string[], secret: string): string {
  const [own] = addresses;
  const listening = ['127.0.0.1', ...addresses].map((address) => `listening-ip=${address}`);
  return `log-file=stdout pidfile=/dev/null userdb=:memory: no-cli no-tls no-dtls no-rfc5780
    realm=netsplit use-auth-secret static-auth-secret=${secret}
    ${listening.join(' ')} listening-port=${port} relay-ip=${own} no-tcp-relay
    allowed-peer-ip=${own} denied-peer-ip=0.0.0.0-255.255.255.255`.replace(/\s+/g, '\n');
}

/** For both UDP and TCP. coturn itself would share a port with another coturn. */
async function freePort(): Promise<number | null> {
  for (const wanted of [DEFAULT_RELAY_PORT, 0, 0, 0, 0]) {
    const sockets = await bindFamilies('::', wanted);
    if (!sockets) continue;
    const { port } = sockets[0]!.address();
    const tcp = createServer().listen(port);
    const isFree = await once(tcp, 'listening').then(
      () => true,
      () => false,
    );
    tcp.close();
    for (const socket of sockets) socket.close();
    if (isFree) return port;
  }
  return null;
}

/**
 * coturn accepts these without knowing the tab: a name with an expiry time, signed with the shared secret. coturn reads
 * the machine's own clock, which continues while a laptop sleeps.
 */
function credentials(secret: string, id: NodeId): { username: string; credential: string } {
  const username = `${Math.floor(Date.now() / 1000) + CREDENTIALS_LAST_S}:${id}`;
  return { username, credential: createHmac('sha1', secret).update(username).digest('base64') };
}

export function adviceOf(servers: readonly SiteIceServer[], id: NodeId): IceServer[] {
  return servers.map(({ secret, ...server }) =>
    secret === undefined ? server : { ...server, ...credentials(secret, id) },
  );
}
