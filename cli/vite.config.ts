import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type InlineConfig, mergeConfig } from 'vite';
import { BROWSERS, sandboxed } from '#client/sandbox/vite-plugin.ts';
import { COMMAND, stamp } from './setup/build.js';

/** What programs for Node.js have in common. Their libraries are bundled, so that they start quickly and from anywhere. */
export function nodeProgram(): InlineConfig {
  return {
    root: import.meta.dirname,
    publicDir: false,
    // The grader draws stories with the pages' own components, and carries the programs that run in QuickJS as text.
    plugins: [sandboxed(), svelte({ configFile: false, compilerOptions: { runes: true, css: 'injected' } })],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node20',
      // The grader's report is a page.
      cssTarget: BROWSERS,
      reportCompressedSize: false,
      rolldownOptions: { checks: { pluginTimings: false } },
    },
  };
}

/** Builds the `netsplit` command into `cli/dist`. */
export default defineConfig(() =>
  mergeConfig(nodeProgram(), {
    logLevel: 'warn',
    plugins: [stamp(COMMAND)],
    // The server needs none of these. Two read files of their own, and a scenario's file must get the same Yjs.
    ssr: { external: ['vite', '@automerge/automerge', 'yjs'] },
    build: {
      sourcemap: true,
      rolldownOptions: {
        input: { netsplit: 'main.ts', grading: 'grader/grading.ts' },
        output: { chunkFileNames: '[name]-[hash].js' },
      },
    },
  }),
);
