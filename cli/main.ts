#!/usr/bin/env node
import { fileURLToPath } from 'node:url';
import { supervise } from './supervise.ts';
import { commandLine, runCommand, UsageError } from './usage.ts';

/** The `netsplit` command. It only loads the code of the command that was asked for. */

/** Gets its options, and returns the exit code. */
type Command = (args: string[]) => number | Promise<number>;

const COMMANDS = new Map<string, () => Promise<Command>>([
  ['start', loadStart],
  ['grade', async () => (await import('./grade.ts')).grade],
  ['sim', async () => (await import('./sim.ts')).sim],
  ['check', async () => (await import('./check.ts')).check],
]);

/** With NO_RESTART, something else starts the server again: a container, or our own supervisor. */
async function loadStart(): Promise<Command> {
  if (process.env.NO_RESTART === '1') return (await import('./start.ts')).start;
  return (args) => supervise(fileURLToPath(import.meta.url), args);
}

/** @returns the exit code */
async function netsplit(args: string[]): Promise<number> {
  const [first, ...rest] = args;
  const [name, options] = first === undefined || first.startsWith('-') ? ['start', args] : [first, rest];
  const load = COMMANDS.get(name);
  if (load === undefined) {
    const names = [...COMMANDS.keys()].join(', ');
    throw new UsageError(`There’s no command ‘${name}’, only ${names}. For more: ${commandLine('start')} --help`);
  }
  const command = await load();
  // npm removes this separator. Without npm, it may still be there.
  return command(options[0] === '--' ? options.slice(1) : options);
}

void runCommand(() => netsplit(process.argv.slice(2)));
