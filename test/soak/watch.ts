import { setPriority } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { tasksOf } from '../bench/tasks.ts';
import { launchBrowser, NAMING_HELPER } from '../support/browsers/browser.ts';
import { startTestServer } from '../support/server/server.ts';
import { openBarePeers } from '../support/tabs/bare-class.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { none, type Soak } from './soak.ts';
import { START, TEACHER } from '../support/tabs/controls.ts';

const PEERS = 150;
const LOWEST = 19;

const LOOKED_FOR_MS = 10_000;
const LONGEST_TASK_MS = 100;

/** The teacher's page watches a lecture: 150 real data channels to peers that report as nodes do during a lab. */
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
    await page.evaluate(NAMING_HELPER);
    const began = performance.now();
    await openBarePeers(await others.newContext(), server, PEERS);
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
    const show = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const ids = (await teacher.observe()).nodes.map(({ id }) => id);
    await look('The whole class', () => show(START.network));
    await look('The question', () => teacher.callConsole('open', ['did-it-arrive']));
    // Nobody ever reports that it's ready, so the round goes on.
    await look('Teams play', () => teacher.callConsole('next', []).then(() => teacher.callConsole('next', [])));
    await look('The table of links', () => show(TEACHER.links));
    await look('The picture again', () => show(TEACHER.picture));
    await look('The class is split', () => teacher.order('partition', [ids.slice(0, PEERS / 2), ids.slice(PEERS / 2)]));
    return [
      { figure: 'the longest task', value: Math.max(...longest), unit: 'ms', atMost: LONGEST_TASK_MS },
      none('names on top of another', names),
    ];
  } finally {
    await teaching.close();
    await others.close();
    await server.stop();
  }
};

/** How many names in the picture cover another one. Around a large class, they're turned. */
function overlapping(page: Page): Promise<number> {
  return page.evaluate(() => {
    const names = [...document.querySelectorAll<SVGTextElement>('text[data-by]')].map((name) => {
      const { x, y, width, height } = name.getBBox();
      const matrix = name.getScreenCTM()!;
      // The letters themselves: a line has room above and below them.
      const [top, bottom] = [y + height * 0.25, y + height * 0.85];
      const corners = [
        [x, top],
        [x + width, top],
        [x + width, bottom],
        [x, bottom],
      ] as const;
      return corners.map(([x, y]) => new DOMPoint(x, y).matrixTransform(matrix));
    });
    type Shape = (typeof names)[number];
    /** Two rectangles are apart if a line along one of their sides has room between them. */
    const areApart = (a: Shape, b: Shape) =>
      [a, b].some((shape) =>
        [0, 1].some((side) => {
          const [from, to] = [shape[side]!, shape[side + 1]!];
          const [dx, dy] = [to.x - from.x, to.y - from.y];
          const along = (one: Shape) => one.map(({ x, y }) => x * dx + y * dy);
          return Math.max(...along(a)) <= Math.min(...along(b)) || Math.max(...along(b)) <= Math.min(...along(a));
        }),
      );
    return names.filter((one, i) => names.slice(i + 1).some((other) => !areApart(one, other))).length;
  });
}
