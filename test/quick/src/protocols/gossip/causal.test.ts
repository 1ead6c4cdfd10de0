import { describe, expect, test } from 'vitest';
import { MAX_HELD_BROADCASTS, MAX_HELD_MS } from '#src/protocols/gossip/causal.ts';
import type { GossipOptions } from '#src/protocols/gossip/gossip.ts';
import type { WireBroadcast } from '#src/protocols/gossip/messages.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { annotationsOf, at, link } from '../../../../support/simulated/clusters.ts';
import { ALONE, gossipCluster, HOPS_MS, LONG_MS, tell } from '../../../../support/simulated/gossip-cluster.ts';

const CAUSAL: Partial<GossipOptions> = { ...ALONE, causal: true };
const [a, b, c] = [testNodeId(7), testNodeId(8), testNodeId(9)];

const past = (origin: typeof a, upTo = 1) => ({ origin, incarnation: 1, upTo });

/** A node that receives broadcasts from strangers. */
function listening(choices = CAUSAL) {
  const made = gossipCluster(1, { choices });
  const { cluster } = made;
  const take = (...changes: Partial<WireBroadcast>[]) => at(cluster, 0).receive(c, tell(...changes));
  const ids = () => made.delivered[0]!.map(({ id }) => id);
  return { ...made, take, ids, delivered: made.delivered[0]!, node: at(cluster, 0) };
}

describe('CAUSAL-3 a broadcast', () => {
  test.each([
    [false, ['answer', 'question']],
    [true, ['question', 'answer']],
  ])('comes after what its origin had heard, though its way is shorter: %s', (causal, heard) => {
    const { cluster, payloads } = gossipCluster(3, {
      choices: { ...ALONE, causal },
      delay: (from, to) => (from === 0 && to === 2 ? 500 : 1),
    });
    cluster.linkAll();
    at(cluster, 1).onDeliver(({ payload }) => {
      if (payload === 'question') at(cluster, 1).broadcast('answer');
    });
    at(cluster, 0).broadcast('question');
    cluster.time.runFor(LONG_MS);
    expect(payloads(2)).toEqual(heard);
  });

  test('waits for all of the past that it names, and an annotation says for what', () => {
    const { cluster, take, ids } = listening();
    take({ origin: c, causes: [past(a), past(b, 2)] });
    take({ origin: a });
    take({ origin: b });
    expect(ids()).toEqual([`${a}.1.1`, `${b}.1.1`]);
    take({ origin: b, sequence: 2 });
    expect(ids().slice(2)).toEqual([`${b}.1.2`, `${c}.1.1`]);
    expect(annotationsOf(cluster, 'held')).toMatchObject([{ detail: { id: `${c}.1.1`, from: c, for: `${a}.1` } }]);
  });

  test('that a listener answers with comes after it for all listeners', () => {
    const { take, node } = listening();
    const heard: unknown[] = [];
    node.onDeliver(({ payload }) => payload === 'question' && node.broadcast('answer'));
    node.onDeliver(({ payload }) => heard.push(payload));
    take({ payload: 'question' });
    expect(heard).toEqual(['question', 'answer']);
  });
});

describe('what is held', () => {
  test('for as long as may be is delivered out of order, and says so', () => {
    const { cluster, take, delivered } = listening();
    take({ origin: c, causes: [past(a)] });
    cluster.time.runFor(MAX_HELD_MS - 1);
    expect(delivered).toEqual([]);
    cluster.time.runFor(2);
    expect(delivered).toMatchObject([{ id: `${c}.1.1`, outOfOrder: true }]);
    expect(annotationsOf(cluster, 'overdue')).toMatchObject([{ detail: { id: `${c}.1.1`, from: c } }]);
    // If the missing broadcast arrives after all, it's still delivered.
    take({ origin: a });
    expect(delivered[1]).toMatchObject({ id: `${a}.1.1`, outOfOrder: false });
  });

  test('later than another is let go at its own time', () => {
    const { cluster, take, ids } = listening();
    take({ origin: b, causes: [past(a)] });
    cluster.time.runFor(MAX_HELD_MS / 2);
    take({ origin: c, causes: [past(a, 2)] });
    cluster.time.runFor(MAX_HELD_MS - 1);
    expect(ids()).toEqual([`${b}.1.1`]);
    cluster.time.runFor(2);
    expect(ids()).toEqual([`${b}.1.1`, `${c}.1.1`]);
  });

  test.each([
    ['number', 10, MAX_HELD_BROADCASTS],
    ['bytes', 60_000, 139],
  ])('is bounded in %s: beyond it the one that waited longest is let go', (_what, length, most) => {
    const { take, node, ids } = listening();
    const payload = 'x'.repeat(length);
    for (let i = 0; i < most + 3; i++)
      take({ origin: testNodeId(2_000 + i), payload, causes: [past(testNodeId(4_000 + i))] });
    expect(node.inspect().held).toBe(most);
    expect(ids()).toEqual([0, 1, 2].map((i) => `${testNodeId(2_000 + i)}.1.1`));
  });
});

test('what was waited for in vain once is not waited for again', () => {
  const { cluster, take, delivered } = listening();
  take({ origin: c, causes: [past(a)] });
  cluster.time.runFor(MAX_HELD_MS + 1);
  take({ origin: b, causes: [past(a), past(c)] });
  expect(delivered[1]).toMatchObject({ id: `${b}.1.1`, heldMs: 0, outOfOrder: true });
  // If more than that is missing, it does wait.
  take({ origin: b, sequence: 2, causes: [past(a, 2)] });
  expect(delivered).toHaveLength(2);
});

test('what was given up as lost is not waited for', () => {
  const { cluster, take, delivered, node } = listening({ ...CAUSAL, antiEntropy: true });
  take({ origin: a, sequence: 3 });
  node.receive(c, { type: 'repair', broadcasts: [], hasMore: false, lost: [past(a, 2)] });
  expect(delivered).toEqual([]);
  cluster.time.runFor(MAX_HELD_MS - 1);
  expect(delivered).toMatchObject([{ id: `${a}.1.3`, outOfOrder: false }]);
});

test('switched off, it delivers what is held; on again, what was delivered before counts', () => {
  const { take, node, ids, delivered } = listening();
  take({ origin: a, sequence: 2 });
  take({ origin: b, causes: [past(a, 2)] });
  node.setOptions({ ...DEFAULT_OPTIONS, ...ALONE });
  take({ origin: c, sequence: 9 });
  expect(ids()).toEqual([`${a}.1.2`, `${b}.1.1`, `${c}.1.9`]);
  expect(delivered[0]!.outOfOrder).toBe(true);
  node.setOptions({ ...DEFAULT_OPTIONS, ...CAUSAL });
  take({ origin: b, sequence: 2, causes: [past(a)] });
  expect(ids()).toHaveLength(3);
  take({ origin: a });
  expect(ids().slice(3)).toEqual([`${a}.1.1`, `${b}.1.2`]);
});

test('what is held is passed on', () => {
  const { cluster, delivered } = gossipCluster(3, { choices: CAUSAL });
  link(cluster, [0, 1], [1, 2]);
  at(cluster, 0).receive(c, tell({ origin: b, causes: [past(a)] }));
  cluster.time.runFor(HOPS_MS);
  expect(delivered).toEqual([[], [], []]);
  expect([0, 1, 2].map((node) => at(cluster, node).inspect().held)).toEqual([1, 1, 1]);
});
