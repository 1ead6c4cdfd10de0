import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { START, TEACHER } from './controls.ts';
import { sees } from './parts.ts';

/** The button with exactly this name. */
export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

export const press = (within: Page | Locator, name: string | RegExp) => button(within, name).click();

/** The text of the file that this button saves. */
export async function download(page: Page, name: string): Promise<string> {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  return readFile(await saved.path(), 'utf8');
}

/** For a move that can't be undone. Its button is disabled until a second press counts, and a click waits for that. */
export async function pressTwice(page: Page, name: string): Promise<void> {
  await press(page, name);
  await sees(page, 'confirmation');
  await press(page, name);
}

/** Leaves the start page, if that's shown, for the picture of the mesh and the list of the class. */
export async function showNetwork(projector: Page): Promise<void> {
  const way = button(projector, START.network);
  await way.or(projector.getByRole('group', { name: TEACHER.views })).waitFor();
  if (await way.isVisible()) await way.click();
}

/** Looks at the leader or the board, and opens it for the class. */
export async function putOnPhones(projector: Page, view: string): Promise<void> {
  await showNetwork(projector);
  await press(projector.getByRole('group', { name: TEACHER.views }), view);
  await press(projector, TEACHER.putOnPhones);
  await button(projector, TEACHER.takeAway).waitFor();
}

export const openFreeBoard = (projector: Page) => putOnPhones(projector, TEACHER.board);

/** From the start page. */
export async function chooseLab(projector: Page, title: string): Promise<void> {
  await press(projector, START.labsAndPlans);
  await press(projector.getByRole('dialog'), title);
}

export async function showPlans(projector: Page): Promise<void> {
  await press(projector, START.labsAndPlans);
  await press(projector, START.plans);
}
