import { availableParallelism } from 'node:os';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { sandboxed } from './client/sandbox/vite-plugin.ts';
import { Tally } from './test/support/tally.js';

/**
 * `npm test` and `npx vitest` run the quick projects. A path or `--project` finds tests in the slow ones, too, and
 * `--mode all` runs everything, with many more seeds.
 */

/** A run that takes longer hangs. `NETSPLIT_TEST_MINUTES` gives a slow machine more time. */
const MINUTES = { usual: 20, all: 180 };

/** Those with a deliberate bug in them: see `mutants/README.md`. */
const WITH_MUTANT = process.env['NETSPLIT_MUTANT'] !== undefined;

type Options = NonNullable<TestProjectInlineConfiguration['test']>;

function project(name: string, include: string | string[], options: Options = {}) {
  return { extends: true, test: { name, include: [include].flat(), ...options } } as const;
}

/** Real tabs: they have the machine for themselves, and are given the pages of this very source. */
const TABS = {
  globalSetup: 'test/support/prepare-tabs.ts',
  testTimeout: 120_000,
  hookTimeout: 180_000,
} as const;

/** It starts whole runs. */
const RUN = 'test/test-run.test.ts';
/** It starts a dozen servers. */
const SUPERVISOR = 'test/cli/supervise.test.ts';
const SIMULATIONS = 'test/simulation/*.test.ts';
const SCENARIOS = 'test/simulation/scenarios.test.ts';
const CLASSROOMS = 'test/classrooms/*.test.ts';
const BROWSER = ['test/browser/**/*.test.ts', 'test/attacks/*.test.ts'];
const CLIENT = 'test/client/**/*.test.ts';
/** They replace a module with `vi.mock`, which only works if no other test has loaded that module. */
const MESH = 'test/client/platform/{mesh,path-race}.test.ts';
const FUZZ = 'test/fuzz/*.test.ts';
const MUTANTS = 'test/mutants/*.test.ts';

/** Puts a bug into the text of a module that is imported with one: see `mutants/mutant.ts`. */
const misprints = {
  name: 'misprints',
  enforce: 'pre',
  transform(code: string, id: string) {
    const [, change] = id.match(/[?&]misprint=([^&]*)/) ?? [];
    if (change === undefined) return undefined;
    const [from, to] = JSON.parse(decodeURIComponent(change)) as [string, string];
    const parts = code.split(from);
    if (parts.length !== 2) throw new Error(`${id.split('?')[0]} has ${parts.length - 1} times: ${from}`);
    return parts.join(to);
  },
} as const;

const QUICK = [
  // What they import is pure and is read once, not once a file: half of the time. A mutant is put in
  // its place for each file anew.
  project('unit', 'test/**/*.test.ts', {
    isolate: WITH_MUTANT,
    exclude: [RUN, SUPERVISOR, SIMULATIONS, CLASSROOMS, ...BROWSER, CLIENT, MUTANTS, FUZZ],
  }),
  {
    // Compiled as for a browser, so that runes react.
    ...project('client', CLIENT, { isolate: WITH_MUTANT, exclude: [MESH] }),
    plugins: [svelte({ configFile: false })],
    resolve: { conditions: ['browser'] },
  },
  project('mesh', MESH),

  project('classrooms', CLASSROOMS, { ...TABS, sequence: { groupOrder: 1 } }),
];

const SLOW = [
  project('run', RUN),
  project('supervisor', SUPERVISOR, { testTimeout: 180_000 }),
  project('scenarios', SCENARIOS, { testTimeout: 600_000 }),
  project('simulation', SIMULATIONS, { exclude: [SCENARIOS], testTimeout: 120_000 }),
  project('mutants', MUTANTS, { testTimeout: 180_000 }),
  project('browser', BROWSER, {
    ...TABS,
    // Dozens of tabs share the machine; two files at once would measure each other.
    fileParallelism: false,
    sequence: { groupOrder: 2 },
  }),
  // It times the server's answers, so it has the machine for itself, too.
  project('fuzz', FUZZ, { testTimeout: 900_000, sequence: { groupOrder: 3 } }),
];

const { filter, options } = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true });
const isAll = options.mode === 'all';
// An editor lists every test, and runs those that are clicked.
const isChosen = filter.length > 0 || options.project !== undefined || process.env['VITEST_VSCODE'] !== undefined;
const limitMinutes = Number(process.env['NETSPLIT_TEST_MINUTES'] ?? (isAll ? MINUTES.all : MINUTES.usual));

export default defineConfig({
  plugins: [misprints, sandboxed()],
  test: {
    projects: isAll || isChosen ? [...QUICK, ...SLOW] : QUICK,
    env: isAll ? { NETSPLIT_TEST_ALL: 'yes' } : {},
    reporters: ['default', new Tally(limitMinutes)],
    globalSetup: 'test/support/leave-nothing-behind.ts',
    setupFiles: WITH_MUTANT ? ['test/mutants/setup.ts'] : [],
    // For what hangs, not for what is slow: a busy machine fails nothing.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Unless told it leaves one core to whoever watches, which of two is half.
    maxWorkers: availableParallelism(),
    maxConcurrency: availableParallelism(),
    // In a whole run, a forgotten `.only` would pass over all the rest.
    allowOnly: isChosen && !process.env['CI'],
  },
});
