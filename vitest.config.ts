import { availableParallelism } from 'node:os';
import { posix } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { sandboxed } from './client/sandbox/vite-plugin.ts';
import { Tally } from './test/tools/tally.js';
import { type Misprint, withMisprint } from './test/tools/misprint.ts';

/**
 * A test's folder says when it runs: see `test/README.md`. The mode chooses the tiers, and a path finds tests in all
 * of them.
 */

const TIERS = ['quick', 'slow', 'long'] as const;
type Tier = (typeof TIERS)[number];

/** A run that takes longer hangs. `NETSPLIT_TEST_MINUTES` gives a slow machine more time. */
const MAX_RUN_MINUTES = { quick: 20, slow: 70, long: 240 };

/** For a test that hangs, not for one that is slow: a busy machine fails nothing. */
const TEST_TIMEOUT_MS = { quick: 120_000, slow: 900_000, long: 900_000 };

/** Those with a deliberate bug in them: see `test/long/mutants/README.md`. */
const WITH_MUTANT = process.env['NETSPLIT_MUTANT'] !== undefined;

/** Puts a bug into the text of a module that is imported with one: see `long/mutants/mutant.ts`. */
const misprints = {
  name: 'misprints',
  enforce: 'pre',
  transform(code: string, id: string) {
    const [, change] = id.match(/[?&]misprint=([^&]*)/) ?? [];
    if (change === undefined) return undefined;
    return withMisprint(code, id.split('?')[0]!, JSON.parse(decodeURIComponent(change)) as Misprint);
  },
} as const;

type ProjectOptions = NonNullable<TestProjectInlineConfiguration['test']>;

/** Below a tier's folder, the next one says what its tests need. */
function projectsOf(tier: Tier): TestProjectInlineConfiguration[] {
  const testsIn = (folder: string) => posix.join('test', tier, folder, '**/*.test.ts');
  const project = (name: string, folder: string, options: ProjectOptions): TestProjectInlineConfiguration => ({
    extends: true,
    test: {
      name: `${tier}/${name}`,
      include: [testsIn(folder)],
      testTimeout: TEST_TIMEOUT_MS[tier],
      ...options,
    },
  });
  const inTurn = (turn: number) => ({ sequence: { groupOrder: 3 * TIERS.indexOf(tier) + turn } });
  // CI's files share their modules, which halves the time of quick ones. A mutant is put in its place for each file anew.
  const isolate = tier === 'long' || WITH_MUTANT;
  return [
    project('node', '', { ...inTurn(0), isolate, exclude: ['client', 'browser', 'server'].map(testsIn) }),
    {
      // Compiled as for a browser, so that runes react.
      ...project('client', 'client', { ...inTurn(0), isolate }),
      plugins: [svelte({ configFile: false })],
      resolve: { conditions: ['browser'] },
    },
    // Real tabs get the pages of this very source. The quick tier's few mostly wait, so they run beside its other tests.
    // The long tier has dozens, which need the machine for themselves.
    project('browser', 'browser', {
      ...inTurn(tier === 'quick' ? 0 : 1),
      globalSetup: 'test/support/browsers/prepare-tabs.ts',
      setupFiles: 'test/tools/watch-pages.ts',
      hookTimeout: 180_000,
      isolate,
      fileParallelism: tier !== 'long',
    }),
    // Real server processes, under attack.
    project('server', 'server', { ...inTurn(2), setupFiles: 'test/tools/watch-pages.ts' }),
  ];
}

const { filter, options } = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true });
/** The long run has every tier, and plays all cases of the tests that CI only samples: see `test/support/sample.ts`. */
const playsAll = options.mode === 'long';
// An editor lists every test, and runs those that are clicked.
const isChosen = filter.length > 0 || options.project !== undefined || process.env['VITEST_VSCODE'] !== undefined;
const tiers: readonly Tier[] = playsAll || isChosen ? TIERS : [options.mode === 'slow' ? 'slow' : 'quick'];
const limitMinutes = Number(process.env['NETSPLIT_TEST_MINUTES'] ?? MAX_RUN_MINUTES[tiers.at(-1)!]);

export default defineConfig({
  plugins: [misprints, sandboxed()],
  test: {
    projects: tiers.flatMap(projectsOf),
    env: playsAll ? { NETSPLIT_TEST_ALL: 'yes' } : {},
    reporters: ['default', new Tally(limitMinutes)],
    globalSetup: 'test/tools/leave-nothing-behind.ts',
    setupFiles: WITH_MUTANT ? ['test/long/mutants/setup.ts'] : [],
    hookTimeout: 60_000,
    // Simulations make many short-lived objects. With more room for those, the garbage collector runs less often.
    // The virtual class of a full room takes several gigabytes.
    execArgv: ['--max-semi-space-size=64', '--max-old-space-size=10000'],
    // Unless told it leaves one core to whoever watches, which of two is half.
    maxWorkers: availableParallelism(),
    maxConcurrency: availableParallelism(),
    // In a whole run, a forgotten `.only` would pass over all the rest.
    allowOnly: isChosen && !process.env['CI'],
  },
});
