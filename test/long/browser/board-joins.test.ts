import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DOWNLOAD_RETRY_MS } from '#client/session/loading/retry-download.ts';
import { STALL_TIMEOUTS_MS } from '#client/platform/download.ts';
import { NO_ANSWER_REASON } from '#client/platform/wasm/fetch-bytes.ts';
import { BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { holds } from '../../support/until.ts';

const WASM = '**/automerge-*.wasm';
const BOARD = '**/tab-board-*.js';
const TIMEOUT_MS = 60_000 + DOWNLOAD_RETRY_MS;

/** Waits until the tab has joined the board. It doesn't call the board, because that would create it. */
async function takesPart({ page }: Student): Promise<void> {
  await holds(page, () => 'board' in window.netsplit!.metrics(), null, {
    timeout: TIMEOUT_MS,
  });
}

async function hasTitle({ page }: Student, title: string): Promise<void> {
  await holds(page, async (wanted) => (await window.netsplit!.board.state('crdt'))['title'] === wanted, title, {
    timeout: TIMEOUT_MS,
  });
}

const engines = ({ page }: Student) => page.evaluate(() => window.netsplit!.board.engines());

describe('a board that one tab opens', () => {
  let classroom: Classroom;
  let opener: Student;
  let hearer: Student;
  /** Its browser can't load the largest engine. */
  let lacking: Student;
  /** Its first attempts to load the board fail. */
  let unlucky: Student;
  let failures = 0;
  const fetched: string[] = [];

  beforeAll(async () => {
    classroom = await Classroom.open();
    const refuse = (pattern: string) => async (page: Page) => {
      await page.route(pattern, (route) => {
        failures += pattern === BOARD ? 1 : 0;
        return route.abort();
      });
    };
    opener = await classroom.enter();
    opener.page.on('request', (request) => fetched.push(new URL(request.url()).pathname));
    hearer = await classroom.enter();
    lacking = await classroom.enter(undefined, refuse(WASM));
    unlucky = await classroom.enter(undefined, refuse(BOARD));
    await fullMesh([opener, hearer, lacking, unlucky]);
    await opener.run(({ board }) => Promise.all([board.set('title', 'Lab'), board.engines()]));
    const libraries = () => fetched.filter((path) => path.endsWith('.wasm'));
    expect(libraries()).toEqual([]);
    // However many calls need it at once, it's fetched once.
    await opener.run(({ board }) => Promise.all([board.state('automerge'), board.costs()]));
    expect(libraries()).toHaveLength(1);
  });
  afterAll(() => classroom?.close());

  test('is joined by a tab that hears of it, unasked, with all that came before', async () => {
    await takesPart(hearer);
    await hasTitle(hearer, 'Lab');
    expect(await engines(hearer)).toEqual([...BOARD_ENGINES]);
  });

  test('is joined without Automerge where that cannot be had, and the tab says why', async () => {
    await takesPart(lacking);
    await hasTitle(lacking, 'Lab');
    const refused = await lacking.page.evaluate(async () => {
      try {
        await window.netsplit!.board.state('automerge');
        return null;
      } catch (error) {
        return String(error);
      }
    });
    expect(refused).toContain(ENGINE_WORDS.automerge.name);
    expect(refused).toContain(NO_ANSWER_REASON);
    expect(await engines(lacking)).toEqual(BOARD_ENGINES.filter((name) => name !== 'automerge'));
  });

  test('is joined later by a tab that could not fetch it, which asks seldom', async () => {
    await expect.poll(() => failures, { timeout: TIMEOUT_MS }).toBeGreaterThan(0);
    const before = failures;
    await opener.page.evaluate(() => window.netsplit!.board.set('title', 'Lab 2'));
    await hasTitle(hearer, 'Lab 2');
    expect(failures - before).toBeLessThanOrEqual(STALL_TIMEOUTS_MS.length);
    expect(await unlucky.page.evaluate(() => 'board' in window.netsplit!.metrics())).toBe(false);
    await unlucky.page.unroute(BOARD);
    await takesPart(unlucky);
    await hasTitle(unlucky, 'Lab 2');
  });
});
