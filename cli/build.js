import { buildIfStale, COMMAND, PAGES } from './setup/build.js';
import { setUp } from './setup/install.js';

/**
 * `npm run build`: builds the web pages and the `netsplit` command. A build that is up to date is left alone, so a
 * running server can go on using it.
 */
setUp((root) => [PAGES, COMMAND].forEach((build) => buildIfStale(root, build)));
