import { describe, expect, test } from 'vitest';
import { Random } from '#src/node/runtime/random.ts';
import { ByTime } from '#src/node/trace/by-time.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import { ObservedClock } from '#src/node/trace/observed-clock.ts';
import { extraLevelsOf, samplingLevelOf, type BatchSummary } from '#src/node/trace/batch-summary.ts';
import { LOST_AFTER_MS, TraceIndex } from '#src/node/trace/trace-index.ts';
import { TracedIncarnation, receiptFrom, sendTo } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { randomExecution } from '../../../../support/simulated/random-execution.ts';
import { tries } from '../../../../support/tries.ts';
import { traceIndexOf } from '../../../../support/traces/trace-builder.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];

function shuffled(events: readonly TraceEvent[], seed: number): TraceEvent[] {
  const random = new Random(`shuffle ${seed}`);
  const keys = new Map(events.map((event) => [event, random.next()]));
  return events.toSorted((a, b) => keys.get(a)! - keys.get(b)!);
}

/** The ends of all links that were open at that time. */
function openLinksAt(traceIndex: TraceIndex, at: number) {
  const nodes = traceIndex.nodes();
  const ends = nodes.flatMap((node) => nodes.map((peer) => ({ node, peer })));
  return ends.filter(({ node, peer }) => traceIndex.linkOpenAt(node, peer, at));
}

/** Messages that were sent by then, and had neither arrived nor been given up. */
function flightsAt(traceIndex: TraceIndex, at: number) {
  const flights = traceIndex.flightsDuring(at, at);
  return flights.filter(({ arrivesAt, givenUpAt }) => (arrivesAt ?? givenUpAt) > at);
}

/** Everything that's known about a time, in a fixed order. */
function seenAt(traceIndex: TraceIndex, at: number) {
  const states = traceIndex.nodes().map((node) => `${node} ${traceIndex.stateAt(node, at)}`);
  const links = openLinksAt(traceIndex, at).map(({ node, peer }) => `${node}>${peer}`);
  const flights = flightsAt(traceIndex, at).map(
    ({ from, send, message, to, arrivesAt }) => `${from}.${send.incarnation}.${message}>${to} ${arrivesAt}`,
  );
  const times = traceIndex.between(at - 13, at).map((event) => event.at);
  return [states.sort(), links.sort(), flights.sort(), times];
}

describe('of a random execution', () => {
  const runs = Array.from({ length: tries(2, 50) }, (_, seed) => {
    const { events } = randomExecution(seed);
    return { seed, events, traceIndex: traceIndexOf(events) };
  });

  test.each(runs)('the order in which events come does not matter (seed $seed)', (run) => {
    const mixed = traceIndexOf([...shuffled(run.events, run.seed), ...run.events]);
    expect(mixed.size).toBe(run.events.length);
    for (let at = 0; at < mixed.timeRange!.to + 10; at += 13)
      expect(seenAt(mixed, at)).toEqual(seenAt(run.traceIndex, at));
  });

  test.each(runs)('flights are the messages between their two times (seed $seed)', ({ events, traceIndex }) => {
    const flights = events
      .filter((event) => event.type === 'send')
      .map((event) => {
        const receipts = traceIndex.causality.receiptsOf(event).map(({ at }) => at);
        const end = receipts.length > 0 ? Math.min(...receipts) : event.at + LOST_AFTER_MS;
        return { from: event.at, end };
      });
    for (let at = 0; at < traceIndex.timeRange!.to; at += 29) {
      const underWay = flights.filter(({ from, end }) => from <= at && end > at);
      expect(flightsAt(traceIndex, at)).toHaveLength(underWay.length);
    }
  });
});

