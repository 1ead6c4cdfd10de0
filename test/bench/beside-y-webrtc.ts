import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { servePage } from '../support/browsers/served-page.ts';
import { startTestServer } from '../support/server/server.ts';
import { hasFetchedAutomerge } from '../support/tabs/classroom.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { holds } from '../support/until.ts';
import { type Bar, type Measured, runs, tell } from './section.ts';

/** Compares our tabs with y-webrtc's. The baseline is y-webrtc under our own page, and beside it stands y-webrtc without one. */

/** What benchmarks ask of a tab, ours or y-webrtc's. Times are true milliseconds since 1970. */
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
    /** Only y-webrtc's page has these. */
    isDrawn?: () => boolean;
    loadList?: () => Promise<void>;
  }
}

/** The usual class size in these benchmarks. */
export const TABS = 12;

/** Our bar in each of these comparisons. */
export const LEVEL: Bar = { atMost: 1.1 };

/** How long links and arrivals may take. */
export const LIMIT = { timeout: 180_000 };

/** What a tab of a class opens, and what runs in it before its own code. */
export interface Side {
  readonly url: string;
  readonly prepare: (() => void) | null;
  /** Runs in a tab: whether it shows all of its page, and has all the files that it fetches ahead. */
  readonly isLoaded: () => boolean;
  /** Has all of these load Yjs and Automerge, for a list. Ours opens the live class, without a throttle. */
  readonly showList: (browser: Browser, pages: readonly Page[]) => Promise<unknown>;
}

/** The sides of one run, each with a new room. */
interface Sides<Each> {
  readonly ours: Each;
  readonly baseline: Each;
  readonly bare: Each;
}

/**
 * Measures all three in turn, each time in a new class.
 *
 * @returns picks one value from all runs, for `compare`
 */
export const besideYWebrtc = <Run>(runCount: number, measure: (side: Side) => Promise<Run>) =>
  withSides(runCount, async ({ bare, baseline, ours }) => {
    const told = (name: string, side: Side) => measure(side).finally(() => tell(`${name} is measured.`));
    return {
      bare: await told('y-webrtc without a page', bare),
      baseline: await told('y-webrtc with our page', baseline),
      ours: await told('Netsplit', ours),
    };
  });

/** Like `besideYWebrtc`, but leaves the order to `measure`. That also gets the address of an empty page. */
export async function withSides<Run>(
  runCount: number,
  measure: (sides: Sides<Side>, emptyUrl: string) => Promise<Sides<Run>>,
): Promise<(figure: (run: Run) => number) => Measured> {
  prepareTabs();
  const page = await servePage(join(import.meta.dirname, 'baselines/y-webrtc-page/vite.config.ts'));
  const server = await startTestServer();
  const { stunPort } = (await (await fetch(`${server.origin}/health`)).json()) as {
    stunPort: number;
  };
  const signaling = await startYWebrtcServer();
  const peer = (question: string): Side => ({
    url: `${page.url}?signaling=${signaling.port}&stun=${stunPort}&${question}`,
    prepare: null,
    isLoaded: () => window.isDrawn?.() ?? false,
    showList: (_, pages) => Promise.all(pages.map((each) => each.evaluate(() => window.loadList!()))),
  });
  const results: Sides<Run>[] = [];
  try {
    for (const nth of runs(runCount)) {
      const [bare, baseline] = [peer(`room=bare-${nth}`), peer(`room=drawn-${nth}&drawn`)];
      results.push(await measure({ ours: await newRoomAt(server.origin), baseline, bare }, `${page.url}empty.html`));
    }
  } finally {
    await page.close();
    signaling.stop();
    await server.stop();
  }
  return (figure) => ({
    ours: results.map(({ ours }) => figure(ours)),
    baseline: results.map(({ baseline }) => figure(baseline)),
    bare: results.map(({ bare }) => figure(bare)),
  });
}

async function newRoomAt(origin: string): Promise<Side> {
  const made = await fetch(`${origin}/rooms`, { method: 'POST' });
  const { code, key } = (await made.json()) as { code: string; key: string };
  const url = `${origin}/r/${code}`;
  return {
    url,
    prepare: writeThroughConsole,
    isLoaded: hasFetchedAutomerge,
    async showList(browser) {
      const teacher = await Teacher.in(browser, `${url}/teach#${key}`);
      await teacher.callConsole('open', ['live']);
      await teacher.callConsole('live', [{ hopMs: 0 }]);
    },
  };
}

/** Tabs that have not navigated yet. */
export async function blankTabs({ prepare }: Side, browser: Browser, tabs = TABS): Promise<Page[]> {
  const pages: Page[] = [];
  for (let i = 0; i < tabs; i++) {
    const page = await (await browser.newContext()).newPage();
    if (prepare) await page.addInitScript(prepare);
    pages.push(page);
  }
  return pages;
}

/** Opens tabs one by one, so that no two call each other at once, until all are linked to each other and have loaded. */
export async function openClass(side: Side, browser: Browser, tabs = TABS): Promise<Page[]> {
  const pages = await blankTabs(side, browser, tabs);
  for (const [i, page] of pages.entries()) {
    await page.goto(side.url);
    await linked(pages.slice(0, i + 1));
  }
  await Promise.all(pages.map((page) => holds(page, side.isLoaded, undefined, LIMIT)));
  return pages;
}

/** Waits until all of these are linked to each other. */
export async function linked(pages: readonly Page[]): Promise<void> {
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
