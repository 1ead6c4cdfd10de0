import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { servePage } from '../support/browsers/served-page.ts';
import { startTestServer } from '../support/server/server.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { holds } from '../support/until.ts';
import type { Measured } from './section.ts';

/** Compares our page with y-webrtc, which has one Y.Map in a list, and nothing else. */

/** What benchmarks ask of a tab, ours or the baseline's. Times are true milliseconds since 1970. */
export interface WritingTab {
  /** How many others it has an open data channel to. */
  links(): number;
  /** Only ours has it. From then on, it looks at the board after each message. */
  openBoard?(): Promise<void>;
  /** @returns when it was written */
  write(key: string): number;
  /** Puts the tab's own thing on the list, or takes it off, in Yjs and in Automerge. */
  moveThing(isOn: boolean): void;
  /** How many moves Automerge has got. Null until it's loaded. */
  moveCount(): number | null;
  /** Every entry that has arrived so far, including its own, with the time of arrival. */
  arrivals(): readonly Arrival[];
}

export interface Arrival {
  readonly key: string;
  readonly at: number;
}

declare global {
  interface Window {
    writingTab?: WritingTab;
    /** Only the baseline has it. */
    loadList?: () => Promise<void>;
  }
}

/** The usual class size in these benchmarks. */
export const TABS = 12;

/** How long links and arrivals may take. */
export const LIMIT = { timeout: 180_000 };

/** What a tab of a class opens, and what runs in it before its own code. */
export interface Side {
  readonly url: string;
  readonly prepare: (() => void) | null;
  /** A benchmark's own script, which runs there, too. */
  readonly more?: () => void;
  /** Waits until all of these are linked to each other. */
  readonly linked: (pages: readonly Page[]) => Promise<void>;
  /** Runs in a page: whether it shows all of itself and has fetched all its files. Ours does once its links are open. */
  readonly isLoaded: () => boolean;
  /** Has all of these load Yjs and Automerge, for a list. Ours opens the live class, without a throttle. */
  readonly showList: (browser: Browser, pages: readonly Page[]) => Promise<unknown>;
}

/**
 * Measures both in turn, each time in a new class.
 *
 * @param withEmpty also measures as many empty pages, which is the browser's own share
 * @returns picks one value from all runs, for `compare`
 */
export async function besideYWebrtc<Run>(
  runs: number,
  measure: (side: Side) => Promise<Run>,
  withEmpty = false,
): Promise<(figure: (run: Run) => number) => Measured> {
  prepareTabs();
  const server = await startTestServer();
  const { stunPort } = (await (await fetch(`${server.origin}/health`)).json()) as {
    stunPort: number;
  };
  const signaling = await startYWebrtcServer();
  const page = await servePage(join(import.meta.dirname, 'baselines/y-webrtc-page/vite.config.ts'));
  const ours: Run[] = [];
  const baseline: Run[] = [];
  const empty: Run[] = [];
  try {
    for (let i = 0; i < runs; i++) {
      const question = `?room=${i}&signaling=${signaling.port}&stun=${stunPort}`;
      baseline.push(
        await measure({
          url: page.url + question,
          prepare: null,
          linked,
          isLoaded: () => true,
          showList: (_, pages) => Promise.all(pages.map((each) => each.evaluate(() => window.loadList!()))),
        }),
      );
      const made = await fetch(`${server.origin}/rooms`, { method: 'POST' });
      const { code, key } = (await made.json()) as { code: string; key: string };
      const url = `${server.origin}/r/${code}`;
      const showList: Side['showList'] = async (browser) => {
        const teacher = await Teacher.in(browser, `${url}/teach#${key}`);
        await teacher.callConsole('open', ['live']);
        await teacher.callConsole('live', [{ hopMs: 0 }]);
      };
      ours.push(await measure({ url, prepare: writeThroughConsole, linked, isLoaded: hasFetchedAhead, showList }));
      const nobody = {
        url: `${page.url}empty.html`,
        prepare: null,
        linked: async () => {},
        isLoaded: () => true,
        showList,
      };
      if (withEmpty) empty.push(await measure(nobody));
    }
  } finally {
    await page.close();
    signaling.stop();
    await server.stop();
  }
  return (figure) => ({
    ours: ours.map(figure),
    baseline: baseline.map(figure),
    empty: empty.map(figure),
  });
}

