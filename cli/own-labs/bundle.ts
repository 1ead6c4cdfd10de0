import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { build, type Rolldown } from 'vite';
import { BROWSERS } from '#client/sandbox/vite-plugin.ts';
import { type Script, shownPath } from './script.ts';

const ENTRY = '\0own-lab';

/**
 * Bundles a lab's folder into one script, which runs in pages, in workers and in Node.js. It has the parts of valibot
 * that the lab uses, because pages only have those that they use themselves.
 *
 * @returns the script, or else the mistake in a sentence
 */
export async function bundleLab(name: string, folder: string): Promise<Script | string> {
  // A missing default export would be the bundler's error about our entry. The check has a better sentence for it.
  const entry = ['lab', 'handbook']
    .map((part) => ({ part, file: join(folder, `${part}.ts`) }))
    .filter(({ file }) => existsSync(file))
    .map(
      ({ part, file }) =>
        `import * as _${part} from ${JSON.stringify(file)}; export const ${part} = { ..._${part} }.default ?? null;`,
    );
  try {
    const built = await build({
      configFile: false,
      root: folder,
      logLevel: 'silent',
      publicDir: false,
      resolve: { alias: { valibot: fileURLToPath(import.meta.resolve('valibot')) } },
      plugins: [
        {
          name: 'entry',
          resolveId: { filter: { id: /^\0own-lab$/ }, handler: () => ENTRY },
          load: { filter: { id: /^\0own-lab$/ }, handler: () => entry.join('\n') },
        },
      ],
      build: {
        write: false,
        target: BROWSERS,
        sourcemap: 'hidden',
        modulePreload: false,
        rolldownOptions: {
          input: ENTRY,
          external: ['netsplit/lab'],
          preserveEntrySignatures: 'strict',
          output: {
            format: 'cjs',
            codeSplitting: false,
            // Errors quote the lecturer's names, so those stay.
            minify: { mangle: false, compress: false },
            postBanner: "(function (require) { 'use strict'; const exports = {};",
            postFooter: 'return exports; })',
            sourcemapPathTransform: (source, mapFile) => resolve(mapFile, '..', source),
          },
        },
      },
    });
    const [{ code, map }] = (built as Rolldown.RolldownOutput).output;
    return { name, code, map: JSON.parse(map!.toString()) };
  } catch (error) {
    const { message, id, loc } =
      (error as { errors?: Rolldown.RolldownError[] }).errors?.[0] ?? (error as Rolldown.RolldownError);
    const [firstLine] = stripVTControlCharacters(message)
      .replace(/^\[.*?\]:? /, '')
      .split('\n');
    return `${shownPath(id ?? join(folder, 'lab.ts'))}${loc ? `:${loc.line}` : ''}: This can’t be compiled: ${firstLine}`;
  }
}
