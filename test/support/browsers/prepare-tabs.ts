import { buildIfStale, COMMAND, PAGES } from '#cli/setup/build.js';
import { browserVersion, findOrFetchBrowser } from './find-browser.js';
import { REPOSITORY } from '../repository.ts';

/** Real tabs need a browser, and the pages and the server of this very source. Vitest calls this before the first test that has some. */
export default function prepareTabs(): void {
  const browser = findOrFetchBrowser();
  console.log(`Browser: ${browserVersion(browser)} (${browser})`);
  for (const build of [PAGES, COMMAND]) buildIfStale(REPOSITORY, build);
}
