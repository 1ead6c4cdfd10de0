import { shrink, sequenceOf } from '../support/virtual/monkey/action-sequence.ts';
import { attackOf, shrinkAttack } from '../support/virtual/monkey/hostile/attack.ts';
import type { Run } from '../support/virtual/monkey/monkey.ts';
import { none, type Soak, told } from './soak.ts';

interface Game<Script> {
  readonly name: string;
  readonly scriptOf: (seed: string) => Script;
  readonly play: (script: Script) => Promise<Run>;
  readonly shrink: (script: Script, stillFails: (shorter: Script) => Promise<boolean>) => Promise<Script>;
}

/**
 * Each run has the seed `TEXT-N`, and two classes: one with mishaps, and one with a hostile student. It depends on
 * nothing else, so `--first N --runs 1` plays it again.
 */
export const monkey: Soak = async ({ seed, runs, minutes, first, tell }) => {
  // Only here, because they compile the product.
  const { play } = await import('../support/virtual/monkey/monkey.ts');
  const { playAttack } = await import('../support/virtual/monkey/hostile/play-attack.ts');

  async function passes<Script>(game: Game<Script>, number: number): Promise<boolean> {
    const script = game.scriptOf(`${seed}-${number}`);
    const run = await game.play(script);
    const [invariant] = run.broken.keys();
    tell(`seed=${seed}-${number} ${game.name} hash=${run.hash} ${invariant ? `FAILED: ${invariant}` : 'ok'}`);
    if (invariant === undefined) return true;
    const shortest = await game.shrink(script, async (shorter) => (await game.play(shorter)).broken.has(invariant));
    tell(`Play it again: npm run soak -- monkey --seed '${seed}' --first ${number} --runs 1`);
    tell(`Its shortest sequence, as data for a test: ${JSON.stringify(shortest)}`);
    for (const line of (await game.play(shortest)).log) tell(line);
    return false;
  }

  const endsAt = performance.now() + minutes * 60_000;
  const counts = { played: 0, failed: 0 };
  for (; runs === null ? performance.now() < endsAt : counts.played < runs; counts.played++) {
    const number = first + counts.played;
    const verdicts = [
      await passes({ name: 'mishaps', scriptOf: sequenceOf, play, shrink }, number),
      await passes({ name: 'attack', scriptOf: attackOf, play: playAttack, shrink: shrinkAttack }, number),
    ];
    if (verdicts.includes(false)) counts.failed += 1;
  }
  return [told('runs', counts.played), none('runs that broke an invariant', counts.failed)];
};
