import { describe, expect, test } from 'vitest';
import { membership } from '#src/protocols/membership/membership.ts';
import { Random } from '#src/node/runtime/random.ts';
import { idOf, runUntil, tracedCluster } from '../../support/simulated/clusters.ts';
import {
  accusationsOf,
  type MembershipCluster,
  statesOf,
  verdictsOf,
} from '../../support/simulated/membership-cluster.ts';

/** Eight tabs in a full mesh, on Wi-Fi. */
const NODES = 8;

/** Hundreds of runs, on a machine that may be busy. */
const LONG_TEST_MS = 60_000;

/** A message takes 5 to 30 ms, unless it's lost, and timers fire up to 15 ms too late. */
function onWifi(seed: number, loss = 0): MembershipCluster {
  const [chance, late] = [new Random(`weather ${seed}`), new Random(`late ${seed}`)];
  function delay(): number {
    const [isLost, share] = [chance.next() < loss, chance.next()];
    return isLost ? Infinity : 5 + share * 25;
  }
  const create: typeof membership.create = (host) =>
    membership.create({ ...host, after: (ms, callback) => host.after(ms + late.next() * 15, callback) });
  return tracedCluster({ nodes: NODES, seed, delay, protocols: (node) => node.add({ ...membership, create }) });
}

/** A class that has run for some seconds, and the node that the fault will hit. */
function settled(seed: number) {
  const random = new Random(`class ${seed}`);
  const cluster = onWifi(seed);
  cluster.time.runFor(5_000 + random.next() * 2_000);
  const hit = random.below(NODES);
  return { cluster, hit };
}

/**
 * Crashes a node. 50 ms later, the server reports it to all others. Returns how long it takes until all have
 * declared it dead.
 */
function killed(seed: number): number {
  const { cluster, hit } = settled(seed);
  cluster.members[hit]!.crash();
  cluster.time.after(50, () => {
    for (const { isRunning, node, protocols } of cluster.members) {
      if (isRunning) node.step(() => protocols.serverSawDisconnect(idOf(cluster, hit)));
    }
  });
  return runUntil(cluster, () => statesOf(cluster, hit).every((state) => state === 'dead'));
}

describe('a tab that is killed, and that the server saw go', () => {
  test('is dead in all others within 1.5 s, in each of 200 seeds', { timeout: LONG_TEST_MS }, () => {
    const took = Array.from({ length: 200 }, (_, seed) => killed(seed));
    expect(Math.max(...took)).toBeLessThan(1_500);
  });
});

describe('a tab that is suspended for 3 s', () => {
  test(
    'is suspected, never dead, and alive to all within a second, in each of 200 seeds',
    { timeout: LONG_TEST_MS },
    () => {
      for (let seed = 0; seed < 200; seed++) {
        const { cluster, hit } = settled(seed);
        cluster.members[hit]!.pause();
        cluster.time.runFor(3_000);
        expect(statesOf(cluster, hit)).toEqual(Array.from({ length: NODES - 1 }, () => 'suspect'));
        cluster.members[hit]!.resume();
        runUntil(cluster, () => statesOf(cluster, hit).every((state) => state === 'alive'), 1_000);
        cluster.time.runFor(10_000);
        for (let by = 0; by < NODES; by++) {
          const verdicts = verdictsOf(cluster, by).flatMap(({ verdict }) => (verdict === 'alive' ? [] : [verdict]));
          expect(verdicts).toEqual(by === hit ? [] : ['suspect']);
        }
      }
    },
  );
});

describe('ten quiet minutes', () => {
  test('with one in fifty datagrams lost and stalls of 300 ms nobody is suspected', { timeout: LONG_TEST_MS }, () => {
    const cluster = onWifi(1, 0.02);
    const random = new Random('stalls');
    const stall = () => {
      const machine = cluster.members[random.below(NODES)]!;
      machine.pause();
      cluster.time.after(300, () => machine.resume());
      cluster.time.after(1_000 + random.next() * 4_000, stall);
    };
    cluster.time.after(2_000, stall);
    cluster.time.runFor(600_000);
    for (let by = 0; by < NODES; by++) {
      expect(accusationsOf(cluster, by)).toEqual([]);
    }
  });
});
