import type { Page } from 'playwright-core';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { HostileTab } from './hostile-tab.ts';

/** Attacks that once froze pages for 3.5 to 50 seconds, and a way to measure that. */

export const HUGE_BROADCAST = 'x'.repeat(64_000);

/** 40 arrays within each other, each of which claims 33 million entries. */
const BOMB = Uint8Array.from(Array.from({ length: 40 }, () => [0xdd, 0x01, 0xff, 0xff, 0xff]).flat());

export async function sendBombs(hostile: HostileTab, victims: readonly NodeId[]): Promise<void> {
  for (const id of victims)
    for (const lane of ['management', 'datagram', 'stream'] as const) await hostile.send(id, lane, [BOMB]);
}

declare global {
  interface Window {
    testLongestGap?: number;
  }
}

/** From now on, the page notes how long it stands still, or is too busy to answer a touch. */
export async function watchFreezes(page: Page): Promise<void> {
  await page.evaluate(() => {
    let before = performance.now();
    window.testLongestGap = 0;
    setInterval(() => {
      const now = performance.now();
      window.testLongestGap = Math.max(window.testLongestGap!, now - before);
      before = now;
    }, 10);
  });
}

/** A page that hasn't answered by then may never do so. */
const GIVEN_UP_MS = 20_000;

/** The longest time for which the page has stood still since the last call, in milliseconds. */
export function longestFreeze(page: Page): Promise<number> {
  const given = new Promise<number>((resolve) => setTimeout(() => resolve(GIVEN_UP_MS), GIVEN_UP_MS).unref());
  const seen = page.evaluate(async () => {
    // If it stands still right now, this is noticed afterwards.
    await new Promise((done) => setTimeout(done, 50));
    const longest = window.testLongestGap!;
    window.testLongestGap = 0;
    return longest;
  });
  return Promise.race([seen, given]);
}
