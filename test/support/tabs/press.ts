import type { Locator, Page } from 'playwright-core';
import { BOARD } from './controls.ts';

/** The button with exactly this name. */
export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

export const press = (within: Page | Locator, name: string | RegExp) => button(within, name).click();

/** The board opens with its task. The text, the list and the counter are one click further. */
export async function openFreeBoard(projector: Page): Promise<void> {
  await press(projector, BOARD.open);
  await press(projector, BOARD.free);
}
