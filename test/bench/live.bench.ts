import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { NetsplitConsole } from '#client/session/student/console/console.ts';
import { MOVE_EVERY_MS } from '#src/protocols/list/moves.ts';
import { LENSES } from '#src/room/live/live-class.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { type PhoneInClass, withPhoneInClass } from '../support/phones/phone-in-class.ts';
import { LIVE } from '../support/tabs/controls.ts';
import { button } from '../support/tabs/press.ts';
import { simulatedWorkerOf } from '../support/tabs/teacher.ts';
import { holds } from '../support/until.ts';
import { besideYWebrtc, LIMIT, openClass, type Side } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';
import { netSpent, rememberConnections, spentBy } from './spent.ts';

/** The live class while 28 students each make a move as often as their phones allow. */

const RUNS = 3;
/** A little longer than a phone's wait, so that no move is refused. */
const THING_EVERY_MS = MOVE_EVERY_MS + 500;

const SLOWER = 4;
const FRAMES_COUNTED_MS = 4_000;
const TAPS = 7;

/** No machine runs 28 tabs of y-webrtc. Its cost rises with the tabs. */
const TABS = 9;
/** They're even, so each tab begins by putting its thing on. */
const THINGS_EACH = { warmUp: 2, measured: 8 };
const IDLE_MS = 10_000;
const PHONE = { width: 390, height: 844 };

export async function run(): Promise<Row[]> {
  const both = await besideYWebrtc(RUNS, costOfEdit);
  const [forEachEdit, whileIdle] = [both(({ editMs }) => editMs), both(({ idleMs }) => idleMs)];
  return [
    compare('a phone’s processor time for each edit, beside y-webrtc and Automerge', 'ms', forEachEdit, { atMost: 1 }),
    compare('its processor time in a second without edits', 'ms', whileIdle, null),
    ...(await withPhoneInClass(inWholeClass)),
  ];
}

async function costOfEdit(side: Side) {
  const browser = await launchBrowser();
  try {
    const pages = await openClass({ ...side, more: rememberConnections }, browser, TABS);
    for (const page of pages) await page.setViewportSize(PHONE);
    await side.showList(browser, pages);
    let things = 0;
    const haveAll = () =>
      Promise.all(pages.map((page) => holds(page, (count) => window.writingTab!.moveCount() === count, things, LIMIT)));
    const allAdd = async (count: number) => {
      await Promise.all(
        pages.map((page, nth) => page.evaluate(makeMoves, [count, nth / TABS, THING_EVERY_MS] as const)),
      );
      things += count * TABS;
    };
    await haveAll();
    await allAdd(THINGS_EACH.warmUp);
    await haveAll();
    const busy = await spentBy(pages, () => allAdd(THINGS_EACH.measured));
    await haveAll();
    const idle = await spentBy(pages, () => delay(IDLE_MS));
    const meanOf = (cost: (nth: number) => number) => pages.reduce((sum, _, nth) => sum + cost(nth), 0) / TABS;
    return {
      editMs: meanOf((nth) => netSpent(busy, idle, nth, THINGS_EACH.measured * TABS).processorMs),
      idleMs: meanOf((nth) => (1_000 * idle.byPage[nth]!.processorMs) / idle.lastedMs),
    };
  } finally {
    await browser.close();
  }
}

/** Runs in the page. @param turn where in each period this tab comes, from 0 to 1 */
async function makeMoves([count, turn, everyMs]: readonly [number, number, number]): Promise<void> {
  const pass = (ms: number) => new Promise((due) => setTimeout(due, ms));
  await pass(turn * everyMs);
  for (let nth = 0; nth < count; nth++) {
    window.writingTab!.moveThing(nth % 2 === 0);
    await pass(everyMs);
  }
}

/** Each figure stands beside that of the same class before it writes. */
async function inWholeClass({ teacher, phone, simulatedStudents }: PhoneInClass): Promise<Row[]> {
  await teacher.callConsole('open', ['live']);
  for (const student of [phone.student, ...simulatedStudents])
    await student.until('Automerge', ({ live }) => live.state().replicas.automerge);
  const measure = async () => {
    const frameRates = [];
    for (const lens of LENSES) {
      await teacher.callConsole('live', [{ lens }]);
      const rates = [];
      for (let nth = 0; nth < RUNS; nth++) rates.push(await teacher.page.evaluate(framesASecond, FRAMES_COUNTED_MS));
      frameRates.push(rates);
    }
    // Chromium's throttling keeps a core busy, which the projector would miss.
    await phone.slowDown(SLOWER);
    const taps = [];
    for (let nth = 0; nth < TAPS; nth++) taps.push(await msToShowTap(phone.page));
    await phone.slowDown(1);
    return { frameRates, taps };
  };
  const quiet = await measure();
  await (await simulatedWorkerOf(teacher.page)).evaluate(keepMoving, THING_EVERY_MS);
  await delay(2 * THING_EVERY_MS);
  const busy = await measure();
  return [
    ...LENSES.map((lens, nth) => {
      const rates = { ours: busy.frameRates[nth]!, baseline: quiet.frameRates[nth]! };
      return compare(`the projector’s frames, lens ${lens}`, '/s', rates, { over: 50 });
    }),
    compare('a slow phone shows its tap', 'ms', { ours: busy.taps, baseline: quiet.taps }, { under: 100 }),
  ];
}

/** From the click to the end of the first frame whose page has changed under the finger. */
async function msToShowTap(page: Page): Promise<number> {
  const thing = button(page, LIVE.ownThing);
  const watch = await thing.evaluateHandle((element) => ({
    shown: new Promise<number>((resolve) => {
      element.addEventListener(
        'click',
        ({ timeStamp }) => {
          const observer = new MutationObserver(() => {
            observer.disconnect();
            requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
          });
          observer.observe(element, { attributeFilter: ['aria-label'] });
        },
        { once: true, capture: true },
      );
    }),
  }));
  await thing.tap();
  const ms = await watch.evaluate(({ shown }) => shown);
  await delay(THING_EVERY_MS);
  return ms;
}

/** Runs in the page. */
async function framesASecond(forMs: number): Promise<number> {
  const startedAt = performance.now();
  let frames = 0;
  for (; performance.now() - startedAt < forMs; frames++) await new Promise(requestAnimationFrame);
  return (1_000 * frames) / (performance.now() - startedAt);
}

declare const classmates: readonly NetsplitConsole[];

/** Runs in the simulated students' worker. */
function keepMoving(everyMs: number): void {
  for (const [nth, { live }] of classmates.entries()) {
    let isOn = false;
    const move = () => {
      void live[isOn ? 'remove' : 'add']();
      isOn = !isOn;
      setTimeout(move, everyMs);
    };
    setTimeout(move, (everyMs * nth) / classmates.length);
  }
}
