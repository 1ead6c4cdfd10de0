/**
 * Finds cycles, forgotten files and imports that lead nowhere. Which folder may import which is a rule of ESLint, so that
 * editors show it: see `test/tools/directions.js`.
 */

/** Files that nothing imports by name: a command, an address or an alias in `vite.config.ts` leads to them. */
const STARTED = [
  '^client/demo/(begin\\.ts|offline\\.js)$',
  '^client/(.*worker\\.ts$|public/)',
  '^client/platform/webrtc/simple-peer/',
  '^test/',
  '\\.d\\.ts$',
];

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    {
      name: 'no-cycles',
      comment: 'Files in a cycle can only be understood all together.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-leftovers',
      comment: 'Nothing imports this file, and it imports nothing. Was it forgotten?',
      severity: 'error',
      from: { orphan: true, pathNot: STARTED },
      to: {},
    },
    {
      name: 'resolvable',
      comment: 'This import leads nowhere.',
      severity: 'error',
      from: {},
      // Of some files, the build only gives the address.
      to: { couldNotResolve: true, pathNot: '\\?url$' },
    },
  ],
  options: {
    // Type imports count, too.
    tsPreCompilationDeps: true,
    exclude: { path: '^(cli|client)/dist[./]|^client/\\.svelte-check/|^client/pages/write/(raft|crdt)/download/' },
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['types', 'svelte', 'import', 'node', 'default'],
    },
  },
};
