import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { build, type Rolldown } from 'vite';
import type { inspectScreen, Fault, Screen } from '../../gallery/inspect-page.ts';

/** A page on a busy machine takes seconds to draw a frame. After this long it hangs. */
const SHOT_LIMIT_MS = 60_000;

export interface Shot {
  readonly png: Buffer;
  /** Each begins with the screen's name. */
  readonly faults: readonly Fault[];
}

let inspector: Promise<string> | undefined;

/** Takes a picture of a page, and finds what is wrong in it. */
export async function shoot(page: Page, screen: Screen): Promise<Shot> {
  const faults = await faultsOn(page, screen);
  return { png: await page.screenshot({ timeout: SHOT_LIMIT_MS, caret: 'initial' }), faults };
}

export async function faultsOn(page: Page, screen: Screen): Promise<Shot['faults']> {
  const script = await (inspector ??= bundledInspector());
  // Texts are fitted to their places in the frame after those have changed.
  await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
  const faults = await page.evaluate<ReturnType<typeof inspectScreen>>(
    `(() => { ${script}; return inspector.inspectScreen('${screen}'); })()`,
  );
  return faults.map(({ kind, text }) => ({ kind, text: `${screen}: ${text}` }));
}

/** The gallery's checks, as a script for pages that don't import them. */
async function bundledInspector(): Promise<string> {
  const entry = join(import.meta.dirname, '../../gallery/inspect-page.ts');
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: { write: false, minify: false, lib: { entry, name: 'inspector', formats: ['iife'] } },
  });
  return (built as Rolldown.RolldownOutput[])[0]!.output[0].code;
}
