import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { launchBrowser, writeWrapper } from './browser.ts';

/** Nobody's real network: it exists only between the namespaces of one test. */
const NETWORK = '10.77.0';

function ip(...args: string[]): void {
  execFileSync('ip', args, { stdio: ['ignore', 'ignore', 'pipe'] });
}

/** Null if this machine can create network namespaces, else the reason why not. */
export function whyNoLan(): string | null {
  if (process.platform !== 'linux') return 'network namespaces are of Linux';
  const probe = `netsplit-probe-${process.pid}`;
  try {
    ip('netns', 'add', probe);
    ip('netns', 'del', probe);
    return null;
  } catch (error) {
    return `network namespaces cannot be made here (${String(error).split('\n')[0]})`;
  }
}

/** A search path without coturn. */
export const WITHOUT_RELAY = { PATH: '/usr/sbin' };

/**
 * A switch with hosts on it, each in its own network namespace, without a default route or multicast. It's like
 * a classroom's access point when the internet is down and mDNS is filtered.
 */
export class Lan {
  readonly #name = `netsplit${process.pid}`;
  #hosts = 0;
  #folder = '';
  readonly #browsers: Browser[] = [];

  async open(): Promise<void> {
    this.#folder = await mkdtemp(join(tmpdir(), 'netsplit-lan-'));
    ip('netns', 'add', this.#switch());
    ip('-n', this.#switch(), 'link', 'add', 'bridge', 'type', 'bridge', 'mcast_snooping', '0');
    ip('-n', this.#switch(), 'link', 'set', 'bridge', 'up');
  }

  async close(): Promise<void> {
    await Promise.all(this.#browsers.map((browser) => browser.close()));
    for (let host = 1; host <= this.#hosts; host++) ip('netns', 'del', this.#host(host));
    ip('netns', 'del', this.#switch());
    await rm(this.#folder, { recursive: true, force: true });
  }

  /** @returns its address, and the command prefix that runs a program on it */
  addHost(): { host: string; within: readonly string[] } {
    const number = ++this.#hosts;
    const host = this.#host(number);
    const port = `port${number}`;
    const address = `${NETWORK}.${number}`;
    ip('netns', 'add', host);
    ip('-n', this.#switch(), 'link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', host);
    ip('-n', this.#switch(), 'link', 'set', port, 'master', 'bridge', 'up');
    ip('-n', host, 'link', 'set', 'lo', 'up');
    ip('-n', host, 'link', 'set', 'eth0', 'multicast', 'off', 'up');
    ip('-n', host, 'addr', 'add', `${address}/24`, 'dev', 'eth0');
    return { host: address, within: ['ip', 'netns', 'exec', host] };
  }

  /** Client isolation, as on many access points: isolated hosts can't reach each other. */
  isolate(within: readonly string[]): void {
    const port = `port${within.at(-1)!.split('-').at(-1)}`;
    ip('-n', this.#switch(), 'link', 'set', port, 'type', 'bridge_slave', 'isolated', 'on');
  }

  /** Like a school's filter: web pages load, but the host can't send UDP. */
  blockUdp(within: readonly string[]): void {
    ip('-n', within.at(-1)!, 'rule', 'add', 'ipproto', 'udp', 'blackhole');
  }

  /** A browser on that host. */
  async launch(within: readonly string[]): Promise<Browser> {
    const path = join(this.#folder, within.at(-1)!);
    const browser = await launchBrowser({ wrap: (program) => writeWrapper(path, `exec ${within.join(' ')}`, program) });
    this.#browsers.push(browser);
    return browser;
  }

  #switch(): string {
    return `${this.#name}-switch`;
  }

  #host(number: number): string {
    return `${this.#name}-${number}`;
  }
}
