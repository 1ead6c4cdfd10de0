import { alsoInHalves } from './halves.ts';
import { none, timed } from './soak.ts';

const SUSPENDED_MS = 3_000;

/** Stops one tab's process after another for three seconds. */
export const suspend = alsoInHalves(async (room, { trials, tell }, matesOf) => {
  const suspectedAfter: number[] = [];
  let unsuspected = 0;
  let buried = 0;
  for (let trial = 0; trial < trials; trial++) {
    const victim = trial % room.ids.length;
    const mates = matesOf(victim);
    const stoppedAt = Date.now();
    const judgements = await room.freeze(victim, SUSPENDED_MS, mates);
    const suspicions = mates.flatMap(
      (place) =>
        judgements.find(
          ({ observer, peer, verdict }) =>
            observer === room.ids[place] && peer === room.ids[victim] && verdict === 'suspect',
        ) ?? [],
    );
    suspectedAfter.push(...suspicions.map(({ at }) => at - stoppedAt));
    unsuspected += mates.length - suspicions.length;
    buried += judgements.filter(({ verdict }) => verdict === 'dead').length;
    tell(`trial ${trial + 1}: suspect for ${suspicions.length} of ${mates.length} others, and alive again for all`);
  }
  const line = (share: number, atMost: number | null) =>
    timed('stopped, suspect for one other', suspectedAfter, share, atMost);
  return [
    line(0.5, null),
    line(0.99, SUSPENDED_MS),
    none('others that never suspected it', unsuspected),
    none('verdicts of death', buried),
  ];
});
