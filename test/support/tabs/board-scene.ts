import type { Page } from 'playwright-core';
import { type SceneStepName, stepOf, STEPS } from '#src/lesson/board-scene/steps.ts';
import type { BoardScene } from '#src/room/board-scene.ts';
import { until } from '../until.ts';
import { shoot } from './camera.ts';
import { click, nextButton, ROUND_MS } from './taught-plan.ts';
import type { Teacher } from './teacher.ts';
import { BOARD } from './controls.ts';

/** Drives and reads the board's scene on a teacher's page. */

const PROJECTORS = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
];

export const sceneOf = async (teacher: Teacher): Promise<BoardScene> => (await teacher.observe()).choices.boardScene!;

export const boardOn = (projector: Page) => projector.getByRole('region', { name: BOARD.ofClass });

/** While the sides disagree, each captain stands among the things, but isn't a student's words. */
export const captainsOn = (projector: Page) => boardOn(projector).locator('.lists li[data-by]:not([data-words])');

/** Presses the clicker once, and waits until this step is shown, with its outcome if it has one. */
export async function clickTo(teacher: Teacher, name: SceneStepName): Promise<void> {
  const { page } = teacher;
  const { label } = STEPS.find((step) => step.name === name)!;
  await click(teacher, label);
  await until(async () => stepOf(await sceneOf(teacher)).name === name, { what: `the step ‘${name}’` });
  await nextButton(page, label).waitFor({ state: 'detached' });
  await nextButton(page).waitFor({ timeout: ROUND_MS });
}

/** What is out of sight, covered, or too small for the last row in the scene's picture, on either size of projector. */
export async function misfitsOn(projector: Page): Promise<string[]> {
  const misfits: string[] = [];
  for (const size of PROJECTORS) {
    await projector.setViewportSize(size);
    // Boxes are measured in one frame, and things are fitted into them in the next ones.
    for (const _frame of [1, 2, 3]) await projector.evaluate(() => new Promise(requestAnimationFrame));
    const { faults } = await shoot(projector, 'projector');
    const smallestPx = await boardOn(projector).evaluate((board) =>
      Math.min(
        ...[...board.querySelectorAll('*')]
          .filter((each) => each.checkVisibility())
          .map((each) => each.currentCSSZoom * parseFloat(getComputedStyle(each).fontSize)),
      ),
    );
    // The page's header and buttons are for the teacher, who stands close.
    misfits.push(...faults.flatMap(({ kind, text }) => (kind === 'too small' ? [] : `${size.width}: ${text}`)));
    if (smallestPx < (24 * size.height) / 1080) misfits.push(`${size.width}: text of ${smallestPx.toFixed(1)} px`);
  }
  return misfits;
}
