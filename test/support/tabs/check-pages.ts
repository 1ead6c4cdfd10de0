import type { Page } from 'playwright-core';
import { sees } from './parts.ts';

const LIMIT_MS = 60_000;

/** Opens the check for teachers: the first page by its short address, the others by its room's address. */
export async function openCheck(origin: string, [first, ...others]: readonly Page[]): Promise<void> {
  await first!.goto(`${origin}/check`);
  await sees(first!, 'check-address');
  const address = first!.url().replace(/#.*/, '');
  await Promise.all(others.map((page) => page.goto(address)));
}

/** Waits until each page has a heading with this verdict. */
export async function concludes(pages: readonly Page[], verdict: string): Promise<void> {
  const headings = pages.map((page) => page.getByRole('heading', { name: verdict }));
  await Promise.all(headings.map((heading) => heading.waitFor({ timeout: LIMIT_MS })));
}
