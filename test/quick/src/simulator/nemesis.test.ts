import { describe, expect, test } from 'vitest';
import { membership } from '#src/protocols/membership/membership.ts';
import { drawFaults, type TimedFault, type FaultKind } from '#src/simulator/fault.ts';
import { Nemesis } from '#src/simulator/nemesis.ts';
import { Random } from '#src/node/runtime/random.ts';
import { eventsOf, tracedCluster } from '../../../support/simulated/clusters.ts';

function haunted(...faults: TimedFault[]) {
  const cluster = tracedCluster({ nodes: 3, seed: 1, maxWriteMs: 10, protocols: (node) => node.add(membership) });
  const nemesis = new Nemesis(cluster, faults);
  const of = (index: number) => eventsOf(cluster, index);
  return { cluster, nemesis, of, types: (index: number) => of(index).map(({ type }) => type) };
}

describe('the nemesis', () => {
  test('crashes a node, and restarts it with its links, in an incarnation of its own', () => {
    const { cluster, of, types } = haunted({ do: 'crash', at: 100, node: 0, forMs: 500 });
    cluster.time.runFor(400);
    expect([types(0).at(-1), cluster.members[0]!.isRunning]).toEqual(['crash', false]);
    cluster.time.runFor(400);
    const second = of(0).filter(({ incarnation }) => incarnation === 2);
    expect(second.slice(0, 2).map(({ type }) => type)).toEqual(['start', 'restart']);
    expect(cluster.members[0]!.transport.neighbours()).toHaveLength(2);
    // Its reservation for the Lamport clock was durable, so the clock doesn't go back.
    const [last, first] = [of(0).findLast((event) => event.incarnation === 1)!, second[0]!];
    expect(first.lamport).toBeGreaterThan(last.lamport);
  });

  test('a wiped node finds nothing, and one that two pauses hold runs when both have ended', () => {
    const { cluster, of } = haunted(
      { do: 'crash', at: 100, node: 0, forMs: 500, keepDisk: false },
      { do: 'pause', at: 100, node: 1, ms: 500 },
      { do: 'pause', at: 300, node: 1, ms: 1_000 },
    );
    cluster.time.runFor(1_400);
    expect(of(0)).toContainEqual(expect.objectContaining({ type: 'restart', entries: 0 }));
    expect(of(1)).toContainEqual(expect.objectContaining({ type: 'resume', pausedMs: 1_200 }));
  });

  test('a cut closes one link, and opens it again; a swizzle isolates and lets go', () => {
    const { cluster } = haunted(
      { do: 'partition', at: 100, groups: [[0], [1]], style: 'cut', forMs: 500 },
      { do: 'swizzle', at: 5_000, nodes: [0, 1], back: [0, 1], stepMs: 5_000 },
    );
    const neighbours = () => cluster.members.map(({ transport }) => transport.neighbours().length);
    cluster.time.runFor(200);
    expect(neighbours()).toEqual([1, 1, 2]);
    cluster.time.runFor(500);
    expect(neighbours()).toEqual([2, 2, 2]);
    const verdict = () => cluster.members[2]!.protocols.members().map(({ verdict: of }) => of);
    cluster.time.runUntil(14_500);
    expect(verdict()).toContain('suspect');
    cluster.time.runUntil(40_000);
    expect(verdict()).toEqual(['alive', 'alive']);
  });

  test('heal ends all that ends, and the killed stay dead', () => {
    const { cluster, nemesis } = haunted(
      { do: 'crash', at: 100, node: 0 },
      { do: 'crash', at: 100, node: 1, forMs: 1e6 },
      { do: 'pause', at: 100, node: 2, ms: 1e6 },
    );
    cluster.time.runFor(1_000);
    nemesis.heal();
    expect(cluster.members.map(({ isRunning }) => isRunning)).toEqual([false, true, true]);
    expect([...nemesis.crashedForGood]).toEqual([0]);
  });
});

test('SIM-3 a kind that takes no part does not shift what the others draw', () => {
  const kinds: FaultKind[] = ['kill', 'crash', 'pause', 'cut', 'swizzle', 'clock-jump', 'drift'];
  for (let seed = 0; seed < 30; seed++) {
    const all = drawFaults(new Random(seed), kinds, 5, 1_000);
    const some = drawFaults(new Random(seed), kinds.slice(2), 5, 1_000);
    expect(all.filter((fault) => fault.do !== 'crash')).toEqual(some);
  }
});
