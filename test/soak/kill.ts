import { alsoInHalves } from './halves.ts';
import { none, timed } from './soak.ts';

/** WebRTC itself takes 5 s to notice a killed tab, and 15 s to give up on it. */
const DEAD_WITHIN_MS = 1_500;

/** Kills one tab after another, and measures how long it takes until all others have declared it dead. */
export const kill = alsoInHalves(async (room, { trials, tell }, matesOf) => {
  const latest: number[] = [];
  let wronglyBuried = 0;
  for (let trial = 0; trial < trials; trial++) {
    const victim = trial % room.ids.length;
    const mates = matesOf(victim);
    const { latestMs, judgements } = await room.kill(victim, mates);
    latest.push(latestMs);
    wronglyBuried += judgements.filter(({ peer, verdict }) => verdict === 'dead' && peer !== room.ids[victim]).length;
    tell(`trial ${trial + 1}: dead for all ${mates.length} others after ${Math.round(latestMs)} ms`);
    await room.restore(victim);
    await room.allAlive([victim, ...mates]);
  }
  const line = (share: number, atMost: number | null) => timed('killed, dead for all others', latest, share, atMost);
  return [line(0.5, null), line(0.99, DEAD_WITHIN_MS), none('living nodes held for dead', wronglyBuried)];
});
