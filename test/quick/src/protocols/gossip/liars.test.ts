import { describe, expect, test, vi } from 'vitest';
import { TICKS_PER_INCARNATION } from '#src/node/clocks/vector-clock.ts';
import { MAX_HOPS, MAX_BATCH_ITEMS, MAX_SOURCES, type GossipMessage } from '#src/protocols/gossip/messages.ts';
import { PROMPTED_MESSAGES } from '#src/protocols/gossip/allowance.ts';
import { MAX_FUTILE_REPAIRS } from '#src/protocols/gossip/repair-budget.ts';
import { BroadcastStore, GIVE_UP_AFTER_MS } from '#src/protocols/gossip/store.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { ALONE, gossipCluster, HOPS_MS, makeBroadcast, STRANGER, tell } from './gossip-cluster.ts';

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

/** Three nodes in a line. The first lies to the second. */
function lineWithLiar(options?: Parameters<typeof gossipCluster>[1]) {
  const made = gossipCluster(3, options);
  const { cluster, at, id, run, events } = made;
  made.link([0, 1], [1, 2]);
  function lie(message: GossipMessage, times = 1): void {
    for (let i = 0; i < times; i++) cluster.members[1]!.node.step(() => at(1).receive(id(0), message));
    run(HOPS_MS);
  }
  const blamed = () =>
    events.flatMap((event) => (event.type === 'drop' && event.reason === 'signature' ? event.peer : []));
  return { ...made, lie, blamed };
}

test.each([
  ['want', 'repair'],
  ['graft', 'tell'],
] as const)('ENTROPY-4 the same %s is only answered a few times, and overlapping ranges count once', (type, reply) => {
  const { at, id, run, lie, of, arrived } = lineWithLiar();
  at(1).broadcast('hi');
  run(HOPS_MS);
  arrived.length = 0;
  lie({ type, origins: [], ranges: Array(3).fill({ origin: id(1), incarnation: 1, first: 1, last: 1 }) }, 30);
  expect(of(reply).flatMap(({ message }) => message.broadcasts)).toHaveLength(MAX_FUTILE_REPAIRS);
});

test('ENTROPY-5 empty digests only draw a few replies', () => {
  const { at, run, lie, of } = lineWithLiar();
  run(HOPS_MS);
  at(1).broadcast('hi');
  lie({ type: 'digest', sources: [], isReply: false }, 50);
  expect(of('digest').filter(({ to }) => to === 0)).toHaveLength(PROMPTED_MESSAGES.burst);
});

test('TREE-12 hints at invented broadcasts don’t crowd out a true one', () => {
  const { cluster, at, id, run, lie, swallow, payloads } = lineWithLiar({ choices: ALONE });
  swallow([2, 1]);
  at(2).broadcast('missed');
  lie({ type: 'have', ranges: [{ origin: STRANGER, incarnation: 1, first: 1, last: TICKS_PER_INCARNATION }] });
  swallow();
  const ranges = [{ origin: id(2), incarnation: 1, first: 1, last: 1 }];
  cluster.members[1]!.node.step(() => at(1).receive(id(2), { type: 'have', ranges }));
  run(1_000);
  expect(payloads(1)).toEqual(['missed']);
});

test('TREE-11 a relay can’t cut off a node that has grafted, by claiming to tell it', () => {
  const { at, id, lie, payloads } = lineWithLiar({ choices: ALONE });
  lie(tell({ payload: 'first', sentTo: [id(2)] }));
  at(1).receive(id(2), { type: 'graft', origins: [STRANGER], ranges: [] });
  lie(tell({ payload: 'second', sequence: 2, sentTo: [id(2)] }));
  expect(payloads(2)).toEqual(['second']);
});

test('TREE-11 a relay can’t displace a grafted link, by claiming a shorter path', () => {
  const { at, id, run, lie, of } = lineWithLiar({ choices: ALONE });
  lie(tell({}));
  at(1).receive(id(2), { type: 'have', ranges: [{ origin: STRANGER, incarnation: 1, first: 2, last: 2 }] });
  run(500);
  at(1).receive(id(2), tell({ sequence: 2, hops: 3 }));
  lie(tell({ sequence: 2, hops: 0 }));
  expect(of('prune')).toMatchObject([{ from: 1, to: 0 }]);
});

