import { fileURLToPath } from 'node:url';
import { buildIfStale } from '../../signaling/launch/build.js';

export function buildPages(): void {
  buildIfStale(fileURLToPath(new URL('../..', import.meta.url)));
}

/** Our loader adds calls of this helper even to functions that run in a page, which lacks it. */
export const NAMING_HELPER = 'window.__name = (named) => named;';
