import { expect, test } from 'vitest';
import {
  trafficInMinuteBefore,
  chartPathOf,
  roundUpForAxis,
  slowestDirection,
} from '#client/views/spacetime/traffic.ts';
import { extraLevelsOf } from '#src/node/trace/batch-summary.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder, traceIndexOf } from '../../../../support/traces/trace-builder.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];

/** A trace of messages that each take `tookMs`. */
class Talk extends TraceBuilder {
  #message = 0;

  sent(at: number, { from = A, to = B, count = 1, tookMs = 20 }): this {
    for (let i = 0; i < count; i++) {
      const sent = { protocol: 'gossip', message: ++this.#message, bytes: 10 };
      this.did(from, at, { type: 'send', to, kind: 'k', ...sent });
      this.did(to, at + tookMs, { type: 'receive', from, ...sent });
    }
    return this;
  }
}

const minuteOf = (traceIndex: TraceIndex, end: number) => trafficInMinuteBefore(end, traceIndex, [], null);

test('the chart has each second’s messages and the link where they take longest, live or in a recording', () => {
  const traceIndex = new Talk()
    .sent(95_100, { count: 3, tookMs: 900 })
    .sent(97_500, { from: B, to: A, tookMs: 40 })
    .sent(120_100, { count: 2 })
    .traceIndex();
  const then = minuteOf(traceIndex, 99).slice(-5);
  expect(then.map(({ messages }) => messages)).toEqual([null, 3, 0, 1, 0]);
  expect(slowestDirection(99, traceIndex)).toMatchObject({ from: A, to: B, meanMs: 900 });
  expect(minuteOf(traceIndex, 121).at(-1)!.messages).toBe(2);
  expect([121, 200].map((end) => slowestDirection(end, traceIndex)?.meanMs)).toEqual([20, undefined]);
});

test('what is told late still counts, and what waited in queues is remembered for as long as it is drawn', () => {
  const talk = new Talk().sent(95_100, {}).sent(98_100, {});
  const [send, receive, ...late] = talk.events;
  const traceIndex = traceIndexOf([send!, receive!]);
  const before = trafficInMinuteBefore(99, traceIndex, [], 5_000);
  for (const event of late) traceIndex.add(event);
  const after = trafficInMinuteBefore(101, traceIndex, before, 200).slice(-6);
  expect(after.map(({ messages }) => messages)).toEqual([1, 0, 0, 1, 0, 0]);
  expect(after.map(({ queuedBytes: waiting }) => waiting)).toEqual([null, null, null, 5_000, null, 200]);
});

test('where nodes tell of only one message in four, it counts as four', () => {
  const traceIndex = new Talk().sent(95_500, {}).traceIndex();
  const told = { events: 1, leftOut: new Map(), lost: 0 };
  traceIndex.addSummary(A, { at: 95_000, level: 0, ...told });
  traceIndex.addSummary(A, { at: 96_000, level: 2 + extraLevelsOf('gossip'), ...told });
  expect(minuteOf(traceIndex, 96).at(-1)!.messages).toBe(4);
});

test('a line is broken where nothing is known, and its axis ends at a round number', () => {
  expect(chartPathOf([null, 5, 10, null, 0], 10)).toBe('M0.25 0.5h0L0.5 0M1 1h0');
  expect([0, 1, 12, 50, 730].map(roundUpForAxis)).toEqual([1, 1, 20, 50, 1_000]);
});
