import { describe, expect, test } from 'vitest';
import { SUSPECT_AGAIN_MS, MAX_SUSPICION_MS, MIN_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import { at, blackhole, idOf, runUntil, split } from '../../../../support/simulated/clusters.ts';
import {
  accusationsOf,
  type MembershipCluster,
  settledCluster,
  stateOf,
  statesOf,
  verdictsOf,
  viewOf,
} from '../../../../support/simulated/membership-cluster.ts';

/** The verdicts of one node on another, in order. */
const verdictsOn = (cluster: MembershipCluster, by: number, of: number) =>
  verdictsOf(cluster, by).flatMap(({ peer, verdict }) => (peer === of ? [verdict] : []));

describe('suspicion', () => {
  test('silence makes suspect within three seconds, and dead only after 4 s more', () => {
    const cluster = settledCluster(8);
    cluster.members[7]!.crash();
    const suspected = runUntil(cluster, () => statesOf(cluster, 7).every((state) => state === 'suspect'));
    expect(suspected).toBeLessThan(3_000);
    expect(viewOf(cluster, 0, 7)!.suspectedBy.length).toBeGreaterThan(0);
    cluster.time.runFor(MIN_SUSPICION_MS - suspected);
    expect(statesOf(cluster, 7)).not.toContain('dead');
    runUntil(cluster, () => statesOf(cluster, 7).every((state) => state === 'dead'), MAX_SUSPICION_MS);
    expect(viewOf(cluster, 0, 7)!.suspectedBy).toEqual([]);
    expect(verdictsOn(cluster, 0, 7)).toEqual(['alive', 'suspect', 'dead']);
  });

  test('it is measured on the monotonic clock: the time of day may jump as it likes', () => {
    const cluster = settledCluster(2);
    for (const byMs of [3_600_000, -7_200_000]) {
      cluster.members[0]!.wallClock.jump(byMs);
      cluster.time.runFor(2_000);
    }
    expect(verdictsOn(cluster, 0, 1)).toEqual(['alive']);
    cluster.members[1]!.crash();
    cluster.time.runFor(500);
    cluster.members[0]!.wallClock.jump(-3_600_000);
    runUntil(cluster, () => stateOf(cluster, 0, 1) === 'suspect', 2_000);
  });

  test('SWIM-6 whoever runs again contradicts at once, suspect or dead, and all of its refutations rise', () => {
    const cluster = settledCluster(4);
    for (const [i, held] of ['suspect', 'suspect', 'dead'].entries()) {
      cluster.members[3]!.pause();
      runUntil(cluster, () => statesOf(cluster, 3).every((state) => state === held));
      cluster.members[3]!.resume();
      // Long enough for its refutation to arrive, which doesn't wait for the next heartbeat.
      cluster.time.runFor(60);
      for (const by of [0, 1, 2])
        expect(viewOf(cluster, by, 3)).toMatchObject({ state: 'alive', incarnation: 1, refutations: i + 1 });
      cluster.time.runFor(2_000);
    }
  });

  test('who contradicted by way of others is not accused again for 10 s by a node that cannot hear it', () => {
    // The nodes that 0 asks for help have no link to 1 either.
    const cluster = settledCluster(4, [
      [0, 1],
      [0, 2],
      [2, 3],
      [3, 1],
    ]);
    blackhole(cluster, [1, 0]);
    cluster.time.runFor(5_000);
    expect(verdictsOn(cluster, 0, 1)).toEqual(['alive', 'suspect', 'alive']);
    cluster.time.runFor(SUSPECT_AGAIN_MS);
    expect(verdictsOn(cluster, 0, 1)).toEqual(['alive', 'suspect', 'alive', 'suspect', 'alive']);
  });
});

describe('a second witness', () => {
  test('whoever is silent and was seen to go is dead at once', () => {
    const cluster = settledCluster(4);
    cluster.members[1]!.crash();
    runUntil(cluster, () => stateOf(cluster, 0, 1) === 'suspect');
    at(cluster, 0).serverSawDisconnect(idOf(cluster, 1));
    expect(stateOf(cluster, 0, 1)).toBe('dead');
    expect(verdictsOf(cluster, 0).at(-1)).toMatchObject({ peer: 1, verdict: 'dead', by: 0 });
    expect(verdictsOf(cluster, 0).at(-1)!.reason).toMatchInlineSnapshot(
      `"asked 1.1 s ago, and neither this node nor others that it asked had an answer; and the server saw it go"`,
    );
  });

  test('a false word buries nobody, and counts no more once the node was heard', () => {
    const cluster = settledCluster(4, [
      [0, 1],
      [1, 2],
      [1, 3],
    ]);
    at(cluster, 0).serverSawDisconnect(idOf(cluster, 1));
    // There's no link to this one, so only others can judge it.
    at(cluster, 0).serverSawDisconnect(idOf(cluster, 2));
    cluster.time.runFor(5_000);
    expect([verdictsOn(cluster, 0, 1), verdictsOn(cluster, 0, 2)]).toEqual([['alive'], ['alive']]);
    cluster.members[1]!.pause();
    runUntil(cluster, () => stateOf(cluster, 0, 1) === 'suspect');
    cluster.members[1]!.resume();
    cluster.time.runFor(1_000);
    expect(stateOf(cluster, 0, 1)).toBe('alive');
    split(cluster, [0]);
    runUntil(cluster, () => stateOf(cluster, 0, 2) === 'dead');
    expect(verdictsOn(cluster, 0, 2)).toEqual(['alive', 'suspect', 'dead']);
  });
});

describe('a pause of its own', () => {
  test('MEMBER-9 convicts nobody, nor whom it knows by hearsay', () => {
    const links = [
      [0, 1],
      [0, 2],
      [1, 2],
      [2, 3],
    ] as const;
    const cluster = settledCluster(4, links);
    for (const gapMs of [1_000, 60_000]) {
      cluster.members[0]!.pause();
      // Messages from others are lost meanwhile, as if the whole machine had been asleep.
      blackhole(cluster, [1, 0], [2, 0]);
      cluster.time.runFor(gapMs);
      cluster.setRules([]);
      cluster.members[0]!.resume();
      cluster.time.runFor(5_000);
    }
    expect(accusationsOf(cluster, 0)).toEqual([]);
  });

  test('MEMBER-9 time to contradict does not run out while this node does not run', () => {
    const cluster = settledCluster(3);
    cluster.members[1]!.pause();
    runUntil(cluster, () => stateOf(cluster, 0, 1) === 'suspect');
    for (const node of [0, 2]) cluster.members[node]!.pause();
    cluster.time.runFor(60_000);
    cluster.members[0]!.resume();
    cluster.time.runFor(1_000);
    expect(stateOf(cluster, 0, 1)).toBe('suspect');
    runUntil(cluster, () => stateOf(cluster, 0, 1) === 'dead', MAX_SUSPICION_MS);
  });
});
