import { expect, test } from 'vitest';
import { HOP_TIMES_MS } from '#src/room/live/live-class.ts';
import { wallBehind, wiresOf } from '#src/room/live/seating.ts';
import { indexesOf, runUntil } from '../../support/simulated/clusters.ts';
import { GridCluster, wallOf16To12 } from '../../support/simulated/grid-cluster.ts';
import { tries } from '../../support/tries.ts';

/** How soon 28 nodes replace a leader, and that they don't without a reason. `npm run bench -- election` has whole tabs. */

const WIRES = wiresOf(28);

/** The wires that each fault cuts. None if it can't cut this leader off. */
const FAULTS = {
  'its plug': (leader: number) => WIRES.filter((wire) => wire.includes(leader)),
  '‘Split’': (leader: number) => wallBehind(leader, 28),
  'a wall with 16 to 12': wallOf16To12,
};

test.for(Object.entries(FAULTS))(
  'GRID-6 when %s cuts the leader off, another is elected within 12 seconds at the median, and within 20 in 19 of 20',
  async ([, cutsOf], { annotate }) => {
    const seconds: number[] = [];
    for (let seed = 0; seconds.length < tries(20, 200); seed++) {
      const grid = new GridCluster({ nodes: 28, seed });
      const { cluster } = grid;
      const old = grid.leaderAmong();
      cluster.time.runFor(cluster.random.below(2_000));
      const cuts = cutsOf(old);
      if (cuts.length === 0) continue;
      for (const wire of cuts) cluster.unlink(...wire);
      const isElected = () =>
        indexesOf(cluster).some((seat) => seat !== old && grid.standingAt(seat).role === 'leader');
      seconds.push(runUntil(cluster, isElected, 300_000) / 1_000);
    }
    seconds.sort((a, b) => a - b);
    const [median, mostly] = [0.5, 0.95].map((share) => seconds[Math.ceil(share * seconds.length) - 1]!);
    await annotate(`median ${median} s, 19 of 20 ${mostly} s, worst ${seconds.at(-1)} s`);
    expect(median).toBeLessThan(12);
    expect(mostly).toBeLessThan(20);
  },
);

test.each(HOP_TIMES_MS)('GRID-6 a quiet class keeps its leader, if a hop takes %i ms', (hopMs) => {
  const grid = new GridCluster({ nodes: 28, hopMs });
  const leader = grid.leaderAmong();
  const { term } = grid.standingAt(leader);
  grid.cluster.time.runFor(tries(0.5, 45) * 60_000);
  expect(grid.standingAt(leader)).toMatchObject({ role: 'leader', term });
});
