/** Finds files, exports and dependencies that nothing uses. */

/** @type {import('knip').KnipConfig} */
export default {
  entry: [
    'cli/main.ts',
    // Loaded by the names of their labs, and as text for the sandbox.
    'src/labs/*/beginnings.ts',
    'client/sandbox/worker.ts',
    'cli/grader/guest/{raft,lab}.ts',
    // The build gives it to simple-peer.
    'client/platform/simple-peer-needs.ts',
    // Bundled by their names: what students download, and `npm run grade`.
    'cli/grader/{try,grade}.ts',
    'client/write/raft-folder/*',
    // Written into each page of the demo.
    'demo/begin.ts',
    'demo/offline.js',
    'test/bench/*.bench.ts',
    // Started by test/tools/lint.test.ts or read by a tool that it starts.
    'test/tools/*.js',
    // Loaded before any test if an environment variable names a mutant.
    'test/mutants/setup.ts',
    // Bundled by test/soak/watch.ts.
    'test/support/bare-peers.ts',
    // Started by hand, to take pictures of every page.
    'test/browser/gallery/shoot.ts',
  ],
  project: ['{src,signaling,client,demo,test}/**/*.{ts,js,svelte}'],
  vite: { config: ['vite.config.ts', 'demo/vite.config.ts', 'test/**/vite.config.ts'] },
  vitest: { config: ['vitest.config.ts'] },
  // Started by its path in test/tools/lint.test.ts; knip only finds commands that are written out.
  ignoreDependencies: ['svelte-check'],
  // Part of the system, where it has them: for network namespaces, Redis, the relay, its process, and pipes.
  ignoreBinaries: ['ip', 'redis-cli', 'turnutils_uclient', 'pgrep', 'mkfifo'],
  // An export that only its own file uses isn't dead: it's a name for readers and tests.
  ignoreExportsUsedInFile: true,
  // Two limits can have the same value and still be two limits.
  exclude: ['duplicates'],
};
