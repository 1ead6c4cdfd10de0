import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { MAX_CLASSMATES } from '#client/session/teacher/classmate-count.ts';
import { GIVE_WAY, launchBrowser, writeWrapper, NAMING_HELPER } from '../support/browsers/browser.ts';
import { PHONE_SCREEN } from '../support/phones/phone.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { percentile } from '../support/percentile.ts';
import { startTestServer } from '../support/server/server.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { compare, type Row } from './section.ts';

/** How fast a student's page on an old phone answers a tap while the rest of the class joins. */

const RUNS = 3;

/** They run in two pages. */
const JOINING = 2 * MAX_CLASSMATES;

/** An old phone is about four times slower than this machine. */
const SLOWER = 4;

/** What's tapped in turn: each draws another part of the page. */
const PARTS = ['Mesh', 'Say', 'Me'];

const TAP_EVERY_MS = 250;

declare global {
  interface Window {
    tapsMs?: number[];
  }
}

export async function run(tell: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const quiet: number[][] = [];
  const busy: number[][] = [];
  for (let i = 0; i < RUNS; i++) {
    const { before, during, joinedInMs } = await measure();
    tell(`${JOINING} joined within ${Math.round(joinedInMs / 1_000)} s`);
    quiet.push(before);
    busy.push(during);
  }
  return [0.5, 0.95].map((share) => {
    const of = (runs: readonly number[][]) => runs.map((taps) => percentile(taps, share));
    const figure = `old phone while ${JOINING} join: from a tap until it is drawn, p${share * 100}`;
    return compare(figure, 'ms', { ours: of(busy), baseline: of(quiet) }, { under: 100 });
  });
}

async function measure() {
  const server = await startTestServer();
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-tap-'));
  const wrap = (executable: string) => writeWrapper(join(folder, 'give-way'), GIVE_WAY, executable);
  const browsers = [await launchBrowser(), await launchBrowser({ wrap })] as const;
  try {
    const page = await openPhone(browsers[0], server.joinUrl);
    const before = await tapsDuring(page, delay(3_000));
    const crowds = [await Teacher.in(browsers[1], server.teachUrl), await Teacher.in(browsers[1], server.teachUrl)];
    const since = performance.now();
    const joined = joinInTurn(crowds);
    const during = await tapsDuring(page, joined);
    return { before, during, joinedInMs: performance.now() - since };
  } finally {
    for (const browser of browsers) await browser.close();
    await server.stop();
    await rm(folder, { recursive: true });
  }
}

async function joinInTurn(crowds: readonly Teacher[]): Promise<void> {
  for (let count = 1; count <= MAX_CLASSMATES; count++) for (const crowd of crowds) await crowd.classmates(count);
}

async function openPhone(browser: Browser, url: string): Promise<Page> {
  const page = await (await browser.newContext(PHONE_SCREEN)).newPage();
  await page.addInitScript(NAMING_HELPER);
  await page.addInitScript(noteTaps);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  await page.goto(url);
  await page.getByRole('button', { name: PARTS[0]! }).waitFor();
  return page;
}

async function tapsDuring(page: Page, until: Promise<unknown>): Promise<number[]> {
  const over = until.then(() => true);
  const boxes = await Promise.all(PARTS.map((name) => page.getByRole('button', { name, exact: true }).boundingBox()));
  await page.evaluate(() => void (window.tapsMs = []));
  for (let i = 0; !(await Promise.race([over, delay(TAP_EVERY_MS, false)])); i++) {
    const { x, y, width, height } = boxes[i % boxes.length]!;
    await page.touchscreen.tap(x + width / 2, y + height / 2);
  }
  return page.evaluate(() => window.tapsMs!);
}

/** Runs in the page. A message that's posted in a frame arrives after that frame was painted. */
function noteTaps(): void {
  addEventListener(
    'click',
    ({ timeStamp }) =>
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => window.tapsMs?.push(performance.now() - timeStamp);
        port2.postMessage(null);
      }),
    { capture: true },
  );
}
