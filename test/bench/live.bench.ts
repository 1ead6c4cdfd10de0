import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, LEVEL, LIMIT, openClass, type Side } from './beside-y-webrtc.ts';
import { THING_EVERY_MS } from './moves.ts';
import { compare, type Row } from './section.ts';

/** What the live class costs a phone, while each student makes a move as often as they may. y-webrtc gets Automerge, too. */

const RUNS = 3;

/** No machine runs 28 tabs of y-webrtc. Its cost rises with the tabs. */
const TABS = 9;
/** They're even, so each tab begins by putting its thing on. */
const THINGS_EACH = { warmUp: 2, measured: 4 };
const IDLE_MS = 10_000;
const PHONE = { width: 390, height: 844 };

export async function run(): Promise<Row[]> {
  const all = await besideYWebrtc(RUNS, costOfEdit);
  const [forEachEdit, whileIdle] = [all(({ editMs }) => editMs), all(({ idleMs }) => idleMs)];
  return [
    compare('a phone’s processor time for each edit', 'ms', forEachEdit, LEVEL),
    compare('its processor time in a second without edits', 'ms', whileIdle, LEVEL),
  ];
}

async function costOfEdit(side: Side) {
  const browser = await launchBrowser();
  try {
    const pages = await openClass(side, browser, TABS);
    for (const page of pages) await page.setViewportSize(PHONE);
    await side.showList(browser, pages);
    let things = 0;
    const haveAll = () =>
      Promise.all(pages.map((page) => holds(page, (count) => window.writingTab!.moveCount() === count, things, LIMIT)));
    const allAdd = async (count: number) => {
      await Promise.all(
        pages.map((page, nth) => page.evaluate(makeMoves, [count, nth / TABS, THING_EVERY_MS] as const)),
      );
      things += count * TABS;
    };
    await haveAll();
    await allAdd(THINGS_EACH.warmUp);
    await haveAll();
    const busy = await spentBy(pages, () => allAdd(THINGS_EACH.measured));
    await haveAll();
    const idle = await spentBy(pages, () => delay(IDLE_MS));
    const idleMs = (1_000 * idle.processorMs) / idle.lastedMs;
    const netMs = busy.processorMs - (idleMs * busy.lastedMs) / 1_000;
    return { editMs: netMs / (THINGS_EACH.measured * TABS), idleMs };
  } finally {
    await browser.close();
  }
}

/** The mean processor time of these pages' whole processes, so WebRTC's threads count. */
async function spentBy(pages: readonly Page[], meanwhile: () => Promise<unknown>) {
  const clocks = await Promise.all(pages.map(processorClockOf));
  const readMean = async () => (await Promise.all(clocks.map((read) => read()))).reduce((a, b) => a + b) / pages.length;
  const [msBefore, beganAt] = [await readMean(), performance.now()];
  await meanwhile();
  return { lastedMs: performance.now() - beganAt, processorMs: (await readMean()) - msBefore };
}

async function processorClockOf(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  return async () =>
    1_000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ProcessTime')!.value;
}

/** Runs in the page. @param turn where in each period this tab comes, from 0 to 1 */
async function makeMoves([count, turn, everyMs]: readonly [number, number, number]): Promise<void> {
  const pass = (ms: number) => new Promise((due) => setTimeout(due, ms));
  await pass(turn * everyMs);
  for (let nth = 0; nth < count; nth++) {
    window.writingTab!.moveThing(nth % 2 === 0);
    await pass(everyMs);
  }
}
