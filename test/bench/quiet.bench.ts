import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import puppeteer, { type Browser, type CDPSession, type Page } from 'puppeteer-core';
import { wholeBrowser } from '../support/browsers/browser.ts';
import { LEVEL, LIMIT, TABS, type Side, withSides } from './beside-y-webrtc.ts';
import { compare, type Row, tell } from './section.ts';
import { coreMs, processesOf } from './tasks.ts';

/**
 * What a class costs while nothing happens in it, compared with y-webrtc. Idle tabs leave most of the machine alone, and
 * each side has its own browser, so all are measured in the same minute.
 *
 * Playwright always watches the network, which makes a tab keep a copy of each download. So this uses Puppeteer.
 */

const RUNS = 2;

/** New clocks sync often, and a page only rests some time after the last event. By then everything is quiet. */
const SETTLED_MS = 20_000;
/** An idle page redraws once a minute, when its clock shows the next one. */
const LOOKED_FOR_MS = 60_000;

interface Class {
  readonly session: CDPSession;
  readonly pages: readonly Page[];
}

interface Run {
  /** The CPU time of all the browser's processes, in cores. */
  readonly cores: number;
  /** Above an empty page's. */
  readonly memoryATab: number;
  readonly sentASecond: number;
}

export async function run(): Promise<Row[]> {
  const all = await withSides(RUNS, async (sides, emptyUrl) => {
    const browsers: Browser[] = [];
    const open = async ({ url, prepare }: Pick<Side, 'url' | 'prepare'>): Promise<Class> => {
      const browser = await puppeteer.launch({ ...wholeBrowser(), networkEnabled: false });
      browsers.push(browser);
      const pages: Page[] = [];
      while (pages.length < TABS) {
        const page = await (await browser.createBrowserContext()).newPage();
        for (const script of [prepare, countMessages]) if (script) await page.evaluateOnNewDocument(script);
        await page.goto(url);
        pages.push(page);
      }
      return { session: await browser.target().createCDPSession(), pages };
    };
    try {
      const classes = {
        ours: await open(sides.ours),
        baseline: await open(sides.baseline),
        bare: await open(sides.bare),
      };
      const empty = await open({ url: emptyUrl, prepare: null });
      for (const name of ['ours', 'baseline', 'bare'] as const)
        for (const page of classes[name].pages)
          for (const isReady of [isLinked, sides[name].isLoaded])
            await page.waitForFunction(isReady, { ...LIMIT, polling: 500 }, TABS - 1);
      tell('All tabs have loaded, and now do nothing.');
      await delay(SETTLED_MS);
      const measured = (side: keyof typeof classes) => measure(classes[side], empty);
      const results = await Promise.all([measured('ours'), measured('baseline'), measured('bare')]);
      return { ours: results[0], baseline: results[1], bare: results[2] };
    } finally {
      await Promise.all(browsers.map((browser) => browser.close()));
    }
  });
  const cores = all((run) => run.cores);
  const memory = all((run) => run.memoryATab);
  const sent = all((run) => run.sentASecond);
  return [
    compare(`${TABS} idle tabs, processor time`, 'cores', cores, LEVEL),
    compare('memory of a tab, above an empty page', 'MB', memory, LEVEL),
    compare('messages of an idle node, a second', '', sent, { under: 12 }),
  ];
}

async function measure({ session, pages }: Class, empty: Class): Promise<Run> {
  const [sentBefore, msBefore, beganAt] = [await sentBy(pages), await coreMs(session), performance.now()];
  await delay(LOOKED_FOR_MS);
  const [lastedMs, msAfter, sentAfter] = [performance.now() - beganAt, await coreMs(session), await sentBy(pages)];
  return {
    cores: (msAfter - msBefore) / lastedMs,
    memoryATab: ((await memoryOf(session)) - (await memoryOf(empty.session))) / TABS,
    sentASecond: ((sentAfter - sentBefore) / TABS / lastedMs) * 1_000,
  };
}

/** In megabytes. Memory that processes share counts once. */
async function memoryOf(session: CDPSession): Promise<number> {
  const kilobytes = (await processesOf(session)).map(async ({ id }) => {
    const text = await readFile(`/proc/${id}/smaps_rollup`, 'utf8');
    return Number(/^Pss:\s+(\d+) kB/m.exec(text)![1]);
  });
  return (await Promise.all(kilobytes)).reduce((sum, each) => sum + each, 0) / 1_024;
}

declare global {
  interface Window {
    messagesSent?: number;
  }
}

async function sentBy(pages: readonly Page[]): Promise<number> {
  const sent = await Promise.all(pages.map((page) => page.evaluate(() => window.messagesSent!)));
  return sent.reduce((sum, each) => sum + each, 0);
}

/** Runs in the page. */
function isLinked(others: number): boolean {
  return window.writingTab?.links() === others;
}

/** Runs in the page, before its own code. */
function countMessages(): void {
  window.messagesSent = 0;
  const send = RTCDataChannel.prototype.send as (this: RTCDataChannel, data: unknown) => void;
  RTCDataChannel.prototype.send = function (this: RTCDataChannel, data: unknown) {
    window.messagesSent! += 1;
    send.call(this, data);
  };
}
