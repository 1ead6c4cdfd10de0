import { fileURLToPath } from 'node:url';
import { buildIfStale } from '#cli/setup/build.js';

/** So that the server serves the pages of this very source. Vitest calls it before the first browser test. */
export default function buildPages(): void {
  buildIfStale(fileURLToPath(new URL('../..', import.meta.url)));
}
