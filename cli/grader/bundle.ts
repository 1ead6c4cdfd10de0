import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Rolldown } from 'vite';
import { sandboxed } from '../../client/sandbox/bundled.ts';

/** Bundles a program of this folder, such as 'try', into one file that only needs Node.js. */
export async function bundle(name: string): Promise<string> {
  const built = await build({
    ...{ configFile: false, root: import.meta.dirname, logLevel: 'warn', publicDir: false },
    plugins: [sandboxed(), svelte({ configFile: false, compilerOptions: { runes: true, css: 'injected' } })],
    ssr: { noExternal: true },
    build: {
      ...{ ssr: `${name}.ts`, write: false, target: 'node20', minify: true, reportCompressedSize: false },
      rolldownOptions: { output: { codeSplitting: false } },
    },
  });
  const { output } = built as Rolldown.RolldownOutput;
  return output[0].code;
}
