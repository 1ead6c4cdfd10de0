import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
// @ts-expect-error: reason: it has no types
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { launchBrowser } from '../support/browsers/browser.ts';
import { startTestServer } from '../support/server/server.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { until } from '../support/until.ts';
import { setTimeout as delay } from 'node:timers/promises';
import { openLabOf, startRound } from '../support/tabs/played-lab.ts';

/** `npm run pictures`: takes the README's pictures again, of a real class. */

const FOLDER = fileURLToPath(new URL('../../docs/pictures/', import.meta.url));
const SIZE = { width: 1280, height: 800 };
const CLASS = 6;

/** The loop shows a whole class, and leaves out the page's header and buttons. */
const LOOP_CLASS = 28;
const LOOP_PAGE = { width: 1_280, height: 720 };
const LOOP = { x: 0, y: 0, width: 1_280, height: 650 };
/** A round is photographed every `everyMs`, and then these of its slides are. */
const ACTS = [
  { lab: 'spread-the-news', everyMs: 1_500, slides: [0] },
  { lab: 'who-knew-what', everyMs: 5_000, slides: [1] },
  { lab: 'one-list-two-sides', everyMs: 3_000, slides: [0, 1] },
  { lab: 'one-decision', everyMs: 3_500, slides: [0] },
];
/** How long a side gets to add its things. */
const TURN_MS = 15_000;
const FRAME_MS = 450;
const RESULT_MS = 3_500;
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
  await writeFile(`${FOLDER}first-lesson.gif`, await film(teacher));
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
  readonly ms: number;
}

/** The first lesson: each act while the class plays it, and the slide that says what came of it. */
async function film(teacher: Teacher): Promise<Uint8Array> {
  const { page } = teacher;
  const frames: Frame[] = [];
  const shoot = async (ms: number) => frames.push({ png: await page.screenshot({ clip: LOOP }), ms });
  await teacher.classmates(LOOP_CLASS, { alive: true });
  await page.setViewportSize(LOOP_PAGE);
  for (const { lab, everyMs, slides } of ACTS) {
    await teacher.callConsole('close', []);
    await teacher.callConsole('open', [lab]);
    await startRound(teacher);
    await page.keyboard.press('Escape');
    for (let stepMs = 0; ; stepMs += everyMs) {
      await delay(everyMs);
      const { phase, classRound, step } = await openLabOf(teacher);
      if (phase !== 'play') break;
      if (step > 0) await shoot(FRAME_MS);
      if (!classRound || (step > 0 && stepMs < TURN_MS)) continue;
      await teacher.callConsole('next', []);
      stepMs = 0;
    }
    for (let slide = 0; slide <= Math.max(...slides); slide++) {
      if (slide > 0) await teacher.callConsole('next', []);
      await delay(1_000);
      if (slides.includes(slide)) await shoot(RESULT_MS);
    }
  }
  return encode(frames);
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