describe('states and links', () => {
  test('whoever does anything is up, and a pause that was noticed later was one', () => {
    const a = new TracedIncarnation(A);
    const traceIndex = traceIndexOf([a.did(20, sendTo(B)), a.did(500, { type: 'pause', lengthMs: 400 })]);
    const states = [10, 20, 150, 499, 500].map((at) => traceIndex.stateAt(A, at));
    expect(states).toEqual(['never-seen', 'up', 'paused', 'paused', 'up']);
    expect(traceIndex.stateAt(B, 50)).toBe('never-seen');
    const lives = traceIndex.runStatesDuring(A, 10, 600).map(({ state, from, to }) => [state, from, to]);
    expect(lives).toEqual([
      ['never-seen', 10, 20],
      ['up', 20, 100],
      ['paused', 100, 500],
      ['up', 500, 600],
    ]);
  });

  test('a link is open at an end while that incarnation lasts, or until it says otherwise', () => {
    const [one, two, other] = [new TracedIncarnation(A, 1), new TracedIncarnation(A, 2), new TracedIncarnation(B)];
    const traceIndex = traceIndexOf([
      one.did(1, { type: 'up', peer: B }),
      other.did(2, { type: 'up', peer: A }),
      one.did(10, { type: 'crash' }),
      two.did(20, { type: 'start' }),
      other.did(25, { type: 'down', peer: A, reason: 'gone' }),
      two.did(30, { type: 'up', peer: B }),
    ]);
    const open = (at: number) => openLinksAt(traceIndex, at).map(({ node }) => node);
    expect([0, 5, 10, 20, 26, 30].map(open)).toEqual([[], [A, B], [B], [B], [], [A]]);
  });

  const order = (version: number | null, node: { slowMs?: number } | null): EventBody => ({
    type: 'order',
    title: 'slows',
    version,
    under: node && { links: [], node },
  });

  test('what lies upon a node is what its newest order said, if it said anything', () => {
    const a = new TracedIncarnation(A);
    const told = [order(1, { slowMs: 5 }), order(null, null), order(2, {})];
    const traceIndex = traceIndexOf(told.map((each, i) => a.did(10 * (i + 1), each)));
    const activeFaults = [5, 10, 20, 30].map((at) => traceIndex.faultsAt(A, at).node);
    expect(activeFaults).toEqual([{}, { slowMs: 5 }, { slowMs: 5 }, {}]);
  });

  test('an order is there once, at the time when the first node heard of it', () => {
    const [a, b] = [new TracedIncarnation(A), new TracedIncarnation(B)];
    const heard = [b.did(12, order(1, null)), a.did(10, order(1, null))];
    const alone = [a.did(40, order(null, null)), a.did(50, order(null, null))];
    const times = traceIndexOf([...heard, ...alone])
      .orders()
      .map(({ at }) => at);
    expect(times).toEqual([10, 40, 50]);
  });
});

describe('messages', () => {
  test('one without a receipt is under way until it is given up, and then lost', () => {
    const traceIndex = traceIndexOf([new TracedIncarnation(A).did(100, sendTo(B))]);
    const end = 100 + LOST_AFTER_MS;
    const underWay = [99, 100, end - 1, end].map((at) => flightsAt(traceIndex, at).length);
    expect(underWay).toEqual([0, 1, 1, 0]);
  });

  test('TRACE-6 one has only arrived if both of its ends have reported it', () => {
    const send = new TracedIncarnation(A).did(100, sendTo(B));
    const receiptAt = (node: typeof A) => new TracedIncarnation(node).did(150, receiptFrom(A), { [A]: 1 });
    const arrivalsOf = (...events: TraceEvent[]) =>
      flightsAt(traceIndexOf(events), 120).map(({ arrivesAt }) => arrivesAt);
    expect(arrivalsOf(send, receiptAt(B))).toEqual([150]);
    expect(arrivalsOf(receiptAt(B))).toEqual([]);
    expect(arrivalsOf(send, receiptAt(testNodeId(2)))).toEqual([null]);
  });

  test('a lab’s own slow links count, too', () => {
    const traceIndex = new TraceIndex();
    traceIndex.setLabLatencies([{ from: A, to: B, latencyMs: 12_000 }]);
    traceIndex.add(new TracedIncarnation(A).did(100, sendTo(B)));
    expect(flightsAt(traceIndex, 100)[0]!.givenUpAt).toBe(100 + LOST_AFTER_MS + 12_000);
  });

  test('of two copies the first one ends the flight, whichever is told first, however late', () => {
    const b = new TracedIncarnation(B);
    const sending = new TracedIncarnation(A).did(100, sendTo(B));
    const receipts = [9_000, 9_500].map((at) => b.did(at, receiptFrom(A), { [A]: 1 }));
    for (const told of [receipts, receipts.toReversed()]) {
      const traceIndex = traceIndexOf([sending, ...told]);
      expect([8_999, 9_000].map((at) => flightsAt(traceIndex, at).length)).toEqual([1, 0]);
    }
  });

  const told = (at: number, level: number): BatchSummary => ({
    at,
    level,
    events: 1,
    leftOut: new Map(),
    lost: 4,
  });

  test('one whose receipt was not to be told is neither under way nor lost', () => {
    const message = [1, 2, 3, 4, 5].find((number) => samplingLevelOf(A, number) === 0)!;
    const traceIndex = traceIndexOf([new TracedIncarnation(A).did(100, sendTo(B, message))]);
    traceIndex.addSummary(B, told(50, 0));
    expect(flightsAt(traceIndex, 101)).toHaveLength(1);
    traceIndex.addSummary(B, told(150, 1 + extraLevelsOf(sendTo(B, message).protocol)));
    expect(flightsAt(traceIndex, 101)).toHaveLength(0);
    expect(traceIndex.flightsDuring(0, 1e6)).toEqual([]);
  });
});

