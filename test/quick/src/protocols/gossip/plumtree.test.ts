import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { GRAFT_AFTER_MS, HINT_AFTER_MS, NEXT_GRAFT_AFTER_MS } from '#src/protocols/gossip/plumtree.ts';
import { tries } from '../../../../support/tries.ts';
import { annotationsOf, at, blackhole, eventsOf, idOf, link } from '../../../../support/simulated/clusters.ts';
import { ALONE, gossipCluster, HOPS_MS, LONG_MS, makeBroadcast } from '../../../../support/simulated/gossip-cluster.ts';

/** Four nodes in a ring, so everything from 0 reaches 2 from both sides. */
function ring() {
  const made = gossipCluster(4, { choices: ALONE });
  const { cluster } = made;
  link(cluster, [0, 1], [1, 2], [2, 3], [3, 0]);
  const ways = (type: 'tell' | 'prune') =>
    made
      .of(type)
      .map(({ from, to }) => `${from}>${to}`)
      .sort();
  const say = (node: number, text = 'hi') => {
    made.arrived.length = 0;
    at(cluster, node).broadcast(text);
    cluster.time.runFor(HOPS_MS);
  };
  /** A sync with 3 gives 2 the next broadcast of 0 in advance. */
  const repair = () => {
    const broadcasts = [makeBroadcast({ origin: idOf(cluster, 0) })];
    at(cluster, 2).receive(idOf(cluster, 3), { type: 'repair', broadcasts, hasMore: false, lost: [] });
  };
  return { ...made, ways, say, repair };
}

describe('in a full mesh', () => {
  test('the first broadcast of each node costs N - 1 messages of one hop, and so does every other', () => {
    const { cluster, of, delivered } = gossipCluster(6);
    cluster.linkAll();
    for (const round of [1, 2]) {
      for (let node = 0; node < 6; node++) at(cluster, node).broadcast(round);
      cluster.time.runFor(HOPS_MS);
    }
    expect([of('tell').length, of('prune').length]).toEqual([2 * 6 * 5, 0]);
    expect(delivered.flat().every(({ hops }) => hops <= 1)).toBe(true);
  });
});

test('in any graph a tree is found by the first broadcast, and then costs N - 1', () => {
  const nodes = 12;
  const { cluster, of, arrived, delivered } = gossipCluster(nodes);
  for (let node = 0; node < nodes; node++) link(cluster, [node, (node + 1) % nodes], [node, (node + 5) % nodes]);
  /** Every node broadcasts in turn. Returns how many messages that took. */
  const eachSays = () => {
    arrived.length = 0;
    for (let node = 0; node < nodes; node++) {
      at(cluster, node).broadcast('hi');
      cluster.time.runFor(4 * HOPS_MS);
    }
    return of('tell').length;
  };
  expect(eachSays()).toBeGreaterThan(nodes * (nodes - 1));
  expect(eachSays()).toBe(nodes * (nodes - 1));
  expect(delivered.map(({ length }) => length)).toEqual(Array(nodes).fill(2 * nodes));
});

describe('of two links that bring the same', () => {
  test('one is pruned, and the other brings the next broadcast alone', () => {
    const { say, ways, payloads } = ring();
    say(0, 'first');
    expect(ways('prune')).toEqual(['2>3', '3>2']);
    say(0, 'second');
    expect([ways('tell'), ways('prune')]).toEqual([['0>1', '0>3', '1>2'], []]);
    expect([0, 1, 2, 3].map(payloads)).toEqual(Array(4).fill(['first', 'second']));
  });
});

test('an origin tells all of its neighbours, whatever they ask for', () => {
  const { cluster, say, ways } = ring();
  at(cluster, 0).receive(idOf(cluster, 1), { type: 'prune', origins: [idOf(cluster, 0)] });
  say(0);
  expect(ways('tell')).toEqual(expect.arrayContaining(['0>1', '0>3']));
});

describe('hints', () => {
  test('go to one lazy neighbour in turn where comparisons stand behind, all in one message', () => {
    const { cluster, of } = gossipCluster(5);
    cluster.linkAll();
    for (const text of ['a', 'b', 'c']) at(cluster, 0).broadcast(text);
    cluster.time.runFor(HINT_AFTER_MS + HOPS_MS);
    const first = of('have');
    // One hint from each of the four receivers, about all three broadcasts.
    expect(first.map(({ from }) => from).sort()).toEqual([1, 2, 3, 4]);
    for (const { message } of first) expect(message.ranges).toMatchObject([{ first: 1, last: 3 }]);
    at(cluster, 0).broadcast('d');
    cluster.time.runFor(HINT_AFTER_MS + HOPS_MS);
    for (const { from, to } of of('have').slice(4)) expect(first.find((hint) => hint.from === from)!.to).not.toBe(to);
  });
});

