import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright-core';
import { REPOSITORY } from './repository.ts';

/** What a failed test leaves in `test-results/evidence/`: pictures of its pages, their errors, and the server's output. */

/** The latest lines are kept. A long soak would otherwise fill the memory. */
const MAX_LINES = 2_000;

const MAX_PICTURES = 12;

/** A frozen or crashed page never answers. */
const PICTURE_WITHIN_MS = 5_000;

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

/** Every browser's context comes here when it's made. */
export function witness(context: BrowserContext): void {
  context.on('page', (page) => {
    const name = `page-${++pageCount}`;
    openPages.set(page, name);
    page.on('close', () => openPages.delete(page));
    page.on('console', (message) => message.type() === 'error' && noteEvidence(name, message.text()));
    page.on('pageerror', (error) => {
      noteEvidence(name, error.stack ?? error.message);
      if (pageErrors.length < MAX_LINES) pageErrors.push(`${name} (${page.url()}): ${error.message}`);
    });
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

/** Saves the lines so far, and a picture of each open page. */
export async function saveEvidence(title: string): Promise<void> {
  const name = title.replace(/[^\p{L}\d]+/gu, '-').slice(0, MAX_FOLDER_NAME);
  const folder = join(REPOSITORY, 'test-results', 'evidence', name);
  await mkdir(folder, { recursive: true });
  const pictures = [...openPages].slice(0, MAX_PICTURES).map(async ([page, pageName]) => {
    noteEvidence(pageName, `is at ${page.url()}`);
    await page
      .screenshot({ path: join(folder, `${pageName}.png`), timeout: PICTURE_WITHIN_MS })
      .catch(() => noteEvidence(pageName, 'gave no picture'));
  });
  await Promise.all(pictures);
  await writeFile(join(folder, 'log.txt'), `${title}\n\n${lines.splice(0).join('\n')}\n`);
  console.error(`The evidence is in ${folder}`);
}
