import { expect, test } from 'vitest';
import { shortened } from '#src/node/trace/shortened.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { MAX_ORDERS } from '#src/node/trace/trace-index.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder, traceIndexOf } from '../../../../support/traces/trace-builder.ts';

const [LIAR, HONEST] = [testNodeId(0), testNodeId(1)];

test.each([
  ['marks', '\u0301'],
  ['marks with joiners between them', '\u0301\u200d'],
  ['enclosing marks', '\u20dd'],
])('PAGE-3 a text with a tower of %s is shown low', (_, mark) => {
  const text = `a${mark.repeat(20)}b`;
  expect(shortened(text)).toBe(`${text.slice(0, 7)}b`);
});

test.each(['Nguyễn'.normalize('NFD'), 'လျှော့', 'בְּרֵאשִׁ֖ית', 'क्षत्रिय', '❤️‍🔥 🏴󠁧󠁢󠁳󠁣󠁴󠁿 1️⃣'])(
  'PAGE-3 honest marks stay: %s',
  (text) => {
    expect(shortened(text)).toBe(text);
  },
);

test('a student who cuts links all the time displaces nobody else’s orders', () => {
  const trace = new TraceBuilder().did(HONEST, 0, { type: 'order', title: 'splits', version: 1, under: null });
  for (let at = 1; at <= 2 * MAX_ORDERS; at++)
    trace.did(LIAR, at, { type: 'order', title: `cut ${at}`, version: null, under: null });
  const titles = trace
    .traceIndex()
    .orders()
    .map(({ title }) => title);
  expect([titles[0], titles.at(-1), titles.length]).toEqual(['splits', `cut ${2 * MAX_ORDERS}`, MAX_ORDERS]);
});

test('many messages with one number aren’t all compared with each other', () => {
  const workFor = (count: number) => {
    const trace = new TraceBuilder();
    const message = { protocol: 'x', message: 1, bytes: 1 };
    for (let i = 0; i < count; i++) {
      trace.did(LIAR, i, { type: 'receive', from: LIAR, ...message });
      trace.did(LIAR, i, { type: 'send', to: LIAR, kind: '', ...message });
    }
    let reads = 0;
    const counted = (event: TraceEvent) => Object.defineProperty(event, 'bytes', { get: () => (reads++, 1) });
    traceIndexOf(trace.events.map(counted));
    return reads;
  };
  expect(workFor(200) / workFor(100)).toBeLessThan(3);
});
