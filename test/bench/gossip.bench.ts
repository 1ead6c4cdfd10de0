import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import { percentile } from '../support/percentile.ts';
import { besideYWebrtc, openClass, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';
import { write } from './timed-writes.ts';

/** How fast writes reach a class, compared with y-webrtc. */

const RUNS = 5;

/** Enough for the compilers to optimise, and for every channel to carry something. */
const WARM_UP = 120;

/** Slow enough that one write has finished before the next begins, on two cores. */
const WRITES = 240;
const EVERY_MS = 50;

const BURST = 1_000;

interface Run {
  readonly latenciesMs: readonly number[];
  readonly messagesAWrite: number;
  readonly burstMs: number;
}

export async function run(): Promise<Row[]> {
  const both = await besideYWebrtc(RUNS, measure);
  const latency = (share: number) => both(({ latenciesMs }) => percentile(latenciesMs, share));
  const messages = both(({ messagesAWrite }) => messagesAWrite);
  const burst = both(({ burstMs }) => burstMs);
  return [
    compare('a write reaches all others, p50', 'ms', latency(0.5), { atMost: 0.9 }),
    compare('a write reaches all others, p99', 'ms', latency(0.99), { atMost: 1 }),
    compare('messages of its protocol a write', '', messages, { atMost: 0.2 }),
    compare(`burst of ${BURST} writes, until all have all`, 'ms', burst, { atMost: 0.8 }),
  ];
}

async function measure(side: Side): Promise<Run> {
  const browser = await launchBrowser();
  try {
    const pages = await openClass(side, browser);
    await write(pages, 'warm-up', WARM_UP, EVERY_MS);
    const before = await newsSent(pages);
    const paced = await write(pages, 'paced', WRITES, EVERY_MS);
    const messagesAWrite = ((await newsSent(pages)) - before) / WRITES;
    const { wholeMs } = await write(pages, 'burst', BURST, 0);
    return { latenciesMs: paced.latenciesMs, messagesAWrite, burstMs: wholeMs };
  } finally {
    await browser.close();
  }
}

async function newsSent(pages: readonly Page[]): Promise<number> {
  const sent = await Promise.all(pages.map((page) => page.evaluate(() => window.writingTab!.newsSent())));
  return sent.reduce((sum, count) => sum + count, 0);
}
