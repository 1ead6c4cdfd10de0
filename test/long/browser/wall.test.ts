import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { launchBrowser } from '../../support/browsers/browser.ts';
import type { ServedPage } from '../../support/browsers/served-page.ts';
import { draw, middleOf, openScene } from '../../gallery/scenes.ts';
import { serveGallery } from '../../gallery/serve.ts';
import { holds } from '../../support/until.ts';
import { TEACHER } from '../../support/tabs/controls.ts';
import { part } from '../../support/tabs/parts.ts';

/** What the teacher does to the picture must ask for the right change to the room's state. */
describe('a class is split by hand', () => {
  let gallery: ServedPage;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    gallery = await serveGallery();
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await gallery?.close();
  });

  const NAMES = ['Heron', 'Ibex', 'Tern', 'Otter', 'Lynx', 'Mole'];

  /** Opens a fresh page that hasn't asked for anything yet. */
  async function openSix(): Promise<void> {
    await page.goto('about:blank');
    await page.goto(gallery.url);
    await openScene(page, { name: 'six', state: 'teacher/six' });
  }

  /** All nodes, from left to right. */
  async function fromLeft(): Promise<{ name: string; x: number; y: number }[]> {
    const places = await Promise.all(NAMES.map(async (name) => ({ name, ...(await middleOf(page, name)) })));
    return places.sort((a, b) => a.x - b.x);
  }

  /** The groups of each `partition` call, as sorted names. The left group comes first. */
  async function asked(left: readonly string[]): Promise<unknown> {
    await holds(page, () => globalThis.galleryChanges.length > 0);
    const calls = await page.evaluate((names) => {
      const name = (id: string) =>
        names.find((each) => document.querySelector(`[data-node="${id}"]`)!.ariaLabel!.startsWith(each))!;
      return globalThis.galleryChanges.map(([what, groups, style]) => ({
        what,
        style,
        groups: (groups as string[][]).map((group) => group.map(name).sort()),
      }));
    }, NAMES);
    return calls.map(({ groups, ...call }) => ({
      ...call,
      groups: groups.sort((a) => (a.includes(left[0]!) ? -1 : 1)),
    }));
  }

  const split = (style: string, left: readonly string[]) => [
    {
      what: 'partition',
      style,
      groups: [left.toSorted(), NAMES.filter((name) => !left.includes(name)).sort()],
    },
  ];

  it('MESH-5 a line drawn with the pointer asks for exactly the two sets on its sides', async () => {
    await openSix();
    const places = await fromLeft();
    const left = places.slice(0, 3);
    const x = (left[2]!.x + places[3]!.x) / 2;
    await page.keyboard.press('w');
    // The tool shows a line of text, which moves the picture a little. The nodes soon stand still again.
    await draw(page, [
      { x, y: 200 },
      { x: x + 6, y: 450 },
      { x: x - 4, y: 700 },
    ]);
    const preview = await part(page, 'side-counts').textContent();
    await page.mouse.up();
    const names = left.map(({ name }) => name);
    expect(preview?.match(/\d+/g)?.toSorted()).toEqual(['3', '3']);
    expect(await asked(names)).toEqual(split('cut', names));
  });

  it('MESH-5 a line around some nodes asks for inside and outside, in the style that is chosen', async () => {
    await openSix();
    await page.keyboard.press('l');
    await page.getByRole('button', { name: TEACHER.blackHole }).click();
    const { x, y } = await middleOf(page, 'Otter');
    await draw(page, [
      { x: x - 60, y: y - 50 },
      { x: x + 60, y: y - 50 },
      { x: x + 60, y: y + 50 },
      { x: x - 60, y: y + 50 },
    ]);
    await page.mouse.up();
    expect(await asked(['Otter'])).toEqual(split('blackhole', ['Otter']));
  });

  it('MESH-5 the keyboard asks for the same, with arrows, Space and Enter', async () => {
    await openSix();
    const left = (await fromLeft()).slice(0, 2).map(({ name }) => name);
    await page.keyboard.press('w');
    for (const name of left) {
      await page.getByRole('button', { name: TEACHER.node(name) }).focus();
      await page.keyboard.press('Space');
    }
    await page.keyboard.press('Enter');
    expect(await asked(left)).toEqual(split('cut', left));
  });

  it('Escape puts the tool away, and nothing is asked', async () => {
    await openSix();
    await page.keyboard.press('w');
    await page.getByRole('button', { name: TEACHER.node('Otter') }).focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Enter');
    expect(await page.evaluate(() => globalThis.galleryChanges)).toEqual([]);
    const select = page.getByRole('button', { name: TEACHER.select, exact: true });
    expect(await select.getAttribute('aria-pressed')).toBe('true');
  });

  it('a node that is dragged stays where it was put, and is not selected by it', async () => {
    await openSix();
    const { x, y } = await middleOf(page, 'Otter');
    await draw(page, [
      { x, y },
      { x: 520, y: 430 },
    ]);
    await page.mouse.up();
    await holds(page, () => {
      const box = document.querySelector('[data-node][aria-label^="Otter"] .ring')!.getBoundingClientRect();
      return Math.hypot(box.x + box.width / 2 - 520, box.y + box.height / 2 - 430) < 2;
    });
    const otter = page.getByRole('button', { name: TEACHER.node('Otter') });
    expect(await otter.getAttribute('aria-pressed')).toBe('false');
  });
});
