import { describe, expect, test } from 'vitest';
import { MAX_STALE_MS, MAX_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import { LINK_CLOSED } from '#src/protocols/membership/membership.ts';
import { membershipCluster, type MembershipClusterOptions } from '../../../../support/simulated/membership-cluster.ts';
import { tries } from '../../../../support/tries.ts';
import { CHECKSUM_EVERY_MS } from '#src/protocols/membership/sender.ts';

/** The nodes at the ends of a line only know each other through others. */
const line = (nodes: number) => Array.from({ length: nodes - 1 }, (_, i) => [i, i + 1] as const);

/** A class that has run for a while. `blamed` has a node's verdicts other than 'alive'. */
function settled(nodes: number, options?: MembershipClusterOptions) {
  const room = membershipCluster(nodes, options);
  room.run(2_000);
  const blamed = (by: number) => room.annotations(by).filter(({ verdict }) => verdict !== 'alive');
  return { ...room, blamed };
}

describe('coming', () => {
  test('a node to which a link opens is alive, and the first message tells which incarnation it is', () => {
    const { view, run } = membershipCluster(2);
    expect(view(0, 1)).toMatchObject({ state: 'alive', incarnation: 0 });
    expect(view(0, 1)!.reason).toMatchInlineSnapshot(`"its link opened"`);
    run(10);
    expect(view(0, 1)).toMatchObject({ state: 'alive', incarnation: 1, refutations: 0 });
    expect(view(0, 1)!.silentMs).toBeLessThan(10);
  });

  test('nodes without a link know each other by hearsay', () => {
    const { view } = settled(4, { links: line(4) });
    for (const [by, of] of [
      [0, 3],
      [3, 0],
    ] as const)
      expect(view(by, of)).toMatchObject({ state: 'alive', incarnation: 1, rttMs: null, silentMs: null });
    expect(view(0, 0)).toBeUndefined();
  });

  test('the ends of a line of 30 nodes never suspect each other', () => {
    const { run, blamed, view } = settled(30, { links: line(30) });
    run(120_000);
    expect([view(0, 29)?.state, view(29, 0)?.state]).toEqual(['alive', 'alive']);
    expect([...blamed(0), ...blamed(29)]).toEqual([]);
  });

  test('a node that comes back in a new incarnation is alive in it, to all', () => {
    const { cluster, members, view, states, run, until } = settled(4);
    members[3]!.crash();
    until(() => states(3).every((state) => state === 'dead'));
    cluster.restart(3, false);
    run(200);
    const { reason } = view(0, 3)!;
    expect(reason).toMatchInlineSnapshot(`"it came back in a new life"`);
    for (const by of [0, 1, 2])
      expect(view(by, 3)).toMatchObject({ state: 'alive', incarnation: 2, refutations: 0, reason });
    expect([0, 1, 2].map((of) => view(3, of)!.state)).toEqual(['alive', 'alive', 'alive']);
  });
});

describe('going', () => {
  test('MEMBER-4 whoever leaves is gone to all at once and says nothing more, until a link opens', () => {
    const { cluster, members, said, states, blamed, run } = settled(4, { links: line(4) });
    members[3]!.protocols.leave();
    const before = said.length;
    run(300);
    expect(states(3)).toEqual(['left', 'left', 'left']);
    run(20_000);
    expect(said.slice(before).filter(({ from }) => from === 3)).toEqual([]);
    const { reason } = blamed(0)[0]!;
    expect(reason).toMatchInlineSnapshot(`"it said that it leaves"`);
    expect(blamed(0)).toEqual([{ peer: 3, verdict: 'dead', by: 3, reason }]);
    cluster.unlink(2, 3);
    run(1_000);
    // It doesn't declare anybody dead either.
    expect(blamed(3)).toEqual([]);
    cluster.link(2, 3);
    run(1_000);
    expect(states(3)).toEqual(['alive', 'alive', 'alive']);
  });

  test('a link that closes makes suspect at once; whoever is reached by others contradicts', () => {
    const { cluster, view, annotations, run } = settled(4);
    cluster.unlink(0, 1);
    run(0);
    expect(view(0, 1)).toMatchObject({ state: 'suspect', reason: LINK_CLOSED, rttMs: null });
    run(1_000);
    expect(view(0, 1)).toMatchObject({ state: 'alive', refutations: 1 });
    expect(view(0, 1)!.reason).toMatchInlineSnapshot(`"it contradicted its suspicion"`);
    run(30_000);
    expect(annotations(0).filter(({ peer }) => peer === 1)).toHaveLength(3);
  });

  test('one that neither end needs makes nobody suspect', () => {
    const { cluster, blamed, run } = settled(4);
    cluster.unlink(0, 1, 'unwanted');
    run(40_000);
    expect([0, 1, 2, 3].flatMap(blamed)).toEqual([]);
  });
});

describe('views meet', () => {
  test('MEMBER-10 after a split in two halves, and within it each half is right about itself', () => {
    const { members, network, states, state, until, run } = settled(6);
    const all = [0, 1, 2, 3, 4, 5];
    network.swallows = (from, to) => from < 3 !== to < 3;
    until(() => all.every((by) => all.every((of) => by < 3 === of < 3 || state(by, of) === 'dead')));
    expect([state(0, 1), state(1, 2), state(3, 4), state(4, 5)]).toEqual(Array(4).fill('alive'));
    // A node crashes while nobody on the other side of the split can notice.
    members[5]!.crash();
    run(10_000);
    network.swallows = () => false;
    run(3_000);
    for (const of of all) expect(new Set(states(of))).toEqual(new Set([of === 5 ? 'dead' : 'alive']));
  });

  test('MEMBER-10, 12 the dead stay dead to all, and to who comes late, however long ago it was', () => {
    const { cluster, members, states, run, until } = settled(4);
    members[3]!.crash();
    for (const other of [0, 1, 2]) cluster.unlink(3, other);
    until(() => states(3).every((state) => state === 'dead'));
    // Long after everybody stopped gossiping about it.
    run(tries(2, 15) * 60_000);
    members[2]!.crash();
    cluster.restart(2, false);
    run(500);
    expect(states(3)).toEqual(['dead', 'dead', 'dead']);
  });

  test('whose last neighbours died with it is found out, since nobody hears of it any more', () => {
    const { members, state, annotations, until } = settled(4, { links: line(4) });
    members[2]!.crash();
    members[3]!.crash();
    until(() => state(0, 3) === 'suspect', MAX_STALE_MS + 2_000);
    expect(annotations(0).at(-1)!.reason).toMatchInlineSnapshot(`"nobody has heard it for 11.1 s"`);
    until(() => state(0, 3) === 'dead', MAX_SUSPICION_MS + 1_000);
  });

  test('MEMBER-14 a quiet class exchanges no rosters, and a roll call ends without a false suspicion', () => {
    const { members, said, run, blamed, states } = settled(6, { links: line(6) });
    const rostersWithin = (ms: number) => {
      said.length = 0;
      run(ms);
      return said.filter(({ message }) => message.type === 'roster').length;
    };
    run(CHECKSUM_EVERY_MS);
    expect(rostersWithin(MAX_STALE_MS)).toBe(0);
    members[5]!.crash();
    expect(rostersWithin(2 * MAX_STALE_MS)).toBeGreaterThan(0);
    expect(rostersWithin(MAX_STALE_MS)).toBe(0);
    expect(states(5)).toEqual(Array(5).fill('dead'));
    expect(new Set(blamed(0).map(({ peer }) => peer))).toEqual(new Set([5]));
  });

  test('MEMBER-10 a node that has missed every update finds that out by a checksum', () => {
    const { members, run, state, until } = settled(3, { links: line(3) });
    members[2]!.node.step(() => members[2]!.protocols.leave());
    // The first node hears all that its neighbour says, except for its claims.
    const { protocols } = members[0]!;
    const receive = protocols.receive.bind(protocols);
    protocols.receive = (from, message) => receive(from, { ...message, claims: [] });
    run(3 * MAX_STALE_MS);
    expect(state(0, 2)).toBe('alive');
    protocols.receive = receive;
    until(() => state(0, 2) === 'left', 2 * CHECKSUM_EVERY_MS);
  });

  test('who lives at the other end of a long line is never suspected for that', () => {
    const nodes = tries(12, 30);
    const { blamed, run, state } = settled(nodes, { links: line(nodes) });
    run(nodes * 2_500);
    expect([state(0, nodes - 1), state(nodes - 1, 0)]).toEqual(['alive', 'alive']);
    expect([0, nodes - 1].flatMap(blamed)).toEqual([]);
  });
});

test('MEMBER-13 every verdict is told to listeners and in the trace, with who said so and why', () => {
  const { members, annotations, until, state } = settled(3);
  const heard: unknown[] = [];
  const { protocols } = members[0]!;
  const cancel = protocols.onVerdict(({ id, verdict }) => heard.push([id, verdict]));
  const { id } = members[1]!;
  members[1]!.crash();
  until(() => state(0, 1) === 'dead');
  const of1 = annotations(0).filter(({ peer }) => peer === 1);
  expect(of1.map(({ verdict }) => verdict)).toEqual(['alive', 'suspect', 'dead']);
  for (const { reason, by } of of1) expect([reason.length > 10, by >= 0]).toEqual([true, true]);
  // The links opened before there was a listener.
  expect(heard).toEqual([
    [id, 'suspect'],
    [id, 'dead'],
  ]);
  cancel();
  members[2]!.crash();
  until(() => state(0, 2) === 'dead');
  expect(heard).toHaveLength(2);
});
