import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { BrowserContext, Page } from 'playwright-core';
import { REPOSITORY } from './repository.ts';

/**
 * What a failed test leaves in `test-results/evidence/`: pictures of its pages, what their nodes have recorded, their
 * errors, and the server's output.
 */

/** The latest lines are kept. A long soak would otherwise fill the memory. */
const MAX_LINES = 2_000;

const MAX_PAGES = 12;

/** More than a page keeps. */
const MAX_EVENTS = 100_000;

/** A frozen or crashed page never answers. */
const ANSWER_WITHIN_MS = 5_000;

const MAX_FOLDER_NAME = 120;

const lines: string[] = [];
const openPages = new Map<Page, string>();
let pageCount = 0;
/** What pages and their workers have thrown since the last test ended. */
let pageErrors: string[] = [];
const expectedErrors: RegExp[] = [];

export function noteEvidence(source: string, text: string): void {
  lines.push(`${new Date().toISOString()}  ${source}: ${text}`);
  if (lines.length > MAX_LINES) lines.shift();
}

/** Every context of Chromium comes here when it's made. */
export function witness(context: BrowserContext): void {
  context.on('page', (page) => witnessPage(page));
}

/**
 * Firefox's pages come here one by one.
 * @param isThrown tells the page's errors from the browser's own, which are only noted
 */
export function witnessPage(page: Page, isThrown: (error: Error) => boolean = () => true): void {
  const name = `page-${++pageCount}`;
  openPages.set(page, name);
  page.on('close', () => openPages.delete(page));
  page.on('console', (message) => message.type() === 'error' && noteEvidence(name, message.text()));
  page.on('pageerror', (error) => {
    noteEvidence(name, error.stack ?? error.message);
    if (isThrown(error) && pageErrors.length < MAX_LINES) pageErrors.push(`${name} (${page.url()}): ${error.message}`);
  });
}

/** For a file that makes pages throw on purpose. Any other error still fails its test. */
export function expectPageErrors(pattern: RegExp): void {
  expectedErrors.push(pattern);
}

/** The next file in this process expects none. */
export function forgetExpectedErrors(): void {
  expectedErrors.length = 0;
}

export function takePageErrors(): string[] {
  const unexpected = pageErrors.filter((error) => !expectedErrors.some((pattern) => pattern.test(error)));
  pageErrors = [];
  return unexpected;
}

/** No seed repeats a run of real tabs, so this reads what chance has dealt: ids, roles, secrets and the order of events. */
const READ_RECORD = `JSON.stringify({
  self: netsplit.self(),
  room: netsplit.teacher?.observe() ?? netsplit.network(),
  trace: netsplit.trace({ limit: ${MAX_EVENTS} }),
})`;

const answerOrNull = (asked: Promise<unknown>): Promise<unknown> =>
  Promise.race([asked.catch(() => null), setTimeout(ANSWER_WITHIN_MS, null, { ref: false })]);

/** Saves the lines so far, and a picture and a record of each open page. */
export async function saveEvidence(title: string): Promise<void> {
  const name = title.replace(/[^\p{L}\d]+/gu, '-').slice(0, MAX_FOLDER_NAME);
  const folder = join(REPOSITORY, 'test-results', 'evidence', name);
  await mkdir(folder, { recursive: true });
  const saved = [...openPages].slice(0, MAX_PAGES).map(async ([page, pageName]) => {
    noteEvidence(pageName, `is at ${page.url()}`);
    const path = join(folder, pageName);
    if ((await answerOrNull(page.screenshot({ path: `${path}.png` }))) === null)
      noteEvidence(pageName, 'gave no picture');
    // A page without a node has no console.
    const record = await answerOrNull(page.evaluate(READ_RECORD));
    if (typeof record === 'string') await writeFile(`${path}.json`, record);
  });
  await Promise.all(saved);
  await writeFile(join(folder, 'log.txt'), `${title}\n\n${lines.splice(0).join('\n')}\n`);
  console.error(`The evidence is in ${folder}`);
}
