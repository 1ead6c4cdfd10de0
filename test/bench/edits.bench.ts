import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, LIMIT, openClass, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';
import { netSpent, rememberConnections, type Spent, spentBy } from './spent.ts';

/**
 * What one edit of the live class's text costs a phone that only reads and relays, compared with Yjs over y-webrtc.
 * Both pages show their text, and ours is watched by the teacher's page. y-webrtc has no such page, so the projector is
 * compared with its reader, too. What a page spends while nobody types is taken off.
 */

const RUNS = 3;
const TABS = 8;

const PHONE = { width: 390, height: 844 };
const LETTERS_BEFORE = 1_000;

/** Each of the others types a letter this often, and each letter is an edit. */
const LETTER_EVERY_MS = 1_000;
const LETTERS_EACH = { warmUp: 10, measured: 20 };
const IDLE_MS = 10_000;

/** The projector hears of the last edits, and records them, within this time. */
const SETTLE_MS = 3_000;

export async function run(): Promise<Row[]> {
  const both = await besideYWebrtc(RUNS, measure);
  const [processor, bytes] = [both(({ phone }) => phone.processorMs), both(({ phone }) => phone.bytes)];
  const [writing, projecting] = [
    both(({ typist }) => typist.processorMs),
    both(({ projector }) => projector.processorMs),
  ];
  return [
    compare('a receiver’s processor time for each edit', 'ms', processor, { atMost: 0.8 }),
    compare('bytes received for each edit', 'B', bytes, { atMost: 1.2 }),
    compare('a typist’s processor time for each edit', 'ms', writing, null),
    compare('the projector’s processor time for each edit', 'ms', projecting, null),
  ];
}

async function measure(side: Side): Promise<Record<'phone' | 'typist' | 'projector', Spent>> {
  const browser = await launchBrowser();
  try {
    const pages = await openClass({ ...side, more: rememberConnections }, browser, TABS);
    for (const page of pages) await page.setViewportSize(PHONE);
    const [reader, ...typists] = pages as [Page, ...Page[]];
    const measured = [reader, typists[0]!, (await side.showText(browser, pages)) ?? reader];
    let letters = 0;
    const arrived = (more: number) =>
      holds(reader, (count) => document.querySelector('textarea')!.value.length >= count, (letters += more), LIMIT);
    await typists[0]!.evaluate((text) => window.writingTab!.type(text), 'word '.repeat(LETTERS_BEFORE / 5));
    await arrived(LETTERS_BEFORE);

    const allType = (count: number) =>
      Promise.all(
        typists.map((page, nth) => page.evaluate(typeLetters, [count, nth / typists.length, LETTER_EVERY_MS] as const)),
      );
    await allType(LETTERS_EACH.warmUp);
    await arrived(LETTERS_EACH.warmUp * typists.length);
    const busy = await spentBy(measured, () => allType(LETTERS_EACH.measured));
    const edits = LETTERS_EACH.measured * typists.length;
    await arrived(edits);
    await delay(SETTLE_MS);
    const idle = await spentBy(measured, () => delay(IDLE_MS));
    const forEachEdit = (nth: number) => netSpent(busy, idle, nth, edits);
    return { phone: forEachEdit(0), typist: forEachEdit(1), projector: forEachEdit(2) };
  } finally {
    await browser.close();
  }
}

/** Runs in the page. @param turn where in each period this typist comes, from 0 to 1 */
async function typeLetters([count, turn, everyMs]: readonly [number, number, number]): Promise<void> {
  const startedAt = performance.now();
  const waitFor = (periods: number) =>
    new Promise((due) => setTimeout(due, startedAt + periods * everyMs - performance.now()));
  for (let nth = 0; nth < count; nth++) {
    await waitFor(nth + turn);
    window.writingTab!.type('word '.charAt(nth % 5));
  }
  await waitFor(count);
}
