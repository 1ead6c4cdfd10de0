import type { Locator, Page } from 'playwright-core';
import { BOARD } from './controls.ts';

/** Clicks the button with exactly this name. */
export const press = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true }).click();

/** The board opens with its task. The text, the list and the counter are one click further. */
export async function openFreeBoard(projector: Page): Promise<void> {
  await press(projector, BOARD.open);
  await press(projector, BOARD.free);
}
