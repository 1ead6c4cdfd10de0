import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { objectionToPull, PULL_WINDOW_MS } from '#src/room/plugs/pull-rules.ts';
import { type Pull, PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { Random } from '#src/node/runtime/random.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { tries } from '../../../support/tries.ts';

const ROOM_STATE = { ...INITIAL_ROOM_STATE, choices: { ...DEFAULT_OPTIONS, studentsMayUnplug: true } };

/** For half an hour, a gang tries to pull plugs all the time, and opens more tabs. Returns the pulls that it got. */
function gangUp(random: Random): Pull[] {
  const tabs = Array.from({ length: 2 + random.below(20) }, (_, i) => ({ id: testNodeId(i), joinedAt: 0 }));
  const victims = tabs.slice(0, 1 + random.below(tabs.length));
  const pulls: Pull[] = [];
  for (let now = 1; now < 3 * PULL_WINDOW_MS; now += random.below(2_000)) {
    if (random.next() < 0.05) tabs.push({ id: testNodeId(tabs.length), joinedAt: now });
    const [puller, { id }] = [tabs[random.below(tabs.length)]!, victims[random.below(victims.length)]!];
    const within = (ms: number) => pulls.filter(({ at }) => now - at < ms);
    const request = {
      puller,
      victim: { id, name: 'Ada', plugged: true },
      roomState: ROOM_STATE,
      classSize: tabs.length,
      current: within(PULL_MS),
      recent: within(PULL_WINDOW_MS),
    };
    if (objectionToPull(request, now) === null) pulls.push({ id, by: puller.id, byName: 'Mallory', at: now });
  }
  return pulls;
}

test('a gang with ever more tabs stays within every limit', () => {
  for (let seed = 1; seed <= tries(10, 2_000); seed++) {
    const pulls = gangUp(new Random(seed));
    const most = (ms: number, field?: 'id' | 'by') => {
      const isAlike = (one: Pull, other: Pull) => field === undefined || one[field] === other[field];
      const after = (one: Pull) => pulls.filter((other) => other.at >= one.at && other.at < one.at + ms);
      return Math.max(...pulls.map((one) => after(one).filter((other) => isAlike(one, other)).length));
    };
    expect([most(80_000, 'id'), most(30_000, 'by'), most(600_000, 'id')], `seed ${seed}`).toEqual([1, 1, 3]);
    expect(most(PULL_MS), `seed ${seed}`).toBeLessThanOrEqual(4);
  }
});
