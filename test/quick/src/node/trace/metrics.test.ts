import { describe, expect, test } from 'vitest';
import { flood, type Flood } from '../../../../support/simulated/flood.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { timeSync } from '#src/protocols/timesync/time-sync.ts';
import { Recorder } from '#src/node/trace/recorder.ts';
import { MAX_COUNTED_PROTOCOLS, Traffic } from '#src/node/trace/metrics.ts';
import { TracedIncarnation, sendTo } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('a recorder gives the newest events in portions, and says how many are gone', () => {
  const recorder = new Recorder(10);
  const incarnation = new TracedIncarnation(testNodeId(0));
  const excerpt = (since: number, limit: number) => {
    const { events, next, dropped } = recorder.since(since, limit);
    return [events.map(({ sequence }) => sequence), next, dropped];
  };
  for (let i = 0; i < 5; i++) recorder.record(incarnation.did(i, { type: 'start' }));
  expect(excerpt(0, 3)).toEqual([[1, 2, 3], 3, 0]);
  expect(excerpt(3, 3)).toEqual([[4, 5], 5, 0]);
  expect(excerpt(9, 3)).toEqual([[], 9, 0]);
  for (let i = 0; i < 20; i++) recorder.record(incarnation.did(i, { type: 'start' }));
  expect(recorder.dropped).toBe(15);
  expect(excerpt(12, 2)).toEqual([[16, 17], 17, 3]);
  expect(excerpt(20, 2)).toEqual([[21, 22], 22, 0]);
});

describe('traffic', () => {
  test('what the events add up to is what each node counted itself', () => {
    const traffic = new Traffic();
    const byNode = new Map<string, Traffic>();
    const trafficOf = (id: string) => {
      if (!byNode.has(id)) byNode.set(id, new Traffic());
      return byNode.get(id)!;
    };
    const cluster = new Cluster<Flood>({
      nodes: 4,
      seed: 'traffic',
      protocols: (node, _incarnation, index) => {
        // One node doesn't run this protocol, so it drops its messages.
        if (index > 0) node.add(timeSync);
        return node.add(flood);
      },
      trace: (event) => [traffic, trafficOf(event.node)].forEach((each) => each.add(event)),
    });
    cluster.linkAll();
    for (const { protocols } of cluster.members) {
      protocols.broadcast('hi');
      cluster.time.runFor(1_500);
    }
    const [first] = cluster.members;
    first!.node.receive(cluster.members[1]!.id, Uint8Array.of(1, 2, 3));
    for (const { id, node } of cluster.members) expect(node.metrics()).toMatchObject(trafficOf(id).all());
    expect(trafficOf(first!.id).all()['?']!.dropped).toMatchObject({ malformed: 1 });
    const sent = cluster.members.map(({ node }) => node.metrics()['flood']!.bytesSent);
    expect(traffic.all()['flood']!.bytesSent).toBe(sent.reduce((sum, bytes) => sum + bytes));
  });

  test('beyond the limit protocols count together', () => {
    const traffic = new Traffic();
    const send = (index: number, protocol: string) => {
      const node = testNodeId(index);
      traffic.add(new TracedIncarnation(node).did(1, { ...sendTo(node), protocol }));
    };
    for (let i = 0; i < 3; i++) send(i, 'p');
    expect(traffic.all()['p']!.messagesSent).toBe(3);
    for (let i = 0; i <= MAX_COUNTED_PROTOCOLS; i++) send(0, `p${i}`);
    expect(Object.keys(traffic.all())).toHaveLength(MAX_COUNTED_PROTOCOLS + 1);
    expect(traffic.all()['?']!.messagesSent).toBe(2);
  });
});
