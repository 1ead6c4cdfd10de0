import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import {
  busyTimeOf,
  KEY_EVERY_MS,
  type PhoneInClass,
  whileClassTypes,
  withPhoneInClass,
} from '../support/phones/phone-in-class.ts';
import { Classroom, type Student } from '../support/tabs/classroom.ts';
import { textOn } from '../support/tabs/press.ts';
import { textOf } from '../support/tabs/simulated-class.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { holds, until } from '../support/until.ts';
import { hasFetchedAhead, hasFastSignatures, LIMIT } from './beside-y-webrtc.ts';
import { compare, type Row } from './section.ts';

/** A slow phone in a live class that shares a text, on a crowded access point. */

const RUNS = 3;

/**
 * The phone's processor time is multiplied by this. Chromium's own throttling gives the same share, but keeps a core
 * busy that the class needs.
 */
const SLOWER = 4;

const LETTERS_BEFORE = 10_000;

const SENTENCE = 'and we shall meet again after the exam, at ten ';

/** A thirtieth of 20 Mbit/s. */
const BYTES_A_SECOND = 20e6 / 8 / 30;
const LATENCY_MS = 20;

export async function run(say: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const opening = { ours: [] as number[], baseline: [] as number[] };
  for (let nth = 0; nth < RUNS; nth++) {
    opening.baseline.push(await msToFirstKeystroke(-1));
    opening.ours.push(await msToFirstKeystroke(BYTES_A_SECOND));
  }
  const shares = await withPhoneInClass((gathered) => busyShares(gathered, say));
  return [
    compare('from opening the text to a keystroke, beside a free line', 'ms', opening, { under: 2_000 }),
    compare('main thread while 28 type, beside typing alone', '%', shares, { under: 40 }),
  ];
}

/** Over http, because browsers then take gzip and not brotli. @param bytesASecond -1 for no limit */
async function msToFirstKeystroke(bytesASecond: number): Promise<number> {
  const classroom = await Classroom.open({ isInsecure: true });
  try {
    const teacher = await Teacher.of(classroom);
    const [{ page }] = (await classroom.join(1)) as [Student];
    await holds(page, hasFetchedAhead, undefined, LIMIT);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Network.enable');
    const line = { downloadThroughput: bytesASecond, uploadThroughput: bytesASecond };
    await devtools.send('Network.emulateNetworkConditions', { offline: false, latency: LATENCY_MS, ...line });
    const startedAt = performance.now();
    await teacher.shareText();
    await page.waitForFunction(() => document.querySelector('textarea') !== null, undefined, LIMIT);
    await textOn(page).press('a');
    return performance.now() - startedAt;
  } finally {
    await classroom.close();
  }
}

/** All type without a pause, which is more than a real class does. Nobody sleeps, which would spare the phone. */
async function busyShares({ teacher, phone, simulatedStudents }: PhoneInClass, say: (line: string) => void) {
  const { page, student } = phone;
  await teacher.shareText();
  // The teacher's page still gets the phone's events, but leaves the time for drawing them to the class.
  await teacher.page.evaluate('window.requestAnimationFrame = () => 0');
  await holds(page, hasFastSignatures, undefined, LIMIT);
  const text = textOn(page);
  await text.fill('The exam is on Monday at ten, and it is in room 2\n'.repeat(LETTERS_BEFORE / 50));
  await text.press('Control+End');

  const lettersOf = async (node: Student) => (await textOf(node)).length;
  const haveAllLetters = async () => {
    const counts = await Promise.all([student, ...simulatedStudents].map(lettersOf));
    return counts.every((count) => count === counts[0] && count >= LETTERS_BEFORE);
  };
  const typeSentence = async () => {
    const lettersBefore = await lettersOf(student);
    const { busyMs, lastedMs } = await busyTimeOf(page, () => page.keyboard.type(SENTENCE, { delay: KEY_EVERY_MS }));
    return {
      percent: (100 * SLOWER * busyMs) / lastedMs,
      lastedMs,
      letters: (await lettersOf(student)) - lettersBefore,
    };
  };

  const shares = { ours: [] as number[], baseline: [] as number[] };
  for (let nth = 0; nth < RUNS; nth++) {
    await until(haveAllLetters, { what: 'the same text everywhere', deadlineMs: LIMIT.timeout, everyMs: 1_000 });
    const alone = (await typeSentence()).percent;
    const { percent, lastedMs, letters } = await whileClassTypes(
      teacher,
      { key: TEXT_KEY, letters: LETTERS_BEFORE },
      typeSentence,
    );
    // A class that the machine is too slow for would flatter the phone, so what didn't arrive is extrapolated.
    const due = ((simulatedStudents.length + 1) * lastedMs) / KEY_EVERY_MS;
    shares.baseline.push(alone);
    shares.ours.push(alone + (percent - alone) * Math.max(1, due / letters));
    say(`${alone.toFixed(0)}% alone, ${percent.toFixed(0)}% for ${letters} of ${Math.round(due)} letters`);
  }
  return shares;
}
