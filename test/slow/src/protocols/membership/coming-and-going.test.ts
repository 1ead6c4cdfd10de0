import { describe, expect, test } from 'vitest';
import { MAX_STALE_MS, MAX_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import { LINK_CLOSED } from '#src/protocols/membership/membership.ts';
import { tries } from '../../../../support/tries.ts';
import { CHECKSUM_EVERY_MS } from '#src/protocols/membership/sender.ts';
import { at, line, runUntil, split, step } from '../../../../support/simulated/clusters.ts';
import {
  accusationsOf,
  membershipCluster,
  recordSends,
  settledCluster,
  stateOf,
  statesOf,
  verdictsOf,
  viewOf,
} from '../../../../support/simulated/membership-cluster.ts';

describe('coming', () => {
  test('a node to which a link opens is alive, and the first message tells which incarnation it is', () => {
    const cluster = membershipCluster(2);
    expect(viewOf(cluster, 0, 1)).toMatchObject({ state: 'alive', incarnation: 0 });
    expect(viewOf(cluster, 0, 1)!.reason).toMatchInlineSnapshot(`"its link opened"`);
    cluster.time.runFor(10);
    expect(viewOf(cluster, 0, 1)).toMatchObject({ state: 'alive', incarnation: 1, refutations: 0 });
    expect(viewOf(cluster, 0, 1)!.silentMs).toBeLessThan(10);
  });

  test('nodes without a link know each other by hearsay', () => {
    const cluster = settledCluster(4, line(4));
    for (const [by, of] of [
      [0, 3],
      [3, 0],
    ] as const)
      expect(viewOf(cluster, by, of)).toMatchObject({ state: 'alive', incarnation: 1, rttMs: null, silentMs: null });
    expect(viewOf(cluster, 0, 0)).toBeUndefined();
  });

  test('the ends of a line of 30 nodes never suspect each other', () => {
    const cluster = settledCluster(30, line(30));
    for (const ms of [30_000, 90_000]) {
      cluster.time.runFor(ms);
      expect([stateOf(cluster, 0, 29), stateOf(cluster, 29, 0)]).toEqual(['alive', 'alive']);
    }
    expect([...accusationsOf(cluster, 0), ...accusationsOf(cluster, 29)]).toEqual([]);
  });

  test('a node that comes back in a new incarnation is alive in it, to all', () => {
    const cluster = settledCluster(4);
    cluster.members[3]!.crash();
    runUntil(cluster, () => statesOf(cluster, 3).every((state) => state === 'dead'));
    cluster.restart(3, false);
    cluster.time.runFor(200);
    const { reason } = viewOf(cluster, 0, 3)!;
    expect(reason).toMatchInlineSnapshot(`"it came back in a new life"`);
    for (const by of [0, 1, 2])
      expect(viewOf(cluster, by, 3)).toMatchObject({ state: 'alive', incarnation: 2, refutations: 0, reason });
    expect([0, 1, 2].map((of) => viewOf(cluster, 3, of)!.state)).toEqual(['alive', 'alive', 'alive']);
  });
});

describe('going', () => {
  test('whoever leaves is gone to all at once and says nothing more, until a link opens', () => {
    const cluster = settledCluster(4, line(4));
    at(cluster, 3).leave();
    const sent = recordSends(cluster);
    cluster.time.runFor(300);
    expect(statesOf(cluster, 3)).toEqual(['left', 'left', 'left']);
    cluster.time.runFor(20_000);
    expect(sent.filter(({ from }) => from === 3)).toEqual([]);
    const { reason } = accusationsOf(cluster, 0)[0]!;
    expect(reason).toMatchInlineSnapshot(`"it said that it leaves"`);
    expect(accusationsOf(cluster, 0)).toEqual([{ peer: 3, verdict: 'dead', by: 3, reason }]);
    cluster.unlink(2, 3);
    cluster.time.runFor(1_000);
    // It doesn't declare anybody dead either.
    expect(accusationsOf(cluster, 3)).toEqual([]);
    cluster.link(2, 3);
    cluster.time.runFor(1_000);
    expect(statesOf(cluster, 3)).toEqual(['alive', 'alive', 'alive']);
  });

  test('a link that closes makes suspect at once; whoever is reached by others contradicts', () => {
    const cluster = settledCluster(4);
    cluster.unlink(0, 1);
    cluster.time.runFor(0);
    expect(viewOf(cluster, 0, 1)).toMatchObject({ state: 'suspect', reason: LINK_CLOSED, rttMs: null });
    cluster.time.runFor(1_000);
    expect(viewOf(cluster, 0, 1)).toMatchObject({ state: 'alive', refutations: 1 });
    expect(viewOf(cluster, 0, 1)!.reason).toMatchInlineSnapshot(`"it contradicted its suspicion"`);
    cluster.time.runFor(30_000);
    expect(verdictsOf(cluster, 0).filter(({ peer }) => peer === 1)).toHaveLength(3);
  });

  test('one that neither end needs makes nobody suspect', () => {
    const cluster = settledCluster(4);
    cluster.unlink(0, 1, 'unwanted');
    cluster.time.runFor(40_000);
    expect([0, 1, 2, 3].flatMap((by) => accusationsOf(cluster, by))).toEqual([]);
  });
});

describe('views meet', () => {
  test('MEMBER-10 after a split in two halves, and within it each half is right about itself', () => {
    const cluster = settledCluster(6);
    const all = [0, 1, 2, 3, 4, 5];
    split(cluster, [0, 1, 2]);
    runUntil(cluster, () =>
      all.every((by) => all.every((of) => by < 3 === of < 3 || stateOf(cluster, by, of) === 'dead')),
    );
    expect([stateOf(cluster, 0, 1), stateOf(cluster, 1, 2), stateOf(cluster, 3, 4), stateOf(cluster, 4, 5)]).toEqual(
      Array(4).fill('alive'),
    );
    // A node crashes while nobody on the other side of the split can notice.
    cluster.members[5]!.crash();
    cluster.time.runFor(10_000);
    cluster.setRules([]);
    cluster.time.runFor(3_000);
    for (const of of all) expect(new Set(statesOf(cluster, of))).toEqual(new Set([of === 5 ? 'dead' : 'alive']));
  });

  test('MEMBER-10 the dead stay dead to all, and to who comes late, however long ago it was', () => {
    const cluster = settledCluster(4);
    cluster.members[3]!.crash();
    for (const other of [0, 1, 2]) cluster.unlink(3, other);
    runUntil(cluster, () => statesOf(cluster, 3).every((state) => state === 'dead'));
    // Long after everybody stopped gossiping about it.
    cluster.time.runFor(tries(2, 15) * 60_000);
    cluster.members[2]!.crash();
    cluster.restart(2, false);
    cluster.time.runFor(500);
    expect(statesOf(cluster, 3)).toEqual(['dead', 'dead', 'dead']);
  });

  test('whose last neighbours died with it is found out, since nobody hears of it any more', () => {
    const cluster = settledCluster(4, line(4));
    cluster.members[2]!.crash();
    cluster.members[3]!.crash();
    runUntil(cluster, () => stateOf(cluster, 0, 3) === 'suspect', MAX_STALE_MS + 2_000);
    expect(verdictsOf(cluster, 0).at(-1)!.reason).toMatchInlineSnapshot(`"nobody has heard it for 11.1 s"`);
    runUntil(cluster, () => stateOf(cluster, 0, 3) === 'dead', MAX_SUSPICION_MS + 1_000);
  });

  test('a quiet class exchanges no rosters, and a roll call ends without a false suspicion', () => {
    const cluster = settledCluster(6, line(6));
    const sent = recordSends(cluster);
    const rostersWithin = (ms: number) => {
      sent.length = 0;
      cluster.time.runFor(ms);
      return sent.filter(({ message }) => message.type === 'roster').length;
    };
    cluster.time.runFor(CHECKSUM_EVERY_MS);
    expect(rostersWithin(MAX_STALE_MS)).toBe(0);
    cluster.members[5]!.crash();
    expect(rostersWithin(2 * MAX_STALE_MS)).toBeGreaterThan(0);
    expect(rostersWithin(MAX_STALE_MS)).toBe(0);
    expect(statesOf(cluster, 5)).toEqual(Array(5).fill('dead'));
    expect(new Set(accusationsOf(cluster, 0).map(({ peer }) => peer))).toEqual(new Set([5]));
  });

  test('MEMBER-10 a node that has missed every update finds that out by a checksum', () => {
    const cluster = settledCluster(3, line(3));
    step(cluster, 2, (membership) => membership.leave());
    // The first node hears all that its neighbour says, except for its claims.
    const { protocols } = cluster.members[0]!;
    const receive = protocols.receive.bind(protocols);
    protocols.receive = (from, message) => receive(from, { ...message, claims: [] });
    cluster.time.runFor(3 * MAX_STALE_MS);
    expect(stateOf(cluster, 0, 2)).toBe('alive');
    protocols.receive = receive;
    runUntil(cluster, () => stateOf(cluster, 0, 2) === 'left', 2 * CHECKSUM_EVERY_MS);
  });
});

test('every verdict is told to listeners and in the trace, with who said so and why', () => {
  const cluster = settledCluster(3);
  const heard: unknown[] = [];
  const { protocols } = cluster.members[0]!;
  const cancel = protocols.onVerdict(({ id, verdict }) => heard.push([id, verdict]));
  const { id } = cluster.members[1]!;
  cluster.members[1]!.crash();
  runUntil(cluster, () => stateOf(cluster, 0, 1) === 'dead');
  const of1 = verdictsOf(cluster, 0).filter(({ peer }) => peer === 1);
  expect(of1.map(({ verdict }) => verdict)).toEqual(['alive', 'suspect', 'dead']);
  for (const { reason, by } of of1) expect([reason.length > 10, by >= 0]).toEqual([true, true]);
  // The links opened before there was a listener.
  expect(heard).toEqual([
    [id, 'suspect'],
    [id, 'dead'],
  ]);
  cancel();
  cluster.members[2]!.crash();
  runUntil(cluster, () => stateOf(cluster, 0, 2) === 'dead');
  expect(heard).toHaveLength(2);
});
