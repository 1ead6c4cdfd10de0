import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { median } from '../bench/section.ts';
import {
  busyTimeOf,
  KEY_EVERY_MS,
  type PhoneInClass,
  whileClassTypes,
  withPhoneInClass,
} from '../support/phones/phone-in-class.ts';
import { Student } from '../support/tabs/classroom.ts';
import { playToTheEnd, startRound } from '../support/tabs/played-lab.ts';
import { ROUND_MS } from '../support/tabs/taught-plan.ts';
import { type Finding, none, type Soak, told } from './soak.ts';
import { LIVE } from '../support/tabs/controls.ts';
import { press, textOn } from '../support/tabs/press.ts';

/**
 * Ninety minutes of a lesson, without the talking. Each part stands for a quarter of an hour: a new text in which all
 * 28 type through a split, one of these labs, and then `TIMED_LAB`. So all parts end alike, and can be compared.
 */
const LABS = ['how-long', 'count-the-goals', 'mend-the-typo', 'traitors', 'two-cash-machines', 'the-playlist'];
const TIMED_LAB = 'did-it-arrive';

/** The phone types this before the split, and again during it. */
const SENTENCE = 'We shall meet again after the exam, at ten, in the room by the stairs. ';
const READING_MS: Milliseconds = 5_000;

/** In the second half, in percent. The pages' histories have filled up by then, but each new lab brings its code. */
const MAX_MEMORY_GROWTH = 10;

/** In percent. Rounds differ by their luck, and by the phone's role. */
const MAX_SLOWDOWN = 25;

/** What is measured at the end of each part. The times are those of `TIMED_LAB`. */
interface Reading {
  readonly phoneKilobytes: number;
  readonly teacherKilobytes: number;
  readonly questionMs: Milliseconds;
  readonly roundMs: Milliseconds;
  /** For each second of the lab. */
  readonly phoneBusyMs: Milliseconds;
  readonly teacherBusyMs: Milliseconds;
}

export const longLesson: Soak = ({ tell }) =>
  withPhoneInClass(async (gathered) => {
    const { teacher, phone, simulatedStudents } = gathered;
    const teachersErrors = new Student(teacher.page).errors;
    const readings: Reading[] = [];
    for (const [nth, lab] of LABS.entries()) {
      await writeText(gathered);
      // Simulated students only sleep and reload during this lab. In the timed one, waiting for them would hide all else.
      await teacher.classmates(simulatedStudents.length, { alive: true, habits: true });
      await playLab(gathered, lab);
      await teacher.classmates(simulatedStudents.length);
      const reading = {
        ...(await playLab(gathered, TIMED_LAB)),
        phoneKilobytes: await kilobytesOf(phone.page),
        teacherKilobytes: await kilobytesOf(teacher.page),
      };
      readings.push(reading);
      const figures = Object.entries(reading).map(([name, value]) => `${name} ${Math.round(value)}`);
      tell(`part ${nth + 1} of ${LABS.length}: ${figures.join(', ')}`);
    }
    const errors = [...phone.errors, ...teachersErrors];
    for (const error of errors) tell(`error: ${error}`);
    return [...findingsOf(readings), none('errors that pages reported', errors.length)];
  });

function findingsOf(readings: readonly Reading[]): Finding[] {
  const [firstHalf, secondHalf] = [readings.slice(0, readings.length / 2), readings.slice(readings.length / 2)];
  const rise = (figure: string, from: number, to: number, atMost: number | null) => ({
    figure,
    value: 100 * (to / from - 1),
    unit: '%',
    atMost,
  });
  const growth = (figure: string, of: keyof Reading) =>
    rise(figure, firstHalf.at(-1)![of], secondHalf.at(-1)![of], MAX_MEMORY_GROWTH);
  const slowdown = (figure: string, of: keyof Reading) =>
    rise(figure, median(firstHalf.map((each) => each[of])), median(secondHalf.map((each) => each[of])), MAX_SLOWDOWN);
  return [
    growth('second half: more memory on the phone', 'phoneKilobytes'),
    growth('second half: more memory on the teacher’s page', 'teacherKilobytes'),
    slowdown('second half: a longer round', 'roundMs'),
    slowdown('second half: a busier phone', 'phoneBusyMs'),
    slowdown('second half: a busier teacher’s page', 'teacherBusyMs'),
    told('the first question was on the phone after', readings[0]!.questionMs, 'ms'),
    told('the last question was on the phone after', readings.at(-1)!.questionMs, 'ms'),
  ];
}

async function writeText({ teacher, phone }: PhoneInClass): Promise<void> {
  await teacher.shareText();
  const text = textOn(phone.page);
  await text.tap();
  await whileClassTypes(teacher, { key: TEXT_KEY, letters: 1_000 }, async () => {
    await text.pressSequentially(SENTENCE, { delay: KEY_EVERY_MS, timeout: ROUND_MS });
    await press(teacher.page, LIVE.split);
    await text.pressSequentially(SENTENCE, { delay: KEY_EVERY_MS, timeout: ROUND_MS });
  });
  await press(teacher.page, LIVE.heal);
  // The projector replays the text in Automerge, which takes longest.
  const replayed = teacher.page.getByRole('article', { name: ENGINE_WORDS.automerge.name });
  await replayed.getByTestId(/^verdict-/).waitFor({ timeout: ROUND_MS });
  await delay(READING_MS);
  await teacher.callConsole('close', []);
}

async function playLab({ teacher, phone }: PhoneInClass, name: string) {
  const next = async () => void (await teacher.callConsole('next', []));
  const openedAt = performance.now();
  await teacher.callConsole('open', [name]);
  const answer = phone.page.locator('.answers button').first();
  await answer.waitFor();
  const questionMs = performance.now() - openedAt;
  await answer.tap();
  await delay(READING_MS);
  await startRound(teacher);
  const round = playToTheEnd(teacher, [phone.student], { deadlineMs: ROUND_MS });
  const [onPhone, onTeacher] = await Promise.all([
    busyTimeOf(phone.page, () => round),
    busyTimeOf(teacher.page, () => round),
  ]);
  for (let step = 1; step < (await round).moment!.count; step++) await next();
  await teacher.callConsole('close', []);
  return {
    questionMs,
    roundMs: onPhone.lastedMs,
    phoneBusyMs: (1_000 * onPhone.busyMs) / onPhone.lastedMs,
    teacherBusyMs: (1_000 * onTeacher.busyMs) / onTeacher.lastedMs,
  };
}

/** What a page's main thread keeps: its objects, their buffers and its DOM. Workers have heaps of their own. */
async function kilobytesOf(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize, embedderHeapUsedSize, backingStorageSize } = await devtools.send('Runtime.getHeapUsage');
  await devtools.detach();
  return (usedSize + embedderHeapUsedSize + backingStorageSize) / 1_000;
}
