import { setTimeout as delay } from 'node:timers/promises';
import { launchBrowser } from '../support/browsers/browser.ts';
import { BrowserProcesses } from '../support/browsers/browser-processes.ts';
import { Classroom, fullMesh, studentIn, type Student } from '../support/tabs/classroom.ts';
import { none, timed, type Soak } from './soak.ts';

/** Longer than the server keeps the seat of a lost tab, and longer than any connection survives. */
const ASLEEP_MS = 150_000;

const BACK_WITHIN_MS = 15_000;

/** A phone falls asleep in the middle of a lesson. When it wakes up, its node must come back by itself. */
export const sleep: Soak = async ({ trials, tell }) => {
  const processes = new BrowserProcesses();
  const classroom = await Classroom.open({ browser: { args: [processes.mark] } });
  const awake = await launchBrowser();
  try {
    const [phone] = (await classroom.join(1)) as [Student];
    const others = await Promise.all([1, 2].map(() => studentIn(awake, classroom.server.joinUrl)));
    const all = [phone, ...others];
    await fullMesh(all);
    const { id } = await phone.call('self');
    const took: number[] = [];
    let strangers = 0;
    for (let trial = 0; trial < trials; trial++) {
      processes.freeze();
      try {
        await delay(ASLEEP_MS);
      } finally {
        processes.thaw();
      }
      const wokeAt = Date.now();
      await Promise.all(all.map(hasAllBack));
      took.push(Date.now() - wokeAt);
      if ((await phone.call('self')).id !== id) strangers++;
      tell(`trial ${trial + 1}: back after ${took.at(-1)} ms`);
    }
    return [
      timed('awake, until all are linked and alive', took, 0.5, BACK_WITHIN_MS),
      none('came back as somebody else', strangers),
    ];
  } finally {
    await awake.close();
    await classroom.close();
  }
};

async function hasAllBack(student: Student): Promise<void> {
  await student.until('all others, linked and alive', (net) => {
    const peers = net.peers();
    return peers.length === 2 && peers.every(({ link, verdict }) => link === 'open' && verdict === 'alive');
  });
}
