import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
// @ts-expect-error: reason: it has no types
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { startTestServer } from '../support/server/server.ts';
import { LIVE } from '../support/tabs/controls.ts';
import { sees } from '../support/tabs/parts.ts';
import { press } from '../support/tabs/press.ts';
import { Teacher } from '../support/tabs/teacher.ts';

/** `npm run pictures`: films the README's moving picture again, in a live class of simulated students. */

const FILE = fileURLToPath(new URL('../../docs/pictures/live-class.gif', import.meta.url));
const CLASS = 28;
const PAGE = { width: 1_280, height: 720 };
/** It leaves out the bar at the bottom. */
const LOOP = { x: 0, y: 0, width: 1_280, height: 668 };
const FRAME_MS = 400;
/** One less than a table holds: the last place is for pixels that don't change. */
const COLORS = 255;

interface Frame {
  readonly png: Buffer;
  readonly ms: number;
}

prepareTabs();
const server = await startTestServer();
const browser = await launchBrowser();
try {
  const teacher = await Teacher.in(browser, server.teachUrl, { viewport: PAGE, colorScheme: 'light' });
  await writeFile(FILE, encode(await film(teacher)));
} finally {
  await browser.close();
  await server.stop();
}

/** Twenty seconds: a thing spreads, four plugs partition the class, both sides edit the list, and the plugs go back in. */
async function film(teacher: Teacher): Promise<Frame[]> {
  const { page } = teacher;
  const students = await teacher.classmates(CLASS);
  await teacher.watches(CLASS);
  await press(page, LIVE.start);
  await sees(page, 'live-sentence');
  await Promise.all(students.map((each) => each.until('Automerge', ({ live }) => live.state().replicas.automerge)));
  const ids = await Promise.all(students.map(async (student) => (await student.call('self')).id));
  const seats = await page.evaluate(() => window.netsplit!.teacher!.live()!.seats);
  const at = (row: number, column: number) => students[ids.indexOf(seats[row]![column]!)]!;
  const add = (row: number, column: number) => at(row, column).run(({ live }) => live.add());

  const frames: Frame[] = [];
  const shoot = async (ms: number, afterMs = FRAME_MS) => {
    await page.keyboard.press('Escape');
    await delay(afterMs);
    frames.push({ png: await page.screenshot({ clip: LOOP }), ms });
  };
  /** Long enough for a thing to cross a side, so that nothing is lost before the heal. */
  const spreadMs = 6 * FRAME_MS;

  await add(1, 1);
  for (let hop = 0; hop < 6; hop++) await shoot(FRAME_MS, FRAME_MS / 2);
  await shoot(1_600, spreadMs);
  const middle = seats.map((_, row) => at(row, 3));
  for (const student of middle) {
    await student.call('unplug');
    await shoot(700, 1_000);
  }
  await page.keyboard.press('m');
  await at(1, 1).run(({ live }) => live.remove());
  await shoot(700, 1_000);
  for (const row of [0, 2, 3]) {
    await add(row, 1);
    await shoot(700, 1_000);
    await add(row, 5);
    await shoot(700, spreadMs);
  }
  await page.evaluate(() => window.netsplit!.teacher!.live({ mayMove: true }));
  await delay(spreadMs);
  for (const column of [0, 6]) await at(1, column).run(({ live }) => live.move('guitar'));
  await delay(spreadMs);
  await shoot(3_000);
  await page.keyboard.press('h');
  await shoot(7_000, 4 * spreadMs);
  return frames;
}

/** Each frame draws only what changes, so the file stays small. */
function encode(frames: readonly Frame[]): Uint8Array {
  const pictures = frames.map(({ png }) => new Uint8Array(PNG.sync.read(png).data));
  const allPictures = new Uint8Array(Buffer.concat(pictures));
  const palette = gifenc.quantize(allPictures, COLORS);
  // Each call rounds similar colours in a way of its own, so one call for each frame would flicker.
  const allPixels: Uint8Array = gifenc.applyPalette(allPictures, palette);
  const frameSize = LOOP.width * LOOP.height;
  const unchanged = { transparent: true, transparentIndex: COLORS, dispose: 1 };
  const gif = gifenc.GIFEncoder();
  let shown: Uint8Array | undefined;
  for (const [i, { ms }] of frames.entries()) {
    const pixels = allPixels.subarray(i * frameSize, (i + 1) * frameSize);
    const changed = pixels.map((color, at) => (color === shown?.[at] ? COLORS : color));
    gif.writeFrame(changed, LOOP.width, LOOP.height, { ...unchanged, palette, delay: ms });
    shown = pixels;
  }
  gif.finish();
  return gif.bytes();
}
