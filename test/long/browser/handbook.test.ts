import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { site } from '#client/route.ts';
import { parseAddress } from '#client/views/plan-editor/learn-address.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { LABS, TEAM_LABS } from '#src/course/contents.ts';
import { loadAllPages } from '#src/course/handbook/page.ts';
import { GLOSSARY_PAGE, LIVE_PAGE, TERM_PAGE } from '#src/course/handbook/page-names.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { minutesOf } from '#src/lesson/plan/plan.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import { LENSES } from '#src/room/live/live-class.ts';
import { findBarriers, listenForErrors } from '../../gallery/faults.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { HANDBOOK_PAGE, LAB, ROOM, TEACHER } from '../../support/tabs/controls.ts';
import { part, words } from '../../support/tabs/parts.ts';
import { button, download, press } from '../../support/tabs/press.ts';
import { until } from '../../support/until.ts';

const PATIENT = { timeout: 120_000 };
const PAGES = await loadAllPages();
const EXAMPLE = PAGES.get('two-cash-machines')!;

let classroom: Classroom;
beforeAll(async () => void (classroom = await Classroom.open()));
afterAll(() => classroom?.close());

async function open(name?: string) {
  const context = await classroom.browser.newContext();
  onTestFinished(() => context.close());
  const page = await context.newPage();
  const errors = listenForErrors(page);
  await page.goto(classroom.server.origin + site.handbook(name));
  await page.getByRole('heading', { level: 1 }).waitFor();
  return { page, errors };
}

/** The server answers for any name in these places, so a status says nothing. */
const ADDRESSES = new Set([
  site.home,
  ...[undefined, GLOSSARY_PAGE, LIVE_PAGE, TERM_PAGE, ...PAGES.keys()].map(site.handbook),
  ...['build-raft', 'build-crdt', ...TEAM_LABS.map(({ name }) => name)].map(site.write),
  ...[...PUZZLES.keys()].map((name) => `${site.puzzles}#${name}`),
  ...EXAMPLES.map(({ name }) => `${site.playground}#${name}`),
]);

async function faultsOf(page: Page): Promise<string[]> {
  const faults: string[] = [];
  for (const href of await page.locator('a').evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''))) {
    const [path = '', fragment = ''] = href.split('#');
    const opensPlan = [site.learn, site.plan].includes(path) && (await parseAddress(fragment)).problem === null;
    if (!opensPlan && !ADDRESSES.has(href) && !href.startsWith('https://')) faults.push(`a dead link: ${href}`);
  }
  for (const [width, colorScheme] of [
    [1280, 'light'],
    [390, 'dark'],
  ] as const) {
    await page.setViewportSize({ width, height: 844 });
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    faults.push(...(await findBarriers(page)));
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
      faults.push('it scrolls sideways');
  }
  return faults;
}

test.for(['', GLOSSARY_PAGE, LIVE_PAGE, TERM_PAGE])('/handbook/%s has no dead link and no barrier', async (name) => {
  const { page, errors } = await open(name);
  expect([...(await faultsOf(page)), ...errors.take()]).toEqual([]);
});

test('the live class’s page has the very file behind each lens, and still no barrier', async () => {
  const { page } = await open(LIVE_PAGE);
  const figures = page.locator('section > figure');
  await figures.nth(LENSES.length - 1).waitFor();
  for (const figure of await figures.all()) {
    const path = (await figure.locator('code').textContent())!;
    expect(await figure.locator('pre').textContent(), path).toBe(readFileSync(join(REPOSITORY, path), 'utf8'));
  }
  expect(await faultsOf(page)).toEqual([]);
});

