import { describe, expect, test } from 'vitest';
import { SUSPECT_AGAIN_MS, MAX_SUSPICION_MS, MIN_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import { membershipCluster, type MembershipClusterOptions } from '../../../../support/simulated/membership-cluster.ts';

/** A class that has run for a while. `verdicts` are those of one node on another, in order. */
function settled(nodes: number, options?: MembershipClusterOptions) {
  const room = membershipCluster(nodes, options);
  room.run(2_000);
  const verdicts = (by: number, of: number) =>
    room.annotations(by).flatMap(({ peer, verdict }) => (peer === of ? [verdict] : []));
  const witnessedGone = (by: number, of: number) =>
    room.members[by]!.protocols.serverSawDisconnect(room.members[of]!.id);
  return { ...room, verdicts, witnessedGone };
}

describe('suspicion', () => {
  test('MEMBER-7 silence makes suspect within three seconds, and dead only after 4 s more', () => {
    const { members, states, view, verdicts, run, until } = settled(8);
    members[7]!.crash();
    const suspected = until(() => states(7).every((state) => state === 'suspect'));
    expect(suspected).toBeLessThan(3_000);
    expect(view(0, 7)!.suspectedBy.length).toBeGreaterThan(0);
    run(MIN_SUSPICION_MS - suspected);
    expect(states(7)).not.toContain('dead');
    until(() => states(7).every((state) => state === 'dead'), MAX_SUSPICION_MS);
    expect(view(0, 7)!.suspectedBy).toEqual([]);
    expect(verdicts(0, 7)).toEqual(['alive', 'suspect', 'dead']);
  });

  test('MEMBER-7 it is measured on the monotonic clock: the time of day may jump as it likes', () => {
    const { members, state, verdicts, run, until } = settled(2);
    for (const byMs of [3_600_000, -7_200_000]) {
      members[0]!.wallClock.jump(byMs);
      run(2_000);
    }
    expect(verdicts(0, 1)).toEqual(['alive']);
    members[1]!.crash();
    run(500);
    members[0]!.wallClock.jump(-3_600_000);
    until(() => state(0, 1) === 'suspect', 2_000);
  });

  test('SWIM-6 whoever runs again contradicts at once, suspect or dead, and all of its refutations rise', () => {
    const { members, states, view, run, until } = settled(4);
    for (const [i, held] of ['suspect', 'suspect', 'dead'].entries()) {
      members[3]!.pause();
      until(() => states(3).every((state) => state === held));
      members[3]!.resume();
      // Long enough for its refutation to arrive, which doesn't wait for the next heartbeat.
      run(60);
      for (const by of [0, 1, 2])
        expect(view(by, 3)).toMatchObject({ state: 'alive', incarnation: 1, refutations: i + 1 });
      run(2_000);
    }
  });

  test('who contradicted by way of others is not accused again for 10 s by a node that cannot hear it', () => {
    // The nodes that 0 asks for help have no link to 1 either.
    const { network, verdicts, run } = settled(4, {
      links: [
        [0, 1],
        [0, 2],
        [2, 3],
        [3, 1],
      ],
    });
    network.swallows = (from, to) => from === 1 && to === 0;
    run(5_000);
    expect(verdicts(0, 1)).toEqual(['alive', 'suspect', 'alive']);
    run(SUSPECT_AGAIN_MS);
    expect(verdicts(0, 1)).toEqual(['alive', 'suspect', 'alive', 'suspect', 'alive']);
  });
});

describe('a second witness', () => {
  test('MEMBER-8 whoever is silent and was seen to go is dead at once', () => {
    const { members, state, annotations, until, witnessedGone } = settled(4);
    members[1]!.crash();
    until(() => state(0, 1) === 'suspect');
    witnessedGone(0, 1);
    expect(state(0, 1)).toBe('dead');
    expect(annotations(0).at(-1)).toMatchObject({ peer: 1, verdict: 'dead', by: 0 });
    expect(annotations(0).at(-1)!.reason).toMatchInlineSnapshot(
      `"asked 1.1 s ago, and neither this node nor others that it asked had an answer; and the server saw it go"`,
    );
  });

  test('MEMBER-8 a false word buries nobody, and counts no more once the node was heard', () => {
    const { members, network, state, verdicts, run, until, witnessedGone } = settled(4, {
      links: [
        [0, 1],
        [1, 2],
        [1, 3],
      ],
    });
    witnessedGone(0, 1);
    // There's no link to this one, so only others can judge it.
    witnessedGone(0, 2);
    run(5_000);
    expect([verdicts(0, 1), verdicts(0, 2)]).toEqual([['alive'], ['alive']]);
    members[1]!.pause();
    until(() => state(0, 1) === 'suspect');
    members[1]!.resume();
    run(1_000);
    expect(state(0, 1)).toBe('alive');
    network.swallows = (from, to) => from === 0 || to === 0;
    until(() => state(0, 2) === 'dead');
    expect(verdicts(0, 2)).toEqual(['alive', 'suspect', 'dead']);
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
    const { members, network, annotations, run } = settled(4, { links });
    for (const gapMs of [1_000, 60_000]) {
      members[0]!.pause();
      // Messages from others are lost meanwhile, as if the whole machine had been asleep.
      network.swallows = (_from, to) => to === 0;
      run(gapMs);
      network.swallows = () => false;
      members[0]!.resume();
      run(5_000);
    }
    expect(annotations(0).filter(({ verdict }) => verdict !== 'alive')).toEqual([]);
  });

  test('MEMBER-9 time to contradict does not run out while this node does not run', () => {
    const { members, state, run, until } = settled(3);
    members[1]!.pause();
    until(() => state(0, 1) === 'suspect');
    for (const node of [0, 2]) members[node]!.pause();
    run(60_000);
    members[0]!.resume();
    run(1_000);
    expect(state(0, 1)).toBe('suspect');
    until(() => state(0, 1) === 'dead', MAX_SUSPICION_MS);
  });
});
