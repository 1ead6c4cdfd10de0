import type { Page } from 'playwright-core';

/** Clicks the button with exactly this name. */
export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** The board opens with its task. The text, the list and the counter are one click further. */
export async function openFreeBoard(projector: Page): Promise<void> {
  await press(projector, 'Open the board');
  await press(projector, 'Free board');
}
