import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { NetsplitConsole } from '#client/session/student/console/console.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { LENSES } from '#src/room/live/live-class.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { type PhoneInClass, withPhoneInClass } from '../support/phones/phone-in-class.ts';
import { LIVE } from '../support/tabs/controls.ts';
import { button } from '../support/tabs/press.ts';
import { simulatedWorkerOf } from '../support/tabs/teacher.ts';
import { THING_EVERY_MS } from './moves.ts';
import { compare, type Row, tell } from './section.ts';

/** A slow phone and the projector, while 28 students each make a move as often as their phones allow. */

const SLOWER = 4;
const FRAME_COUNTS = 3;
const FRAMES_COUNTED_MS = 2_000;
const TAPS = 11;

export function run(): Promise<Row[]> {
  prepareTabs();
  return withPhoneInClass(inWholeClass);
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
      for (let nth = 0; nth < FRAME_COUNTS; nth++)
        rates.push(await teacher.page.evaluate(framesASecond, FRAMES_COUNTED_MS));
      frameRates.push(rates);
    }
    // Chromium's throttling keeps a core busy, which the projector would miss.
    await phone.slowDown(SLOWER);
    const taps = [];
    for (let nth = 0; nth < TAPS; nth++) taps.push(await timeTap(phone.page));
    await phone.slowDown(1);
    return { frameRates, taps };
  };
  tell('The class is quiet …');
  const quiet = await measure();
  tell('All make moves …');
  await (await simulatedWorkerOf(teacher.page)).evaluate(keepMoving, THING_EVERY_MS);
  await delay(2 * THING_EVERY_MS);
  const busy = await measure();
  const taps = (shown: keyof Tap) => ({
    ours: busy.taps.map((tap) => tap[shown]),
    baseline: quiet.taps.map((tap) => tap[shown]),
  });
  tell(`The button changed after ${taps('buttonMs').ours.map(Math.round).join(', ')} ms.`);
  return [
    ...LENSES.map((lens, nth) => {
      const rates = { ours: busy.frameRates[nth]!, baseline: quiet.frameRates[nth]! };
      return compare(`the projector’s frames, lens ${lens}`, '/s', rates, { over: 50 });
    }),
    compare('a slow phone shows its tap on the button', 'ms', taps('buttonMs'), { under: 100 }),
    compare('and in its own replicas', 'ms', taps('listMs'), null),
  ];
}

/** From the finger's lifting until that part of the page has changed. */
interface Tap {
  /** To the frame on the screen, as the browser reports it for ‘interaction to next paint’, in steps of 8 ms. */
  readonly buttonMs: number;
  /** To the end of the frame's work. */
  readonly listMs: number;
}

async function timeTap(page: Page): Promise<Tap> {
  const thing = button(page, LIVE.ownThing);
  const list = await page.getByRole('group', { name: ENGINE_WORDS.automerge.name }).getByRole('img').elementHandle();
  const watch = await thing.evaluateHandle(watchTap, list!);
  await thing.tap();
  await delay(THING_EVERY_MS);
  const { hasButtonChanged, ...tap } = await watch.jsonValue();
  if (!hasButtonChanged || tap.listMs === Infinity) throw new Error(`A tap wasn’t shown: ${JSON.stringify(tap)}`);
  return tap;
}

/** Runs in the page. What it returns is filled in after the next tap. */
function watchTap(element: Element, list: Element) {
  // Browsers report no event that is quicker than this.
  const seen = { hasButtonChanged: false, buttonMs: 16, listMs: Infinity };
  const label = element.ariaLabel!;
  const [, name = '', place] = /the (.*) (on|off)$/.exec(label)!;
  const onClick = ({ timeStamp }: Event) => {
    requestAnimationFrame(() => (seen.hasButtonChanged = element.ariaLabel !== label));
    const listObserver = new MutationObserver(() => {
      if (list.ariaLabel!.split(', ').includes(name) !== (place === 'on')) return;
      listObserver.disconnect();
      // Svelte draws in a frame's callback, so the next task follows that frame.
      setTimeout(() => (seen.listMs = performance.now() - timeStamp));
    });
    listObserver.observe(list, { attributeFilter: ['aria-label'] });
  };
  element.addEventListener('click', onClick, { once: true });
  new PerformanceObserver((entries, observer) => {
    const [click] = entries.getEntriesByName('click');
    if (click === undefined) return;
    seen.buttonMs = click.duration;
    observer.disconnect();
  }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);
  return seen;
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
