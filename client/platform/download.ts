import type { Milliseconds } from '#src/node/vocabulary.ts';
import { randomUnit } from './random.ts';

/**
 * Downloads the page's scripts and styles, with timeouts and retries. `import()` can't be aborted, so it hangs for as
 * long as its connection does, and some browsers never repeat one that has failed. So the build makes every `import()`
 * wait until its files are in the browser's cache (`vite.config.ts`).
 */

/**
 * One timeout for each attempt, which is aborted if no byte arrives for this long. The first is ample for a quiet LAN,
 * and the last is for a crowded one.
 */
export const STALL_TIMEOUTS_MS: readonly Milliseconds[] = [3_000, 6_000, 12_000, 24_000];

/** The running and finished downloads, by URL. Failed ones are removed, so that the next call tries again. */
const downloads = new Map<string, Promise<void>>();

/** Gets a file of the build into the browser's cache. Rejects if all attempts have failed. */
export function download(address: string): Promise<void> {
  const { href } = new URL(address, location.href);
  if (!downloads.has(href)) downloads.set(href, fetchUntilComplete(href));
  return downloads.get(href)!;
}

/** The download time that is set aside for each student. At 10 Mbit/s, an access point carries 300 kB in this time. */
const SLOT_MS: Milliseconds = 250;

/**
 * A random delay before fetching what isn't needed yet. If a whole class fetched it at once, the downloads would hold
 * up the nodes' messages.
 */
export function staggerDelayMs(classSize: number): Milliseconds {
  return randomUnit() * (classSize - 1) * SLOT_MS;
}

/**
 * The build calls this for each `import()`.
 *
 * @param files the scripts and styles that the module needs
 * @param importer the importing script's URL. If the build's base URL isn't `/`, `files` are relative to it.
 */
export async function importWhenDownloaded<Module>(
  load: () => Promise<Module>,
  files: readonly string[] = [],
  importer?: string,
): Promise<Module> {
  const base = import.meta.env.BASE_URL === '/' ? location.origin : importer;
  const addresses = files.map((file) => new URL(file, base).href);
  const linkedUrls = [...document.querySelectorAll('link')].map(({ href }) => href);
  // A style sheet that `applyStyle` has added may still be loading, so it's waited for again.
  const missingUrls = addresses.filter((href) => !linkedUrls.includes(href) || styleLoads.has(href));
  await Promise.all(missingUrls.map(download));
  await Promise.all(missingUrls.filter((href) => href.endsWith('.css')).map(applyStyle));
  return load();
}

async function fetchUntilComplete(href: string): Promise<void> {
  for (const stallMs of STALL_TIMEOUTS_MS) {
    const controller = new AbortController();
    const startStallTimer = () => setTimeout(() => controller.abort(), stallMs);
    let timer = startStallTimer();
    try {
      const response = await fetch(href, { signal: controller.signal });
      const reader = response.body!.getReader();
      while (!(await reader.read()).done) {
        clearTimeout(timer);
        timer = startStallTimer();
      }
      if (response.ok) return;
    } catch {
      // The next attempt gets another connection.
    } finally {
      clearTimeout(timer);
    }
  }
  downloads.delete(href);
  throw new Error(`${href} could not be fetched`);
}

/** By URL: a promise that resolves once the browser has read that style sheet, so nothing is drawn unstyled. */
const styleLoads = new Map<string, Promise<unknown>>();

function applyStyle(href: string): Promise<unknown> {
  const addLink = (settle: () => void) => {
    const link = { rel: 'stylesheet', crossOrigin: '', href, onload: settle, onerror: settle };
    document.head.append(Object.assign(document.createElement('link'), link));
  };
  if (!styleLoads.has(href)) styleLoads.set(href, new Promise<void>(addLink));
  return styleLoads.get(href)!;
}