/** Tabs that have not navigated yet. */
export async function blankTabs({ prepare, more }: Side, browser: Browser, tabs = TABS): Promise<Page[]> {
  const pages: Page[] = [];
  for (let i = 0; i < tabs; i++) {
    const page = await (await browser.newContext()).newPage();
    for (const script of [prepare, more]) if (script) await page.addInitScript(script);
    pages.push(page);
  }
  return pages;
}

/** Opens tabs one by one, so that no two call each other at once, until all are linked to each other. */
export async function openClass(side: Side, browser: Browser, tabs = TABS): Promise<Page[]> {
  const pages = await blankTabs(side, browser, tabs);
  await joinInTurn(side, pages);
  return pages;
}

export async function joinInTurn(side: Side, pages: readonly Page[]): Promise<void> {
  for (const [i, page] of pages.entries()) {
    await page.goto(side.url);
    await side.linked(pages.slice(0, i + 1));
  }
}

/** Waits until all of these are linked to each other. */
async function linked(pages: readonly Page[]): Promise<void> {
  const isLinked = (others: number) => window.writingTab?.links() === others;
  await Promise.all(pages.map((page) => holds(page, isLinked, pages.length - 1, LIMIT)));
}

/** The signaling server that comes with y-webrtc, unmodified. It doesn't report its port, so it's given one. */
async function startYWebrtcServer(): Promise<{ port: number; stop(): void }> {
  const probe = createServer().listen(0);
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  probe.close();
  await once(probe, 'close');
  const program = join(import.meta.dirname, '../../node_modules/y-webrtc/bin/server.js');
  const child = spawn(process.execPath, [program], { env: { ...process.env, PORT: String(port) } });
  await once(child.stdout, 'data');
  return { port, stop: () => void child.kill('SIGKILL') };
}

/** Runs in our page: whether it's drawn, and has all the files that it fetches ahead. */
export function hasFetchedAhead(): boolean {
  const files = document.querySelector<HTMLMetaElement>('meta[name="follows"]')!.content.split(' ');
  const isFetched = (path: string) => performance.getEntriesByName(new URL(path, location.href).href).length > 0;
  return document.querySelector('section[aria-label="My node"]') !== null && files.every(isFetched);
}

/** Runs in our page before its own code, and makes it a writing tab through the student's console. */
function writeThroughConsole(): void {
  const chat = 'x'.repeat(40);
  const now = () => performance.timeOrigin + performance.now();
  const arrivals = new Map<string, number>();
  let isBoardOpen = false;
  const lookAtBoard = () => {
    const board = window.netsplit!.board.state('crdt') as { chat?: string[] };
    for (const item of board.chat ?? []) if (!arrivals.has(item)) arrivals.set(item, now());
  };
  // The console has no listener for edits, so the board is read after each message. A held edit follows by a timer.
  const messageCount = () => window.netsplit!.metrics()['board']!.messagesReceived;
  let countAtLastLook = 0;
  const afterMessage = () => {
    if (!isBoardOpen || messageCount() === countAtLastLook) return;
    countAtLastLook = messageCount();
    lookAtBoard();
    setTimeout(lookAtBoard, 5);
  };
  const onmessage = Object.getOwnPropertyDescriptor(RTCDataChannel.prototype, 'onmessage')!;
  Object.defineProperty(RTCDataChannel.prototype, 'onmessage', {
    ...onmessage,
    set(this: RTCDataChannel, handler: unknown) {
      onmessage.set!.call(this, handler);
      this.addEventListener('message', afterMessage);
    },
  });
  window.writingTab = {
    links: () => window.netsplit?.peers().filter(({ link }) => link === 'open').length ?? 0,
    moveThing: (isOn) => void window.netsplit!.live[isOn ? 'add' : 'remove'](),
    moveCount() {
      const { replicas, vector } = window.netsplit!.live.state();
      return replicas.automerge && Object.values(vector).reduce((sum, count) => sum + count, 0);
    },
    async openBoard() {
      await window.netsplit!.board.state('crdt');
      isBoardOpen = true;
    },
    write(key) {
      const writtenAt = now();
      void window.netsplit!.board.add('chat', key + chat);
      lookAtBoard();
      return writtenAt;
    },
    arrivals: () => [...arrivals].map(([item, at]) => ({ key: item.slice(0, -chat.length), at })),
  };
}
