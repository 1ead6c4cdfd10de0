import type { Page } from 'playwright-core';
import { until } from '../until.ts';
import { shoot } from './camera.ts';
import { click, nextButton, ROUND_MS } from './taught-plan.ts';
import type { Teacher } from './teacher.ts';
import type { ClassRound } from '#src/room/activity/class-round.ts';
import { classLabOf } from '#src/room/lesson.ts';

/** Drives and reads the board's labs on a teacher's page. */

const PROJECTORS = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
];

export const classRoundOn = async (teacher: Teacher): Promise<ClassRound> =>
  classLabOf((await teacher.observe()).lesson)!.classRound;

export const slideOn = (projector: Page) => projector.locator('.slide');

/** Waits for a picture whose description has this text. */
export const draws = (page: Page, text: string | RegExp) => page.getByRole('img', { name: text }).first().waitFor();

/** Presses the clicker for each of these labels, and waits until the lesson has moved on. */
export async function clickThrough(teacher: Teacher, ...labels: readonly string[]): Promise<void> {
  const position = async () => {
    const { id, phase, briefedCount, step, slide } = classLabOf((await teacher.observe()).lesson)!;
    return [id, phase, briefedCount, step, slide].join();
  };
  for (const label of labels) {
    const before = await position();
    await click(teacher, label);
    await until(async () => (await position()) !== before, { what: `what follows ‘${label}’` });
    await nextButton(teacher.page).waitFor({ timeout: ROUND_MS });
  }
}

/** What is out of sight, covered, or too small for the last row in a slide, on either size of projector. */
export async function misfitsOn(projector: Page): Promise<string[]> {
  const misfits: string[] = [];
  // This puts the teacher's tools away.
  await projector.keyboard.press('Escape');
  for (const size of PROJECTORS) {
    await projector.setViewportSize(size);
    // The page is scaled in the frames after it has been resized.
    for (const _frame of [1, 2, 3]) await projector.evaluate(() => new Promise(requestAnimationFrame));
    const { faults } = await shoot(projector, 'projector');
    misfits.push(...faults.map(({ text }) => `${size.width}: ${text}`));
  }
  return misfits;
}
