import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import manifest from '../../package.json' with { type: 'json' };

/** The oldest browsers that the pages work in, as Vite spells them: `ios >= 16` becomes `ios16`. */
export const BROWSERS = manifest.browserslist.map((query) => query.replace(' >= ', ''));

const SANDBOXED_SUFFIX = '?sandboxed';

/**
 * A Vite plugin: `import script from './guest/worker.ts?sandboxed'` gives that module, bundled with all its imports, as
 * one string. Code in the sandbox can't load any files, so it has to arrive in one piece.
 */
export function sandboxed(): Plugin {
  return {
    name: 'sandboxed',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\?sandboxed$/ },
      // Vitest's cache names the module by its address from the root, which only Vite can resolve.
      async handler(id, importer) {
        const module = await this.resolve(id.slice(0, -SANDBOXED_SUFFIX.length), importer);
        return module && module.id + SANDBOXED_SUFFIX;
      },
    },
    load: {
      filter: { id: /\?sandboxed$/ },
      async handler(id) {
        const input = id.slice(0, -SANDBOXED_SUFFIX.length);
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
