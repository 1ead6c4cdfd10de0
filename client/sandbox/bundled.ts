import { dirname, join, resolve } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';

/** Browsers with `light-dark()`. The build's replacement for older ones would ignore the chosen theme. */
export const BROWSERS = ['chrome123', 'edge123', 'firefox121', 'safari17.5'];

const SANDBOXED = '?sandboxed';

/** `import program from './worker.ts?sandboxed'` is a whole program as text: in the sandbox it can't load anything. */
export function sandboxed(): Plugin {
  return {
    name: 'sandboxed',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\?sandboxed$/ },
      handler: (id, importer) => resolve(dirname(importer ?? ''), id),
    },
    load: {
      filter: { id: /\?sandboxed$/ },
      async handler(id) {
        const input = id.slice(0, -SANDBOXED.length);
        const built = await build({
          configFile: false,
          root: join(import.meta.dirname, '..'),
          logLevel: 'warn',
          publicDir: false,
          build: {
            write: false,
            target: BROWSERS,
            reportCompressedSize: false,
            rolldownOptions: { input, output: { format: 'iife' } },
          },
        });
        const [program] = (built as Rolldown.RolldownOutput).output;
        // The bundler's own modules start with a zero byte, and aren't files.
        for (const module of program.moduleIds) if (!module.startsWith('\0')) this.addWatchFile(module);
        return `export default ${JSON.stringify(program.code)}`;
      },
    },
  };
}
