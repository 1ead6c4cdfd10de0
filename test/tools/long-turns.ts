/** Whose turn it is in the long tier. `commands/long.ts` runs them. */

/** By file: when it last passed, as an ISO date, and how long it took. A file that has never run isn't listed. */
export type History = { [file: string]: { readonly passedAt: string | null; readonly seconds: number } };

/** Files that have never passed come first, and then those that passed longest ago. */
export function inTurn(files: readonly string[], history: History): string[] {
  const timeOf = (file: string) => new Date(history[file]?.passedAt ?? 0).getTime();
  return files.toSorted((a, b) => timeOf(a) - timeOf(b));
}

export function lineOf(file: string, history: History): string {
  const known = history[file];
  if (known === undefined) return `${file} (has never run)`;
  if (known.passedAt === null) return `${file} (has never passed; at least ${known.seconds} s)`;
  return `${file} (${known.seconds} s; last passed on ${known.passedAt.split('T')[0]})`;
}
