import type { Page } from 'playwright-core';
import { labels as commitLabels } from '#src/course/labs/all-or-nothing/pictures.ts';
import { BOARD, PUZZLE, ROOM, START, startingWith, STUDENT, TEACHER } from '../support/tabs/controls.ts';
import { part, words } from '../support/tabs/parts.ts';
import { faces } from '../support/tabs/press.ts';

declare global {
  /** Replaces the current state by this one. */
  var showInGallery: (state: string) => void;
}

/** A state of a page, and what to do before looking at it: some states can only be reached by acting. */
export interface Scene {
  readonly name: string;
  /** The state's name in the gallery's address. */
  readonly state: string;
  readonly act?: (page: Page) => Promise<void>;
}

/** The sizes at which a page must look right: a phone, a laptop, a projector. */
export const SIZES = [
  { width: 390, height: 844 },
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
] as const;

export const THEMES = ['light', 'dark'] as const;

/** Does the same to several states, and makes each a scene. */
const acted = (page: string, states: readonly string[], name: string, act: (page: Page) => Promise<void>): Scene[] =>
  states.map((state) => ({ name: `${page}/${state}+${name}`, state: `${page}/${state}`, act }));

const press = (label: string) => (page: Page) => page.getByRole('button', { name: label, exact: true }).click();

const key = (name: string) => (page: Page) => page.keyboard.press(name);

/** Waits until the page says why a change was refused. */
const untilRefused = (page: Page) => page.getByRole('alert').locator('.alarm').first().waitFor();

/** Opens the list of the class and selects a node. */
async function openInClass(page: Page, name: string): Promise<void> {
  await page.keyboard.press('c');
  const rows = page.locator('aside').getByRole('button', { name: startingWith(name) });
  await rows.click();
}

const ACTED: readonly Scene[] = [
  ...acted('student', ['joined', 'sixty'], 'clocks', async (page) => {
    await words(page, STUDENT.otherClocks).click();
    // A <details> tells of its opening in a later task, and only then is its table fetched.
    await page.locator('details[open] table').waitFor();
  }),
  ...acted('student', ['joined'], 'help', key('?')),
  ...acted('student', ['joined'], 'renaming', (page) => page.getByRole('button', { name: STUDENT.rename }).click()),
  ...acted('student', ['joined'], 'name-taken', async (page) => {
    await page.getByRole('button', { name: STUDENT.rename }).click();
    await page.getByLabel(STUDENT.name).fill('Otter');
    await page.keyboard.press('Enter');
  }),
  ...acted('start', ['6'], 'labs', async (page) => {
    await press(START.labsAndPlans)(page);
    await page.getByRole('dialog').locator('svg').first().waitFor();
  }),
  ...acted('teacher', ['six'], 'qr', key('q')),
  ...acted('teacher', ['six'], 'help', key('?')),
  ...acted('teacher', ['troubled'], 'selected', async (page) => {
    await openInClass(page, 'Heron');
    await page.getByRole('button', { name: TEACHER.linkTo('Ibex') }).focus();
  }),
  ...acted('teacher', ['six'], 'removing', async (page) => {
    await openInClass(page, 'Otter');
    await page.getByRole('button', { name: ROOM.remove('Otter') }).click();
  }),
  ...acted('teacher', ['troubled'], 'removing-unlinked', async (page) => {
    await page.keyboard.press('c');
    await page.getByRole('button', { name: ROOM.removeUnlinked }).click();
  }),
  ...acted('teacher', ['six'], 'resize-refused', async (page) => {
    await page.keyboard.press('c');
    await page.getByLabel(ROOM.capacity).fill('20');
    await page.getByLabel(ROOM.capacity).press('Tab');
    await untilRefused(page);
  }),
  ...acted('teacher', ['six', 'many', 'troubled', 'led-elsewhere', 'offender'], 'class', key('c')),
  ...acted('spacetime', ['split'], 'events', press(TEACHER.events)),
  ...acted('spacetime', ['selected'], 'clocks', press(TEACHER.clocksOfEvent)),
];

/** Clicks on these faces. */
const select =
  (...names: readonly string[]) =>
  async (page: Page) => {
    for (const name of names)
      await faces(page)
        .getByRole('button', { name: TEACHER.node(name) })
        .click();
  };

