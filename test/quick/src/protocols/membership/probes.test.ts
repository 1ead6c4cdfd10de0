import { describe, expect, test } from 'vitest';
import { UNSIGNED, claimToRow } from '#src/protocols/membership/messages.ts';
import { NACK_MS, DIRECT_MS, HELPER_COUNT, INDIRECT_MS } from '#src/protocols/membership/probes.ts';
import { PAUSE_DETECTED_MS, TICK_MS } from '#src/protocols/membership/membership.ts';
import { at, blackhole, idOf, runUntil, split } from '../../../../support/simulated/clusters.ts';
import {
  accusationsOf,
  type MembershipCluster,
  membershipCluster,
  recordSends,
  settledCluster,
  stateOf,
  viewOf,
} from '../../../../support/simulated/membership-cluster.ts';

/** Records messages from now on. The function that it returns lists those of one type that a node has sent. */
function watchSends(cluster: MembershipCluster) {
  const sent = recordSends(cluster);
  return (type: string, from: number) => sent.filter((each) => each.message.type === type && each.from === from);
}

const healthOf = (cluster: MembershipCluster, index: number) => at(cluster, index).inspect().health;

describe('a quiet class', () => {
  test.each([6, 12, 24])('of %i nodes: each sends five messages a second, and no more', (nodes) => {
    const cluster = settledCluster(nodes);
    cluster.time.runFor(3_000);
    const sent = recordSends(cluster);
    cluster.time.runFor(20_000);
    expect(sent.length / nodes / 20).toBeLessThan(5);
  });
});

describe('a ping that is not answered', () => {
  test('is asked after at three others, and one answer is enough', () => {
    const cluster = settledCluster(6);
    const since = watchSends(cluster);
    // Only node 0 gets nothing from node 1.
    blackhole(cluster, [1, 0]);
    cluster.time.runFor(10_000);
    const ping = since('ping', 0).find(({ to }) => to === 1)!;
    const asks = since('ask', 0).slice(0, HELPER_COUNT);
    for (const { at } of asks) expect(at - ping.at).toBeCloseTo(DIRECT_MS, 6);
    expect(new Set(asks.map(({ to }) => to).filter((to) => to !== 1)).size).toBe(HELPER_COUNT);
    expect(accusationsOf(cluster, 0)).toEqual([]);
  });

  test('a helper without an answer says so, and passes on a late one', () => {
    const cluster = settledCluster(3);
    const since = watchSends(cluster);
    cluster.members[1]!.pause();
    runUntil(cluster, () => [0, 2].some((by) => since('nack', by).length > 0));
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
    cluster.members[1]!.resume();
    cluster.time.runFor(100);
    expect(answers()).toHaveLength(1);
  });
});

describe('a node that doubts itself', () => {
  test('waits for longer, until it is answered again and again', () => {
    const doubting = () => {
      const cluster = settledCluster(2);
      const [{ id: by }, { id, node, protocols }] = [cluster.members[0]!, cluster.members[1]!];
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
      expect(healthOf(cluster, 1)).toBe(8);
      return cluster;
    };
    const cluster = doubting();
    cluster.members[0]!.crash();
    expect(runUntil(cluster, () => stateOf(cluster, 1, 0) === 'suspect')).toBeGreaterThan(
      8 * (DIRECT_MS + INDIRECT_MS),
    );
    const answered = doubting();
    answered.time.runFor(40_000);
    expect(healthOf(answered, 1)).toBe(0);
  });

  test('has heard of nobody, or did not run; a death that others see too is no reason', () => {
    const cluster = settledCluster(6);
    cluster.members[5]!.crash();
    cluster.time.runFor(8_000);
    expect([0, 1, 2, 3, 4].map((index) => healthOf(cluster, index))).toEqual([0, 0, 0, 0, 0]);
    cluster.members[4]!.pause();
    cluster.time.runFor(PAUSE_DETECTED_MS + TICK_MS);
    cluster.members[4]!.resume();
    expect(healthOf(cluster, 4)).toBe(1);
    split(cluster, [0]);
    cluster.time.runFor(3_000);
    expect(healthOf(cluster, 0)).toBeGreaterThan(0);
  });

  test('a side that a split cut off and that buried the other notices soon who of its own falls silent', () => {
    const cluster = settledCluster(8);
    split(cluster, [0, 1, 2, 3]);
    runUntil(cluster, () =>
      [0, 1, 2, 3].every((of) => [4, 5, 6, 7].every((by) => stateOf(cluster, by, of) === 'dead')),
    );
    cluster.time.runFor(2_000);
    cluster.members[6]!.pause();
    const waited = runUntil(cluster, () => [4, 5, 7].every((by) => stateOf(cluster, by, 6) === 'suspect'));
    // A tab may be suspended for this long without being declared dead.
    expect(waited).toBeLessThan(3_000);
  });
});

test('both ends know the last round trip, whatever rate the other clock has', () => {
  const cluster = membershipCluster(2);
  cluster.time.runFor(5_000);
  expect([viewOf(cluster, 0, 1)!.rttMs, viewOf(cluster, 1, 0)!.rttMs]).toEqual([
    expect.closeTo(10, 6),
    expect.closeTo(10, 6),
  ]);
  cluster.setRules([{ from: idOf(cluster, 0), to: idOf(cluster, 1), latencyMs: 100 }]);
  cluster.time.runFor(5_000);
  expect(viewOf(cluster, 0, 1)!.rttMs).toBeCloseTo(110, 6);
  cluster.members[1]!.drift(50_000);
  cluster.time.runFor(5_000);
  // The other end measures with its own clock, which is 5% fast.
  expect(Math.abs(viewOf(cluster, 0, 1)!.rttMs! - 110)).toBeLessThanOrEqual(0.05 * 110 + 1e-6);
});

test('a pause of its own is in no round trip', () => {
  const cluster = membershipCluster(2);
  cluster.time.runFor(2_000);
  cluster.members[0]!.pause();
  cluster.time.runFor(1_000);
  cluster.members[0]!.resume();
  for (let i = 0; i < 100; i++) {
    cluster.time.runFor(10);
    expect(viewOf(cluster, 0, 1)!.rttMs).toBeCloseTo(10, 6);
  }
});
