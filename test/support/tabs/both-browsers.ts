import puppeteer, { type LaunchOptions } from 'puppeteer-core';
import { launchBrowser } from '../browsers/browser.ts';
import { findOrInstallFirefox } from '../browsers/find-browser.js';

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

/** All tabs of one share its storage. */
export async function launch(name: 'Chromium' | 'Firefox'): Promise<AnyBrowser> {
  if (name === 'Firefox') return launchFirefox();
  const browser = await launchBrowser();
  const context = await browser.newContext();
  return { newPage: () => context.newPage(), close: () => browser.close() };
}
