import { fileURLToPath } from 'node:url';
import { installMissing, LaunchError } from '#cli/setup/install.js';
import { browserVersion, findOrFetchBrowser } from './support/find-browser.js';
import { endStarted, markStarted } from './support/started-processes.js';
import { Tally } from './support/tally.js';

/**
 * `npm test`, `npm run lint` and `npm run test:all`: install what is missing, find a browser, let Vitest
 * run its projects, and end with what failed and one line of counts. Whatever ends a run, nothing that it
 * has started is left running.
 *
 * Further arguments are those of Vitest: parts of paths, `--project NAME`, `-t 'part of a title'`.
 * `NETSPLIT_TEST_MINUTES` gives a slow machine more time than a run usually has.
 */

/** What each command runs: projects of `vitest.config.ts`, and how long it may take before it hangs. */
const RUNS = {
  test: { projects: ['unit', 'client', 'scenarios', 'classrooms'], minutes: 20 },
  lint: { projects: ['lint'], minutes: 20 },
  all: { projects: ['*'], minutes: 180 },
};

const root = fileURLToPath(new URL('..', import.meta.url));
const tally = new Tally(process.argv.some((arg) => /^(-t|--testNamePattern)\b/.test(arg)));

/** @param {string | undefined} name */
function runNamed(name) {
  if (name === 'test' || name === 'lint' || name === 'all') return RUNS[name];
  throw new Error(`There is no run called ${name}.`);
}

async function main() {
  const [name, ...args] = process.argv.slice(2);
  const { projects, minutes } = runNamed(name);
  const limitMinutes = Number(process.env['NETSPLIT_TEST_MINUTES'] ?? minutes);
  const began = performance.now();
  installMissing(root);
  if (name !== 'lint') {
    const browser = findOrFetchBrowser();
    console.log(`Browser: ${browserVersion(browser)} (${browser})`);
  }
  const ready = performance.now();

  markStarted();
  if (name === 'all') process.env['NETSPLIT_TEST_ALL'] = 'yes';
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
    process.on(signal, () => giveUp(`it was ended by ${signal}`));
  const limit = setTimeout(
    () => giveUp(`it may take ${limitMinutes} minutes, and these are over`),
    limitMinutes * 60_000,
  );

  const { parseCLI, startVitest } = await import('vitest/node');
  const { filter, options } = parseCLI(['vitest', 'run', ...args]);
  // Passed on as it is, `--reporter` would replace the tally.
  const { reporter = ['default'], ...others } = /** @type {typeof options & { reporter?: string[] }} */ (options);
  // A path may lie in any project.
  const asked = options.project ?? (filter.length > 0 ? ['*'] : projects);
  await startVitest('test', filter, {
    ...others,
    config: 'vitest.config.ts',
    project: asked,
    reporters: [...reporter, tally],
  });
  clearTimeout(limit);

  const seconds = (/** @type {number} */ ms) => `${(ms / 1_000).toFixed(0)} s`;
  console.log(`Set up in ${seconds(ready - began)}, tested in ${seconds(performance.now() - ready)}`);
  end();
}

/** @param {string} why */
function giveUp(why) {
  tally.stopped(why);
  end();
}

function end() {
  endStarted();
  console.log(tally.lastLines());
  process.exit(tally.isGood ? 0 : 1);
}

try {
  await main();
} catch (error) {
  // Nothing could be run to its end; the last lines still tell it to whoever reads only those.
  console.error(error instanceof LaunchError ? error.message : error);
  tally.failed(error instanceof Error ? error.message : String(error));
  end();
}
