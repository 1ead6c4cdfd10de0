import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { TEAM_LABS } from '#src/course/contents.ts';
import { Classroom, withoutFrames } from '../support/tabs/classroom.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { playLab } from '../support/tabs/played-lab.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { compare, median, type Row } from './section.ts';
import { tasksOf } from './tasks.ts';
import { LAB, LOBBY, START } from '../support/tabs/controls.ts';
import { press } from '../support/tabs/press.ts';

/** What a class waits for: nodes to try it alone, a question on every phone, a page that never hangs. */

const TABS = 4;
const RUNS = 5;

const PROJECTED = { width: 1440, height: 900 };

/** By then a class has sat down, and pages have prefetched what they need. */
const SETTLED_MS = 8_000;

export async function run(tell: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const classroom = await Classroom.open();
  try {
    return [await alone(classroom), await question(classroom), await tasks(tell)];
  } finally {
    await classroom.close();
  }
}

/** The teacher's page, which also runs the simulated students, in each lab from the question to the result. */
async function tasks(tell: (line: string) => void): Promise<Row> {
  const classroom = await Classroom.open();
  // It gets its own browser, because a teacher has their own computer.
  const browser = await launchBrowser();
  try {
    const teacher = await Teacher.in(browser, classroom.server.teachUrl, { viewport: PROJECTED });
    await teacher.classmates(CLASS_SIZES.class);
    const students = await classroom.join(2);
    await teacher.watches(CLASS_SIZES.class + students.length);
    await delay(SETTLED_MS);
    const all: { ours: number; baseline: number }[] = [];
    for (const { name } of TEAM_LABS) {
      const { tasks } = await tasksOf(browser, teacher.page, async () => {
        await playLab(teacher, students, name);
        await teacher.callConsole('close', []);
      });
      const [[ours], [baseline]] = [tasks.ours, tasks.baseline] as [[number], [number]];
      tell(`${name}: the longest task of the teacher’s page took ${ours.toFixed(0)} ms`);
      all.push({ ours, baseline });
    }
    const figures = {
      ours: [Math.max(...all.map(({ ours }) => ours))],
      baseline: [median(all.map(({ baseline }) => baseline))],
    };
    const what = `longest task of the teacher’s page in any lab, with ${CLASS_SIZES.class} simulated students`;
    return compare(what, 'ms', figures, { under: 100 });
  } finally {
    await browser.close();
    await classroom.close();
  }
}

/** Compared with a teacher's page that has no nodes in it. */
async function alone({ browser, server }: Classroom): Promise<Row> {
  const figures: { ours: number[]; baseline: number[] } = { ours: [], baseline: [] };
  for (let i = 0; i < RUNS; i++)
    for (const [figure, button, nodes] of [
      ['baseline', LOBBY.makeRoom, 0],
      ['ours', LOBBY.tryAlone, CLASS_SIZES.seminar],
    ] as const) {
      const context = await browser.newContext();
      const page = await context.newPage();
      await page.goto(server.origin);
      await page.getByRole('button', { name: button }).waitFor();
      const since = performance.now();
      await page.getByRole('button', { name: button }).click();
      await page.waitForFunction(isLinked, nodes);
      figures[figure].push(performance.now() - since);
      await context.close();
    }
  const what = `from ‘Try it alone’ to ${CLASS_SIZES.seminar} linked nodes`;
  return compare(what, 'ms', figures, { under: 4_000 });
}

function isLinked(nodes: number): boolean {
  const { netsplit } = window as unknown as { netsplit?: { teacher?: Seer; self(): Self } };
  if (!netsplit?.teacher || netsplit.self().state !== 'joined') return false;
  const { links } = netsplit.teacher.observe();
  const open = links.filter(({ fromA, fromB }) => fromA === 'open' && fromB === 'open');
  return open.length === (nodes * (nodes - 1)) / 2;
}
type Self = { readonly state: string };
type Seer = {
  observe(): { readonly links: readonly { readonly fromA: string; readonly fromB: string }[] };
};

/** Compared with the time until the phone's node has the room’s state that contains the question. */
async function question(classroom: Classroom): Promise<Row> {
  const teacher = await Teacher.in(classroom.browser, classroom.server.teachUrl);
  const { page } = teacher;
  const [phone] = await classroom.join(1);
  await classroom.join(TABS - 1, undefined, withoutFrames);
  await teacher.classmates(CLASS_SIZES.seminar);
  await teacher.watches(TABS + CLASS_SIZES.seminar);
  await delay(SETTLED_MS);
  const figures: { ours: number[]; baseline: number[] } = { ours: [], baseline: [] };
  for (const { title } of TEAM_LABS.slice(0, RUNS)) {
    const seen = seenOn(phone!.page);
    const heard = phone!.until('the lesson', (net) => net.lab.state()).then(() => Date.now());
    await press(page, START.labsAndPlans);
    await delay(500);
    const since = Date.now();
    await press(page.getByRole('dialog'), title);
    figures.ours.push((await seen) - since);
    figures.baseline.push((await heard) - since);
    await page.getByRole('button', { name: LAB.close }).click();
    await phone!.until('no lab', (net) => net.lab.state() === null);
  }
  return compare('from the teacher’s click to the question on a phone', 'ms', figures, {
    under: 500,
  });
}

/** When the question has been painted on this page. */
const seenOn = (page: Page): Promise<number> =>
  page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const observer = new MutationObserver(() => {
          if (document.querySelector('.answers button') === null) return;
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => resolve(Date.now())));
        });
        observer.observe(document.body, { childList: true, subtree: true });
      }),
  );
