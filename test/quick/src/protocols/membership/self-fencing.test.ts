import { expect, test } from 'vitest';
import { majorityVerdictOn } from '#src/lesson/observer/beliefs.ts';
import type { Node } from '#src/node/runtime/node.ts';
import { addConsensus } from '#src/protocols/consensus.ts';
import { membership } from '#src/protocols/membership/membership.ts';
import { selfFencing } from '#src/protocols/membership/self-fencing.ts';
import type { Verdict } from '#src/protocols/membership/peer.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { annotationsOf, step, tracedCluster } from '../../../../support/simulated/clusters.ts';

/** A node, and four others that keep reporting what they think of it. */
function judged() {
  const cluster = new Cluster({ nodes: 1, seed: 1, protocols: (node) => node.add(selfFencing) });
  const [one] = cluster.members;
  const { id, protocols } = one!;
  const status = { id, incarnation: 1, refutations: 0, proof: new Uint8Array(), by: [], heardMs: 0 };
  /** Whether it considers itself declared dead, after this many of the four have said so for this long. */
  const isDead = (accusers: number, forMs: Milliseconds) => {
    for (let passed = 0; passed < forMs; passed += 100) {
      for (let by = 0; by < 4; by++)
        protocols.receiveClaims(testNodeId(by), by < accusers ? [{ ...status, state: 'dead' }] : []);
      cluster.time.runFor(100);
    }
    return protocols.isDeclaredDead;
  };
  return { cluster, one: one!, isDead };
}

test('what more than half say for two seconds is believed; who hears nobody stays what it was', () => {
  const { cluster, isDead } = judged();
  expect([isDead(2, 10_000), isDead(3, 1_500), isDead(3, 1_500)]).toEqual([false, false, true]);
  cluster.time.runFor(10_000);
  expect([isDead(3, 500), isDead(2, 500)]).toEqual([true, false]);
});

test('what it was accused of while it did not run counts from when it runs again', () => {
  const { cluster, one, isDead } = judged();
  isDead(4, 1_500);
  one.pause();
  cluster.time.runFor(20_000);
  one.resume();
  expect([isDead(4, 1_500), isDead(4, 1_500)]).toEqual([false, true]);
});

test('FENCE-2 who hears all and is heard by none leads nothing, holds no lock and writes nothing, until it is heard', () => {
  const overlay = { raftMembers: () => [], isPartial: false, contacts: () => [] };
  const protocolsOf = (node: Node) => addConsensus(node, { membership: node.add(membership), overlay });
  const cluster = tracedCluster({ nodes: 3, seed: 1, delay: () => 5, maxWriteMs: 1, protocols: protocolsOf });
  step(cluster, 0, ({ elections, kv }) => elections.whenConfigured(() => kv.put('x', 'first', () => {})));
  cluster.time.runFor(5_000);
  const { id, protocols } = cluster.members.find((each) => each.protocols.elections.state().role === 'leader')!;
  const held = () => protocols.lock.state('door').held;
  protocols.lock.acquire('door', { leaseMs: 60_000 }, () => {});
  cluster.time.runFor(1_000);
  expect(held()).toBe(1);

  cluster.setRules(cluster.members.flatMap(({ id: to }) => (to === id ? [] : [{ from: id, to, blackhole: true }])));
  cluster.time.runFor(15_000);
  expect(annotationsOf(cluster, 'declared-dead')).not.toEqual([]);
  expect([protocols.elections.state().role === 'leader', held()]).toEqual([false, null]);
  const ends: unknown[] = [];
  const put = () => protocols.kv.put('x', 'late', (end) => ends.push(end));
  put();
  cluster.time.runFor(100);
  cluster.setRules([]);
  cluster.time.runFor(5_000);
  put();
  cluster.time.runFor(5_000);
  expect(ends).toMatchObject([{ ok: false, reason: 'declared-dead' }, { ok: true }]);
});

test.each<[string, Verdict[], Verdict | null]>([
  ['more than half', ['dead', 'dead', 'alive'], 'dead'],
  ['half', ['dead', 'alive'], null],
  ['the largest of three parts', ['dead', 'dead', 'alive', 'suspect'], null],
])('the verdict of a class: what %s of those who tell of a node hold', (_share, held, verdict) => {
  const of = 'the node' as NodeId;
  const doubtsOf = (own: Verdict) => ({ suspect: own === 'suspect' ? [of] : [], dead: own === 'dead' ? [of] : [] });
  const voters = held.map((each, i) => [`voter ${i}` as NodeId, doubtsOf(each)] as const);
  const majority = majorityVerdictOn(of, new Map([...voters, [of, doubtsOf('alive')]]));
  expect(majority).toMatchObject({ id: of, verdict, disputed: true });
  const holding = (wanted: Verdict) => voters.flatMap(([by], i) => (held[i] === wanted ? [by] : []));
  expect(majority.votes).toEqual({ alive: holding('alive'), suspect: holding('suspect'), dead: holding('dead') });
});
