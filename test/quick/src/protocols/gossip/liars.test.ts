import { expect, test } from 'vitest';
import { TICKS_PER_INCARNATION } from '#src/node/clocks/vector-clock.ts';
import { MAX_HOPS, MAX_BATCH_ITEMS, MAX_SOURCES } from '#src/protocols/gossip/messages.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { gossipCluster, STRANGER, tell } from './gossip-cluster.ts';

test('GOSSIP-11 broadcasts without a signature don’t keep a late node from getting the others', () => {
  const { cluster, at, link, run, payloads } = gossipCluster(2);
  const unsigned = Array.from({ length: MAX_BATCH_ITEMS }, (_, i) => ({ sequence: i + 1, proof: new Uint8Array() }));
  cluster.members[0]!.node.step(() => at(0).receive(STRANGER, tell(...unsigned)));
  at(0).broadcast('honest');
  run(1_000);
  link([0, 1]);
  run(5_000);
  expect(payloads(1)).toEqual(['honest']);
});

test('GOSSIP-9 a broadcast with the most hops and the highest number is passed on like any other', () => {
  const { cluster, at, link, run, payloads } = gossipCluster(2);
  cluster.members[0]!.node.step(() =>
    at(0).receive(STRANGER, tell({ hops: MAX_HOPS, sequence: TICKS_PER_INCARNATION })),
  );
  run(1_000);
  link([0, 1]);
  run(5_000);
  expect(payloads(1)).toEqual(['hi']);
  // Looking for lost ones number by number would take minutes.
  const ranges = [{ origin: STRANGER, incarnation: 1, first: 1, last: TICKS_PER_INCARNATION }];
  cluster.members[0]!.node.step(() => at(0).receive(STRANGER, { type: 'want', ranges }));
});

test('TREE-10 hints at invented origins evict no tree', () => {
  const { cluster, at, id, run } = gossipCluster(4);
  cluster.linkAll();
  run(100);
  at(0).broadcast('first');
  run(1_000);
  const before = at(1).eagerPeers(id(0));
  const ranges = Array.from({ length: MAX_SOURCES }, (_, i) => ({
    origin: testNodeId(i),
    incarnation: 1,
    first: 1,
    last: 1,
  }));
  cluster.members[1]!.node.step(() => at(1).receive(id(3), { type: 'have', ranges }));
  run(1_000);
  expect(at(1).eagerPeers(id(0))).toEqual(before);
});

test('ENTROPY-3 a neighbour that keeps promising a broadcast doesn’t keep a node from getting it elsewhere', () => {
  const { cluster, at, link, run, payloads } = gossipCluster(2);
  at(0).broadcast('missed');
  const promise = { type: 'digest', sources: at(0)['store'].digest(), isReply: true } as const;
  for (let ms = 0; ms < 10_000; ms += 10) {
    cluster.members[1]!.node.step(() => at(1).receive(STRANGER, promise));
    if (ms === 1_000) link([0, 1]);
    run(10);
  }
  expect(payloads(1)).toEqual(['missed']);
});
