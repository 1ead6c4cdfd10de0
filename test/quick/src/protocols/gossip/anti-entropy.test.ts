import { describe, expect, test } from 'vitest';
import { PERIOD_MS, SLOWEST_PERIOD_MS } from '#src/protocols/gossip/anti-entropy.ts';
import { MAX_SOURCES, MAX_BATCH_BYTES } from '#src/protocols/gossip/messages.ts';
import { GIVE_UP_AFTER_MS, MAX_KEPT_BROADCASTS } from '#src/protocols/gossip/store.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { encodedBytes } from '#src/node/wire/frame.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { annotationsOf, at, blackhole, idOf, indexOf, link } from '../../../../support/simulated/clusters.ts';
import { gossipCluster, HOPS_MS, LONG_MS, STRANGER, tell } from '../../../../support/simulated/gossip-cluster.ts';

test('neighbours that have heard the same spend one small message, whatever they heard first', () => {
  const { cluster, arrived } = gossipCluster(3);
  at(cluster, 0).broadcast('a');
  at(cluster, 2).broadcast('b');
  link(cluster, [0, 1], [1, 2]);
  cluster.time.runFor(LONG_MS);
  arrived.length = 0;
  cluster.time.runFor(LONG_MS);
  expect(new Set(arrived.map(({ message }) => message.type))).toEqual(new Set(['summary']));
  expect(encodedBytes(arrived[0]!.message)).toBeLessThan(32);
});

describe('neighbours that have not', () => {
  test('both get what they lack, what the other has said itself or has beyond a gap included', () => {
    const { cluster, payloads, delivered } = gossipCluster(2);
    at(cluster, 0).broadcast('a');
    at(cluster, 1).broadcast('b');
    at(cluster, 1).receive(STRANGER, tell({ payload: 'c' }, { payload: 'd', sequence: 3 }));
    link(cluster, [0, 1]);
    cluster.time.runFor(PERIOD_MS);
    expect([payloads(0), payloads(1)]).toEqual([
      ['a', 'b', 'c', 'd'],
      ['b', 'c', 'd', 'a'],
    ]);
    expect(delivered[0]!.map(({ arrival }) => arrival)).toEqual(['origin', 'repair', 'repair', 'repair']);
    expect(
      annotationsOf(cluster, 'repair').map(({ node, detail }) => [indexOf(cluster, node), detail['broadcasts']]),
    ).toEqual([
      [0, 3],
      [1, 1],
    ]);
  });

  test('ask for gaps and for nothing else', () => {
    const { cluster, of } = gossipCluster(2);
    link(cluster, [0, 1]);
    for (const isLost of [false, true, false, true, true, false]) {
      blackhole(cluster, ...(isLost ? [[0, 1] as const] : []));
      at(cluster, 0).broadcast('x');
      cluster.time.runFor(HOPS_MS);
    }
    cluster.time.runFor(LONG_MS);
    const wants = of('want').flatMap(({ message }) => message.ranges);
    expect(wants.map(({ first, last }) => [first, last])).toEqual([
      [2, 2],
      [4, 5],
    ]);
  });
});

describe('nothing is asked for twice', () => {
  test('by one who lacks it, however many neighbours have it', () => {
    const { cluster, of, arrived } = gossipCluster(5);
    link(cluster, [0, 1], [1, 2], [2, 3]);
    for (let n = 0; n < 50; n++) at(cluster, n % 4).broadcast(n);
    cluster.time.runFor(LONG_MS);
    arrived.length = 0;
    link(cluster, [4, 0], [4, 1], [4, 2], [4, 3]);
    cluster.time.runFor(LONG_MS);
    expect(of('repair').flatMap(({ message }) => message.broadcasts)).toHaveLength(50);
  });
});

test('an answer carries about 64 KiB, and who wants more asks on', () => {
  const { cluster, of, payloads } = gossipCluster(2);
  const text = 'x'.repeat(10_000);
  for (let n = 0; n < 40; n++) at(cluster, 0).broadcast(text);
  link(cluster, [0, 1]);
  cluster.time.runFor(PERIOD_MS);
  expect([payloads(1).length, of('want').length]).toEqual([40, 7]);
  const answers = of('repair').map(({ message }) => message);
  expect(answers.map(({ hasMore }) => hasMore)).toEqual([...Array(6).fill(true), false]);
  for (const answer of answers) expect(encodedBytes(answer)).toBeLessThan(MAX_BATCH_BYTES);
});

