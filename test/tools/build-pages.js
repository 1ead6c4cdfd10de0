import { buildIfStale, PAGES } from '#cli/setup/build.js';
import { setUp } from '#cli/setup/install.js';

/** Unlike `vite build`, this leaves pages that are up to date alone, so tabs can load them while their size is checked. */
setUp((root) => buildIfStale(root, PAGES));
