import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { HANDBOOK } from '#src/course/handbook/entries.ts';
import { COURSE } from '#src/course/bundled-plans.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import firstPuzzle from '#src/course/labs/did-it-arrive/puzzle.ts';
import { launch, type AnyBrowser, type Tab } from '../../support/tabs/both-browsers.ts';
import { launchBrowser, launchPersistent } from '../../support/browsers/browser.ts';
import { guideOf, learnLab, playAlong } from '../../support/tabs/taught-plan.ts';
import { until } from '../../support/until.ts';
import { LEARN, LOBBY, PUZZLE } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { labTitle } from '../../support/tabs/played-lab.ts';
import { playedPuzzle } from '../../support/tabs/played-puzzle.ts';

/** A class without a server, on a host that only serves files. */

const DIST = fileURLToPath(new URL('../../../demo/dist/', import.meta.url));
const PATH = '/courses/ds/';
const CLASS = 6;

const TYPES: { readonly [extension: string]: string } = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

let host: Server;
let address: string;

beforeAll(async () => {
  await build({ configFile: join(DIST, '../../vite.demo.config.ts'), logLevel: 'error' });
  host = createServer((request, response) => {
    const { pathname } = new URL(request.url!, 'http://host');
    const name = pathname.slice(PATH.length) + (pathname.endsWith('/') ? 'index.html' : '');
    if (pathname === '/frame') {
      const [, sandbox = ''] = request.url!.split('?');
      response.setHeader('Content-Type', 'text/html');
      return void response.end(`<iframe ${sandbox} src="${address}" width="1000" height="700">`);
    }
    if (!pathname.startsWith(PATH)) return void response.writeHead(404).end();
    readFile(join(DIST, name)).then(
      (bytes) => {
        response.setHeader('Content-Type', TYPES[extname(name)] ?? 'application/octet-stream');
        // Like hosts that serve files to frames without an origin.
        response.setHeader('Access-Control-Allow-Origin', '*');
        response.end(bytes);
      },
      // Like every file server, it adds the slash after a folder's name.
      ({ code }: NodeJS.ErrnoException) =>
        (code === 'EISDIR' ? response.writeHead(301, { Location: `${pathname}/` }) : response.writeHead(404)).end(),
    );
  });
  await new Promise<void>((resolve) => void host.listen(0, '127.0.0.1', resolve));
  address = `http://127.0.0.1:${(host.address() as AddressInfo).port}${PATH}`;
}, 120_000);
afterAll(() => host.close());

const observed = async (tab: Tab) =>
  (await tab.evaluate(`(() => {
    const { nodes, links } = window.netsplit?.teacher?.observe() ?? { nodes: [], links: [] };
    const open = links.filter(({ fromA, fromB }) => fromA === 'open' && fromB === 'open');
    return { nodes: nodes.length, links: open.length };
  })()`)) as { readonly nodes: number; readonly links: number };

/** Whether every two nodes are linked. */
const isWhole = async (tab: Tab, nodes: number) => {
  const seen = await observed(tab).catch(() => null);
  return seen?.nodes === nodes && seen.links === (nodes * (nodes - 1)) / 2;
};
const whole = (tab: Tab, nodes: number) => until(() => isWhole(tab, nodes), { what: `${nodes} linked nodes` });

const start = `document.querySelector('button.main').click()`;

const ENGINES = ['Chromium', 'Firefox'] as const;

