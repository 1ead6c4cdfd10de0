import type { Browser, Page } from 'playwright-core';
import { median } from './section.ts';

/** A line of Chromium's own trace of its threads. Times are in microseconds. */
interface TraceRecord {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** CPU time, because tasks on a shared machine also wait for their turn. */
  readonly tdur?: number;
}

const MARK = 'netsplit-bench-mark';
const CATEGORIES = ['toplevel', 'blink.user_timing', 'devtools.timeline'];

/** What a page's main thread does during `meanwhile`. Only one page of a browser can be traced at a time. */
export async function tasksOf(browser: Browser, page: Page, meanwhile: () => Promise<void>) {
  await browser.startTracing(page, { categories: CATEGORIES });
  const startedAt = performance.now();
  await page.evaluate((mark) => void performance.mark(mark), MARK);
  await meanwhile();
  const lastedMs = performance.now() - startedAt;
  const text = (await browser.stopTracing()).toString('utf8');
  const { traceEvents } = JSON.parse(text) as { traceEvents: TraceRecord[] };
  const { pid, tid } = traceEvents.find((record) => record.name === MARK)!;
  const tasksMs = traceEvents
    .filter((record) => record.name.endsWith('RunTask') && record.pid === pid && record.tid === tid)
    .map(({ tdur = 0 }) => tdur / 1_000);
  return {
    share: tasksMs.reduce((sum, ms) => sum + ms, 0) / lastedMs,
    tasks: { ours: [Math.max(...tasksMs)], baseline: [median(tasksMs)] },
  };
}

/** Playwright's or Puppeteer's session with a whole browser. */
interface BrowserSession {
  send(method: 'SystemInfo.getProcessInfo'): Promise<{ processInfo: { id: number; cpuTime: number }[] }>;
}

export const processesOf = async (session: BrowserSession) =>
  (await session.send('SystemInfo.getProcessInfo')).processInfo;

/** The processor time that all of a browser's processes have used. */
export async function coreMs(session: BrowserSession): Promise<number> {
  return 1_000 * (await processesOf(session)).reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
