import { setPriority } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { LENSES } from '#src/room/live/live-class.ts';
import { coreMs, tasksOf } from '../bench/tasks.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { startTestServer } from '../support/server/server.ts';
import { openBarePeers } from '../support/tabs/bare-class.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { none, type Soak } from './soak.ts';
import { TEACHER } from '../support/tabs/controls.ts';
import { faces, showNetwork } from '../support/tabs/press.ts';

/** As many as two cores link within a few minutes. */
const PEERS = 250;
const LOWEST = 19;

const LOOKED_FOR_MS = 6_000;
const ADDING_MS = 20_000;
const LONGEST_TASK_MS = 100;

/** The teacher's page watches a hall: real data channels to peers that add things, and report as nodes do during a lab. */
export const watch: Soak = async ({ tell }) => {
  const server = await startTestServer();
  const teaching = await launchBrowser();
  // A teacher has their own computer, so the others only get what its page leaves. A browser inherits this.
  setPriority(LOWEST);
  const others = await launchBrowser();
  setPriority(0);
  try {
    const teacher = await Teacher.in(teaching, server.teachUrl, { viewport: { width: 1920, height: 1080 } });
    const { page } = teacher;
    const began = performance.now();
    const peerPages = await openBarePeers(await others.newContext(), server, PEERS);
    tell(`${PEERS} peers are linked to the teacher’s page after ${Math.round((performance.now() - began) / 1_000)} s`);
    await teacher.watches(PEERS);

    const longest: number[] = [];
    let names = 0;
    const look = async (what: string, act: () => Promise<unknown>) => {
      const { share, tasks } = await tasksOf(teaching, page, () => act().then(() => delay(LOOKED_FOR_MS)));
      const covered = await overlapping(page);
      longest.push(...tasks.ours);
      names += covered;
      const work = `longest task ${tasks.ours[0]!.toFixed(0)} ms, ${Math.round(100 * share)}% of a core`;
      tell(`${what}: ${work}, ${covered} names covered`);
    };
    await look('The live class', () => teacher.callConsole('open', ['live']));
    let cores = 0;
    await look('All add a thing', async () => (cores = await coresWhileAllAdd(teaching, peerPages)));
    for (const lens of [...LENSES.filter((lens) => lens !== 'merge'), 'merge'] as const)
      await look(`The lens ‘${lens}’`, () => teacher.callConsole('live', [{ lens }]));
    // All things are tents.
    await page.getByRole('img', { name: new RegExp(`(, tent){${PEERS}}\\.`) }).waitFor();
    await look('The start', () => teacher.callConsole('close', []));
    const ids = (await teacher.observe()).nodes.map(({ id }) => id);
    await look('The whole class', () => showNetwork(page));
    await look('The question', () => teacher.callConsole('open', ['did-it-arrive']));
    // Nobody ever reports that it's ready, so the round goes on.
    await look('Teams play', () => teacher.callConsole('next', []).then(() => teacher.callConsole('next', [])));
    await look('The teams’ faces', () => page.keyboard.press('v'));
    await look('One node and its links', () => faces(page).getByRole('button').first().click());
    await look('The class is split', () => teacher.order('partition', [ids.slice(0, PEERS / 2), ids.slice(PEERS / 2)]));
    return [
      { figure: 'the teacher’s browser while all add', value: 100 * cores, unit: '% of a core', atMost: 100 },
      { figure: 'the longest task', value: Math.max(...longest), unit: 'ms', atMost: LONGEST_TASK_MS },
      none('names on top of another', names),
    ];
  } finally {
    await teaching.close();
    await others.close();
    await server.stop();
  }
};

/** The processor time of all of the teacher's browser, while every peer adds a thing in the live class. */
async function coresWhileAllAdd(browser: Browser, pages: readonly Page[]): Promise<number> {
  const beginsAt = Date.now() + LOOKED_FOR_MS;
  const times = [beginsAt, beginsAt + ADDING_MS] as const;
  await Promise.all(pages.map((page) => page.evaluate(([from, to]) => window.testPeers!.add(from, to), times)));
  await delay(beginsAt - Date.now());
  const session = await browser.newBrowserCDPSession();
  const before = await coreMs(session);
  await delay(ADDING_MS);
  return ((await coreMs(session)) - before) / (Date.now() - beginsAt);
}

/** How many names cover another one, on a slide or below the faces. */
function overlapping(page: Page): Promise<number> {
  return page.evaluate((label) => {
    const names = [...document.querySelectorAll(`text[data-by], [aria-label="${label}"] b`)].map((name) => {
      const { left, right, top, height } = name.getBoundingClientRect();
      // The letters themselves: a line has room above and below them.
      return { left, right, top: top + height * 0.25, bottom: top + height * 0.85 };
    });
    type Box = (typeof names)[number];
    const areApart = (a: Box, b: Box) =>
      a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
    return names.filter((one, i) => names.slice(i + 1).some((other) => !areApart(one, other))).length;
  }, TEACHER.faces);
}
