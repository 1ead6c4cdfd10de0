import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { BOARD_CRDTS, type BoardCrdt } from '#src/room/protocol-options.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, LIMIT, openClass, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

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

interface Spent {
  readonly processorMs: number;
  readonly bytes: number;
}

declare global {
  interface Window {
    connections?: RTCPeerConnection[];
  }
}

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
    const forEachEdit = (nth: number): Spent => {
      const net = (cost: keyof Spent) =>
        (busy.byPage[nth]![cost] - (idle.byPage[nth]![cost] * busy.lastedMs) / idle.lastedMs) / edits;
      return { processorMs: net('processorMs'), bytes: net('bytes') };
    };
    return { phone: forEachEdit(0), typist: forEachEdit(1), projector: forEachEdit(2) };
  } finally {
    await browser.close();
  }
}

/** Of each page's whole process, so WebRTC's threads count. Bytes include SCTP and DTLS. */
async function spentBy(pages: readonly Page[], meanwhile: () => Promise<unknown>) {
  const clocks = await Promise.all(pages.map(processorClockOf));
  const readClocks = () => Promise.all(clocks.map((read) => read()));
  const readBytes = () => Promise.all(pages.map((page) => page.evaluate(receivedBytes)));
  // Counting the bytes takes time, too, so it's outside.
  const [bytesBefore, msBefore, startedAt] = [await readBytes(), await readClocks(), performance.now()];
  await meanwhile();
  const [lastedMs, msAfter, bytesAfter] = [performance.now() - startedAt, await readClocks(), await readBytes()];
  const byPage = pages.map((_, nth): Spent => ({
    processorMs: msAfter[nth]! - msBefore[nth]!,
    bytes: bytesAfter[nth]! - bytesBefore[nth]!,
  }));
  return { lastedMs, byPage };
}

async function processorClockOf(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  return async () =>
    1_000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ProcessTime')!.value;
}

/** Runs in the page, before its own code. */
function rememberConnections(): void {
  window.connections = [];
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      window.connections!.push(this);
    }
  };
}

/** Runs in the page. */
async function receivedBytes(): Promise<number> {
  let sum = 0;
  for (const connection of (window.connections ?? []).filter(({ connectionState }) => connectionState === 'connected'))
    (await connection.getStats()).forEach((stats: RTCTransportStats) => {
      if (stats.type === 'transport') sum += stats.bytesReceived ?? 0;
    });
  return sum;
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
