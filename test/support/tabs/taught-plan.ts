import type { Page } from 'playwright-core';
import { until } from '../until.ts';
import type { Teacher } from './teacher.ts';
import { LAB, LEARN } from './controls.ts';
import { sees } from './parts.ts';

/** Teaches a plan as a teacher with a clicker does. */

/** The longest lab takes a little more than a minute. */
export const ROUND_MS = 150_000;

interface PlanState {
  readonly at: number;
  readonly next: string | null;
}

export const planOf = (teacher: Teacher) => teacher.callConsole('plan', []) as Promise<PlanState | null>;

/** The bar's button that moves on. While a round runs, or the lesson waits for something, it says something else. */
export const nextButton = (page: Page, label = '') =>
  page.getByRole('region', { name: LAB.bar }).getByRole('button', { name: LAB.next(label) });

/** The same button, whatever it says, while a press would count. A key doesn't wait for that as a click does. */
export const readyButton = (page: Page) => page.locator('.onward [aria-disabled="false"][aria-busy="false"]');

/** Waits until the button offers this, and a press would count. */
export const offers = ({ page }: Teacher, label: string): Promise<void> =>
  nextButton(page, label).and(readyButton(page)).waitFor({ timeout: ROUND_MS });

/** Waits until the button offers this, and presses the clicker once. */
export async function click(teacher: Teacher, label: string): Promise<void> {
  await offers(teacher, label);
  await teacher.page.keyboard.press('PageDown');
}

/** Waits for a round's result, and skips to its last step with one key. */
export async function skipResult({ page }: Teacher): Promise<void> {
  await page.getByRole('button', { name: LAB.skipResult }).waitFor({ timeout: ROUND_MS });
  await page.keyboard.press('End');
}

/** On a student's or a learner's page, taps the first choice whenever there is one. @returns stops it */
export function playAlong(page: Page): () => void {
  // In the page, because a tap from outside first waits for frames, and on a busy machine the choice may be gone by then.
  const tap = () => page.evaluate(`document.querySelector('.choices button:enabled')?.click()`).catch(() => {});
  const timer = setInterval(() => void tap(), 1_000);
  return () => clearInterval(timer);
}

/** The learner's guide, at the lower edge of the page. */
export const guideOf = (page: Page) => page.getByRole('region', { name: LEARN.guide });

/** A learner predicts and plays along, until the guide offers the next step. */
export async function learnLab(page: Page): Promise<void> {
  await sees(guideOf(page), 'guide-answers');
  await page.locator('.answers button').first().click();
  const stop = playAlong(page);
  const onward = guideOf(page).getByRole('button', { name: LEARN.onward });
  // A briefing, and the steps of a class lab, go at the learner's pace.
  const paced = guideOf(page).locator('button.main:not([aria-disabled="true"])').filter({ hasNotText: LEARN.onward });
  const isOver = async () => {
    await paced.evaluateAll(([shown]) => (shown as HTMLElement | undefined)?.click());
    return onward.isVisible();
  };
  await until(isOver, { what: 'the lab’s end', deadlineMs: ROUND_MS, everyMs: 500 }).finally(stop);
}
