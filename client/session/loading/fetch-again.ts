import type { Milliseconds } from '#src/node/vocabulary.ts';

/** How often to retry a download: rarely enough not to flood the server, and soon enough once it's back. */
export const FETCH_AGAIN_MS: Milliseconds = 10_000;
