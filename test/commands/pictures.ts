import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
// @ts-expect-error: reason: it has no types
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { boardOn, clickTo } from '../support/tabs/board-scene.ts';
import { press } from '../support/tabs/press.ts';
import { startTestServer } from '../support/server/server.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { until } from '../support/until.ts';
import { BOARD } from '../support/tabs/controls.ts';
import { sees } from '../support/tabs/parts.ts';

/** `npm run pictures`: takes the README's pictures again, of a real class. */

const FOLDER = fileURLToPath(new URL('../../docs/pictures/', import.meta.url));
const SIZE = { width: 1280, height: 800 };
const CLASS = 6;

/** The loop shows a whole class, and leaves out the page's header and buttons. */
const LOOP_CLASS = 28;
const LOOP_PAGE = { width: 1_200, height: 709 };
const LOOP = { x: 0, y: 58, width: 1_200, height: 566 };
/** While the class writes, the loop shows one frame for each new thing. */
const FRAME_MS = 160;
const STEP_MS = 1_600;
const RESULT_MS = 5_000;
/** One less than a table holds: the last place is for pixels that don't change. */
const COLORS = 255;

prepareTabs();
const server = await startTestServer();
const browser = await launchBrowser();
try {
  const teacher = await Teacher.in(browser, server.teachUrl, {
    viewport: SIZE,
    colorScheme: 'light',
    reducedMotion: 'reduce',
  });
  const { page } = teacher;
  await teacher.classmates(CLASS);
  await teacher.watches(CLASS);
  await split(teacher);
  await page.screenshot({ path: `${FOLDER}split-class.png` });
  await teacher.order('heal');
  await writeFile(`${FOLDER}split-class.gif`, await film(teacher));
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

interface Frame {
  readonly png: Buffer;
  ms: number;
}

/** The board's scene: a class is split, both sides write, and they meet again. */
async function film(teacher: Teacher): Promise<Uint8Array> {
  const { page } = teacher;
  const board = boardOn(page);
  const frames: Frame[] = [];
  const shoot = async (ms: number) => frames.push({ png: await page.screenshot({ clip: LOOP }), ms });
  const things = () => board.locator('[data-words]').count();
  const allHaveWritten = () => until(async () => (await things()) === LOOP_CLASS, { what: 'a full list' });

  await teacher.classmates(LOOP_CLASS, { alive: true });
  await press(page, BOARD.open);
  await page.setViewportSize(LOOP_PAGE);
  await allHaveWritten();
  await shoot(STEP_MS);

  await clickTo(teacher, 'split');
  await sees(board, 'lists-apart');
  for (let count = 0; count <= LOOP_CLASS; count++) {
    await until(async () => (await things()) >= count, { what: 'another thing' });
    await shoot(FRAME_MS);
  }
  frames.at(-1)!.ms = STEP_MS;

  await clickTo(teacher, 'predict');
  await clickTo(teacher, 'last write wins');
  await board.locator('del').first().waitFor();
  await shoot(RESULT_MS);

  await clickTo(teacher, 'crdt');
  await sees(board, 'score', LOOP_CLASS, LOOP_CLASS);
  await shoot(RESULT_MS);
  return encode(frames);
}

/** Each frame draws only what changes, so the file stays small. */
function encode(frames: readonly Frame[]): Uint8Array {
  const pictures = frames.map(({ png }) => new Uint8Array(PNG.sync.read(png).data));
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(pictures)), COLORS);
  const unchanged = { transparent: true, transparentIndex: COLORS, dispose: 1 };
  const gif = gifenc.GIFEncoder();
  let shown: Uint8Array | undefined;
  for (const [i, picture] of pictures.entries()) {
    const pixels: Uint8Array = gifenc.applyPalette(picture, palette);
    const changed = pixels.map((color, at) => (color === shown?.[at] ? COLORS : color));
    gif.writeFrame(changed, LOOP.width, LOOP.height, { ...unchanged, palette, delay: frames[i]!.ms });
    shown = pixels;
  }
  gif.finish();
  return gif.bytes();
}
