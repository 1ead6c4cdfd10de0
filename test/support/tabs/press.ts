import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { LENS_TITLES, type Lens } from '#src/room/live/live-class.ts';
import { LIVE, ROOM, START, startingWith, TEACHER } from './controls.ts';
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

/** For a press that can't be undone. Its button is disabled until a second press counts, and a click waits for that. */
export async function pressTwice(page: Page, name: string): Promise<void> {
  await press(page, name);
  await sees(page, 'confirmation');
  await press(page, name);
}

/** Leaves the start page, if that's shown, for the faces and the list of the class. */
export async function showNetwork(projector: Page): Promise<void> {
  const way = button(projector, START.network);
  await way.or(faces(projector)).waitFor();
  if (await way.isVisible()) await way.click();
}

/** The class on the teacher's stage. */
export const faces = (projector: Page): Locator => projector.getByRole('group', { name: TEACHER.faces });

/** Selects these faces on the stage, and builds a wall between them and the rest. */
export async function wallOff(projector: Page, names: readonly string[]): Promise<void> {
  for (const name of names)
    await faces(projector)
      .getByRole('button', { name: TEACHER.node(name) })
      .click();
  await press(projector, TEACHER.wallOff);
}

/** Removes a student from the room. Their face, or their row in the list of the class, must be in sight. */
export async function removeStudent(projector: Page, name: string): Promise<void> {
  await button(projector, startingWith(name)).first().click();
  await press(projector, ROOM.remove(name));
  await press(projector, ROOM.confirmRemoval);
}

/** Gives the live class an empty text. */
export async function beginText(projector: Page): Promise<void> {
  await press(projector, LIVE.renew);
  await projector.getByLabel(LIVE.shares).selectOption('text');
  await press(projector, LIVE.begin);
}

export const chooseLens = (projector: Page, lens: Lens) =>
  press(projector.getByRole('group', { name: LIVE.lenses }), LENS_TITLES[lens]);

/** From the start page: the live class shares a text, and the projector shows how it merges. */
export async function openLiveText(projector: Page): Promise<void> {
  // As long as the page shows nobody, that button would bring simulated students.
  await projector.getByRole('region', { name: START.whoIsHere }).getByRole('listitem').first().waitFor();
  await press(projector, LIVE.start);
  await beginText(projector);
  await chooseLens(projector, 'merge');
}

/** The live class's text on a student's page. */
export const textOn = (page: Page): Locator => page.getByRole('textbox', { name: LIVE.text });

/** What this engine has made of the edits, on the projector, in a replay or in the playground. */
export const engineRow = (page: Page, engine: EngineName): Locator =>
  page.getByRole('article', { name: ENGINE_WORDS[engine].name, exact: true });

/** From the start page. */
export async function chooseLab(projector: Page, title: string): Promise<void> {
  await press(projector, START.labsAndPlans);
  await press(projector.getByRole('dialog'), title);
}

export async function showPlans(projector: Page): Promise<void> {
  await press(projector, START.labsAndPlans);
  await press(projector, START.plans);
}
