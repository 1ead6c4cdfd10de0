import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { MAX_SIMULATED_ON_WEBRTC } from '#client/session/simulated/settings.ts';
import { GIVE_WAY, launchBrowser, writeWrapper } from '../support/browsers/browser.ts';
import { PHONE_SCREEN } from '../support/phones/phone.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { percentile } from '../support/percentile.ts';
import { startTestServer } from '../support/server/server.ts';
import { STUDENT } from '../support/tabs/controls.ts';
import { type Crowd, openCrowd } from '../support/tabs/crowd.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { timeClicks } from './clicks.ts';
import { compare, type Row } from './section.ts';

/** How fast a student's page on an old phone answers a tap while the rest of the class joins. */

const RUNS = 3;

/** They run in two pages, and link by WebRTC. */
const JOINING = 2 * MAX_SIMULATED_ON_WEBRTC;

/** An old phone is about four times slower than this machine. */
const SLOWER = 4;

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
    const teacher = await Teacher.in(browsers[1], server.teachUrl);
    const crowd = await openCrowd(browsers[1], server.joinUrl);
    const since = performance.now();
    const joined = joinInTurn(teacher, crowd);
    const during = await tapsDuring(page, joined);
    return { before, during, joinedInMs: performance.now() - since };
  } finally {
    for (const browser of browsers) await browser.close();
    await server.stop();
    await rm(folder, { recursive: true });
  }
}

/** A room has one teacher's page with simulated students, and that can't carry them all. */
async function joinInTurn(teacher: Teacher, crowd: Crowd): Promise<void> {
  for (let count = 1; count <= MAX_SIMULATED_ON_WEBRTC; count++) {
    await teacher.classmates(count, { webrtc: true });
    await crowd.growTo(count);
  }
}

async function openPhone(browser: Browser, url: string): Promise<Page> {
  const page = await (await browser.newContext(PHONE_SCREEN)).newPage();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  await page.goto(url);
  await page.getByRole('button', { name: STUDENT.rename }).waitFor();
  return page;
}

/** A tap on the name turns it into an input, and one on the face beside it turns it back. Neither disturbs the links. */
async function tapsDuring(page: Page, until: Promise<unknown>): Promise<number[]> {
  const ownNode = page.getByRole('region', { name: STUDENT.ownNode });
  const face = ownNode.locator('svg').first();
  // The taps before may have left the input open.
  await face.tap();
  const buttons = [ownNode.getByRole('button', { name: STUDENT.rename }), face];
  return timeClicks(page, buttons, until, (x, y) => page.touchscreen.tap(x, y));
}
