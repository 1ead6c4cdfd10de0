import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { Classroom, fullMesh, idsOf, withoutFrames, type Student } from '../support/tabs/classroom.ts';
import { waitForRoomState, Teacher, orderEventOf } from '../support/tabs/teacher.ts';
import { compare, type Row } from './section.ts';
import { tasksOf } from './tasks.ts';
import { REPLAY, ROOM, TEACHER } from '../support/tabs/controls.ts';
import { showNetwork } from '../support/tabs/press.ts';

/** The teacher's page with a large class: what it costs to watch, and how soon changes take effect. */

const CROWD = 24;

/** For measuring changes: two cores have to run all tabs of a real class of this size. */
const CLASS = 8;

/** Flooding a broadcast through a full mesh of 24 takes 529 messages: 23 at first, then 22 per receiver. */
const BROADCAST_EVERY_MS = 1_000;

/** A new tab is busy for a while: it fetches the rest of its page, and syncs its clock often. */
const JOIN_EVERY_MS = 1_000;
const SETTLED_MS = 10_000;

const LOOKED_FOR_MS = 10_000;
const SCRUBBED_FOR_MS = 4_000;

/** A minute of such a class is tens of thousands of events. */
const OPEN_LIMIT_MS = 60_000;

const SPLITS = 5;

const VIEWPORT = { width: 1440, height: 900 };

export async function run(): Promise<Row[]> {
  prepareTabs();
  return [...(await withTeacher(CROWD, look)), ...(await withTeacher(CLASS, act))];
}

/** The teacher's page gets its own browser, because a teacher has their own computer. */
async function withTeacher(
  size: number,
  measure: (teacher: Teacher, students: readonly Student[], browser: Browser) => Promise<Row[]>,
): Promise<Row[]> {
  const room = await Classroom.open();
  const browser = await launchBrowser();
  try {
    // If two cores can't keep up with the tabs, they suspect each other, and the page has a storm to show.
    while (room.students.length < size) {
      await room.join(1, undefined, withoutFrames);
      await fullMesh(room.students);
      await delay(JOIN_EVERY_MS);
    }
    const teacher = await Teacher.in(browser, room.server.teachUrl, { viewport: VIEWPORT });
    await teacher.watches(size);
    await showNetwork(teacher.page);
    await delay(SETTLED_MS);
    return await measure(teacher, room.students, browser);
  } finally {
    await browser.close();
    await room.close();
  }
}

async function look({ page }: Teacher, students: readonly Student[], browser: Browser) {
  let speaker = 0;
  const talk = setInterval(() => {
    void students[speaker++ % students.length]!.call('broadcast', 'x'.repeat(40)).catch(() => {});
  }, BROADCAST_EVERY_MS);
  const looked = await tasksOf(browser, page, () => delay(LOOKED_FOR_MS));
  clearInterval(talk);
  const of = `teacher’s page, ${students.length} tabs that talk`;
  const share = { ours: [looked.share], baseline: [1] };
  return [
    compare(`${of}: main thread, of one core`, '', share, { under: 0.5 }),
    compare(`${of}: longest task, beside the usual one`, 'ms', looked.tasks, { under: 100 }),
    ...(await replay(browser, page)),
  ];
}

/** Exports the recording, opens it again, and scrubs from one end to the other. */
async function replay(browser: Browser, teacher: Page): Promise<Row[]> {
  const download = teacher.waitForEvent('download');
  await teacher.getByRole('button', { name: TEACHER.classPanel }).click();
  await teacher.getByRole('button', { name: ROOM.exportRecording }).click();
  const path = await (await download).path();
  const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
  const parsedAt = performance.now();
  for (const line of lines) JSON.parse(line);
  const parsedMs = performance.now() - parsedAt;

  const page = await (await browser.newContext({ viewport: VIEWPORT })).newPage();
  await page.goto(new URL('/replay', teacher.url()).href);
  const openedAt = performance.now();
  await page.locator('input[type=file]').setInputFiles(path);
  await page.getByLabel(REPLAY.moment).waitFor({ timeout: OPEN_LIMIT_MS });
  const opened = { ours: [performance.now() - openedAt], baseline: [parsedMs] };
  const { tasks } = await tasksOf(browser, page, () => page.evaluate(scrub, SCRUBBED_FOR_MS));
  const of = `a recording of ${lines.length} lines`;
  return [
    compare(`${of}: opened, beside parsed`, 'ms', opened, null),
    compare(`${of}: longest task while it is scrubbed`, 'ms', tasks, null),
  ];
}

/** Runs in the page: drags the slider from the beginning to the end. */
async function scrub(forMs: number): Promise<void> {
  const slider = document.querySelector<HTMLInputElement>('input[type=range]')!;
  const [from, to] = [Number(slider.min), Number(slider.max)];
  const startedAt = performance.now();
  for (let share = 0; share < 1; share = (performance.now() - startedAt) / forMs) {
    slider.value = String(from + (to - from) * share);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((done) => requestAnimationFrame(done));
  }
}

/** Measures the time from the click until the last tab obeys, and until the mesh is whole again. */
async function act(teacher: Teacher, students: readonly Student[]): Promise<Row[]> {
  const ids = await idsOf(students);
  const felt: number[] = [];
  const healed: number[] = [];
  const broadcast: number[] = [];
  const order = async (give: () => Promise<{ version: number }>) => {
    const clickedAt = await teacher.page.evaluate(() => performance.timeOrigin + performance.now());
    const { version } = await give();
    await waitForRoomState(students, version);
    const told = await Promise.all(students.map((each) => orderEventOf(each, version)));
    felt.push(Math.max(...told.map(({ at }) => at)) - clickedAt);
    return clickedAt;
  };
  for (let i = 0; i < SPLITS; i++) {
    broadcast.push(await broadcastMs(students));
    const part = (isApart: boolean) => ids.filter((_, at) => (at % 3 === i % 3) === isApart);
    await order(() => teacher.order('partition', [part(false), part(true)], { style: 'cut' }));
    const healedAt = await order(() => teacher.order('heal'));
    const whole = await Promise.all(students.map((each) => each.hasOpenLinks(students.length - 1)));
    healed.push(Math.max(...whole) - healedAt);
  }
  const beside = (ours: number[]) => ({ ours, baseline: broadcast });
  return [
    compare('from the click until every tab obeys, beside a broadcast', 'ms', beside(felt), {
      under: 300,
    }),
    compare('from the click until the mesh is whole', 'ms', beside(healed), { under: 3_000 }),
  ];
}

/** How long one broadcast takes to reach everybody. */
async function broadcastMs(students: readonly Student[]): Promise<number> {
  const { id, sentAt } = await students[0]!.call('broadcast', 'compare');
  await Promise.all(students.map((each) => each.hasDelivered(id)));
  const all = (await Promise.all(students.map((each) => each.call('delivered')))).flat();
  const arrivals = all.filter((each) => each.id === id).map(({ receivedAt }) => receivedAt);
  return Math.max(...arrivals) - sentAt;
}
