import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timers } from '../../platform/time/timers.ts';

/** How often to retry a download: rarely enough not to flood the server, and soon enough once it's back. */
export const DOWNLOAD_RETRY_MS: Milliseconds = 10_000;

/** The shorter delay, for a file that people are waiting for. */
export const URGENT_DOWNLOAD_RETRY_MS: Milliseconds = 2_000;

/** Calls `attempt` at once, and again after each rejection, until it resolves. */
export async function retryDownload<Result>(
  timers: Pick<Timers, 'after'>,
  waitMs: Milliseconds,
  attempt: () => Promise<Result>,
): Promise<Result> {
  for (;;) {
    try {
      return await attempt();
    } catch {
      await new Promise<void>((resolve) => timers.after(waitMs, resolve));
    }
  }
}
