import { expect, test } from 'vitest';
import { TICKS_PER_INCARNATION } from '#src/node/clocks/vector-clock.ts';
import { MAX_HOPS, MAX_BATCH_ITEMS } from '#src/protocols/gossip/messages.ts';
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
