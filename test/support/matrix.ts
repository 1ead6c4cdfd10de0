import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, type RunnerTask } from 'vitest';
import { hashInputs } from '#cli/setup/build.js';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { REPOSITORY } from './repository.ts';

/**
 * A matrix is a test with a case for every lab and variant, every field of every message, every attack in every browser,
 * or many seeds. The long tier plays all cases. The slow tier plays a sample, and every case whose code has changed since.
 */

export interface Sampling<Case> {
  /** Tells this matrix from others. */
  readonly name: string;
  /** One of this many cases is played, and at least one in all. With Infinity, only changed cases are. */
  readonly oneIn: number;
  /** The folders with the code that a case is about. Leave it out if playing all of them would take too long. */
  readonly foldersOf?: (one: Case) => readonly string[];
}

/** By matrix and folder: the hash that the folder had when the whole matrix last passed. */
const RECORD = join(REPOSITORY, 'test/long/whole-matrices.json');

const readRecord = () => JSON.parse(readFileSync(RECORD, 'utf8')) as { readonly [entry: string]: string };

const recorded = readRecord();

/** The entries that this run has asked for, with their present hashes. */
const present = new Map<string, string>();

const hashOf = (...inputs: string[]): string => hashInputs(REPOSITORY, { inputs }).slice(0, 12);

/** The same code gives the same sample, so a failure can be repeated. Every change draws another one. */
const random = new Random(hashOf('src', 'client'));

/** The cases to play in this tier, in their order. */
export function sample<Case>(cases: readonly Case[], { name, oneIn, foldersOf }: Sampling<Case>): readonly Case[] {
  const drawn = shuffled([...cases.keys()], random.fork(name).next).slice(0, Math.ceil(cases.length / oneIn));
  const isWhole = process.env['NETSPLIT_TIER'] === 'long';
  return cases.filter((one, index) => {
    const changed = foldersOf?.(one).filter((folder) => hasChanged(`${name}: ${folder}`, folder)) ?? [];
    return isWhole || changed.length > 0 || drawn.includes(index);
  });
}

function hasChanged(entry: string, folder: string): boolean {
  if (!existsSync(join(REPOSITORY, folder))) throw new Error(`The matrix ‘${entry}’ names a folder that isn’t there.`);
  if (!present.has(entry)) present.set(entry, hashOf(folder));
  return present.get(entry) !== recorded[entry];
}

/** For a file of the long tier that imports matrices. If all of its tests pass, their code counts as unchanged again. */
export function recordIfAllPass(): void {
  const hasPassed = (task: RunnerTask): boolean =>
    task.type === 'suite' ? task.tasks.every(hasPassed) : task.result?.state === 'pass';
  afterAll(({}, file) => {
    if (!hasPassed(file)) return;
    const entries = Object.entries({ ...readRecord(), ...Object.fromEntries(present) }).sort();
    writeFileSync(RECORD, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
  });
}