describe('what is kept', () => {
  test('what makes room is gone, and what it changed is still known', () => {
    const a = new TracedIncarnation(A);
    const up = a.did(2, { type: 'up', peer: B });
    const sends = Array.from({ length: 20 }, (_, i) => a.did(10 + i, sendTo(B, i)));
    const traceIndex = traceIndexOf([up, ...sends], 10);
    expect([traceIndex.size, traceIndex.timeRange]).toEqual([10, { from: 20, to: 29 }]);
    expect(flightsAt(traceIndex, 40)).toHaveLength(10);
    expect(traceIndex.linkOpenAt(A, B, 15)).toBe(true);
  });

  test('things by time are what a sorted array would be', () => {
    const random = new Random('by time');
    const byTime = new ByTime<{ at: number }>(({ at }) => at);
    let model: { at: number }[] = [];
    for (let step = 0; step < 3_000; step++) {
      const gone = random.next() < 0.3 ? model[random.below(model.length + 1)] : undefined;
      // Few distinct times, so that many things share one, and chunks begin between equal times.
      const added = { at: random.below(40) / 2 };
      model = gone === undefined ? [...model, added] : model.filter((thing) => thing !== gone);
      if (gone === undefined) byTime.add(added);
      else byTime.remove(gone);
      if (step % 100 !== 0) continue;
      const sorted = model.toSorted((a, b) => a.at - b.at);
      expect(byTime.between(-1, Infinity).every((thing, i) => thing === sorted[i])).toBe(true);
      expect(byTime.size).toBe(sorted.length);
      for (let time = 0; time < 20; time += 0.5) {
        const [before, after] = [byTime.before(time), byTime.after(time)];
        expect(before === sorted.findLast(({ at }) => at < time)).toBe(true);
        expect(after === sorted.find(({ at }) => at > time)).toBe(true);
      }
    }
  });
});

describe('a node’s times by the observer’s clock, 1,000 ms behind it,', () => {
  const clockOf = (...arrivals: [arrivedAt: number, tookMs: number][]) => {
    const clock = new ObservedClock();
    for (const [arrivedAt, tookMs] of arrivals) clock.arrived(arrivedAt - tookMs + 1_000, arrivedAt);
    return clock;
  };

  test('are those of the quickest message, which is forgotten after another window', () => {
    const quickest = [
      [100, 300],
      [200, 4],
      [300, 90],
    ] as [number, number][];
    expect(clockOf(...quickest).correct(1_900)).toBe(904);
    expect(clockOf([0, 2], [15_000, 50]).correct(16_000)).toBe(15_002);
    expect(clockOf([0, 2], [15_000, 50], [30_000, 50]).correct(31_000)).toBe(30_050);
  });

  test('keep their order, however much better the estimate becomes', () => {
    const clock = clockOf([100, 300]);
    expect(clock.correct(1_200)).toBe(500);
    clock.arrived(1_196, 200);
    expect([clock.correct(1_201), clock.correct(1_600)]).toEqual([500, 604]);
  });
});