test.for(LABS)(
  'the page of $name has its slides, no dead link and no barrier, and prints on two pages',
  async ({ name }) => {
    const { page, errors } = await open(name);
    await button(page, HANDBOOK_PAGE.saveFirstSlide).waitFor(PATIENT);
    const working = words(page, PAGES.get(name)!.entry!.problem.parts[0]!.working);
    expect(await working.isVisible()).toBe(false);
    await words(page, HANDBOOK_PAGE.solution).click();
    await working.waitFor();
    const cutTexts = await page.locator('li > svg text').evaluateAll((texts) =>
      texts.flatMap((text) => {
        const [own, frame] = [text.getBoundingClientRect(), text.closest('svg')!.getBoundingClientRect()];
        return own.right > frame.right || own.bottom > frame.bottom - 0.05 * frame.height ? text.textContent : [];
      }),
    );
    expect([...cutTexts, ...(await faultsOf(page)), ...errors.take()]).toEqual([]);
    const pdf = await page.pdf({ format: 'A4' });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)!.length).toBeLessThanOrEqual(2);
  },
);

test('a lecturer finds a lab by its word, saves a slide, and adds the lab to a plan', async () => {
  const { page } = await open();
  await page.getByRole('searchbox').fill('escrow');
  await page.getByRole('link', { name: PAGES.get('two-kings')!.title }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: EXAMPLE.title }).click();

  const svg = await download(page, HANDBOOK_PAGE.saveFirstSlide);
  expect(svg).toMatch(/^<svg xmlns=.*<text.*href="data:image/s);
  expect(svg).not.toMatch(/var\(|color\(|href="\//);

  await press(page, HANDBOOK_PAGE.addToPlan);
  await page.reload();
  await button(page, HANDBOOK_PAGE.addToPlan).dblclick();
  await page.getByRole('link', { name: HANDBOOK_PAGE.openPlans }).click();
  const twice = { title: 'My lesson', steps: [{ lab: EXAMPLE.name }, { lab: EXAMPLE.name }] };
  await words(
    page.getByRole('listitem', { name: twice.title }),
    `${minutesOf(twice, CATALOGUE)} minutes: ${EXAMPLE.title}`,
  ).waitFor();
});

test('‘Try it alone’ plays the lab, and ends with a problem and the source', async () => {
  const { page } = await open(EXAMPLE.name);
  await page.getByRole('link', { name: HANDBOOK_PAGE.tryAlone }).click();
  await page.getByRole('button', { name: EXAMPLE.answers[0]! }).click(PATIENT);
  const isOver = async () => {
    await page.evaluate(`document.querySelector('.choices button:enabled')?.click()`);
    return words(page, EXAMPLE.entry!.problem.given).isVisible();
  };
  await until(isOver, { what: 'the problem', deadlineMs: PATIENT.timeout, everyMs: 200 });
  await page.getByRole('link', { name: EXAMPLE.concept.linkTitle! }).waitFor();
});

test('‘Teach it’ opens a room, which goes on without phones, and the saved lesson leads on to the exam', async () => {
  const { page } = await open(EXAMPLE.name);
  await press(page, HANDBOOK_PAGE.teach);
  await part(page, 'present').waitFor({ state: 'attached' });
  await page.keyboard.press('p');
  await press(page, ROOM.withoutPhones);
  const next = () => page.evaluate('netsplit.teacher.next()');
  await until(async () => /\b28 here/.test((await part(page, 'present').textContent())!), {
    what: 'the class',
    deadlineMs: PATIENT.timeout,
  });
  await next();
  await part(page, 'vote-by-hand').waitFor();
  expect(await part(page, 'answered').count()).toBe(0);
  await page.keyboard.press('n');
  await words(page, EXAMPLE.entry!.before.knowledge).waitFor();
  await next();
  await words(page, EXAMPLE.entry!.before.knowledge).waitFor({ state: 'detached' });
  expect(await words(page, Object.values(EXAMPLE.entry!.temptations)[0]!).count()).toBe(0);
  await next();
  await part(page, 'result-step').waitFor({ state: 'attached', ...PATIENT });
  while (await page.evaluate('netsplit.teacher.plan().then(({ at, steps }) => at < steps.length)')) await next();

  const html = await download(page, LAB.next(TEACHER.saveLesson));
  for (const text of [EXAMPLE.entry!.precisely.claim, EXAMPLE.entry!.book.section, EXAMPLE.entry!.problem.given])
    expect(html).toContain(text);
});