describe.each(ENGINES)('a class without a server in %s', (name) => {
  let browser: AnyBrowser;
  let teacher: Tab;
  let student: Tab;
  let code: string;

  beforeAll(async () => void (browser = await launch(name)));
  afterAll(() => browser?.close());

  test('one click brings six linked nodes', async () => {
    teacher = await browser.newPage();
    await teacher.goto(address);
    await until(() => teacher.evaluate(`Boolean(document.querySelector('main button'))`), { what: 'the first page' });
    const began = performance.now();
    await teacher.evaluate(start);
    await whole(teacher, CLASS);
    console.log(`${name}: six linked nodes after ${Math.round(performance.now() - began)} ms`);
    code = (await teacher.evaluate('netsplit.self().room')) as string;
  });

  test('a second tab joins as a student, and plays a lab to its result', async () => {
    student = await browser.newPage();
    await student.goto(`${address}student.html#${code}`);
    await whole(teacher, CLASS + 1);
    await teacher.evaluate(`netsplit.teacher.open('did-it-arrive').then(() => 1)`);
    await until(() => student.evaluate(`Boolean(netsplit.lab.state()?.question)`), { what: 'the question' });
    await teacher.evaluate('netsplit.teacher.next().then(() => netsplit.teacher.next()).then(() => 1)');
    const isOver = async () => {
      await student.evaluate(
        `netsplit.lab.state()?.choices.slice(0, 1).forEach((one) => netsplit.lab.choose(one.question, one.from[0].value))`,
      );
      return teacher.evaluate(`netsplit.teacher.lesson().then((one) => one.phase === 'result')`);
    };
    await until(isOver, { what: 'the result', everyMs: 200 });
    await until(() => student.evaluate(`Boolean(netsplit.lab.state()?.result)`), { what: 'the result at the student' });
    await teacher.evaluate('netsplit.teacher.close().then(() => 1)');
  });

  test('a student cuts a link and pulls a classmate’s plug, and healing undoes both', async () => {
    await teacher.evaluate('netsplit.teacher.choose({ studentsMayUnplug: true }).then(() => 1)');
    await student.evaluate('netsplit.cut(netsplit.peers()[0].id)');
    await student.evaluate('netsplit.unplug(netsplit.peers()[1].id).then(() => 1)');
    const isBroken = async () => (await observed(teacher)).links === (CLASS * (CLASS - 1)) / 2 - 1;
    await until(isBroken, { what: 'one node and one link less' });
    await teacher.evaluate('netsplit.teacher.heal().then(() => 1)');
    await whole(teacher, CLASS + 1);
  });

  test('the playground merges with every library', async () => {
    const page = await browser.newPage();
    await page.goto(`${address}merge.html`);
    await until(() => page.evaluate(`'netsplit' in window`), { what: 'the playground' });
    const goal = { do: 'increment', key: 'goals', by: 1 };
    const mergeCase = JSON.stringify({ before: [], apart: { Dove: [goal], Swift: [goal] } });
    const played = await page.evaluate(`netsplit.merge.play(${mergeCase})`);
    const [lost, kept] = [{ verdict: 'lost' }, { verdict: 'kept' }];
    expect(played).toMatchObject({ lww: lost, yjs: kept, automerge: kept, loro: kept });
    await page.close();
  });

  test('a puzzle opens from its link, and leads on to the next one', async () => {
    const page = await browser.newPage();
    await page.goto(`${address}puzzles.html#two-generals`);
    const hasResultOf = async (puzzle: string) => {
      const { result } = await playedPuzzle(puzzle);
      const isShown = `document.body.innerText.includes(${JSON.stringify(result)})`;
      await until(() => page.evaluate(isShown).catch(() => false), { what: result });
    };
    await hasResultOf('two-generals');
    await page.evaluate(
      `[...document.querySelectorAll('button')].find((one) => one.innerText === ${JSON.stringify(PUZZLE.next)}).click()`,
    );
    await hasResultOf('two-kings');
    expect(await page.evaluate(`document.querySelector('nav a').href`)).toBe(`${address}index.html`);
    await page.close();
  });

  test('a reload brings everybody back, and without the first tab the others go on', async () => {
    await teacher.reload();
    await whole(teacher, CLASS + 1);
    const other = await browser.newPage();
    await other.goto(`${address}student.html#${code}`);
    await whole(teacher, CLASS + 2);
    await teacher.close();
    const peers = `netsplit.peers().filter(({ link }) => link === 'open').length`;
    const areAlone = async () => (await student.evaluate(peers)) === 1;
    await until(areAlone, { what: 'two students that are left' });
    await other.evaluate(`netsplit.broadcast('hello')`);
    const isHeard = () => student.evaluate(`JSON.stringify(netsplit.delivered()).includes('hello')`);
    await until(isHeard, { what: 'a message' });
    // Somebody else can still join after that.
    const third = await browser.newPage();
    await third.goto(`${address}student.html#${code}`);
    await until(async () => (await student.evaluate(peers)) === 2, { what: 'a third student' });
  });
});

describe('in a frame of another site', () => {
  test.each([
    ['that may keep rooms', ''],
    // A frame without an origin: any use of storage throws.
    ['for which the browser keeps nothing', 'sandbox=allow-scripts'],
  ])('one %s', async (_what, how) => {
    const browser = await launchBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    const { port } = new URL(address);
    await page.goto(`http://localhost:${port}/frame?${how}`);
    await page.frameLocator('iframe').getByRole('button', { name: LOBBY.startDemo }).click();
    const frame = { evaluate: (code: string) => page.frames()[1]!.evaluate(code) } as Tab;
    await whole(frame, CLASS);
    // Saved plans and progress are found by listing the keys.
    expect(await frame.evaluate(`localStorage.setItem('saved', '1'), Object.keys(localStorage)`)).toContain('saved');
    expect(errors).toEqual([]);
  });
});

