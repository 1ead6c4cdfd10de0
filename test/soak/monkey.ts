import { shrink, sequenceOf } from '../support/virtual/monkey/action-sequence.ts';
import { none, type Soak, told } from './soak.ts';

/** Each run has the seed `TEXT-N`. It depends on nothing else, so `--first N --runs 1` plays it again. */
export const monkey: Soak = async ({ seed, runs, minutes, first, tell }) => {
  // Only here, because it compiles the product.
  const { play } = await import('../support/virtual/monkey/monkey.ts');
  const endsAt = performance.now() + minutes * 60_000;
  const counts = { played: 0, failed: 0 };
  for (; runs === null ? performance.now() < endsAt : counts.played < runs; counts.played++) {
    const number = first + counts.played;
    const sequence = sequenceOf(`${seed}-${number}`);
    const run = await play(sequence);
    const [invariant] = run.broken.keys();
    tell(`seed=${sequence.seed} hash=${run.hash} ${invariant ? `FAILED: ${invariant}` : 'ok'}`);
    if (invariant === undefined) continue;
    counts.failed += 1;
    const shortest = await shrink(sequence, async (shorter) => (await play(shorter)).broken.has(invariant));
    tell(`Play it again: npm run soak -- monkey --seed '${seed}' --first ${number} --runs 1`);
    tell(`Its shortest sequence, as data for a test: ${JSON.stringify(shortest)}`);
    for (const line of (await play(shortest)).log) tell(line);
  }
  return [told('runs', counts.played), none('runs that broke an invariant', counts.failed)];
};
