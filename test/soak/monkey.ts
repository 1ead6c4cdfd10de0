import { knownFaultOf } from '../support/virtual/monkey/known-faults.ts';
import { shrink, sequenceOf } from '../support/virtual/monkey/action-sequence.ts';
import { none, type Soak, told } from './soak.ts';

/** Each run has the seed `TEXT-N`. It depends on nothing else, so `--first N --runs 1` plays it again. */
export const monkey: Soak = async ({ seed, runs, minutes, first, tell }) => {
  // Only here, because it compiles the product.
  const { play, newFaultsOf } = await import('../support/virtual/monkey/monkey.ts');
  const endsAt = performance.now() + minutes * 60_000;
  const counts = { played: 0, known: 0, failed: 0 };
  for (; runs === null ? performance.now() < endsAt : counts.played < runs; counts.played++) {
    const number = first + counts.played;
    const sequence = sequenceOf(`${seed}-${number}`);
    const run = await play(sequence);
    const [invariant] = newFaultsOf(run);
    const known = [...run.broken.keys()].flatMap((each) => knownFaultOf(each, run.circumstances)?.name ?? []);
    const verdict = invariant
      ? `FAILED: ${invariant}`
      : known.length > 0
        ? `known: ${[...new Set(known)].join('; ')}`
        : 'ok';
    tell(`seed=${sequence.seed} hash=${run.hash} ${verdict}`);
    if (known.length > 0) counts.known += 1;
    if (invariant === undefined) continue;
    counts.failed += 1;
    const shortest = await shrink(sequence, async (shorter) => newFaultsOf(await play(shorter)).includes(invariant));
    tell(`Play it again: npm run soak -- monkey --seed '${seed}' --first ${number} --runs 1`);
    tell(`Its shortest sequence, as data for a test: ${JSON.stringify(shortest)}`);
    for (const line of (await play(shortest)).log) tell(line);
  }
  return [
    told('runs', counts.played),
    told('runs that met a known fault', counts.known),
    none('runs that broke an invariant otherwise', counts.failed),
  ];
};
