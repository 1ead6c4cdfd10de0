import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { buildIfStale } from './build.js';

/**
 * Runs before `npm pack`: bundles the server into `signaling/main.js`, so that users of the package install nothing
 * else.
 */

const root = fileURLToPath(new URL('../..', import.meta.url));

buildIfStale(root);
await build({
  configFile: false,
  root,
  logLevel: 'warn',
  ssr: { noExternal: true },
  build: {
    ssr: 'cli/main.ts',
    outDir: 'signaling',
    emptyOutDir: false,
    copyPublicDir: false,
    target: 'node20',
    rolldownOptions: {
      output: { entryFileNames: 'main.js', codeSplitting: false, banner: '#!/usr/bin/env node' },
    },
  },
});
