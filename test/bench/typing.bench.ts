import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { GIVE_WAY, launchBrowser, writeWrapper } from '../support/browsers/browser.ts';
import { Student } from '../support/tabs/classroom.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { startTestServer } from '../support/server/server.ts';
import { textOn } from '../support/tabs/press.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { compare, type Row } from './section.ts';

/** Typing in the live class, in a real tab of a phone's size, in a long text. The baseline is the same in a short one. */

const LETTERS = { baseline: 1_000, ours: 20_000 };
const RUNS = 3;

/** Typing it takes several times as long as others' words may wait for a pause, so their cost is counted. */
const SENTENCE = 'and we shall meet again after the exam, at ten '.repeat(4);
const KEY_EVERY_MS = 120;

/** The others type a word this often each. */
const WORD_EVERY_MS = 1_500;
const WORD = 'word ';

const CASES = [
  { name: 'alone', typists: 0, slower: 1 },
  { name: 'old phone, 12 others type', typists: 12, slower: 4 },
];

declare global {
  interface Window {
    longestTaskMs?: number;
  }
}

export async function run(say: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const rows: Row[] = [];
  for (const { name, typists, slower } of CASES) {
    const { keystrokes, tasks } = await measure(typists, slower, say);
    rows.push(compare(`${name}: main thread for a keystroke`, 'ms', keystrokes, { atMost: 2 }));
    rows.push(compare(`${name}: longest task, or 50 if none is longer`, 'ms', tasks, { under: 100 }));
  }
  return rows;
}

async function measure(typists: number, slower: number, say: (line: string) => void) {
  const server = await startTestServer();
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-typing-'));
  const wrap = (executable: string) => writeWrapper(join(folder, 'give-way'), GIVE_WAY, executable);
  const browsers = [await launchBrowser(), await launchBrowser({ wrap })] as const;
  try {
    const teacher = await Teacher.in(browsers[1], server.teachUrl);
    const simulatedStudents = await teacher.classmates(Math.max(1, typists));
    const context = await browsers[0].newContext({ viewport: { width: 390, height: 844 } });
    const phone = new Student(await context.newPage());
    await phone.page.goto(server.joinUrl);
    await phone.is('joined');

    const keystrokes = { ours: [] as number[], baseline: [] as number[] };
    const tasks = { ours: [] as number[], baseline: [] as number[] };
    for (let nth = 0; nth < 2 * RUNS; nth++) {
      const which = nth % 2 === 0 ? 'baseline' : 'ours';
      await teacher.shareText();
      await textOn(phone.page).waitFor();
      await fill(phone, simulatedStudents, LETTERS[which]);
      const timers = await Promise.all(simulatedStudents.slice(0, typists).map(keepsTyping));
      const { keystrokeMs, longestTaskMs } = await typeOn(phone.page, slower);
      const words = (await textOn(phone.page).inputValue()).split(WORD).length - 1;
      if (typists > 0 && words === 0) throw new Error('The phone showed none of the others’ words.');
      await simulatedStudents[0]!.run((_net, all) => all.forEach((timer) => clearInterval(timer)), timers);
      say(
        `${LETTERS[which]} letters: ${keystrokeMs.toFixed(1)} ms a keystroke, longest task ${longestTaskMs} ms, ${words} words of others`,
      );
      keystrokes[which].push(keystrokeMs);
      tasks[which].push(longestTaskMs);
    }
    return { keystrokes, tasks };
  } finally {
    for (const browser of browsers) await browser.close();
    await server.stop();
    await rm(folder, { recursive: true });
  }
}

/** Into an empty text, in edits of four lines. */
async function fill(author: Student, readers: readonly Student[], letters: number): Promise<void> {
  const key = TEXT_KEY;
  const allHave = async (length: number) => {
    for (const node of [author, ...readers])
      await node.until(
        `a text of ${length} letters`,
        async ({ board }, { key, length }) => String((await board.state('yjs'))[key] ?? '').length === length,
        { key, length },
      );
  };
  await allHave(0);
  await author.run(
    async ({ board }, { key, letters }) => {
      const lines = 'The exam is on Monday at ten, and it is in room 2\n'.repeat(4);
      for (let at = 0; at < letters; at += lines.length) await board.type(key, at, lines);
    },
    { key, letters },
  );
  await allHave(letters);
}

function keepsTyping(student: Student): Promise<number> {
  return student.run(
    ({ board }, { key, word, everyMs }) =>
      self.setInterval(() => void board.type(key, Math.floor(500 * Math.random()), word), everyMs),
    { key: TEXT_KEY, word: WORD, everyMs: WORD_EVERY_MS },
  );
}

async function typeOn(page: Page, slower: number) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busyMs = async () =>
    1_000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  await textOn(page).press('Control+End');
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slower });
  await page.evaluate(() => {
    window.longestTaskMs = 50;
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) window.longestTaskMs = Math.max(window.longestTaskMs!, duration);
    }).observe({ type: 'longtask' });
  });
  const before = await busyMs();
  await page.keyboard.type(SENTENCE, { delay: KEY_EVERY_MS });
  const keystrokeMs = ((await busyMs()) - before) / SENTENCE.length;
  const longestTaskMs = await page.evaluate(() => window.longestTaskMs!);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await devtools.detach();
  return { keystrokeMs, longestTaskMs };
}