const NETWORK: readonly Scene[] = [
  ...acted('teacher', ['partitioned', 'beliefs', 'sixty-split'], 'node', select('Heron')),
  ...acted('teacher', ['partitioned'], 'link', select('Heron', 'Tern')),
  ...acted('teacher', ['six'], 'sides', select('Heron', 'Ibex', 'Otter')),
  ...acted('teacher', ['every-rule'], 'refused', async (page) => {
    await page.getByRole('group', { name: TEACHER.faultyLinks }).getByRole('button').first().click();
    await page.getByLabel(TEACHER.loss, { exact: true }).fill('20');
    await page.getByLabel(TEACHER.loss, { exact: true }).press('Tab');
    await untilRefused(page);
  }),
  ...acted('teacher', ['partitioned'], 'presets', key('r')),
];

const BOARD_SCENES: readonly Scene[] = [
  ...acted('board', ['healed'], 'all', press(BOARD.allEngines)),
  ...acted('board', ['typing'], 'refused', async (page) => {
    await page.locator('textarea').click();
    await page.keyboard.type('and we won');
    await page.locator('.board').getByRole('alert').waitFor();
  }),
];

/** Selects a message of a puzzle by its place in the list, and waits for the round that this move leads to. */
export async function makeMove(page: Page, place: number, move: string): Promise<void> {
  await page.getByRole('list', { name: PUZZLE.messages }).getByRole('listitem').nth(place).getByRole('button').click();
  await press(move)(page);
  await page.locator('[aria-busy="true"]').waitFor({ state: 'detached' });
}

const VOTE_YES = (commitLabels['prepare-answer'] as (body: { yes: boolean }) => string)({ yes: true });

const PUZZLES: readonly Scene[] = [
  ...acted('puzzles', ['all-or-nothing'], 'selected', (page) =>
    page.getByRole('button', { name: VOTE_YES }).first().click(),
  ),
  ...acted('puzzles', ['all-or-nothing'], 'stepping', async (page) => {
    await press(PUZZLE.stepThrough)(page);
    await press(PUZZLE.leave)(page);
  }),
  ...acted('puzzles', ['empty-handed'], 'hint', async (page) => {
    for (const place of [0, 1, 2]) await makeMove(page, place, PUZZLE.lose);
  }),
  ...acted('puzzles', ['empty-handed'], 'solved', async (page) => {
    for (const place of [0, 1]) await makeMove(page, place, PUZZLE.pause('Ben'));
  }),
];

/** Every state of the gallery, and the scenes that need an action. */
export async function listScenes(page: Page, url: string): Promise<readonly Scene[]> {
  await page.goto(url);
  const states = await page.locator('[data-states]').getAttribute('data-states');
  const plain = JSON.parse(states ?? '[]') as string[];
  return [...plain.map((state) => ({ name: state, state })), ...ACTED, ...NETWORK, ...BOARD_SCENES, ...PUZZLES];
}

async function untilLoaded(page: Page): Promise<void> {
  await part(page, 'fetching').first().waitFor({ state: 'detached' });
  await page.locator('[aria-busy="true"]').waitFor({ state: 'detached' });
  // A comparison loads its engines, and replays the edits in slices of time.
  const comparing = page.locator('.board').locator('progress, p[role="status"]');
  await comparing.first().waitFor({ state: 'detached' });
}

/** Shows a scene in a page that has the gallery open, and waits until nothing moves. */
export async function openScene(page: Page, scene: Scene): Promise<void> {
  await page.evaluate((state) => globalThis.showInGallery(state), scene.state);
  await page.locator('main').first().waitFor({ timeout: 20_000 });
  // The teacher's states are about the network, which is one click from the start page.
  const network = page.getByRole('button', { name: START.network });
  if (scene.state.startsWith('teacher/') && (await network.isVisible())) await network.click();
  await untilLoaded(page);
  if (scene.act) {
    await scene.act(page);
    await untilLoaded(page);
  }
  await page.waitForFunction(() => !document.querySelector('[data-watched="false"]'));
  await page.evaluate(async () => {
    await document.fonts.ready;
    // Sizes are measured in one frame and drawn in the next.
    for (let i = 0; i < 2; i++) await new Promise((done) => requestAnimationFrame(done));
  });
}
