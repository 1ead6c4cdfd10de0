import type { CDPSession, Page } from 'playwright-core';

/** Each look takes a few milliseconds. While this page spins, other tabs' CPU times drift away from its own. */
const MAX_LOOKS = 100;
const SPIN_MS = 20;

/**
 * Finds the process in which a page runs, so that a test can kill just that tab. The page knows how
 * much CPU time it has used, and the browser knows that of each process. The page's own process always matches,
 * and after a few looks it's the only one.
 */
export async function rendererOf(page: Page): Promise<Renderer> {
  const browser = await page.context().browser()!.newBrowserCDPSession();
  const tab = await page.context().newCDPSession(page);
  try {
    await tab.send('Performance.enable');
    for (let look = 0; look < MAX_LOOKS; look++) {
      const least = await computedSeconds(tab);
      const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
      const most = await computedSeconds(tab);
      const agreeing = processInfo.filter(
        ({ type, cpuTime }) => type === 'renderer' && cpuTime >= least && cpuTime <= most,
      );
      if (agreeing.length === 1) return new Renderer(agreeing[0]!.id);
      await page.evaluate(spin, SPIN_MS);
    }
    throw new Error('no process of the browser is known to be that page’s');
  } finally {
    await tab.detach();
    await browser.detach();
  }
}

export class Renderer {
  readonly #pid: number;

  constructor(pid: number) {
    this.#pid = pid;
  }

  kill(): void {
    process.kill(this.#pid, 'SIGKILL');
  }
}

async function computedSeconds(tab: CDPSession): Promise<number> {
  const { metrics } = await tab.send('Performance.getMetrics');
  const found = metrics.find(({ name }) => name === 'ProcessTime');
  if (found === undefined) throw new Error('this browser does not tell what a page has computed');
  return found.value;
}

/** Runs in the page. */
function spin(ms: number): void {
  const until = performance.now() + ms;
  while (performance.now() < until);
}
