import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, blankTabs, joinInTurn, LIMIT, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

/** How long one tab takes to join a class that is already there, compared with y-webrtc. */

/** Single joins differ by a third, so a median of five could fall on either side of the bar. */
const RUNS = 11;
const ALREADY_THERE = 7;

export async function run(): Promise<Row[]> {
  const both = await besideYWebrtc(RUNS, timedLastTab);
  const tookMs = both((ms) => ms);
  return [compare(`one tab joins ${ALREADY_THERE}, navigation to all links`, 'ms', tookMs, { atMost: 1.3 })];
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
