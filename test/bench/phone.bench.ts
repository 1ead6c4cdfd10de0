import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { CLASS_SIZES } from '#client/session/classmates/settings.ts';
import { BOARD_CRDTS, type BoardCrdt } from '#src/room/choices.ts';
import { GIVE_WAY, launchBrowser, NAMING_HELPER, writeWrapper } from '../support/browsers/browser.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { Classroom, Student } from '../support/tabs/classroom.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { holds } from '../support/until.ts';
import { hasFetchedAhead, hasFastSignatures, LIMIT } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

/** A slow phone in a whole class, on a crowded access point. */

const RUNS = 3;
const SLOWER = 4;
const LETTERS_BEFORE = 10_000;

/** Four letters a second, as the text field collects them. */
const WORD = 'words ';
const WORD_EVERY_MS = 1_500;
const KEY_EVERY_MS = WORD_EVERY_MS / WORD.length;
const SENTENCE = 'and we shall meet again after the exam, at ten ';

/** A thirtieth of 20 Mbit/s. */
const BYTES_A_SECOND = 20e6 / 8 / 30;
const LATENCY_MS = 20;

export async function run(say: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const rows: Row[] = [];
  for (const crdt of BOARD_CRDTS.filter((name) => name !== 'yjs')) {
    const bar = (under: number) => (crdt === 'crdt' ? { under } : null);
    const opening = { ours: [] as number[], baseline: [] as number[] };
    for (let nth = 0; nth < RUNS; nth++) {
      opening.baseline.push(await msToFirstKeystroke(crdt, -1));
      opening.ours.push(await msToFirstKeystroke(crdt, BYTES_A_SECOND));
    }
    rows.push(compare(`${crdt}: ‘Open the board’ to a keystroke, beside a free line`, 'ms', opening, bar(2_000)));
    rows.push(
      compare(`${crdt}: main thread while 28 type, beside typing alone`, '%', await busyShares(crdt, say), bar(40)),
    );
  }
  return rows;
}

/** Over http, because browsers then take gzip and not brotli. @param bytesASecond -1 for no limit */
async function msToFirstKeystroke(crdt: BoardCrdt, bytesASecond: number): Promise<number> {
  const classroom = await Classroom.open({ isInsecure: true });
  try {
    const teacher = await Teacher.of(classroom);
    await teacher.order('choose', { boardCrdt: crdt });
    const [{ page }] = (await classroom.join(1)) as [Student];
    await holds(page, hasFetchedAhead, undefined, LIMIT);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Network.enable');
    const line = { downloadThroughput: bytesASecond, uploadThroughput: bytesASecond };
    await devtools.send('Network.emulateNetworkConditions', { offline: false, latency: LATENCY_MS, ...line });
    const startedAt = performance.now();
    await teacher.order('choose', { watching: 'board' });
    await page.waitForFunction(() => document.querySelector('textarea') !== null, undefined, LIMIT);
    await page.locator('textarea').press('a');
    return performance.now() - startedAt;
  } finally {
    await classroom.close();
  }
}

/** All write in the phone's text, which is more than a team does. The class has a browser that gives way to the phone. */
async function busyShares(crdt: BoardCrdt, say: (line: string) => void) {
  const classroom = await Classroom.open();
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-phone-'));
  const browser = await launchBrowser({ wrap: (file) => writeWrapper(join(folder, 'give-way'), GIVE_WAY, file) });
  try {
    const teacher = await Teacher.in(browser, classroom.teachUrl);
    const classmates = await teacher.classmates(CLASS_SIZES.class - 1);
    const context = await classroom.browser.newContext({ viewport: { width: 390, height: 844 } });
    await context.addInitScript(NAMING_HELPER);
    const phone = new Student(await context.newPage());
    await phone.page.goto(classroom.joinUrl);
    await phone.is('joined');
    await teacher.order('choose', { watching: 'board', boardCrdt: crdt });
    await holds(phone.page, hasFastSignatures, undefined, LIMIT);
    const text = phone.page.locator('textarea');
    const key = (await text.getAttribute('aria-label'))!;
    await text.fill('The exam is on Monday at ten, and it is in room 2\n'.repeat(LETTERS_BEFORE / 50));
    await text.press('Control+End');
    const hasLetters = (count: number) => (student: Student) =>
      student.until(
        `a text of ${count} letters`,
        async ({ board }, { crdt, key, count }) => String((await board.state(crdt))[key]).length >= count,
        { crdt, key, count },
      );
    await Promise.all(classmates.map(hasLetters(LETTERS_BEFORE)));

    const countLetters = () =>
      phone.run(async ({ board }, { crdt, key }) => String((await board.state(crdt))[key]).length, { crdt, key });
    const shares = { ours: [] as number[], baseline: [] as number[] };
    for (let nth = 0; nth < RUNS; nth++) {
      shares.baseline.push((await typeOn(phone.page, countLetters)).percent);
      const timers = await Promise.all(classmates.map((student) => keepsTyping(student, key)));
      const { percent, lastedMs, letters } = await typeOn(phone.page, countLetters);
      await classmates[0]!.run((_net, all) => all.forEach((timer) => clearInterval(timer)), timers);
      // A class that the machine is too slow for would flatter the phone, so what didn't arrive is extrapolated.
      const due = ((classmates.length + 1) * lastedMs) / KEY_EVERY_MS;
      shares.ours.push(percent * Math.max(1, due / letters));
      say(`${crdt}: ${percent.toFixed(0)}% for ${letters} of ${Math.round(due)} letters`);
    }
    return shares;
  } finally {
    await browser.close();
    await classroom.close();
    await rm(folder, { recursive: true });
  }
}

function keepsTyping(student: Student, key: string): Promise<number> {
  return student.run(
    async ({ board }, { key, word, everyMs, letters }) => {
      await new Promise((due) => setTimeout(due, everyMs * Math.random()));
      return self.setInterval(() => void board.type(key, Math.floor(letters * Math.random()), word), everyMs);
    },
    { key, word: WORD, everyMs: WORD_EVERY_MS, letters: LETTERS_BEFORE },
  );
}

/** @param countLetters those on the phone's board. The page may draw them a moment later */
async function typeOn(page: Page, countLetters: () => Promise<number>) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () => ({
    busyMs:
      1_000 *
      (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value,
    at: performance.now(),
  });
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  const lettersBefore = await countLetters();
  const before = await read();
  await page.keyboard.type(SENTENCE, { delay: KEY_EVERY_MS });
  const after = await read();
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  const letters = (await countLetters()) - lettersBefore;
  await devtools.detach();
  const lastedMs = after.at - before.at;
  return {
    percent: (100 * (after.busyMs - before.busyMs)) / lastedMs,
    lastedMs,
    letters,
  };
}
