import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
// @ts-expect-error: reason: it has no types
import gifenc from 'gifenc';
import type { Page } from 'playwright-core';
import { PNG } from 'pngjs';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { idsOf, type Student } from '../support/tabs/classroom.ts';
import { startTestServer } from '../support/server/server.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { until } from '../support/until.ts';

/** `npm run pictures`: takes the README's pictures again, of a real class. */

const FOLDER = fileURLToPath(new URL('../../docs/pictures/', import.meta.url));
const SIZE = { width: 1280, height: 800 };
const CLASS = 6;

/** The loop leaves out the page's header. */
const LOOP = { x: 0, y: 56, width: 800, height: 520 };
const LOOP_PAGE = { width: 800, height: 760 };
/** Longer than a screenshot takes, so messages are slow enough to follow. */
const FRAME_MS = 130;
const RESULT_MS = 4_200;
/** One less than a table holds: the last place is for pixels that don't change. */
const COLORS = 255;
/** Enough for healed halves to move together, or for a result to be drawn. */
const SETTLE_MS = 3_000;

prepareTabs();
const server = await startTestServer();
const browser = await launchBrowser();
try {
  const teacher = await Teacher.in(browser, server.teachUrl, {
    viewport: SIZE,
    colorScheme: 'light',
    reducedMotion: 'reduce',
    // The loop adds styles to the page.
    bypassCSP: true,
  });
  const { page } = teacher;
  const students = await teacher.classmates(CLASS);
  await teacher.watches(CLASS);
  await split(teacher);
  await page.screenshot({ path: `${FOLDER}split-class.png` });
  await teacher.order('heal');
  await writeFile(`${FOLDER}split-class.gif`, await film(teacher, students));
} finally {
  await browser.close();
  await server.stop();
}

/** Splits the class into two halves, and waits until each has declared the other dead. */
async function split(teacher: Teacher): Promise<void> {
  const ids = (await teacher.observe()).nodes.map(({ id }) => id);
  const halves = [ids.slice(0, CLASS / 2), ids.slice(CLASS / 2)];
  await teacher.order('partition', halves);
  const isBuried = async () => {
    const { beliefs } = await teacher.observe();
    const [left, right] = halves;
    return left!.every((by) => right!.every((other) => beliefs[by]?.[other] === 'dead'));
  };
  await until(isBuried, { what: 'two halves', everyMs: 200 });
}

/** A wall splits a class, both sides write on the board, and they meet again. */
async function film(teacher: Teacher, students: readonly Student[]): Promise<Uint8Array> {
  const { page } = teacher;
  const frames: Buffer[] = [];
  const shoot = async (count: number) => {
    for (let i = 0; i < count; i++) frames.push(await page.screenshot({ clip: LOOP }));
  };
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const append = (student: Student, text: string) =>
    student.run(({ board }, words) => board.type('note', 1_000, words), text);

  await press('Open the board');
  await page.setViewportSize(LOOP_PAGE);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await append(students[0]!, 'The exam is');
  await press('Draw a wall');
  await showTitle(page, 'Every student is a node.');
  await page.waitForTimeout(SETTLE_MS);
  await shoot(9);

  await showTitle(page, 'A wall splits the class.');
  // At a slant, so that it passes between the nodes at the top and the bottom.
  const wallAt = (y: number) => page.mouse.move(LOOP.width / 2 + (350 - y) / 2, y);
  await wallAt(120);
  await page.mouse.down();
  for (const y of [190, 280, 370, 460, 550]) {
    await wallAt(y);
    await shoot(2);
  }
  await page.mouse.up();
  await page.getByText('The class is split.').waitFor();

  const beyondTheWall = (await students[1]!.call('peers')).filter(({ link }) => link === 'cut').map(({ id }) => id);
  const ids = await idsOf(students);
  const other = students.findLast((_, place) => beyondTheWall.includes(ids[place]!))!;
  const turns = [
    [students[1]!, [' on', ' Monday']],
    [other, [' in', ' room', ' 10']],
  ] as const;
  for (const [student, words] of turns)
    for (const word of words) {
      await append(student, word);
      await page
        .getByRole('region', { name: /^Side/ })
        .getByText(new RegExp(`${word}$`))
        .waitFor();
      await shoot(3);
    }
  await shoot(8);

  await page.waitForTimeout(SETTLE_MS);
  await press('Heal');
  await page.getByText('What each side had').waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await shoot(1);
  return encode(frames);
}

/** Shows a title in place of the picture's tools. */
async function showTitle(page: Page, title: string): Promise<void> {
  const content = `
    .legend, .over > * { display: none !important }
    .over { padding: 20px 32px !important }
    .over::before { content: '${title}'; background: var(--surface); letter-spacing: -0.02em }
    .over::before { font: 700 1.84rem/1.12 var(--font-text) }`;
  await page.addStyleTag({ content });
}

/** Each frame draws only what changes, so the file stays small. */
function encode(frames: readonly Buffer[]): Uint8Array {
  const pictures = frames.map((png) => new Uint8Array(PNG.sync.read(png).data));
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(pictures)), COLORS);
  const unchanged = { transparent: true, transparentIndex: COLORS, dispose: 1 };
  const gif = gifenc.GIFEncoder();
  let shown: Uint8Array | undefined;
  for (const [i, picture] of pictures.entries()) {
    const pixels: Uint8Array = gifenc.applyPalette(picture, palette);
    const changed = pixels.map((color, at) => (color === shown?.[at] ? COLORS : color));
    const delay = i === pictures.length - 1 ? RESULT_MS : FRAME_MS;
    gif.writeFrame(changed, LOOP.width, LOOP.height, { ...unchanged, palette, delay });
    shown = pixels;
  }
  gif.finish();
  return gif.bytes();
}
