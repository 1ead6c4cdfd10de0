import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashIngredients } from '#cli/setup/build.js';
import { Random } from '#src/runtime/random.ts';
import { shuffled } from '#src/runtime/shuffled.ts';
import { REPOSITORY } from './repository.ts';

/**
 * A matrix is a test with a case for every lab and variant, or for every field of every message. The long tier plays
 * all cases. The slow tier plays a sample, and all cases of a lab or a service that has changed since then.
 */

/** The hash that each lab's and each service's folder had when `long/simulation/whole-matrices.test.ts` last passed. */
const RECORD = join(REPOSITORY, 'test/long/whole-matrices.json');

const isWhole = process.env['NETSPLIT_TIER'] === 'long';

const hashOf = (folder: string): string => hashIngredients(REPOSITORY, { ingredients: [folder] }).slice(0, 16);

function presentHashes(): { readonly [folder: string]: string } {
  const folders = ['src/labs', 'src/services'].flatMap((parent) =>
    readdirSync(join(REPOSITORY, parent), { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? `${parent}/${entry.name}` : [],
    ),
  );
  return Object.fromEntries(folders.map((folder) => [folder, hashOf(folder)]));
}

const hashes = presentHashes();
const recorded = JSON.parse(readFileSync(RECORD, 'utf8')) as typeof hashes;

/** The same core gives the same sample, so a failure can be repeated. Every change to it draws another one. */
const random = new Random(hashOf('src'));

export function noteWholeMatricesPassed(): void {
  writeFileSync(RECORD, `${JSON.stringify(hashes, null, 2)}\n`);
}

export interface Sampling {
  /** Tells this sample from others. */
  readonly name: string;
  /** One of this many cases is played, and at least one in all. */
  readonly oneIn: number;
  /** If one of these has changed, all cases are played. Leave it out if that would take too long. */
  readonly folders?: readonly string[];
}

/** The cases to play in this tier, in their order. */
export function sample<Case>(cases: readonly Case[], { name, oneIn, folders = [] }: Sampling): readonly Case[] {
  if (isWhole || hasChanged(folders)) return cases;
  const drawn = new Set(shuffled([...cases.keys()], random.fork(name).next).slice(0, Math.ceil(cases.length / oneIn)));
  return cases.filter((_, index) => drawn.has(index));
}

export function hasChanged(folders: readonly string[]): boolean {
  return folders.some((folder) => {
    if (hashes[folder] === undefined) throw new Error(`${folder} is no lab's or service's folder`);
    return hashes[folder] !== recorded[folder];
  });
}
