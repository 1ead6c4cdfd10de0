import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { BOARD_CRDTS, type BoardCrdt } from '#src/room/protocol-options.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, LIMIT, openClass, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';
import { netSpent, rememberConnections, type Spent, spentBy } from './spent.ts';

/**
 * What one edit costs a phone that only reads, compared with Yjs over y-webrtc. Both pages show their text, and ours is
 * watched by the teacher's page. y-webrtc has no such page, so the projector is compared with its reader, too. What a
 * page spends while nobody types is taken off.
 */

const RUNS = 3;
const TABS = 8;

/** A wider page also shows how the edits were merged, and replays them for that. */
const PHONE = { width: 390, height: 844 };
const LETTERS_BEFORE = 1_000;

/** Each of the others types a letter this often, and each letter is an edit. */
const LETTER_EVERY_MS = 1_000;
const LETTERS_EACH = { warmUp: 10, measured: 20 };
const IDLE_MS = 10_000;

/** The projector hears of the last edits, and records them, within this time. */
const SETTLE_MS = 3_000;

export async function run(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const crdt of BOARD_CRDTS.filter((name) => name !== 'yjs')) {
    const both = await besideYWebrtc(RUNS, (side) => measure(side, crdt));
    const bar = (atMost: number) => (crdt === 'crdt' ? { atMost } : null);
    const [processor, bytes] = [both(({ phone }) => phone.processorMs), both(({ phone }) => phone.bytes)];
    const [writing, projecting] = [
      both(({ typist }) => typist.processorMs),
      both(({ projector }) => projector.processorMs),
    ];
    rows.push(
      compare(`${crdt}: a receiver’s processor time for each edit`, 'ms', processor, bar(0.8)),
      compare(`${crdt}: bytes received for each edit`, 'B', bytes, bar(1.2)),
      compare(`${crdt}: a typist’s processor time for each edit`, 'ms', writing, null),
      compare(`${crdt}: the projector’s processor time for each edit`, 'ms', projecting, null),
    );
  }
  return rows;
}

async function measure(side: Side, crdt: BoardCrdt): Promise<Record<'phone' | 'typist' | 'projector', Spent>> {
  const browser = await launchBrowser();
  try {
    const pages = await openClass({ ...side, more: rememberConnections }, browser, TABS);
    for (const page of pages) await page.setViewportSize(PHONE);
    const [reader, ...typists] = pages as [Page, ...Page[]];
    const measured = [reader, typists[0]!, (await side.showText(browser, pages, crdt)) ?? reader];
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
