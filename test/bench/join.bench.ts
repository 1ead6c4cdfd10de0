import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import { besideYWebrtc, blankTabs, joinInTurn, TABS, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

/** How long a class takes to open the page, one after the other or all at once, compared with y-webrtc. */

const RUNS = 5;

type Join = (side: Side, pages: readonly Page[]) => Promise<void>;

const WAYS: readonly (readonly [name: string, join: Join, atMost: number])[] = [
  ['one after the other', joinInTurn, 1.25],
  ['all at once', joinAtOnce, 1.15],
];

export async function run(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, join, atMost] of WAYS) {
    const both = await besideYWebrtc(RUNS, (side) => timed(side, join), true);
    const figure = `${TABS} tabs ${name}, navigation to full mesh`;
    const tookMs = both((ms) => ms);
    rows.push(compare(figure, 'ms', tookMs, { atMost }));
  }
  return rows;
}

async function joinAtOnce(side: Side, pages: readonly Page[]): Promise<void> {
  await Promise.all(pages.map((page) => page.goto(side.url)));
  await side.linked(pages);
}

async function timed(side: Side, join: Join): Promise<number> {
  const browser = await launchBrowser();
  try {
    const pages = await blankTabs(side, browser);
    const since = performance.now();
    await join(side, pages);
    return performance.now() - since;
  } finally {
    await browser.close();
  }
}
