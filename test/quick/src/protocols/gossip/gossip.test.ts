import { describe, expect, test } from 'vitest';
import { PUSH_GAP_MS, UnfitPayload } from '#src/protocols/gossip/gossip.ts';
import { MAX_PAYLOAD_BYTES, MAX_SOURCES, MAX_BATCH_BYTES } from '#src/protocols/gossip/messages.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { encodedBytes } from '#src/node/wire/frame.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { annotationsOf, at, idOf, link } from '../../../../support/simulated/clusters.ts';
import {
  gossipCluster,
  HOPS_MS,
  LONG_MS,
  makeBroadcast,
  STRANGER,
  tell,
} from '../../../../support/simulated/gossip-cluster.ts';

describe('GOSSIP-1 a delivery', () => {
  test('is at once at the origin, and says how it came, in the trace too', () => {
    const { cluster, delivered } = gossipCluster(3);
    link(cluster, [0, 1], [1, 2]);
    at(cluster, 0).onDeliver(() => expect.unreachable())();
    const { id } = at(cluster, 0).broadcast({ say: 'hi' });
    const from = idOf(cluster, 0);
    expect(id).toBe(`${from}.1.1`);
    expect(delivered[0]).toHaveLength(1);
    cluster.time.runFor(HOPS_MS);
    for (const node of [0, 1, 2]) {
      const how = { hops: node, heldMs: 0 };
      const arrival = node === 0 ? 'origin' : 'eager';
      const payload = { say: 'hi' };
      expect(delivered[node]).toEqual([{ id, from, payload, outOfOrder: false, arrival, ...how }]);
      const { node: by, detail } = annotationsOf(cluster, 'deliver')[node]!;
      expect([by, detail]).toEqual([idOf(cluster, node), { id, from, by: arrival, ...how }]);
    }
  });

  test('is once, whatever comes again in whatever way', () => {
    const { cluster, delivered } = gossipCluster(1);
    for (const how of ['eager', 'graft'] as const)
      at(cluster, 0).receive(STRANGER, { ...tell({}, { sequence: 3 }, {}), how });
    at(cluster, 0).receive(STRANGER, {
      type: 'repair',
      broadcasts: [makeBroadcast()],
      hasMore: false,
      lost: [],
    });
    expect(delivered[0]!.map(({ id }) => id)).toEqual([`${STRANGER}.1.1`, `${STRANGER}.1.3`]);
  });

  test('is another one for another incarnation of the origin, which has heard of the first one too (GOSSIP-3)', () => {
    const { cluster, payloads } = gossipCluster(2);
    cluster.linkAll();
    at(cluster, 0).broadcast('first life');
    cluster.time.runFor(HOPS_MS);
    cluster.members[0]!.crash();
    cluster.restart(0, true);
    cluster.time.runFor(LONG_MS);
    at(cluster, 0).broadcast('second life');
    cluster.time.runFor(HOPS_MS);
    for (const node of [0, 1]) expect(payloads(node)).toEqual(['first life', 'second life']);
  });
});

test('a payload is told as it was; what is too large or no plain JSON is refused', () => {
  const { cluster, payloads } = gossipCluster(1);
  const payload = { list: [1] };
  at(cluster, 0).broadcast(payload);
  payload.list.push(2);
  expect(payloads(0)).toEqual([{ list: [1] }]);
  for (const unfit of [NaN, new Date(0), 'x'.repeat(MAX_PAYLOAD_BYTES)])
    expect(() => at(cluster, 0).broadcast(unfit as Json)).toThrow(UnfitPayload);
});

describe('what does not fit', () => {
  test('a node takes nothing of its own incarnation from others', () => {
    const { cluster, delivered } = gossipCluster(1);
    at(cluster, 0).receive(STRANGER, tell({ origin: idOf(cluster, 0) }, { origin: idOf(cluster, 0), incarnation: 2 }));
    expect(delivered[0]).toEqual([]);
    expect(at(cluster, 0).broadcast('mine').id).toBe(`${idOf(cluster, 0)}.1.1`);
  });
});

describe('GOSSIP-11 what others pass on', () => {
  const FORGED = { ...makeBroadcast({ payload: 'forged' }), payload: 'something else' };

  test('counts only if its origin has signed it, and a forged one doesn’t stand in for the real one', () => {
    const { cluster, payloads } = gossipCluster(2);
    at(cluster, 0).receive(idOf(cluster, 1), tell(FORGED));
    expect(payloads(0)).toEqual([]);
    at(cluster, 0).receive(idOf(cluster, 1), tell({ payload: 'real' }));
    expect(payloads(0)).toEqual(['real']);
  });

  test('needs no check if it comes from its origin', () => {
    const { cluster, payloads } = gossipCluster(1);
    at(cluster, 0).receive(STRANGER, tell({ payload: 'hi', proof: new Uint8Array() }));
    expect(payloads(0)).toEqual(['hi']);
  });
});

test('no number of invented nodes makes this one forget its neighbours', () => {
  const { cluster, payloads } = gossipCluster(3);
  cluster.linkAll();
  at(cluster, 1).broadcast('first');
  cluster.time.runFor(LONG_MS);
  for (let n = 100; n < 100 + MAX_SOURCES; n++) at(cluster, 0).receive(testNodeId(n), tell({ origin: testNodeId(n) }));
  at(cluster, 1).broadcast('second');
  cluster.time.runFor(LONG_MS);
  expect(payloads(0)).toContain('second');
});

test('what follows closely goes together, after the first, in its order and in messages of about 64 KiB', () => {
  const { cluster, of, payloads } = gossipCluster(2);
  cluster.linkAll();
  for (let n = 0; n < 20; n++) at(cluster, 0).broadcast(n);
  cluster.time.runFor(2 * PUSH_GAP_MS);
  expect(of('tell').map(({ message }) => message.broadcasts.length)).toEqual([1, 19]);
  expect(payloads(1)).toEqual(Array.from({ length: 20 }, (_, n) => n));
  for (let n = 0; n < 30; n++) at(cluster, 0).broadcast('x'.repeat(10_000));
  // As soon as there's enough for a full message, it's sent.
  cluster.time.runFor(2);
  expect(payloads(1).length).toBeGreaterThan(40);
  cluster.time.runFor(PUSH_GAP_MS + 5);
  expect(payloads(1)).toHaveLength(50);
  expect(of('tell').length).toBeLessThan(10);
  for (const { message } of of('tell')) expect(encodedBytes(message)).toBeLessThan(MAX_BATCH_BYTES + 1_000);
});
