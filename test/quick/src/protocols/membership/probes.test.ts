import { describe, expect, test } from 'vitest';
import { UNSIGNED, claimToRow } from '#src/protocols/membership/messages.ts';
import { NACK_MS, DIRECT_MS, HELPER_COUNT, INDIRECT_MS } from '#src/protocols/membership/probes.ts';
import { PAUSE_DETECTED_MS, TICK_MS } from '#src/protocols/membership/membership.ts';
import {
  membershipCluster,
  type MembershipClusterOptions,
  type Said,
} from '../../../../support/simulated/membership-cluster.ts';

/** A class that has run for a while. `since` has a node's messages of one type from then on. */
function settled(nodes: number, options?: MembershipClusterOptions) {
  const room = membershipCluster(nodes, options);
  room.run(2_000);
  const before = room.said.length;
  const since = (type: Said['message']['type'], from: number) =>
    room.said.slice(before).filter((each) => each.message.type === type && each.from === from);
  const health = (of: number) => room.members[of]!.protocols.inspect().health;
  return { ...room, since, health };
}

describe('a quiet class', () => {
  test.each([6, 12, 24])('of %i nodes: each sends five messages a second, and no more', (nodes) => {
    const { said, run } = settled(nodes);
    run(3_000);
    const before = said.length;
    run(20_000);
    expect((said.length - before) / nodes / 20).toBeLessThan(5);
  });
});

describe('a ping that is not answered', () => {
  test('is asked after at three others, and one answer is enough', () => {
    const { since, network, run, annotations } = settled(6);
    // Only node 0 gets nothing from node 1.
    network.swallows = (from, to) => from === 1 && to === 0;
    run(10_000);
    const ping = since('ping', 0).find(({ to }) => to === 1)!;
    const asks = since('ask', 0).slice(0, HELPER_COUNT);
    for (const { at } of asks) expect(at - ping.at).toBeCloseTo(DIRECT_MS, 6);
    expect(new Set(asks.map(({ to }) => to).filter((to) => to !== 1)).size).toBe(HELPER_COUNT);
    expect(annotations(0).filter(({ verdict }) => verdict !== 'alive')).toEqual([]);
  });

  test('a helper without an answer says so, and passes on a late one', () => {
    const { since, members, run, until } = settled(3);
    members[1]!.pause();
    until(() => [0, 2].some((by) => since('nack', by).length > 0));
    const asker = since('ask', 0).length > 0 ? 0 : 2;
    const helper = 2 - asker;
    const [ask] = since('ask', asker);
    const [nack] = since('nack', helper);
    expect([ask!.to, nack!.to]).toEqual([helper, asker]);
    expect(nack!.at - ask!.at).toBeCloseTo(5 + NACK_MS, 6);
    const { number } = ask!.message as { number: number };
    const answers = () =>
      since('ack', helper).filter(({ message }) => 'number' in message && message.number === number);
    expect(answers()).toEqual([]);
    members[1]!.resume();
    run(100);
    expect(answers()).toHaveLength(1);
  });
});

describe('a node that doubts itself', () => {
  test('SWIM-8 waits for longer, until it is answered again and again', () => {
    const doubting = () => {
      const room = settled(2);
      const [{ id: by }, { id, node, protocols }] = [room.members[0]!, room.members[1]!];
      const ping = { type: 'ping', number: 1, rttMs: null, incarnation: 1 } as const;
      for (let refutations = 0; refutations < 8; refutations++) {
        const claim = {
          id,
          state: 'suspect' as const,
          incarnation: 1,
          refutations,
          proof: UNSIGNED,
          by: [by],
          heardMs: 0,
        };
        node.step(() =>
          protocols.receive(by, { ...ping, refutations: 0, proof: UNSIGNED, claims: [claimToRow(claim)] }),
        );
      }
      expect(room.health(1)).toBe(8);
      return room;
    };
    const { members, state, until } = doubting();
    members[0]!.crash();
    expect(until(() => state(1, 0) === 'suspect')).toBeGreaterThan(8 * (DIRECT_MS + INDIRECT_MS));
    const { run, health } = doubting();
    run(40_000);
    expect(health(1)).toBe(0);
  });

  test('SWIM-8 has heard of nobody, or did not run; a death that others see too is no reason', () => {
    const { network, members, run, health } = settled(6);
    members[5]!.crash();
    run(8_000);
    expect([0, 1, 2, 3, 4].map(health)).toEqual([0, 0, 0, 0, 0]);
    members[4]!.pause();
    run(PAUSE_DETECTED_MS + TICK_MS);
    members[4]!.resume();
    expect(health(4)).toBe(1);
    network.swallows = (from, to) => from === 0 || to === 0;
    run(3_000);
    expect(health(0)).toBeGreaterThan(0);
  });

  test('SWIM-8 a side that a split cut off and that buried the other notices soon who of its own falls silent', () => {
    const { network, run, members, until, state } = settled(8);
    network.swallows = (from, to) => from < 4 !== to < 4;
    until(() => [0, 1, 2, 3].every((of) => [4, 5, 6, 7].every((by) => state(by, of) === 'dead')));
    run(2_000);
    members[6]!.pause();
    const waited = until(() => [4, 5, 7].every((by) => state(by, 6) === 'suspect'));
    // A tab may be suspended for this long without being declared dead.
    expect(waited).toBeLessThan(3_000);
  });
});

test('both ends know the last round trip, whatever rate the other clock has', () => {
  const { members, cluster, view, run } = membershipCluster(2);
  run(5_000);
  expect([view(0, 1)!.rttMs, view(1, 0)!.rttMs]).toEqual([expect.closeTo(10, 6), expect.closeTo(10, 6)]);
  cluster.setRules([{ from: members[0]!.id, to: members[1]!.id, latencyMs: 100 }]);
  run(5_000);
  expect(view(0, 1)!.rttMs).toBeCloseTo(110, 6);
  members[1]!.drift(50_000);
  run(5_000);
  // The other end measures with its own clock, which is 5% fast.
  expect(Math.abs(view(0, 1)!.rttMs! - 110)).toBeLessThanOrEqual(0.05 * 110 + 1e-6);
});

test('a pause of its own is in no round trip', () => {
  const { members, view, run } = membershipCluster(2);
  run(2_000);
  members[0]!.pause();
  run(1_000);
  members[0]!.resume();
  for (let i = 0; i < 100; i++) {
    run(10);
    expect(view(0, 1)!.rttMs).toBeCloseTo(10, 6);
  }
});
