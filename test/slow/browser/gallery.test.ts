import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Random } from '#src/node/runtime/random.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { saveEvidence } from '../../support/evidence.ts';
import { sample } from '../../support/sample.ts';
import { findFaults, listenForErrors } from '../../gallery/faults.ts';
import { listScenes, openScene, type Scene, SIZES, THEMES } from '../../gallery/scenes.ts';
import type { ServedPage } from '../../support/browsers/served-page.ts';
import { serveGallery } from '../../gallery/serve.ts';
import { PAGE, START, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { faces, showNetwork } from '../../support/tabs/press.ts';
import { part, sees } from '../../support/tabs/parts.ts';

/** With every scene at every size, it takes minutes. Each step has its own limit. */
const WALK_LIMIT_MS = 600_000;

const SENTENCES = join(import.meta.dirname, 'gallery-sentences.txt');

const [PHONE] = SIZES;

/** About a tenth of the number of scenes. */
const BUCKETS = 22;

/** It depends on the scene's name alone, so a new scene doesn't move the others. */
const bucketOf = ({ name }: Scene): number => new Random(name).below(BUCKETS);

/** Looking for faults takes most of a walk's time. So CI inspects a scene of each bucket, page and size. */
const inspectedOf = (scenes: readonly Scene[]) =>
  sample(
    scenes.flatMap((scene) => SIZES.map((size) => ({ scene, size }))),
    ({ scene, size }) => [bucketOf(scene), scene.state.split('/')[0]!, size.width],
  );

/** Runs in the page. It gives what each part with a test id says, without the numbers, of which some are times. */
const readParts = () =>
  [...document.querySelectorAll<HTMLElement>('[data-testid]')].map(
    ({ dataset, textContent }) =>
      `${dataset['testid']}: ${textContent.replace(/\d+/g, '#').replace(/\s+/g, ' ').trim()}`,
  );

const faceOf = (page: Page, name: string) => faces(page).getByRole('button', { name: TEACHER.node(name) });

/** Every state of every page, drawn from fixtures in a real browser under the real CSP. */
describe('the pages in every state', () => {
  let gallery: ServedPage;
  let browser: Browser;

  beforeAll(async () => {
    gallery = await serveGallery();
    browser = await launchBrowser();
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await gallery?.close();
  });

  // Layout doesn't depend on the theme, so each size is checked in one theme. They run side by side, because a
  // page mostly waits for its own frames.
  for (const size of SIZES)
    it.concurrent(
      `nothing is clipped, overlapping, unnamed, too small or logged as an error at ${size.width}×${size.height}`,
      async ({ expect }) => {
        const context = await browser.newContext({
          viewport: size,
          colorScheme: THEMES[SIZES.indexOf(size) % THEMES.length]!,
          // Nodes are in their final places from the first frame on.
          reducedMotion: 'reduce',
        });
        const page = await context.newPage();
        const errors = listenForErrors(page);
        const found: string[] = [];
        const sentences = new Set<string>();
        const scenes = await listScenes(page, gallery.url);
        const inspected = inspectedOf(scenes).flatMap((one) => (one.size === size ? one.scene : []));
        // Only positions are measured, so nothing has to be painted.
        await page.evaluate(() => (document.documentElement.style.opacity = '0'));
        // The phone's walk also reads the pages' sentences, so it opens every scene.
        for (const scene of size === PHONE ? scenes : inspected) {
          await openScene(page, scene);
          const faults = inspected.includes(scene) ? await findFaults(page) : [];
          const problems = [...faults, ...errors.take()];
          if (problems.length > 0 && found.length === 0) {
            await page.evaluate(() => (document.documentElement.style.opacity = ''));
            await saveEvidence(`gallery: ${scene.name} at ${size.width}`);
          }
          found.push(...problems.map((problem) => `${scene.name}: ${problem}`));
          for (const sentence of await page.evaluate(readParts)) sentences.add(sentence);
        }
        await context.close();
        expect(found).toEqual([]);
        if (size === PHONE) await expect(`${[...sentences].sort().join('\n')}\n`).toMatchFileSnapshot(SENTENCES);
      },
      WALK_LIMIT_MS,
    );

  /** It stays open until the test has ended, so that a failure leaves its picture. */
  async function openPage(options: BrowserContextOptions): Promise<Page> {
    const context = await browser.newContext(options);
    onTestFinished(() => context.close());
    return context.newPage();
  }

  it.for([0, 6, 28])('the start page has twelve controls at most, with %i students', async (size) => {
    const page = await openPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${gallery.url}#start/${size}`);
    await page.getByRole('button', { name: START.labsAndPlans }).waitFor();
    const controls = page.locator('a[href], button, input, select, summary, textarea, [tabindex="0"]');
    expect((await controls.filter({ visible: true }).allTextContents()).slice(12)).toEqual([]);
  });

  it('the chosen theme stays after a reload and is there before the first script of the page', async () => {
    const page = await openPage({ colorScheme: 'light' });
    await page.goto(`${gallery.url}#lobby/start`);
    await page.getByRole('button', { name: PAGE.theme }).click();
    await page.getByLabel(PAGE.darkTheme, { exact: true }).check();
    // Without the page's modules, only the tiny blocking script has run.
    await page.route('**/assets/*.js', (route) => route.abort());
    await page.reload();
    const scheme = await page.evaluate(() => document.documentElement.dataset['theme']);
    expect(scheme).toBe('dark');
  });

  it('a face shows whom its node believes dead, and a second click lets go of it', async () => {
    const page = await openPage({ viewport: SIZES[1] });
    await page.goto(`${gallery.url}#teacher/beliefs`);
    await showNetwork(page);
    await faceOf(page, 'Heron').click();
    await sees(page, 'node-beliefs', 8, 8);
    await faceOf(page, 'Heron').click();
    await part(page, 'node-beliefs').waitFor({ state: 'detached' });

    await faceOf(page, 'Lynx').click();

    await sees(page, 'node-beliefs', 6, 8, 'Newt', 'Otter');
  });

  it('keys pull the plug, open and close help, and are left alone while one types', async () => {
    const page = await openPage({ viewport: SIZES[1] });
    await page.goto(`${gallery.url}#student/joined`);
    const pulled = (): Promise<number> =>
      page.evaluate(() => globalThis.galleryActions.filter((name) => name === 'unplug').length);
    await page.getByRole('switch', { name: STUDENT.plug }).waitFor();
    await page.keyboard.press('p');
    await page.getByRole('button', { name: STUDENT.rename }).click();
    await page.getByLabel(STUDENT.name).press('p');
    const pulls = await pulled();
    await page.getByRole('heading', { name: STUDENT.clocks }).click();
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: PAGE.help }).waitFor();
    await page.keyboard.press('Escape');
    const after = await page.getByRole('dialog').count();
    expect({ pulls, after }).toEqual({ pulls: 1, after: 0 });
  });
});
