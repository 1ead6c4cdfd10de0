import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { sample } from '../../support/matrix.ts';
import { findFaults, listenForErrors } from '../../gallery/faults.ts';
import { listScenes, openScene, SIZES, THEMES } from '../../gallery/scenes.ts';
import type { ServedPage } from '../../support/browsers/served-page.ts';
import { serveGallery } from '../../gallery/serve.ts';

/** It takes a minute and a half on two idle cores. Each step has its own limit. */
const WALK_LIMIT_MS = 600_000;

const WALKED_SIZES = sample(SIZES, {
  name: 'gallery, sizes',
  oneIn: SIZES.length,
  foldersOf: () => ['client/ui', 'client/views', 'client/pages', 'test/gallery'],
});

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
  for (const size of WALKED_SIZES)
    it.concurrent(
      `nothing is clipped, overlapping, unnamed, too small or logged as an error at ${size.width}×${size.height}`,
      async () => {
        const context = await browser.newContext({
          viewport: size,
          colorScheme: THEMES[SIZES.indexOf(size) % THEMES.length]!,
          // Nodes are in their final places from the first frame on.
          reducedMotion: 'reduce',
        });
        const page = await context.newPage();
        const errors = listenForErrors(page);
        const found: string[] = [];
        const scenes = await listScenes(page, gallery.url);
        // Only positions are measured, so nothing has to be painted.
        await page.evaluate(() => (document.documentElement.style.opacity = '0'));
        for (const scene of scenes) {
          await openScene(page, scene);
          for (const fault of [...(await findFaults(page)), ...errors.take()]) found.push(`${scene.name}: ${fault}`);
        }
        await context.close();
        expect(found).toEqual([]);
      },
      WALK_LIMIT_MS,
    );

  it('the chosen theme stays after a reload and is there before the first script of the page', async () => {
    const context = await browser.newContext({ colorScheme: 'light' });
    const page = await context.newPage();
    await page.goto(`${gallery.url}#lobby/start`);
    await page.getByRole('button', { name: 'Light or dark' }).click();
    await page.getByLabel('Dark', { exact: true }).check();
    // Without the page's modules, only the tiny blocking script has run.
    await page.route('**/assets/*.js', (route) => route.abort());
    await page.reload();
    const scheme = await page.evaluate(() => document.documentElement.dataset['theme']);
    await context.close();
    expect(scheme).toBe('dark');
  });

  it('a key shows who believes whom dead, and leads back to the picture', async () => {
    const context = await browser.newContext({ viewport: SIZES[1] });
    const page = await context.newPage();
    await page.goto(`${gallery.url}#teacher/beliefs`);
    await page.getByRole('toolbar', { name: 'Tools' }).waitFor();
    await page.keyboard.press('b');
    await page.getByText(/^Six of eight think Otter is dead/).waitFor();
    const row = page.getByRole('row', { name: /^Heron/ });
    const cells = await row.getByRole('gridcell').all();
    const says = await Promise.all(cells.map((cell) => cell.getAttribute('aria-label')));
    await page.keyboard.press('b');
    const away = await page.getByRole('grid', { name: 'Who believes whom dead' }).count();
    await context.close();
    expect(away).toBe(0);
    expect(says.slice(0, 3)).toEqual(['Heron thinks that Crow is alive', null, 'Heron thinks that Ibex is alive']);
  });

  it('what is said about leaders is shown in time: both notes, one selected and the other beside it', async () => {
    const context = await browser.newContext({ viewport: SIZES[1] });
    const page = await context.newPage();
    await page.goto(`${gallery.url}#teacher/same-term`);
    await page.getByText('Two leaders in term 4: Otter, Heron').waitFor();
    await page.getByRole('button', { name: 'Show in time' }).click();
    const selected = page.getByRole('region', { name: 'The selected event' });
    await selected.waitFor();
    const [words, pair] = await Promise.all([
      selected.textContent(),
      page.getByRole('region', { name: 'Space and time' }).locator('header p').textContent(),
    ]);
    await context.close();
    expect(words).toContain('Otter');
    expect(pair).toMatch(/Otter .*Heron|Heron .*Otter/);
  });

  it('keys pull the plug, open and close help, and are left alone while one types', async () => {
    const context = await browser.newContext({ viewport: SIZES[1] });
    const page = await context.newPage();
    await page.goto(`${gallery.url}#student/joined`);
    const pulled = (): Promise<number> =>
      page.evaluate(() => globalThis.galleryActions.filter((name) => name === 'unplug').length);
    await page.getByRole('switch', { name: 'Plugged in' }).waitFor();
    await page.keyboard.press('p');
    await page.getByPlaceholder('Hello, everybody').fill('');
    await page.getByPlaceholder('Hello, everybody').press('p');
    const pulls = await pulled();
    await page.getByRole('heading', { name: 'My clocks' }).click();
    await page.keyboard.press('?');
    const helped = await page.getByRole('dialog', { name: 'Help' }).isVisible();
    await page.keyboard.press('Escape');
    const after = await page.getByRole('dialog').count();
    await context.close();
    expect({ pulls, helped, after }).toEqual({ pulls: 1, helped: true, after: 0 });
  });
});
