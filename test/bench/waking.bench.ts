import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { whyNoIPhone } from '../support/phones/iphone.ts';
import { WifiClass } from '../support/phones/wifi-class.ts';
import { compare, type Row } from './section.ts';

/**
 * An emulated iPhone is locked, and the teacher asks a question meanwhile. How long after unlocking does the phone show
 * it, and when has the teacher's page counted the tap that follows at once? The baseline is a phone that stayed awake,
 * from the moment when the teacher asks.
 */

const RUNS = 3;
const WITHIN_MS = 3_000;

interface Lock {
  readonly name: string;
  readonly lockedMs: number;
  readonly hasNewAddress?: boolean;
  /** The question is a lab's, which the phone has yet to load, and all connections that its browser has kept are dead. */
  readonly opensLab?: boolean;
}

const LOCKS: readonly Lock[] = [
  { name: 'a lock of 5 s', lockedMs: 5_000 },
  { name: 'a lock of 20 s', lockedMs: 20_000 },
  { name: 'a lock of 90 s', lockedMs: 90_000 },
  { name: 'a lock of 20 s and a new address', lockedMs: 20_000, hasNewAddress: true },
  { name: 'a lock of 5 s and a new lab', lockedMs: 5_000, opensLab: true },
];

/** One for each run. */
const LABS = ['two-generals', 'how-long', 'did-it-arrive'];

type Times = Record<'shown' | 'counted', number>;

export async function run(tell: (line: string) => void): Promise<Row[]> {
  const excuse = whyNoIPhone();
  if (excuse !== null) {
    tell(`Waking is not measured: ${excuse}.`);
    return [];
  }
  const room = new WifiClass();
  try {
    await room.open();
    const awake = await repeat(room, async () => timeTap(room, performance.now(), await room.ask()));
    const rows: Row[] = [];
    for (const { name, lockedMs, hasNewAddress = false, opensLab = false } of LOCKS) {
      const woken = await repeat(room, async (run) => {
        await room.phone.lock({ keepsConnections: opensLab });
        const [question] = await Promise.all([opensLab ? room.openLab(LABS[run]!) : room.ask(), sleep(lockedMs)]);
        const since = performance.now();
        await room.phone.unlock({ hasNewAddress });
        return timeTap(room, since, question);
      });
      const taps = woken.map(({ counted }) => Math.round(counted)).join(', ');
      tell(`After ${name}, the taps counted after ${taps} ms. The machine’s load was ${loadavg()[0]!.toFixed(1)}.`);
      const row = (figure: string, time: keyof Times) => {
        const measured = { ours: woken.map((each) => each[time]), baseline: awake.map((each) => each[time]) };
        return compare(`${figure} after ${name}`, 'ms', measured, { under: WITHIN_MS });
      };
      rows.push(row('question shown', 'shown'), row('tap counted', 'counted'));
    }
    return rows;
  } finally {
    await room.close();
  }
}

async function repeat(room: WifiClass, measure: (run: number) => Promise<Times>): Promise<Times[]> {
  const runs: Times[] = [];
  while (runs.length < RUNS) {
    runs.push(await measure(runs.length));
    await room.isWhole();
  }
  return runs;
}

async function timeTap(room: WifiClass, since: number, question: string): Promise<Times> {
  await room.phone.page.waitForFunction((text) => document.body.innerText.includes(text), question);
  const shown = performance.now() - since;
  await room.tapAnswer();
  await room.hasCountedTap();
  return { shown, counted: performance.now() - since };
}
