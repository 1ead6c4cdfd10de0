import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { launch, type AnyBrowser, type Tab } from '../../support/tabs/both-browsers.ts';
import { startTestServer, type TestServer } from '../../support/server/server.ts';
import { sample } from '../../support/sample.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { until } from '../../support/until.ts';
import { ATTACKS, escapes } from '../../support/student-code/hostile-protocols.ts';
import { changed, EXERCISES } from '../../support/student-code/exercises.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';

const ticketLab = await courseLab('did-it-arrive');

interface Found {
  readonly runs: number;
  readonly problem: { readonly line: number | null; readonly message: string } | null;
  readonly measures: readonly { readonly holds: boolean }[];
  readonly shortest: { readonly nodes: number; readonly messages: number } | null;
}

/** In messages: short enough for a student to follow. */
const SHORT = 700;

/** `own-code.test.ts` and `build-crdt.test.ts` have the sandbox in Chromium. */
const ENGINES = PLAYS_ALL ? (['Chromium', 'Firefox'] as const) : (['Firefox'] as const);

/** CI plays exercises without a browser, in `simulation/exercises.test.ts`. */
const WRITTEN = PLAYS_ALL ? EXERCISES : [];

describe.each(ENGINES)('students’ code in %s', (name) => {
  let server: TestServer;
  let browser: AnyBrowser;
  let tab: Tab;
  /** Receives whatever gets out of the sandbox. */
  let outside: Server;
  let heard: string[] = [];

  const open = async (lab: string) => {
    await tab.goto(new URL(`/write/${lab}`, server.joinUrl).href);
    await until(() => tab.evaluate('Boolean(window.netsplit?.write)'), { what: 'the editor' });
  };
  const attempt = async (changes: { readonly [file: string]: string }, runs = 200) => {
    const files = Object.entries(changes).map(
      ([file, text]) => `w.source(${JSON.stringify(text)}, ${JSON.stringify(file)});`,
    );
    return (await tab.evaluate(
      `(async () => { const w = netsplit.write; ${files.join('')} return JSON.parse(JSON.stringify(await w.try({ runs: ${runs} }))); })()`,
    )) as Found;
  };

  beforeAll(async () => {
    server = await startTestServer();
    browser = await launch(name);
    tab = await browser.newPage();
    outside = createServer((request, response) => {
      heard.push(request.url!);
      response
        .writeHead(200, {
          'Access-Control-Allow-Origin': '*',
          'Content-Type': request.url === '/page' ? 'text/html' : 'text/javascript',
        })
        .end();
    });
    await new Promise<void>((resolve) => outside.listen(0, '127.0.0.1', resolve));
  });
  afterAll(async () => {
    await browser?.close();
    outside?.close();
    await server?.stop();
  });

  test.each(WRITTEN)('$lab: a solution passes, and mistakes fail', async ({ lab, begin, solution, mistakes }) => {
    await open(lab);
    await tab.evaluate(`netsplit.write.begin('${begin}')`);
    const files = [...new Set([...solution, ...Object.values(mistakes).flat()].map(([file]) => file))];
    const code = Object.fromEntries(
      await Promise.all(
        files.map(async (file) => [
          file,
          (await tab.evaluate(`netsplit.write.source(undefined, '${file}')`)) as string,
        ]),
      ),
    ) as { [file: string]: string };
    const solved = await attempt(changed(code, solution));
    expect(solved).toMatchObject({ runs: 200, problem: null, shortest: null });
    expect(solved.measures.every(({ holds }) => holds)).toBe(true);
    for (const mistake of Object.values(mistakes)) {
      const { shortest, problem } = await attempt(changed(code, [...solution, ...mistake]));
      expect(problem).toBeNull();
      expect(shortest!.messages).toBeLessThan(SHORT);
    }
  });

  // Its hundreds of runs take too long for CI.
  if (PLAYS_ALL)
    test('a student who mends the bug is told so', async () => {
      const textOf = (selector: string) => tab.evaluate(`document.querySelector('${selector}')?.textContent`);
      const neverTrue = ticketLab.properties(defaultSettings(ticketLab)).find(({ kind }) => kind === 'sometimes')!;
      await open('did-it-arrive');
      await tab.evaluate("netsplit.write.begin('built-in')");
      const builtIn = (await tab.evaluate('netsplit.write.source()')) as string;
      await tab.evaluate("netsplit.write.begin('bug')");
      await attempt({});
      expect(await textOf('[data-testid="violation"]')).toContain(neverTrue.name);
      await attempt({ 'ticket-shop.ts': builtIn });
      expect(await textOf('[data-testid="trial-mended"]')).toBeTruthy();
    });

  describe('attacks', () => {
    let protocol: string;

    beforeAll(async () => {
      await open('two-generals');
      protocol = (await tab.evaluate('netsplit.write.source()')) as string;
    });

    test.each(sample(ATTACKS, ({ stops }) => [String(stops)]))(
      'WRITE-4 $name fails',
      async ({ code, stops, mayPass = false }) => {
        heard = [];
        const { port } = outside.address() as AddressInfo;
        const { problem, runs } = await attempt({ 'generals.ts': `${code(port)}\n${protocol}` }, 20);
        if (stops && !(mayPass && problem === null)) expect(problem?.message).toMatch(stops);
        else expect({ problem, runs }).toEqual({ problem: null, runs: 20 });
        // By now anything that was sent has arrived, and the page still works.
        const next = await attempt({ 'generals.ts': protocol }, 20);
        expect(next).toMatchObject({ problem: null, runs: 20 });
        expect(heard).toEqual([]);
      },
    );
  });

  test('the same requests get through from a page without a sandbox', async () => {
    const { port } = outside.address() as AddressInfo;
    await tab.goto(`http://127.0.0.1:${port}/page`);
    heard = [];
    await tab.evaluate(escapes(port));
    await until(() => heard.length >= 2, { what: 'the requests' });
  });
});
