import type { Page } from 'playwright-core';
import puppeteer, { type BrowserContext, type CreatePageOptions, type LaunchOptions } from 'puppeteer-core';
import { launchBrowser } from '../browsers/browser.ts';
import { findOrInstallFirefox } from '../browsers/find-browser.js';
import { witnessPage } from '../evidence.ts';

/** The part of a tab that is the same in any browser. */
export interface Tab {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  close(): Promise<unknown>;
}

export interface AnyBrowser {
  newPage(): Promise<Tab>;
  close(): Promise<void>;
}

export const firefox = findOrInstallFirefox();

/** It's unmodified, and driven by WebDriver BiDi. */
export const launchFirefox = (options: LaunchOptions = {}) =>
  puppeteer.launch({ browser: 'firefox', executablePath: firefox!, headless: true, ...options });

/** Firefox reports a blocked or failed request as the page's error, where Chromium only logs it. But no code threw it. */
const hasFrames = ({ stack = '' }: Error): boolean => stack.includes('\n    at ');

/** As in Chromium, an error that it throws fails the test. */
export async function firefoxTabIn(context: BrowserContext, options?: CreatePageOptions) {
  const page = await context.newPage(options);
  // Puppeteer's page has the same events as Playwright's, and is asked for a picture or a value alike.
  witnessPage(page as unknown as Page, hasFrames);
  return page;
}

/** All tabs of one share its storage. */
export async function launch(name: 'Chromium' | 'Firefox'): Promise<AnyBrowser> {
  if (name === 'Firefox') {
    const browser = await launchFirefox();
    return { newPage: () => firefoxTabIn(browser.defaultBrowserContext()), close: () => browser.close() };
  }
  const browser = await launchBrowser();
  const context = await browser.newContext();
  return { newPage: () => context.newPage(), close: () => browser.close() };
}
