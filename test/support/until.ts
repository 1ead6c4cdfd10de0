import type { Page } from 'playwright-core';

/** Short enough not to hold up a test, long enough to leave the CPU to the tabs. */
const POLL_MS = 50;

/** Even on a busy machine, a step that takes longer hangs. */
const HANGS_MS = 60_000;

export interface UntilOptions {
  /** What the test waits for, to follow 'waited … for'. */
  readonly what: string;
  readonly deadlineMs?: number;
  /** The pause between two calls, for a check that costs much. */
  readonly everyMs?: number;
}

/** Long enough that the check doesn't keep a page from its work. */
const LOOK_EVERY_MS = 100;

/** Waits until the condition is true in a page. */
export function holds<Arg = undefined>(
  page: Page,
  condition: (arg: Arg) => unknown,
  arg?: Arg,
  { timeout = HANGS_MS } = {},
): Promise<unknown> {
  return page.waitForFunction(condition as () => unknown, arg, { timeout, polling: LOOK_EVERY_MS });
}

/**
 * Polls until `ask` returns something other than undefined, null or false, and returns that. It's for state
 * outside a page; inside one, prefer `holds`. After the deadline it throws with what it saw last: the result of
 * `see`, or else that of `ask`.
 */
export async function until<Value>(
  ask: () => Value | Promise<Value>,
  { what, deadlineMs = HANGS_MS, everyMs = POLL_MS }: UntilOptions,
  see?: () => unknown,
): Promise<NonNullable<Exclude<Value, false>>> {
  const giveUpAt = performance.now() + deadlineMs;
  for (;;) {
    const seen = await attempt(ask);
    if ('value' in seen && seen.value !== undefined && seen.value !== null && seen.value !== false)
      return seen.value as NonNullable<Exclude<Value, false>>;
    if (performance.now() > giveUpAt) {
      const last = see === undefined ? seen : await attempt(see);
      throw new Error(`waited ${deadlineMs} ms for ${what}; last seen: ${describe(last)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
}

type Attempt<Value> = { value: Value } | { error: unknown };

async function attempt<Value>(ask: () => Value | Promise<Value>): Promise<Attempt<Value>> {
  try {
    return { value: await ask() };
  } catch (error) {
    return { error };
  }
}

function describe(seen: Attempt<unknown>): string {
  return 'value' in seen ? (JSON.stringify(seen.value) ?? 'undefined') : String(seen.error);
}
