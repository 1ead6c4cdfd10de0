import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Redis, whyWithout } from '../../support/server/programs.ts';
import { tries } from '../../support/tries.ts';
import { Campaign, MAX_MEMORY_MB } from '../../fuzz/campaign.ts';

/** A few seeds of the fuzzer. `npm run soak -- server` runs it for longer. */

async function fuzz(campaign: Campaign, seeds: number): Promise<void> {
  onTestFinished(() => campaign.stop());
  await campaign.start();
  for (let seed = 0; seed < seeds; seed++) if (!(await campaign.wave(seed))) break;
  await campaign.restart();
  expect(campaign.problems).toEqual([]);
  const { seated, moves, rounds } = campaign.totals;
  expect(seated, 'hostile tabs that got into a room').toBeGreaterThan(10 * seeds);
  expect(moves).toBeGreaterThan(50 * seeds);
  expect(rounds, 'rounds of the honest class').toBeGreaterThan(seeds);
}

test('SIG-35 strangers, students and teachers send anything, and the class beside them plays on', async () => {
  await fuzz(new Campaign(), tries(5, 60));
});

const excuse = whyWithout('redis-server');

test.skipIf(excuse !== null)(
  `SIG-35 also on two servers with one Redis${excuse ? ` (skipped: ${excuse})` : ''}`,
  async () => {
    const redis = await Redis.start();
    onTestFinished(() => redis.stop());
    await fuzz(new Campaign({ redis: redis.url }), tries(3, 30));
  },
);

test('SIG-35 the limit for memory is the one that the guide names', () => {
  const guide = readFileSync(new URL('../../../docs/hosting.md', import.meta.url), 'utf8');
  expect(guide).toContain(`stays below ${MAX_MEMORY_MB / 1_000} GB`);
});
