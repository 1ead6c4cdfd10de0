import { Random } from '#src/node/runtime/random.ts';
import { PLAYS_ALL } from './tries.ts';

/** What sets a case apart, in each respect that matters: for example its lab, and its fault. */
type KindsOf<Case> = (one: Case, index: number) => readonly (string | number | boolean)[];

/** The cases that this run plays, of a test that has too many for CI. */
export const sample = <Case>(cases: readonly Case[], kindsOf: KindsOf<Case>): readonly Case[] =>
  PLAYS_ALL ? cases : coverOf(cases, kindsOf);

/**
 * A few of the cases, in their order, among which every kind occurs: each lab and each fault, but not each pair of them.
 * The choice depends on nothing but the kinds, so an unrelated edit can't alter it.
 */
export function coverOf<Case>(cases: readonly Case[], kindsOf: KindsOf<Case>): readonly Case[] {
  const candidates = cases.map((one, index) => {
    const kinds = kindsOf(one, index).map((kind, respect) => `${respect} ${kind}`);
    // In their own order, every lab would get the first fault. A hash mixes them, and is the same in every run.
    return { index, kinds, hash: new Random(kinds.join()).next() };
  });
  const covered = new Set<string>();
  const chosen = new Set<number>();
  for (const { index, kinds } of candidates.sort((a, b) => a.hash - b.hash)) {
    if (kinds.every((kind) => covered.has(kind))) continue;
    for (const kind of kinds) covered.add(kind);
    chosen.add(index);
  }
  return cases.filter((_, index) => chosen.has(index));
}
