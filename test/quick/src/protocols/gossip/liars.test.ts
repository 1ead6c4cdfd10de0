import { describe, expect, test, vi } from 'vitest';
import { TICKS_PER_INCARNATION } from '#src/node/clocks/event-clock.ts';
import { MAX_HOPS, MAX_BATCH_ITEMS, MAX_SOURCES, type GossipMessage } from '#src/protocols/gossip/messages.ts';
import { PROMPTED_MESSAGES } from '#src/protocols/gossip/allowance.ts';
import { MAX_FUTILE_REPAIRS } from '#src/protocols/gossip/repair-budget.ts';
import { BroadcastStore, GIVE_UP_AFTER_MS } from '#src/protocols/gossip/store.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { at, blackhole, eventsOf, idOf, link, step } from '../../../../support/simulated/clusters.ts';
import {
  ALONE,
  gossipCluster,
  HOPS_MS,
  makeBroadcast,
  STRANGER,
  tell,
} from '../../../../support/simulated/gossip-cluster.ts';

test('GOSSIP-11 broadcasts without a signature don’t keep a late node from getting the others', () => {
  const { cluster, payloads } = gossipCluster(2);
  const unsigned = Array.from({ length: MAX_BATCH_ITEMS }, (_, i) => ({ sequence: i + 1, proof: new Uint8Array() }));
  step(cluster, 0, (gossip) => gossip.receive(STRANGER, tell(...unsigned)));
  at(cluster, 0).broadcast('honest');
  cluster.time.runFor(1_000);
  link(cluster, [0, 1]);
  cluster.time.runFor(5_000);
  expect(payloads(1)).toEqual(['honest']);
});

test('a broadcast with the most hops and the highest number is passed on like any other', () => {
  const { cluster, payloads } = gossipCluster(2);
  step(cluster, 0, (gossip) => gossip.receive(STRANGER, tell({ hops: MAX_HOPS, sequence: TICKS_PER_INCARNATION })));
  cluster.time.runFor(1_000);
  link(cluster, [0, 1]);
  cluster.time.runFor(5_000);
  expect(payloads(1)).toEqual(['hi']);
  // Looking for lost ones number by number would take minutes.
  const ranges = [{ origin: STRANGER, incarnation: 1, first: 1, last: TICKS_PER_INCARNATION }];
  step(cluster, 0, (gossip) => gossip.receive(STRANGER, { type: 'want', ranges }));
});

test('TREE-10 hints at invented origins evict no tree', () => {
  const { cluster } = gossipCluster(4);
  cluster.linkAll();
  cluster.time.runFor(100);
  at(cluster, 0).broadcast('first');
  cluster.time.runFor(1_000);
  const before = at(cluster, 1).eagerPeers(idOf(cluster, 0));
  const ranges = Array.from({ length: MAX_SOURCES }, (_, i) => ({
    origin: testNodeId(i),
    incarnation: 1,
    first: 1,
    last: 1,
  }));
  step(cluster, 1, (gossip) => gossip.receive(idOf(cluster, 3), { type: 'have', ranges }));
  cluster.time.runFor(1_000);
  expect(at(cluster, 1).eagerPeers(idOf(cluster, 0))).toEqual(before);
});

test('ENTROPY-3 a neighbour that keeps promising a broadcast doesn’t keep a node from getting it elsewhere', () => {
  const { cluster, payloads } = gossipCluster(2);
  at(cluster, 0).broadcast('missed');
  const promise = { type: 'digest', sources: at(cluster, 0)['store'].digest(), isReply: true } as const;
  for (let ms = 0; ms < 10_000; ms += 10) {
    step(cluster, 1, (gossip) => gossip.receive(STRANGER, promise));
    if (ms === 1_000) link(cluster, [0, 1]);
    cluster.time.runFor(10);
  }
  expect(payloads(1)).toEqual(['missed']);
});

/** Three nodes in a line. The first lies to the second. */
function lineWithLiar(options?: Parameters<typeof gossipCluster>[1]) {
  const made = gossipCluster(3, options);
  const { cluster } = made;
  link(cluster, [0, 1], [1, 2]);
  function lie(message: GossipMessage, times = 1): void {
    for (let i = 0; i < times; i++) step(cluster, 1, (gossip) => gossip.receive(idOf(cluster, 0), message));
    cluster.time.runFor(HOPS_MS);
  }
  const blamed = () =>
    eventsOf(cluster).flatMap((event) => (event.type === 'drop' && event.reason === 'signature' ? event.peer : []));
  return { ...made, lie, blamed };
}

test.each([
  ['want', 'repair'],
  ['graft', 'tell'],
] as const)('ENTROPY-4 the same %s is only answered a few times, and overlapping ranges count once', (type, reply) => {
  const { cluster, lie, of, arrived } = lineWithLiar();
  at(cluster, 1).broadcast('hi');
  cluster.time.runFor(HOPS_MS);
  arrived.length = 0;
  lie(
    { type, origins: [], ranges: Array(3).fill({ origin: idOf(cluster, 1), incarnation: 1, first: 1, last: 1 }) },
    30,
  );
  expect(of(reply).flatMap(({ message }) => message.broadcasts)).toHaveLength(MAX_FUTILE_REPAIRS);
});

test('empty digests only draw a few replies', () => {
  const { cluster, lie, of } = lineWithLiar();
  cluster.time.runFor(HOPS_MS);
  at(cluster, 1).broadcast('hi');
  lie({ type: 'digest', sources: [], isReply: false }, 50);
  expect(of('digest').filter(({ to }) => to === 0)).toHaveLength(PROMPTED_MESSAGES.burst);
});

