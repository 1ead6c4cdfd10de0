import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import lostUpdate from '#src/course/template/lab.ts?raw';
import printer from '#src/course/template/printer.ts?raw';
import { problemWithName } from './own-labs/names.ts';
import { commandLine, labsOption, UsageError } from './usage.ts';

/** `netsplit new-lab`: writes a small lab that works, for a lecturer to change. */

const USAGE = `${commandLine('new-lab')} DIR/NAME [--printer]

Writes a small lab that works to DIR/NAME/lab.ts, for you to change. DIR is the folder for
all your labs. It gets a tsconfig.json, with which an editor checks them. The guide is docs/labs.md.

  --printer   writes the guide's second example, about mutual exclusion, in the place of the lost update`;

/** Returns the exit code. */
export function newLab(args: string[]): number {
  const options = { printer: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } } as const;
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const [folder] = positionals;
  if (folder === undefined || positionals.length > 1) throw new UsageError(USAGE);
  const [labs, name, file] = [dirname(folder), basename(folder), join(folder, 'lab.ts')];
  const problem = problemWithName(name);
  if (problem !== null) throw new UsageError(problem);
  if (existsSync(file)) throw new UsageError(`${file} exists already, and was left alone. Choose another name.`);

  mkdirSync(folder, { recursive: true });
  writeFileSync(file, values.printer ? printer : lostUpdate);
  const configFile = resolve(labs, 'tsconfig.json');
  if (!existsSync(configFile)) writeFileSync(configFile, `${JSON.stringify(editorConfig(), null, 2)}\n`);
  const option = labsOption(labs);
  console.log(`Your lab is ${file}.

Teach it, and see each save in the class:
  ${commandLine('start')} ${option}
Check it with simulated classes:
  ${commandLine('sim')} ${option} --scenario ${name}`);
  return 0;
}

/** Tells TypeScript where this Netsplit is, because the lecturer's folder has nothing installed. */
function editorConfig() {
  const pathOf = (specifier: string) => fileURLToPath(import.meta.resolve(specifier));
  return {
    compilerOptions: {
      target: 'es2023',
      lib: ['es2023'],
      types: [],
      module: 'preserve',
      strict: true,
      allowImportingTsExtensions: true,
      skipLibCheck: true,
      noEmit: true,
      paths: {
        'netsplit/lab': [pathOf('netsplit/lab')],
        'netsplit/handbook': [pathOf('netsplit/handbook')],
        valibot: [pathOf('valibot').replace(/\.mjs$/, '.d.mts')],
      },
    },
  };
}
