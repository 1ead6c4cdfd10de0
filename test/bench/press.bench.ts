import { setPriority } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/browsers/browser.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { startTestServer } from '../support/server/server.ts';
import { openBarePeers } from '../support/tabs/bare-class.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { compare, median, type Row } from './section.ts';

/** What a press of ‘Next’ costs: the time until the projector has drawn it and the last phone has got it, and its bytes. */

const RUNS = 3;
const [CLASS, LECTURE] = [28, 160];
const MAX_BYTES_PER_PRESS = 3_000;
const LOWEST_PRIORITY = 19;

/** Longer than the pause after a move. Everything that a phone gets in this time counts for the press. */
const BETWEEN_PRESSES_MS = 1_500;

const QUESTIONS = [1, 2, 3].map((number) => ({
  question: `Is fallacy ${number} true?`,
  answers: ['Yes', 'No'],
  right: 'No',
  why: `Fallacy ${number} is false.`,
}));

/** Each press, with a text that it brings onto the projector if there is a sure one. */
const LESSONS: readonly { readonly steps: readonly object[]; readonly presses: readonly (string | null)[] }[] = [
  {
    steps: [...QUESTIONS, { lab: 'two-generals' }],
    presses: [
      ...QUESTIONS.flatMap(({ question, why }) => [question, null, why]),
      'How many messages make it safe',
      null,
    ],
  },
  // A class lab opens, and goes as far as its wall.
  { steps: [{ watch: 'board' }], presses: [null, null, null, null, null] },
];

export interface PressCosts {
  readonly projectorMs: number;
  readonly lastPhoneMs: number;
  /** For the phone that has got the most, in the dearest press. */
  readonly mostBytes: number;
  /** The same for a wall that the teacher draws. */
  readonly wallBytes: number;
}

export async function run(): Promise<Row[]> {
  prepareTabs();
  const runs = { class: [] as PressCosts[], lecture: [] as PressCosts[] };
  for (let i = 0; i < RUNS; i++) {
    runs.class.push(await measure(CLASS));
    runs.lecture.push(await measure(LECTURE));
  }
  const row = (figure: string, unit: string, cost: keyof PressCosts) => {
    const [ours, baseline] = [runs.class.map((each) => each[cost]), runs.lecture.map((each) => each[cost])];
    const bar = unit === 'bytes' ? { under: MAX_BYTES_PER_PRESS } : null;
    return compare(`${figure}, with ${CLASS} beside ${LECTURE}`, unit, { ours, baseline }, bar);
  };
  return [
    row('until the projector has drawn a press', 'ms', 'projectorMs'),
    row('until the last phone has got it', 'ms', 'lastPhoneMs'),
    row('the dearest press, for a phone', 'bytes', 'mostBytes'),
    row('a wall, for a phone', 'bytes', 'wallBytes'),
  ];
}

export async function measure(size: number): Promise<PressCosts> {
  const server = await startTestServer();
  const teaching = await launchBrowser();
  // A teacher has their own computer, so the phones only get what its page leaves. A browser inherits this.
  setPriority(LOWEST_PRIORITY);
  const others = await launchBrowser();
  setPriority(0);
  try {
    const teacher = await Teacher.in(teaching, server.teachUrl, { viewport: { width: 1280, height: 720 } });
    const context = await others.newContext();
    await context.addInitScript(noteUpdates);
    const phones = await openBarePeers(context, server, size);
    await teacher.watches(size);

    const ids = (await teacher.observe()).nodes.map(({ id }) => id);
    await takeUpdates(phones);
    await teacher.order('partition', [ids.slice(0, size / 2), ids.slice(size / 2)]);
    await delay(BETWEEN_PRESSES_MS);
    const wallBytes = (await takeUpdates(phones)).mostBytes;
    await teacher.order('heal');

    const measured = [];
    for (const { steps, presses } of LESSONS) {
      await teacher.callConsole('close', []);
      await teacher.callConsole('plan', [{ title: 'A benchmark', steps }]);
      // The page fetches what the plan needs.
      await delay(2 * BETWEEN_PRESSES_MS);
      for (const text of presses) measured.push(await press(teacher.page, phones, text));
    }
    return {
      projectorMs: median(measured.flatMap(({ projectorMs }) => projectorMs ?? [])),
      lastPhoneMs: median(measured.map(({ lastPhoneMs }) => lastPhoneMs)),
      mostBytes: Math.max(...measured.map(({ mostBytes }) => mostBytes)),
      wallBytes,
    };
  } finally {
    await teaching.close();
    await others.close();
    await server.stop();
  }
}

async function press(projector: Page, phones: readonly Page[], text: string | null) {
  await takeUpdates(phones);
  const watch = await projector.evaluateHandle(watchPress, text);
  await projector.keyboard.press('PageDown');
  const { pressedAt, drawnAt } = await watch.evaluate(({ times }) => times);
  await delay(BETWEEN_PRESSES_MS);
  const { lastAt, mostBytes } = await takeUpdates(phones);
  if (!Number.isFinite(lastAt)) throw new Error('A press hasn’t reached every phone.');
  return { projectorMs: drawnAt && drawnAt - pressedAt, lastPhoneMs: lastAt - pressedAt, mostBytes };
}

/** Runs in the teacher's page. The times are in milliseconds since 1970. */
function watchPress(text: string | null) {
  const frame = () => new Promise(requestAnimationFrame);
  async function watch() {
    const key = await new Promise<Event>((resolve) =>
      addEventListener('keydown', resolve, { capture: true, once: true }),
    );
    const pressedAt = performance.timeOrigin + key.timeStamp;
    if (text === null) return { pressedAt, drawnAt: null };
    do await frame();
    while (!document.querySelector('main')!.textContent.includes(text));
    return { pressedAt, drawnAt: performance.timeOrigin + performance.now() };
  }
  return { times: watch() };
}

type Updates = { firstAt: number | null; bytes: number }[];

/** Runs in the phones' pages. It notes, for each socket, when the room's state first changed, and by how many bytes. */
function noteUpdates(): void {
  const updates: Updates = [];
  class NotingSocket extends WebSocket {
    constructor(...args: ConstructorParameters<typeof WebSocket>) {
      super(...args);
      const own: Updates[number] = { firstAt: null, bytes: 0 };
      updates.push(own);
      this.addEventListener('message', ({ data }: MessageEvent<string>) => {
        if (!data.startsWith('42["network"')) return;
        own.firstAt ??= performance.timeOrigin + performance.now();
        own.bytes += new TextEncoder().encode(data).length;
      });
    }
  }
  Object.assign(window, { WebSocket: NotingSocket, testUpdates: updates });
}

/** What the phones have got since the last call. */
async function takeUpdates(phones: readonly Page[]) {
  const take = () =>
    (Reflect.get(window, 'testUpdates') as Updates).map((own) => {
      const taken = { ...own };
      Object.assign(own, { firstAt: null, bytes: 0 });
      return taken;
    });
  const all = (await Promise.all(phones.map((page) => page.evaluate(take)))).flat();
  return {
    lastAt: Math.max(...all.map(({ firstAt }) => firstAt ?? Infinity)),
    mostBytes: Math.max(...all.map(({ bytes }) => bytes)),
  };
}
