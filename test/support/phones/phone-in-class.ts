import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import type { NetsplitConsole } from '#client/session/student/console/console.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { GIVE_WAY, launchBrowser, writeWrapper } from '../browsers/browser.ts';
import { Classroom, type Student } from '../tabs/classroom.ts';
import { simulatedWorkerOf, Teacher } from '../tabs/teacher.ts';
import { Phone } from './phone.ts';

/** Four letters a second, which the text field sends as one edit every second and a half. */
export const KEY_EVERY_MS: Milliseconds = 250;
const WORD = 'words ';

/** A class in which one phone can be measured. */
export interface PhoneInClass {
  readonly teacher: Teacher;
  readonly phone: Phone;
  /** Simulated, as in a rehearsal. They're awake and quiet, until the teacher gives them habits. */
  readonly simulatedStudents: readonly Student[];
}

/** The others would have devices of their own, so their browser gives way to the phone's. */
export async function withPhoneInClass<Result>(use: (gathered: PhoneInClass) => Promise<Result>): Promise<Result> {
  const classroom = await Classroom.open();
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-phone-'));
  const browser = await launchBrowser({ wrap: (file) => writeWrapper(join(folder, 'give-way'), GIVE_WAY, file) });
  try {
    const teacher = await Teacher.in(browser, classroom.teachUrl);
    const simulatedStudents = await teacher.classmates(CLASS_SIZES.class - 1);
    const phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    await phone.student.is('joined');
    return await use({ teacher, phone, simulatedStudents });
  } finally {
    await browser.close();
    await classroom.close();
    await rm(folder, { recursive: true });
  }
}

/** The simulated students type without a pause, anywhere in the first `letters` of a text. */
export async function whileClassTypes<Result>(
  teacher: Teacher,
  text: { readonly key: string; readonly letters: number },
  meanwhile: () => Promise<Result>,
): Promise<Result> {
  const worker = await simulatedWorkerOf(teacher.page);
  const timers = await worker.evaluate(startTyping, { ...text, word: WORD, everyMs: WORD.length * KEY_EVERY_MS });
  try {
    return await meanwhile();
  } finally {
    await worker.evaluate((all) => all.forEach((timer) => clearInterval(timer)), timers);
  }
}

declare const classmates: readonly NetsplitConsole[];

/** Runs in the simulated students' worker. */
function startTyping(typing: { key: string; letters: number; word: string; everyMs: number }): Promise<number[]> {
  const { key, letters, word, everyMs } = typing;
  return Promise.all(
    classmates.map(async ({ board }) => {
      await new Promise((due) => setTimeout(due, everyMs * Math.random()));
      return self.setInterval(() => void board.type(key, Math.floor(letters * Math.random()), word), everyMs);
    }),
  );
}

/** The processor time that a page's main thread uses during `meanwhile`. Waiting for a core doesn't count. */
export async function busyTimeOf(page: Page, meanwhile: () => Promise<unknown>) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readMs = async () =>
    1_000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const [beforeMs, startedAt] = [await readMs(), performance.now()];
  await meanwhile();
  const [afterMs, endedAt] = [await readMs(), performance.now()];
  await devtools.detach();
  return { busyMs: afterMs - beforeMs, lastedMs: endedAt - startedAt };
}
