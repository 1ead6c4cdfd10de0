import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { bundleTryProgram } from '#cli/grader/download/bundle.ts';
import { buildIfStale, COMMAND } from '#cli/setup/build.js';
import { REPOSITORY } from '../repository.ts';
import { tempFolder } from '../temp-folder.ts';

/** Starts the grader and `try.mjs` as people do. `GRADE_NODE=/path/to/node` chooses the Node.js that runs them. */

export const NODE = process.env['GRADE_NODE'] ?? process.execPath;

/** @returns the arguments with which Node.js runs `netsplit grade`, as built from this very source */
export function gradeCommand(): string[] {
  buildIfStale(REPOSITORY, COMMAND);
  return [join(REPOSITORY, 'cli', 'dist', 'netsplit.js'), 'grade'];
}

let tryText: Promise<string> | undefined;

/** @returns the path of `try.mjs`, alone in a folder */
export async function tryProgram(): Promise<string> {
  const path = join(tempFolder(), 'try.mjs');
  writeFileSync(path, await (tryText ??= bundleTryProgram()));
  return path;
}

export interface Row {
  readonly name: string;
  /** Empty if there's no mark. */
  readonly passed: string;
  readonly marks: readonly string[];
  readonly rule: string;
  readonly why: string;
  readonly likeAnother: string;
  /** Of processor time. */
  readonly seconds: number;
}

export function rowsOf(csv: string): readonly Row[] {
  const lines = csv.trim().split('\r\n').slice(1);
  return lines.map((line) => {
    const cells = [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|([^,]*)),/g)].map(([, quoted, bare]) => quoted ?? bare!);
    const [name = '', passed = ''] = cells;
    const [rule = '', why = '', , likeAnother = '', seconds] = cells.slice(-5);
    return { name, passed, marks: cells.slice(2, -5), rule, why, likeAnother, seconds: Number(seconds) };
  });
}

/** Rejects unless the grader ends well. */
export async function grade(folder: string, options: readonly string[] = [], out = join(tempFolder(), 'marks.csv')) {
  const command = [...gradeCommand(), folder, '--out', out, '--secret', 'test', ...options];
  const { stdout, stderr } = await promisify(execFile)(NODE, command);
  const csv = readFileSync(out, 'utf8');
  const rows = rowsOf(csv);
  const row = (name: string) => rows.find((one) => one.name === name);
  return { printed: stdout + stderr, csv, rows, row, pages: out.replace(/\.csv$/, '-pages') };
}