describe('what was hinted at and has not come', () => {
  /** Node 1 gets nothing from 0, but is linked to 2 and 3, which do. */
  function swallowed() {
    const made = gossipCluster(4, { choices: ALONE });
    const { cluster } = made;
    cluster.linkAll();
    blackhole(cluster, [0, 1]);
    at(cluster, 0).broadcast('hi');
    cluster.time.runFor(HINT_AFTER_MS + HOPS_MS);
    return made;
  }

  test('is asked for after a while, of one of those who hinted, and then comes eagerly over that link', () => {
    const { cluster, of, delivered } = swallowed();
    expect(delivered[1]).toEqual([]);
    cluster.time.runFor(GRAFT_AFTER_MS + HOPS_MS);
    expect(delivered[1]).toMatchObject([{ payload: 'hi', arrival: 'graft', hops: 2 }]);
    expect(of('graft')).toHaveLength(1);
    expect(annotationsOf(cluster, 'graft')).toMatchObject([
      { node: idOf(cluster, 1), detail: { origins: 1, runs: 1 } },
    ]);
    at(cluster, 0).broadcast('again');
    cluster.time.runFor(HOPS_MS);
    expect(delivered[1]!.map(({ arrival }) => arrival)).toEqual(['graft', 'eager']);
  });

  test('is asked of the next who hinted, if the first is silent', () => {
    const { cluster, of, delivered } = swallowed();
    const first = of('have').find(({ to }) => to === 1)!.from;
    blackhole(cluster, [0, 1], [first, 1]);
    cluster.time.runFor(GRAFT_AFTER_MS + HOPS_MS);
    expect([of('graft').length, delivered[1]]).toEqual([1, []]);
    cluster.time.runFor(2 * GRAFT_AFTER_MS);
    expect(of('graft')).toHaveLength(1);
    cluster.time.runFor(NEXT_GRAFT_AFTER_MS);
    expect(of('graft')).toHaveLength(2);
    expect(delivered[1]).toMatchObject([{ arrival: 'graft' }]);
  });
});

test('when a link closes that brought the news, others take its place at once; a new one is eager', () => {
  const { cluster, say, ways, delivered } = ring();
  say(0, 'first');
  say(0, 'second');
  cluster.unlink(1, 2);
  cluster.time.runFor(HOPS_MS);
  expect(annotationsOf(cluster, 'graft')).toMatchObject([{ node: idOf(cluster, 2), detail: { origins: 1, runs: 0 } }]);
  say(0, 'third');
  expect(ways('tell')).toEqual(['0>1', '0>3', '3>2']);
  link(cluster, [0, 2]);
  say(0, 'fourth');
  expect(delivered[2]!.map(({ arrival, hops }) => `${arrival} ${hops}`)).toEqual([
    'eager 2',
    'eager 2',
    'eager 2',
    'eager 1',
  ]);
});

const graphs = fc.record({
  nodes: fc.integer({ min: 2, max: 8 }),
  parents: fc.array(fc.nat(), { minLength: 7, maxLength: 7 }),
  extra: fc.array(fc.tuple(fc.nat(7), fc.nat(7)), { maxLength: 12 }),
  origins: fc.array(fc.nat(7), { minLength: 1, maxLength: 6 }),
  seed: fc.nat(1_000),
});

test('TREE-9 a broadcast reaches every node once, over any connected graph', async () => {
  await fc.assert(
    fc.property(graphs, ({ nodes, parents, extra, origins, seed }) => {
      const { cluster, delivered } = gossipCluster(nodes, {
        choices: ALONE,
        seed,
        delay: (from, to) => 1 + ((seed * (from * 8 + to + 7)) % 40),
      });
      for (let child = 1; child < nodes; child++) link(cluster, [child, parents[child - 1]! % child]);
      for (const [a, b] of extra) if (a % nodes !== b % nodes) link(cluster, [a % nodes, b % nodes]);
      const ids = origins.map((origin) => {
        cluster.time.runFor(seed % 300);
        return at(cluster, origin % nodes).broadcast(origin).id;
      });
      cluster.time.runFor(LONG_MS / 4);
      for (const mine of delivered) expect(mine.map(({ id }) => id).sort()).toEqual(ids.sort());
    }),
    { numRuns: tries(10, 200) },
  );
});

test('when there is nothing to tell, nothing is sent', () => {
  const { cluster } = gossipCluster(4, { choices: ALONE });
  cluster.linkAll();
  at(cluster, 0).broadcast('hi');
  cluster.time.runFor(LONG_MS / 4);
  const before = eventsOf(cluster).length;
  cluster.time.runFor(LONG_MS / 4);
  expect(eventsOf(cluster).length).toBe(before);
});

test('what a comparison has found is not told on: those who lack it compare too', () => {
  const { cluster, of, payloads } = gossipCluster(4);
  at(cluster, 0).broadcast('before anybody was there');
  cluster.time.runFor(LONG_MS / 4);
  link(cluster, [0, 1], [1, 2], [2, 3]);
  cluster.time.runFor(LONG_MS / 4);
  expect(payloads(3)).toEqual(['before anybody was there']);
  expect([of('tell').length, of('have').length, of('repair').length]).toEqual([0, 0, 3]);
});
