import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, blankTabs, joinInTurn, LIMIT, TABS, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

/** How long a class takes to open the page, one after the other or all at once, compared with y-webrtc. */

const RUNS = 5;
const ALREADY_THERE = 7;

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
  const lastTab = await besideYWebrtc(RUNS, timedLastTab);
  const figure = `one tab joins ${ALREADY_THERE}, navigation to all links`;
  return [
    ...rows,
    compare(
      figure,
      'ms',
      lastTab((ms) => ms),
      { atMost: 1.3 },
    ),
  ];
}

/** The others have drawn their pages, and are idle. */
async function timedLastTab(side: Side): Promise<number> {
  const browser = await launchBrowser();
  try {
    const pages = await blankTabs(side, browser, ALREADY_THERE + 1);
    const others = pages.slice(0, -1);
    await joinInTurn(side, others);
    await Promise.all(others.map((page) => holds(page, side.isLoaded, undefined, LIMIT)));
    const since = performance.now();
    await pages.at(-1)!.goto(side.url);
    await side.linked(pages);
    return performance.now() - since;
  } finally {
    await browser.close();
  }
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