test('every link works, and so do the addresses that the guide gives for a server', { timeout: 300_000 }, async () => {
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const problems: string[] = [];
  context.on('response', (response) => response.status() >= 400 && problems.push(response.url()));
  context.on('weberror', (error) => problems.push(error.error().message));

  const typed = [
    'write/build-raft',
    'write/build-crdt',
    'write/two-kings',
    'merge',
    'replay',
    'plan',
    'learn',
    'puzzles',
    'handbook',
    'handbook/two-kings',
  ];
  const toOpen = new Set([address, ...typed.map((path) => address + path)]);
  const headings = new Map<string, string>();
  const openedKinds = new Set<string>();
  const deadEnds: string[] = [];
  for (const url of toOpen) {
    expect(url.startsWith(address), url).toBe(true);
    const { pathname, hash } = new URL(url);
    if (pathname.endsWith('.zip')) {
      expect((await context.request.get(url)).status(), url).toBe(200);
      continue;
    }
    // Steps, puzzles and examples differ only in their fragment, and other tests open each of them.
    const kind = pathname + (pathname.endsWith('write.html') ? hash : /^#\d/.test(hash) ? '#step' : hash.slice(0, 1));
    if (openedKinds.has(kind)) continue;
    openedKinds.add(kind);
    const page = await context.newPage();
    await page.goto(url);
    await page.locator('#app h1').first().waitFor({ state: 'attached' });
    headings.set(url, await page.locator('#app').innerText());
    if ((await part(page, 'not-found').or(part(page, 'refusal-unknown-room')).count()) > 0) deadEnds.push(url);
    const links = await page
      .locator('a[href]')
      .evaluateAll((all) => all.map((link) => (link as HTMLAnchorElement).href));
    for (const link of links) if (new URL(link).origin === new URL(address).origin) toOpen.add(link);
    await page.close();
  }
  expect(problems).toEqual([]);
  expect(headings.get(`${address}write/build-raft`)).toContain(RAFT_STEPS[0]!.title);
  expect(headings.get(`${address}handbook/two-kings`)).toContain(HANDBOOK.get('two-kings')!.precisely.claim);
  expect([...toOpen]).toEqual(expect.arrayContaining([`${address}learn.html#1.course`, `${address}build-raft.zip`]));
  expect(deadEnds).toEqual([]);
});

test('a learner on a phone predicts and plays a lab, and the map knows it after the browser was closed', async () => {
  const profile = await mkdtemp(join(tmpdir(), 'netsplit-learner-'));
  const onPhone = async () => {
    const browser = await launchPersistent(profile);
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(address);
    await page.getByRole('link', { name: LOBBY.startLearning }).click();
    return page;
  };
  onTestFinished(() => rm(profile, { recursive: true, force: true }));

  const first = await onPhone();
  await sees(first, 'course-progress', 0, COURSE.steps.length);
  // The course's first labs have no puzzles.
  await first
    .getByRole('link', { name: labTitle('did-it-arrive') })
    .first()
    .click();
  await learnLab(first);
  expect(await first.evaluate('netsplit.peers().length')).toBe(CLASS);
  const { answers, chosen, result } = (await first.evaluate(() => window.netsplit!.lab.state()))!;
  expect(chosen).toBe(answers[0]);
  expect(result).toContain(`${CLASS} of you wanted`);
  await sees(first, 'own-answer', chosen!);
  await first.getByRole('button', { name: LEARN.playAgain }).click();
  await sees(first, 'own-role');
  const stop = playAlong(first);
  await guideOf(first).getByRole('button', { name: LEARN.toPuzzle }).click({ timeout: 60_000 }).finally(stop);
  await words(first, firstPuzzle.goal).waitFor();
  await first.context().close();

  const second = await onPhone();
  await second.getByRole('link', { name: LEARN.done(labTitle('did-it-arrive')) }).waitFor();
  await second.getByRole('link', { name: LEARN.goOnWith(labTitle('spread-the-news')) }).waitFor();
  await second.evaluate(() => localStorage.setItem('netsplit.done.lab:spread-the-news', 'yes'));
  await second.reload();
  await second.getByRole('link', { name: LEARN.goOnWith(labTitle('who-knew-what')) }).waitFor();
  await second.getByRole('button', { name: LEARN.forget }).click();
  await second.getByRole('button', { name: LEARN.confirmForgetting }).click();
  await sees(second, 'course-progress', 0, COURSE.steps.length);
});

test('after ‘Back’, it starts again', async () => {
  // Outside tests, browsers keep the page that you leave, and show it again as it was.
  const browser = await launchBrowser({ isWhole: true, without: ['--disable-back-forward-cache'] });
  onTestFinished(() => browser.close());
  const page = await (await browser.newContext()).newPage();
  await page.goto(address);
  for (const _time of ['first', 'second']) {
    await page.getByRole('button', { name: LOBBY.startDemo }).click();
    await whole(page, CLASS);
    // `goBack` waits for a load that a kept page never has. The timer lets the script answer before its page goes.
    await page.evaluate('void setTimeout(() => history.back())');
    await until(async () => page.url() === address, { what: 'the first page' });
  }
});

test('after the first class, it works without a network', async () => {
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(address);
  await page.getByRole('button', { name: LOBBY.startDemo }).click();
  await whole(page, CLASS);
  await page.evaluate('navigator.serviceWorker.ready.then(() => 1)');
  host.closeAllConnections();
  await new Promise((resolve) => host.close(resolve));
  await page.reload();
  await whole(page, CLASS);
  await page.goto(address);
  await page.getByRole('button', { name: LOBBY.startDemo }).waitFor();
});
