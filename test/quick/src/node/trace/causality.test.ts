import { describe, expect, test } from 'vitest';
import { MAX_CLOCK_ENTRIES } from '#src/node/clocks/event-clock.ts';
import { type CausalOrder, compare } from '#src/node/clocks/vector-clock.ts';
import { Random } from '#src/node/runtime/random.ts';
import { Causality } from '#src/node/trace/causality.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { flood } from '../../../../support/simulated/flood.ts';
import { TracedIncarnation, receiptFrom, sendTo } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { randomExecution } from '../../../../support/simulated/random-execution.ts';
import { tries } from '../../../../support/tries.ts';
import type { TrueOrder } from '../../../../support/traces/true-order.ts';
import { eventsOf, line, tracedCluster } from '../../../../support/simulated/clusters.ts';

function indexOf(...events: TraceEvent[]): Causality {
  const index = new Causality();
  for (const event of events) index.add(event);
  return index;
}

describe('of random executions, with pauses, crashes, lost messages and copies,', () => {
  const runs = Array.from({ length: tries(20, 300) }, (_, seed) => {
    const truth = randomExecution(seed);
    return { truth, index: indexOf(...truth.events), mayMiss: hasLaterIncarnations(truth) };
  });

  function hasLaterIncarnations({ events }: TrueOrder): boolean {
    return events.some(({ incarnation }) => incarnation > 1);
  }

  test('TRACE-4 CLOCK-2 CLOCK-3 the order is true happened-before; bare vectors miss what incarnations have forgotten', () => {
    for (const [seed, { truth, index, mayMiss }] of runs.entries()) {
      const vectors = truth.events.map(({ vector }) => new Map(Object.entries(vector)));
      for (const [b, event] of truth.events.entries()) {
        const cone = index.cone(event);
        for (const [a, other] of truth.events.entries()) {
          const truly = truth.order(a, b);
          const said = compare(vectors[a]!, vectors[b]!);
          if (cone.orderOf(other) !== truly || !(said === truly || (mayMiss && said === 'concurrent')))
            expect.fail(`seed ${seed}: ${a} to ${b} is ${truly}`);
        }
      }
    }
    expect(new Set(runs.map(({ mayMiss }) => mayMiss)).size).toBe(2);
  });

  test('TRACE-5 with holes order is missed at most, never invented, and both ends agree', () => {
    const OPPOSITE = { before: 'after', after: 'before', equal: 'equal', concurrent: 'concurrent' };
    let missed = 0;
    for (const [seed, { truth, mayMiss }] of runs.entries()) {
      const random = new Random(`holes ${seed}`);
      const kept = [...truth.events.entries()].filter(() => random.next() < 0.5);
      const index = indexOf(...kept.map(([, event]) => event));
      const cones = new Map(kept.map(([position, event]) => [position, index.cone(event)]));
      for (const [b, event] of kept) {
        const cone = cones.get(b)!;
        for (const [a, other] of kept) {
          const said = cone.orderOf(other);
          const isSaidFromOtherEnd = cones.get(a)!.orderOf(event) === OPPOSITE[said];
          if (!isSaidFromOtherEnd) expect.fail(`seed ${seed}: ${a} to ${b}`);
          if (said === truth.order(a, b)) continue;
          expect([said, mayMiss]).toEqual(['concurrent', true]);
          missed += 1;
        }
      }
    }
    expect(missed).toBeGreaterThan(0);
  });

  test('TRACE-6 every receipt has its true sending, copies and later incarnations included', () => {
    let copies = 0;
    for (const { truth, index } of runs)
      for (const [at, event] of truth.events.entries()) {
        if (event.type !== 'receive') continue;
        const send = index.sendOf(event)!;
        expect(send).toBe(truth.events[truth.causes[at]!.at(-1)!]);
        const receipts = index.receiptsOf(send);
        expect(receipts).toContain(event);
        copies += receipts.length - 1;
      }
    expect(copies).toBeGreaterThan(0);
  });
});

describe('by hand', () => {
  const [A, B, C] = [testNodeId(0), testNodeId(1), testNodeId(2)];
  const local = { type: 'up', peer: testNodeId(9) } as const;
  const [a, b, c] = [new TracedIncarnation(A), new TracedIncarnation(B), new TracedIncarnation(C)];
  const [a1, a2] = [a.did(1, local), a.did(2, sendTo(B))];
  const [b1, b2] = [b.did(1, local), b.did(3, receiptFrom(A), { [A]: 2 })];
  const c1 = c.did(1, local);

  const standing = (index: Causality, event: TraceEvent, order: CausalOrder) =>
    [...index.rows()].flatMap(([, events]) => events.filter((other) => index.cone(event).orderOf(other) === order));
  const past = (index: Causality, event: TraceEvent) => standing(index, event, 'before');
  const future = (index: Causality, event: TraceEvent) => standing(index, event, 'after');

  test('TRACE-4 every other event is past, future or concurrent, in whatever order they came', () => {
    const index = indexOf(b2, a2, c1, a1, b1);
    expect(past(index, b2)).toEqual([b1, a1, a2]);
    expect(future(index, a1)).toEqual([b2, a2]);
    expect([a1, a2, c1].map((event) => index.cone(b1).orderOf(event))).toEqual(Array(3).fill('concurrent'));
    expect([index.add({ ...a1 }), index.eventsOf(A)]).toEqual([false, [a1, a2]]);
  });

  test('the newest are kept, and nothing of the others', () => {
    const index = new Causality(3);
    for (const event of [a2, c1, c.did(2, local), b2]) index.add(event);
    expect([...index.rows()].map(([node, { length }]) => [node, length])).toEqual([
      [C, 2],
      [B, 1],
    ]);
    expect(index.sendOf(b2)).toBeUndefined();
  });
});

test('in a lecture, a chain of messages shows the order although no clock holds all of it', () => {
  const nodes = MAX_CLOCK_ENTRIES + 5;
  const cluster = tracedCluster({ nodes, seed: 1, links: line(nodes), protocols: (node) => node.add(flood) });
  const events = eventsOf(cluster);
  const [start, end] = [cluster.members[0]!, cluster.members.at(-1)!];
  start.node.step(() => start.protocols.broadcast(1));
  cluster.time.runFor(60_000);
  const heard = events.find(({ type, node }) => type === 'receive' && node === end.id)!;
  const sent = events.find(({ type, node }) => type === 'send' && !(node in heard.vector))!;
  const index = indexOf(...events);
  expect([index.cone(heard).orderOf(sent), index.cone(sent).orderOf(heard)]).toEqual(['before', 'after']);
});