test('a neighbour that ignores prunes doesn’t draw one with every old broadcast', () => {
  const { at, id, run, lie, of } = lineWithLiar({ choices: ALONE });
  const old = tell(...Array.from({ length: MAX_BATCH_ITEMS }, (_, i) => ({ origin: testNodeId(i) })));
  at(1).receive(id(2), old);
  lie(old);
  run(1_000);
  lie(old);
  expect(of('prune').map(({ message }) => message.origins.length)).toEqual([MAX_BATCH_ITEMS, PROMPTED_MESSAGES.burst]);
});

test('GOSSIP-6 a report at the last moment doesn’t make a node give up on a broadcast that has only just gone missing', () => {
  const store = new BroadcastStore(testNodeId(0), 1);
  const source = { origin: STRANGER, incarnation: 1 };
  store.add(makeBroadcast({ sequence: 2 }), null);
  store.noteReportedLoss({ ...source, upTo: 1 }, 0);
  store.add(makeBroadcast({ sequence: 4 }), null);
  store.noteReportedLoss({ ...source, upTo: 3 }, GIVE_UP_AFTER_MS);
  expect(store.giveUpOnLost(GIVE_UP_AFTER_MS)).toEqual([{ ...source, count: 1 }]);
});

describe('GOSSIP-12 a false signature', () => {
  const forged = { proof: new Uint8Array() };
  /** Each hop takes one byte order mark from the start of a long text. */
  const changesOnItsWay = '\uFEFF'.repeat(100);

  test('of an origin counts against it, and not against the node that has passed it on', () => {
    const { id, lie, blamed, payloads } = lineWithLiar();
    for (const sequence of [1, 2, 3]) lie(tell({ ...forged, origin: id(0), sequence }));
    lie(tell({ payload: 'honest' }));
    expect([blamed(), payloads(2)]).toEqual([[id(0), id(0)], ['honest']]);
  });

  test('counts against a relay that vouches for it, and ends its message', () => {
    const { id, lie, blamed } = lineWithLiar();
    lie({ ...tell(forged, forged), isVouched: true });
    lie({ type: 'repair', broadcasts: tell(forged, forged).broadcasts, hasMore: false, lost: [] });
    expect(blamed()).toEqual([id(0), id(0)]);
  });

  test('is only checked a few times if its relay never vouches', () => {
    const { at, lie } = lineWithLiar();
    const checks = vi.spyOn(at(1)['host'], 'hasSigned');
    lie(tell(forged), 50);
    expect(checks).toHaveBeenCalledTimes(PROMPTED_MESSAGES.burst);
  });

  test('can’t be planted on a relay, with a text that changes on its way', () => {
    const { id, run, lie, blamed } = lineWithLiar();
    lie(tell({ origin: id(0), payload: changesOnItsWay }));
    run(5_000);
    expect(blamed()).toEqual([id(0)]);
  });

  test('never comes of an honest text', () => {
    const { at, run, blamed, payloads } = lineWithLiar();
    for (const text of [changesOnItsWay, '😀'.repeat(50).slice(1)]) at(0).broadcast(text);
    run(5_000);
    expect([blamed(), payloads(2)]).toEqual([[], payloads(0)]);
  });
});

test('GOSSIP-13 a forgotten origin’s held broadcasts are dropped, and no other waits for them', () => {
  const { at, id, lie, payloads } = lineWithLiar({ choices: { causal: true } });
  lie(
    tell({ origin: id(0), sequence: 2 }, { payload: 'answer', causes: [{ origin: id(0), incarnation: 1, upTo: 2 }] }),
  );
  at(1).forgetOrigin(id(0));
  lie(tell({ origin: id(0), incarnation: 2 }));
  expect(payloads(1)).toEqual(['answer']);
  expect(at(1).inspect()).toMatchObject({ sources: 1, kept: 1, held: 0 });
});
