import { Campaign, HEALTH_WITHIN_MS, MAX_MEMORY_MB } from '../fuzz/campaign.ts';
import { Redis } from '../support/server/programs.ts';
import { type Finding, none, type Soak, type SoakOptions, told } from './soak.ts';

/** The server's fuzzer, seed after seed. After a problem, it goes on with a new server. */
export const server: Soak = (options) => fuzz(options);

export const servers: Soak = async (options) => {
  const redis = await Redis.start();
  try {
    return await fuzz(options, redis.url);
  } finally {
    await redis.stop();
  }
};

async function fuzz({ minutes, first, tell }: SoakOptions, redis?: string): Promise<Finding[]> {
  const endsAt = performance.now() + minutes * 60_000;
  const campaign = new Campaign({ redis, healthWithinMs: HEALTH_WITHIN_MS });
  let seed = first;
  while (performance.now() < endsAt) {
    const toldSoFar = campaign.problems.length;
    try {
      await campaign.start();
      let isWell = true;
      while (isWell && performance.now() < endsAt) isWell = await campaign.wave(seed++);
      if (isWell) await campaign.restart();
    } finally {
      await campaign.stop();
    }
    for (const problem of campaign.problems.slice(toldSoFar)) tell(problem);
  }
  const { connections, seated, moves, sentBytes, rounds, slowestHealthMs, mostMemoryMb } = campaign.totals;
  return [
    told('seeds', seed - first),
    told('hostile connections', connections),
    told('of these, with a seat in a room', seated),
    told('moves', moves),
    told('bytes that they tried to send', sentBytes / 1e6, 'MB'),
    told('rounds of the honest class', rounds),
    { figure: 'the slowest answer of /health', value: slowestHealthMs, unit: 'ms', atMost: HEALTH_WITHIN_MS },
    { figure: 'the most memory of a server', value: mostMemoryMb, unit: 'MB', atMost: MAX_MEMORY_MB },
    none('seeds with a problem', campaign.problems.length),
  ];
}
