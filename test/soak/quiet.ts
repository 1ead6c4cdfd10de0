import { alsoInHalves } from './halves.ts';
import { none, told } from './soak.ts';

const MINUTE_MS = 60_000;

/** Changes nothing. Every verdict of every tab counts, even if it was withdrawn at once. */
export const quiet = alsoInHalves(async (room, { minutes, tell }) => {
  let suspicions = 0;
  let deaths = 0;
  for (let minute = 1; minute <= minutes; minute++) {
    const found = await room.quiet(MINUTE_MS);
    for (const { observer, peer, verdict, reason } of found)
      tell(`${observer} holds ${peer} for ${verdict}: ${reason}`);
    deaths += found.filter(({ verdict }) => verdict === 'dead').length;
    suspicions += found.filter(({ verdict }) => verdict === 'suspect').length;
    tell(`minute ${minute} of ${minutes}`);
  }
  return [
    told('quiet minutes', minutes),
    none('suspicions, by all of all', suspicions),
    none('verdicts of death', deaths),
  ];
});