test('hints at invented broadcasts don’t crowd out a true one', () => {
  const { cluster, lie, payloads } = lineWithLiar({ choices: ALONE });
  blackhole(cluster, [2, 1]);
  at(cluster, 2).broadcast('missed');
  lie({ type: 'have', ranges: [{ origin: STRANGER, incarnation: 1, first: 1, last: TICKS_PER_INCARNATION }] });
  cluster.setRules([]);
  const ranges = [{ origin: idOf(cluster, 2), incarnation: 1, first: 1, last: 1 }];
  step(cluster, 1, (gossip) => gossip.receive(idOf(cluster, 2), { type: 'have', ranges }));
  cluster.time.runFor(1_000);
  expect(payloads(1)).toEqual(['missed']);
});

test('a relay can’t cut off a node that has grafted, by claiming to tell it', () => {
  const { cluster, lie, payloads } = lineWithLiar({ choices: ALONE });
  lie(tell({ payload: 'first', sentTo: [idOf(cluster, 2)] }));
  at(cluster, 1).receive(idOf(cluster, 2), { type: 'graft', origins: [STRANGER], ranges: [] });
  lie(tell({ payload: 'second', sequence: 2, sentTo: [idOf(cluster, 2)] }));
  expect(payloads(2)).toEqual(['second']);
});

test('a relay can’t displace a grafted link, by claiming a shorter path', () => {
  const { cluster, lie, of } = lineWithLiar({ choices: ALONE });
  lie(tell({}));
  at(cluster, 1).receive(idOf(cluster, 2), {
    type: 'have',
    ranges: [{ origin: STRANGER, incarnation: 1, first: 2, last: 2 }],
  });
  cluster.time.runFor(500);
  at(cluster, 1).receive(idOf(cluster, 2), tell({ sequence: 2, hops: 3 }));
  lie(tell({ sequence: 2, hops: 0 }));
  expect(of('prune')).toMatchObject([{ from: 1, to: 0 }]);
});

test('a neighbour that ignores prunes doesn’t draw one with every old broadcast', () => {
  const { cluster, lie, of } = lineWithLiar({ choices: ALONE });
  const old = tell(...Array.from({ length: MAX_BATCH_ITEMS }, (_, i) => ({ origin: testNodeId(i) })));
  at(cluster, 1).receive(idOf(cluster, 2), old);
  lie(old);
  cluster.time.runFor(1_000);
  lie(old);
  expect(of('prune').map(({ message }) => message.origins.length)).toEqual([MAX_BATCH_ITEMS, PROMPTED_MESSAGES.burst]);
});

test('a report at the last moment doesn’t make a node give up on a broadcast that has only just gone missing', () => {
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
    const { cluster, lie, blamed, payloads } = lineWithLiar();
    for (const sequence of [1, 2, 3]) lie(tell({ ...forged, origin: idOf(cluster, 0), sequence }));
    lie(tell({ payload: 'honest' }));
    expect([blamed(), payloads(2)]).toEqual([[idOf(cluster, 0), idOf(cluster, 0)], ['honest']]);
  });

  test('counts against a relay that vouches for it, and ends its message', () => {
    const { cluster, lie, blamed } = lineWithLiar();
    lie({ ...tell(forged, forged), isVouched: true });
    lie({ type: 'repair', broadcasts: tell(forged, forged).broadcasts, hasMore: false, lost: [] });
    expect(blamed()).toEqual([idOf(cluster, 0), idOf(cluster, 0)]);
  });

  test('is only checked a few times if its relay never vouches', () => {
    const { cluster, lie } = lineWithLiar();
    const checks = vi.spyOn(at(cluster, 1)['host'], 'hasSigned');
    lie(tell(forged), 50);
    expect(checks).toHaveBeenCalledTimes(PROMPTED_MESSAGES.burst);
  });

  test('can’t be planted on a relay, with a text that changes on its way', () => {
    const { cluster, lie, blamed } = lineWithLiar();
    lie(tell({ origin: idOf(cluster, 0), payload: changesOnItsWay }));
    cluster.time.runFor(5_000);
    expect(blamed()).toEqual([idOf(cluster, 0)]);
  });

  test('never comes of an honest text', () => {
    const { cluster, blamed, payloads } = lineWithLiar();
    for (const text of [changesOnItsWay, '😀'.repeat(50).slice(1)]) at(cluster, 0).broadcast(text);
    cluster.time.runFor(5_000);
    expect([blamed(), payloads(2)]).toEqual([[], payloads(0)]);
  });
});

test('a forgotten origin’s held broadcasts are dropped, and no other waits for them', () => {
  const { cluster, lie, payloads } = lineWithLiar({ choices: { causal: true } });
  lie(
    tell(
      { origin: idOf(cluster, 0), sequence: 2 },
      { payload: 'answer', causes: [{ origin: idOf(cluster, 0), incarnation: 1, upTo: 2 }] },
    ),
  );
  at(cluster, 1).forgetOrigin(idOf(cluster, 0));
  lie(tell({ origin: idOf(cluster, 0), incarnation: 2 }));
  expect(payloads(1)).toEqual(['answer']);
  expect(at(cluster, 1).inspect()).toMatchObject({ sources: 1, kept: 1, held: 0 });
});