test('neighbours compare when their link opens, and what was repaired goes on at once', () => {
  const { cluster, payloads, of, arrived } = gossipCluster(6);
  link(cluster, [0, 1], [1, 2], [2, 3], [3, 4]);
  cluster.time.runFor(LONG_MS);
  at(cluster, 5).broadcast('from elsewhere');
  arrived.length = 0;
  link(cluster, [5, 0]);
  cluster.time.runFor(200);
  // Only one of the two started the sync.
  expect(of('summary').filter(({ from, to }) => from + to === 5)).toHaveLength(1);
  expect(payloads(0)).toEqual(['from elsewhere']);
  // Otherwise, each hop would wait for its next sync, a second or even four.
  cluster.time.runFor(4_000);
  expect(payloads(4)).toEqual(['from elsewhere']);
});

test('6 each silent comparison comes later, up to 4 s, and soon after anything new or a sleep', () => {
  const { cluster, of, arrived } = gossipCluster(2);
  cluster.linkAll();
  const within = (ms: number) => {
    arrived.length = 0;
    cluster.time.runFor(ms);
    return of('summary').length;
  };
  within(LONG_MS);
  const slowest = (2 * LONG_MS) / SLOWEST_PERIOD_MS;
  const summaries = within(LONG_MS);
  expect(summaries).toBeLessThanOrEqual(slowest);
  expect(summaries).toBeGreaterThan(0.8 * slowest);
  at(cluster, 0).broadcast('a');
  expect(within(1.2 * PERIOD_MS)).toBeGreaterThanOrEqual(2);
  within(LONG_MS);
  while (of('summary').length > 0) within(10);
  for (const node of [0, 1]) at(cluster, node).resumed();
  expect(within(200)).toBe(2);
});

test('switched off, a node neither compares nor answers who does', () => {
  const { cluster, arrived, payloads } = gossipCluster(2);
  at(cluster, 1).setOptions({ ...DEFAULT_OPTIONS, antiEntropy: false });
  at(cluster, 0).broadcast('a');
  link(cluster, [0, 1]);
  cluster.time.runFor(LONG_MS);
  expect([payloads(1), arrived.filter(({ from }) => from === 1)]).toEqual([[], []]);
  at(cluster, 1).setOptions(DEFAULT_OPTIONS);
  cluster.time.runFor(LONG_MS);
  expect(payloads(1)).toEqual(['a']);
});

test('two nodes that remember different incarnations compare them less and less often', () => {
  const { cluster, of, arrived, delivered } = gossipCluster(2);
  for (const node of [0, 1])
    for (let n = 0; n < MAX_SOURCES; n++) {
      const origin = testNodeId(1_000 * (node + 1) + n);
      at(cluster, node).receive(origin, tell({ origin }));
    }
  link(cluster, [0, 1]);
  cluster.time.runFor(10 * LONG_MS);
  arrived.length = 0;
  cluster.time.runFor(10 * LONG_MS);
  expect(of('digest').length).toBeLessThan(20);
  // What is new still arrives.
  at(cluster, 0).broadcast('new');
  cluster.time.runFor(PERIOD_MS);
  expect(delivered[1]).toHaveLength(MAX_SOURCES + 1);
});

test('nobody can claim that somebody’s next broadcasts are lost', () => {
  const { cluster, payloads } = gossipCluster(3);
  cluster.linkAll();
  at(cluster, 1).broadcast('first');
  cluster.time.runFor(PERIOD_MS);
  const lost = [{ origin: idOf(cluster, 1), incarnation: 1, upTo: 1_000 }];
  at(cluster, 0).receive(idOf(cluster, 2), { type: 'repair', broadcasts: [], hasMore: false, lost });
  cluster.time.runFor(GIVE_UP_AFTER_MS + 2 * SLOWEST_PERIOD_MS);
  at(cluster, 1).broadcast('second');
  cluster.time.runFor(PERIOD_MS);
  expect(payloads(0)).toEqual(['first', 'second']);
});

test('what nobody keeps any more is told as missed, and the rest arrives', () => {
  const { cluster, payloads } = gossipCluster(2);
  for (let n = 1; n <= MAX_KEPT_BROADCASTS + 10; n++) at(cluster, 0).broadcast(n);
  link(cluster, [0, 1]);
  cluster.time.runFor(PERIOD_MS);
  expect([payloads(1).length, annotationsOf(cluster, 'missed')]).toEqual([MAX_KEPT_BROADCASTS, []]);
  cluster.time.runFor(GIVE_UP_AFTER_MS + 2 * SLOWEST_PERIOD_MS);
  expect(annotationsOf(cluster, 'missed')).toMatchObject([
    { node: idOf(cluster, 1), detail: { incarnation: 1, count: 10 } },
  ]);
});
