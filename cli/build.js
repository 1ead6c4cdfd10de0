import { buildIfStale, COMMAND, PAGES } from './setup/build.js';
import { setUp } from './setup/install.js';

/** Builds the pages and the command. It leaves a build alone that is up to date, so a running server can go on using it. */
setUp((root) => [PAGES, COMMAND].forEach((build) => buildIfStale(root, build)));
