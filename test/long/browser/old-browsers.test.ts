import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { MISSING_LIST_TEXTS } from '#client/pages/student/live/own-words.ts';
import { NO_WEBRTC_ADVICE } from '#client/views/words/browser-words.ts';
import { Phone } from '../../support/phones/phone.ts';
import { WITHOUT_RELAY } from '../../support/browsers/lan.ts';
import { startTestServer } from '../../support/server/server.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { openLiveText, textOn } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { PAGE } from '../../support/tabs/controls.ts';
import { words } from '../../support/tabs/parts.ts';

/** No old browser takes part: a current Chromium has things taken away from its pages, though not from their workers. */

const PATIENT = { timeout: 60_000 };

/** What iOS 16.0 or Chrome 110 lacks, of the things that pages and libraries like to use. */
const NEWER = [
  'AbortSignal.any',
  ...['popover', 'popoverTargetElement', 'popoverTargetAction'].map((name) => `HTMLButtonElement.prototype.${name}`),
  ...['popover', 'showPopover', 'hidePopover', 'togglePopover'].map((name) => `HTMLElement.prototype.${name}`),
  ...['union', 'intersection', 'difference', 'isSubsetOf', 'isDisjointFrom'].map((name) => `Set.prototype.${name}`),
  ...['map', 'filter', 'find', 'some', 'every', 'take', 'toArray'].map((name) => `Iterator.prototype.${name}`),
  'Array.fromAsync',
  'CompressionStream',
  'DecompressionStream',
  'Element.prototype.checkVisibility',
  'Iterator',
  'Map.groupBy',
  'Object.groupBy',
  'OffscreenCanvas',
  'Promise.try',
  'Promise.withResolvers',
  'RegExp.escape',
  'requestIdleCallback',
  'scheduler',
  'ShadowRoot.prototype.adoptedStyleSheets',
  'String.prototype.toWellFormed',
  'Uint8Array.fromHex',
  'Uint8Array.prototype.toHex',
  'URL.canParse',
  'URL.parse',
];

const LIGHT = 'rgb(251, 250, 247)';
const DARK = 'rgb(21, 23, 26)';

let classroom: Classroom;
let teacher: Teacher;

beforeAll(async () => {
  classroom = await Classroom.open({ isInsecure: true });
  teacher = await Teacher.of(classroom);
  await classroom.join(1);
  await openLiveText(teacher.page);
});
afterAll(() => classroom?.close());

async function phoneWithout(features: readonly string[]): Promise<Phone> {
  const phone = await Phone.in(classroom.browser);
  const context = phone.page.context();
  onTestFinished(() => context.close());
  await context.addInitScript(features.map((feature) => `delete globalThis.${feature};`).join(''));
  return phone;
}

async function oldestPhone(): Promise<Phone> {
  const phone = await phoneWithout(NEWER);
  await phone.page.context().addInitScript(refuseLookbehind);
  await hideNewerCss(phone.page.context());
  return phone;
}

