import { describe, expect, test } from 'vitest';
import { Random } from '#src/node/runtime/random.ts';
import { membershipCluster } from '../../support/simulated/membership-cluster.ts';

/** Eight tabs in a full mesh, on Wi-Fi. */
const NODES = 8;
const LAN = { minDelayMs: 5, maxDelayMs: 30, lateMs: 15 };

/** Hundreds of runs, on a machine that may be busy. */
const LONG_TEST_MS = 60_000;

/** A class that has run for some seconds, and the node that the fault will hit. */
function settled(seed: number) {
  const random = new Random(`class ${seed}`);
  const room = membershipCluster(NODES, { ...LAN, seed });
  room.run(5_000 + random.next() * 2_000);
  const hit = random.below(NODES);
  return { ...room, hit };
}

/**
 * Crashes a node. 50 ms later, the server reports it to all others. Returns how long it takes until all have
 * declared it dead.
 */
function killed(seed: number): number {
  const { members, cluster, hit, until, states } = settled(seed);
  members[hit]!.crash();
  cluster.time.after(50, () => {
    for (const { isRunning, node, protocols } of members) {
      if (isRunning) node.step(() => protocols.serverSawDisconnect(members[hit]!.id));
    }
  });
  return until(() => states(hit).every((state) => state === 'dead'));
}

describe('a tab that is killed, and that the server saw go', () => {
  test('MEMBER-8 is dead in all others within 1.5 s, in each of 200 seeds', { timeout: LONG_TEST_MS }, () => {
    const took = Array.from({ length: 200 }, (_, seed) => killed(seed));
    expect(Math.max(...took)).toBeLessThan(1_500);
  });
});

describe('a tab that is suspended for 3 s', () => {
  test(
    'MEMBER-7 is suspected, never dead, and alive to all within a second, in each of 200 seeds',
    { timeout: LONG_TEST_MS },
    () => {
      for (let seed = 0; seed < 200; seed++) {
        const { members, hit, run, until, states, annotations } = settled(seed);
        members[hit]!.pause();
        run(3_000);
        expect(states(hit)).toEqual(Array.from({ length: NODES - 1 }, () => 'suspect'));
        members[hit]!.resume();
        until(() => states(hit).every((state) => state === 'alive'), 1_000);
        run(10_000);
        for (let by = 0; by < NODES; by++) {
          const verdicts = annotations(by).flatMap(({ verdict }) => (verdict === 'alive' ? [] : [verdict]));
          expect(verdicts).toEqual(by === hit ? [] : ['suspect']);
        }
      }
    },
  );
});

describe('ten quiet minutes', () => {
  test('with one in fifty datagrams lost and stalls of 300 ms nobody is suspected', { timeout: LONG_TEST_MS }, () => {
    const { members, cluster, run, annotations } = membershipCluster(NODES, {
      ...LAN,
      seed: 1,
      loss: 0.02,
    });
    const random = new Random('stalls');
    const stall = () => {
      const machine = members[random.below(NODES)]!;
      machine.pause();
      cluster.time.after(300, () => machine.resume());
      cluster.time.after(1_000 + random.next() * 4_000, stall);
    };
    cluster.time.after(2_000, stall);
    run(600_000);
    for (let by = 0; by < NODES; by++) {
      expect(annotations(by).filter(({ verdict }) => verdict !== 'alive')).toEqual([]);
    }
  });
});
