import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { holds } from '../support/until.ts';
import { LIMIT, type Arrival } from './beside-y-webrtc.ts';

/** Enough for all tabs to learn when to begin. */
const LEAD_MS = 500;

/** When everybody has everything, the last redundant copies are still on their way. */
const SETTLE_MS = 1_000;

/** Tabs write in turn. @returns how long each write took to reach all others, in the order of writing */
export async function write(pages: readonly Page[], round: string, count: number, everyMs: number) {
  const startAt = Date.now() + LEAD_MS;
  const entries = Array.from({ length: count }, (_, i) => ({
    key: `${round} ${i}`,
    at: startAt + i * everyMs,
  }));
  const written = await Promise.all(
    pages.map((page, tab) =>
      page.evaluate(
        writeEntries,
        entries.filter((_, i) => i % pages.length === tab),
      ),
    ),
  );
  const hasAll = ([prefix, wanted]: readonly [string, number]) =>
    window.writingTab!.arrivals().filter(({ key }) => key.startsWith(prefix)).length >= wanted;
  await Promise.all(pages.map((page) => holds(page, hasAll, [round, count] as const, LIMIT)));
  await delay(SETTLE_MS);
  const arrived = await Promise.all(
    pages.map(async (page) => {
      const arrivals = await page.evaluate(() => window.writingTab!.arrivals());
      return new Map(arrivals.map(({ key, at }) => [key, at]));
    }),
  );
  return written
    .flat()
    .sort((a, b) => a.at - b.at)
    .map(({ key, at }) => Math.max(...arrived.map((times) => times.get(key)!)) - at);
}

/** Runs in the page. @param entries when to write each of them. @returns when each was written */
async function writeEntries(entries: readonly Arrival[]): Promise<Arrival[]> {
  const written: Arrival[] = [];
  for (const { key, at } of entries) {
    const waitMs = at - (performance.timeOrigin + performance.now());
    if (waitMs > 0) await new Promise((done) => setTimeout(done, waitMs));
    written.push({ key, at: window.writingTab!.write(key) });
  }
  return written;
}
