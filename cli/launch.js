import { buildIfStale, COMMAND, PAGES } from './setup/build.js';
import { installMissing, setUp } from './setup/install.js';

/**
 * The `netsplit` command in a clone of the repository, behind `npm start`, `npm run grade`, `sim` and the others. It
 * installs and builds what's missing, and then runs the same program as the npm package has. That program is imported
 * into this process, so it gets the signals and the options.
 */

const [commandName, ...options] = process.argv.slice(2);
const onlyWantsHelpOrVersion = options.some((option) => ['--help', '-h', '--version', '-v'].includes(option));

setUp((root) => {
  // 'product' leaves out the devDependencies. COMMAND and PAGES are the two builds: this program, and the web pages.
  installMissing(root, 'product');
  buildIfStale(root, COMMAND);
  if (commandName === 'start' && !onlyWantsHelpOrVersion) buildIfStale(root, PAGES);
});

// npm runs scripts in the repository's root, but people name files from the folder where they are.
const { npm_lifecycle_event: npmScript, INIT_CWD: userFolder } = process.env;
if (commandName !== 'start' && npmScript === commandName && userFolder) process.chdir(userFolder);

// With source maps, the stack trace of an error in the simulator names the source file instead of the bundle.
if (commandName === 'sim') process.setSourceMapsEnabled(true);

await import(new URL('dist/netsplit.js', import.meta.url).href);
