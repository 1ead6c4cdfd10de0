import { join } from 'node:path';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import { startStun } from '#signaling/stun/stun-server.ts';
import { launchBrowser } from '../browsers/browser.ts';
import { servePage } from '../browsers/served-page.ts';
import { holds } from '../until.ts';
import type { PageName } from './main.ts';

/** Serves one of these pages for a suite. @returns what opens it, by default in a browser that the suite shares */
export function served(name: PageName): (elsewhere?: BrowserContext) => Promise<Page> {
  let browser: Browser;
  let shared: BrowserContext;
  let url: string;
  const started: { close(): unknown }[] = [];
  afterAll(() => Promise.all(started.map((each) => each.close())));
  beforeAll(async () => {
    const pages = await servePage(join(import.meta.dirname, 'vite.config.ts'));
    started.push(pages);
    // Without a default route, Chromium only gathers candidates if it has a STUN server to ask.
    const stun = (await startStun({
      host: '127.0.0.1',
      port: 0,
      clock: () => performance.now(),
      countPacket: () => {},
      onError: console.error,
    }))!;
    started.push(stun);
    url = `${pages.url}?page=${name}&stun=${stun.port}`;
    browser = await launchBrowser();
    started.push(browser);
    shared = await browser.newContext();
  });
  return async (context = shared) => {
    const page = await context.newPage();
    await page.goto(url);
    await holds(page, () => document.title === 'ready');
    return page;
  };
}
