#!/usr/bin/env node
import { fileURLToPath } from 'node:url';
import { supervise } from './supervise.ts';
import { commandLine, runCommand, UsageError } from './usage.ts';

/** The `netsplit` command. It only loads the code of the command that was asked for. */

/** A subcommand returns the exit code. */
type Subcommand = (args: string[]) => number | Promise<number>;

const COMMANDS = new Map<string, () => Promise<Subcommand>>([
  ['start', loadStart],
  ['grade', async () => (await import('./grade.ts')).grade],
  ['sim', async () => (await import('./sim.ts')).sim],
  ['new-lab', async () => (await import('./new-lab.ts')).newLab],
  ['check', async () => (await import('./check.ts')).check],
]);

/**
 * Normally the server runs under a supervisor that restarts it. NO_RESTART=1 runs it directly: that is set in a
 * container, and by the supervisor for its child.
 */
async function loadStart(): Promise<Subcommand> {
  if (process.env.NO_RESTART === '1') return (await import('./start.ts')).start;
  return (args) => supervise(fileURLToPath(import.meta.url), args);
}

async function netsplit(args: string[]): Promise<number> {
  const [first, ...rest] = args;
  const [name, options] = first === undefined || first.startsWith('-') ? ['start', args] : [first, rest];
  const load = COMMANDS.get(name);
  if (load === undefined) {
    const names = [...COMMANDS.keys()].join(', ');
    throw new UsageError(`There’s no command ‘${name}’, only ${names}. For more: ${commandLine('start')} --help`);
  }
  const command = await load();
  // `npm run x -- OPTIONS` removes the `--`. Somebody who runs the command without npm may still type it.
  return command(options[0] === '--' ? options.slice(1) : options);
}

void runCommand(() => netsplit(process.argv.slice(2)));
