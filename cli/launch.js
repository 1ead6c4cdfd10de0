import { buildIfStale, COMMAND, PAGES } from './setup/build.js';
import { installMissing, setUp } from './setup/install.js';

/**
 * `netsplit` in a clone, behind `npm start`, `npm run grade`, `sim` and `check`. It installs and builds what's missing,
 * and then runs the same program as the package has. That begins in this process, so it gets the signals and options.
 */

const [name, ...options] = process.argv.slice(2);
const onlyAsks = options.some((option) => ['--help', '-h', '--version', '-v'].includes(option));

setUp((root) => {
  installMissing(root, 'product');
  buildIfStale(root, COMMAND);
  if (name === 'start' && !onlyAsks) buildIfStale(root, PAGES);
});

// npm runs scripts in the repository's root, but people name files from the folder where they are.
const { npm_lifecycle_event: script, INIT_CWD: folder } = process.env;
if (name !== 'start' && script === name && folder) process.chdir(folder);

// If a protocol throws in the simulator, the stack names its own file.
if (name === 'sim') process.setSourceMapsEnabled(true);

await import(new URL('dist/netsplit.js', import.meta.url).href);
