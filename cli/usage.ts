/** Helps the subcommands of `netsplit` to parse numeric options, name themselves in help texts, and exit. */

/** Wrong options. The command says so without a stack, and ends with exit code 2. */
export class UsageError extends Error {}

export function parseWholeNumber(option: string, text: string, min: number, max: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= min && number <= max) return number;
  throw new UsageError(`--${option} must be a whole number from ${min} to ${max}, not '${text}'`);
}

/** Spells a subcommand the way this process was started: `npm run sim --`, `npx netsplit sim` or `netsplit sim`. */
export function commandLine(name: 'start' | 'grade' | 'sim' | 'check' | 'new-lab'): string {
  const { npm_lifecycle_event: script, npm_package_name: packageName } = process.env;
  if (script !== 'npx' && packageName === 'netsplit') return name === 'start' ? 'npm start --' : `npm run ${name} --`;
  const program = script === 'npx' ? 'npx netsplit' : 'netsplit';
  return name === 'start' ? program : `${program} ${name}`;
}

/** As it has to be typed into a shell. */
export const labsOption = (path: string): string => `--labs ${/\s/.test(path) ? `"${path}"` : path}`;

/** @param command returns the exit code */
export async function runCommand(command: () => Promise<number>): Promise<void> {
  try {
    process.exitCode = await command();
  } catch (error) {
    const isUsage = error instanceof UsageError || (error as { code?: string }).code?.startsWith('ERR_PARSE_ARGS');
    console.error(isUsage ? (error as Error).message : error);
    process.exitCode = 2;
  }
}
