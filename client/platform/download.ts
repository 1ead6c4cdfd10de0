import type { Milliseconds } from '#src/node/vocabulary.ts';
import { randomUnit } from './random.ts';

/**
 * `import()` can't be aborted, so it hangs for as long as its connection does, and some browsers never repeat one that
 * has failed. So the build lets every `import()` wait until its files are in the browser's cache (`vite.config.ts`).
 */

/** For each attempt, how long no byte may arrive. On a LAN, the first is plenty. A crowded one may need the last. */
export const STALL_TIMEOUTS_MS: readonly Milliseconds[] = [3_000, 6_000, 12_000, 24_000];

/** By address. Failures are forgotten, so that the next call tries again. */
const downloads = new Map<string, Promise<void>>();

/** Gets a file of the build into the browser's cache. Rejects if all attempts have failed. */
export function download(address: string): Promise<void> {
  const { href } = new URL(address, location.href);
  if (!downloads.has(href)) downloads.set(href, fetchUntilComplete(href));
  return downloads.get(href)!;
}

/** At 10 Mbit/s, an access point carries 300 kB in this time. */
const TURN_MS: Milliseconds = 250;

/** When to fetch what isn't needed yet. A class that did so at one moment would hold up its own links and taps. */
export function ownTurnInMs(classSize: number): Milliseconds {
  return randomUnit() * (classSize - 1) * TURN_MS;
}

/**
 * The build calls this for each `import()`.
 *
 * @param files the scripts and styles that the module needs, relative to the site or, in the demo, to `importer`
 */
export async function importWhenDownloaded<Module>(
  load: () => Promise<Module>,
  files: readonly string[] = [],
  importer?: string,
): Promise<Module> {
  const base = import.meta.env.BASE_URL === '/' ? location.origin : importer;
  const addresses = files.map((file) => new URL(file, base).href);
  const inDocument = [...document.querySelectorAll('link')].map(({ href }) => href);
  const missing = addresses.filter((href) => !inDocument.includes(href) || styles.has(href));
  await Promise.all(missing.map(download));
  await Promise.all(missing.filter((href) => href.endsWith('.css')).map(applyStyle));
  return load();
}

async function fetchUntilComplete(href: string): Promise<void> {
  for (const stallMs of STALL_TIMEOUTS_MS) {
    const controller = new AbortController();
    const abortIfStalled = () => setTimeout(() => controller.abort(), stallMs);
    let timer = abortIfStalled();
    try {
      const response = await fetch(href, { signal: controller.signal });
      const reader = response.body!.getReader();
      while (!(await reader.read()).done) {
        clearTimeout(timer);
        timer = abortIfStalled();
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

/** By address. Each resolves once the browser has read that style sheet, so nothing is drawn without its styles. */
const styles = new Map<string, Promise<unknown>>();

function applyStyle(href: string): Promise<unknown> {
  const add = (settle: () => void) => {
    const link = { rel: 'stylesheet', crossOrigin: '', href, onload: settle, onerror: settle };
    document.head.append(Object.assign(document.createElement('link'), link));
  };
  if (!styles.has(href)) styles.set(href, new Promise<void>(add));
  return styles.get(href)!;
}