/** Runs in the page. The build turns a literal with a lookbehind into a call of `RegExp`, which throws on iOS 16.0. */
function refuseLookbehind(): void {
  const create = (Real: RegExpConstructor, [pattern, flags]: [string, string]) => {
    if (/\(\?<[=!]/.test(String(pattern))) throw new SyntaxError('Invalid regular expression');
    return new Real(pattern, flags);
  };
  globalThis.RegExp = new Proxy(RegExp, {
    construct: create,
    apply: (Real, _this, given) => create(Real, given as [string, string]),
  });
}

/** Undoes Chromium's own style for popovers. */
const UNKNOWN_POPOVER = '@layer unknown { [popover] { display: block; position: static } }';

/** Misspells it, so that Chromium doesn't know it either. */
async function hideNewerCss(context: BrowserContext): Promise<void> {
  await context.route('**/*.css', async (route) => {
    const response = await fetch(new URL(new URL(route.request().url()).pathname, classroom.server.origin));
    const body = (await response.text()).replace(
      /light-dark\(|color-mix\(|subgrid|content-visibility|field-sizing|(?<!\\:)(?<=:)popover-open/g,
      'x$&',
    );
    await route.fulfill({ contentType: 'text/css', body: UNKNOWN_POPOVER + body });
  });
}

const at = (path: string) => new URL(path, classroom.joinUrl).href;
const backgroundOf = (page: Page) => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);

/** The policy refuses the `<style>` that libraries fall back on. */
const errorsOf = (phone: Phone) => phone.errors.filter((error) => !/inline style/i.test(error));

/** Resolves once a classmate's page has it. */
async function write({ page }: Phone, word: string): Promise<void> {
  await textOn(page).pressSequentially(word);
  const note = textOn(classroom.students[0]!.page);
  await expect.poll(() => note.inputValue(), PATIENT).toContain(word);
}

test('the oldest phone joins, and writes in a text that has its borders', async () => {
  const phone = await oldestPhone();
  await phone.scan(classroom.joinUrl);
  await write(phone, 'old');
  const note = textOn(phone.page);
  expect(await note.evaluate((area) => getComputedStyle(area).borderStyle)).toBe('solid');
  expect(await phone.student.run(({ board }) => board.state('yjs'))).toEqual({ note: 'old' });
  expect(errorsOf(phone)).toEqual([]);
});

test('on a tablet that is as old, the live class has the height of the page', async () => {
  const phone = await oldestPhone();
  await phone.page.setViewportSize({ width: 1366, height: 700 });
  await phone.scan(classroom.joinUrl);
  await textOn(phone.page).waitFor();
  expect((await phone.page.locator('.lab').boundingBox())!.height).toBeGreaterThan(550);
});

test('an old phone’s colours follow the device, unless a theme is chosen in a menu that opens and closes', async () => {
  const phone = await oldestPhone();
  const { page } = phone;
  await phone.scan(at('/merge'));
  const opener = page.getByRole('button', { name: PAGE.theme });
  await page.waitForFunction(() => 'popover' in HTMLElement.prototype);
  await opener.waitFor();
  expect(await page.getByRole('radio', { name: PAGE.darkTheme }).isVisible()).toBe(false);

  await opener.tap();
  const seen: string[] = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    for (const name of [PAGE.deviceTheme, PAGE.lightTheme, PAGE.darkTheme]) {
      await page.getByRole('radio', { name }).tap();
      seen.push(await backgroundOf(page));
    }
  }
  expect(seen).toEqual([LIGHT, LIGHT, DARK, DARK, LIGHT, DARK]);

  await opener.tap();
  await page.getByRole('radio', { name: PAGE.darkTheme }).waitFor({ state: 'hidden' });
  expect(errorsOf(phone)).toEqual([]);
});

test('an old phone’s editor has its styles', async () => {
  const phone = await oldestPhone();
  await phone.scan(at('/write/two-generals'));
  const scroller = phone.page.locator('.cm-scroller');
  await expect.poll(() => scroller.evaluate((element) => getComputedStyle(element).display), PATIENT).toBe('flex');
  expect(errorsOf(phone)).toEqual([]);
});

test.each(['the room', '/', '/check'])(
  'an older browser is told what to do at %s, and runs nothing else',
  async (place) => {
    const phone = await phoneWithout(
      ['toSorted', 'toReversed', 'toSpliced', 'with'].map((name) => `Array.prototype.${name}`),
    );
    await phone.scan(place === 'the room' ? classroom.joinUrl : at(place));
    // Only the notice stands directly in the body. A page is drawn inside `#app`.
    await phone.page.locator('body > h1 + p').waitFor();
    await phone.page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0);
    expect(await phone.page.locator('script[type=module]').count()).toBe(0);
    expect(phone.errors).toEqual([]);
  },
);

const LOCKDOWN = ['RTCPeerConnection', 'webkitRTCPeerConnection', 'WebAssembly', 'indexedDB', 'FileReader'];

test('a phone in Lockdown Mode writes in the text through the server, and /check says how it’s linked', async () => {
  const phone = await phoneWithout(LOCKDOWN);
  await phone.scan(classroom.joinUrl);
  await write(phone, 'locked');
  await phone.page.goto(at('/check'));
  await words(phone.page, 'so the server carries its links').waitFor();
  expect(phone.errors).toEqual([]);
});

test('if the server carries no links, such a phone is told what to do', async () => {
  const server = await startTestServer({ env: WITHOUT_RELAY });
  onTestFinished(() => server.stop());
  const phone = await phoneWithout(LOCKDOWN);
  await phone.scan(server.joinUrl);
  await words(phone.page, NO_WEBRTC_ADVICE).waitFor();
  expect(phone.errors).toEqual([]);
});

test('without WebAssembly, a phone writes in the text, and its list goes without Automerge', async () => {
  const phone = await phoneWithout(['WebAssembly']);
  const downloads: string[] = [];
  phone.page.on('request', (request) => downloads.push(request.url()));
  await phone.scan(classroom.joinUrl);
  await write(phone, 'odd');
  await teacher.callConsole('live', [{ shares: 'list' }]);
  await words(phone.page, MISSING_LIST_TEXTS['cannot run']).waitFor();
  expect(downloads.filter((url) => url.endsWith('.wasm'))).toEqual([]);
  expect(phone.errors).toEqual([]);
});
