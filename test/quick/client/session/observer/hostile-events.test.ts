import { expect, test } from 'vitest';
import { boundedEvent } from '#src/lesson/observer/bounded-event.ts';
import { payloadText } from '#client/views/words/sentences.ts';
import { latestSpread } from '#src/protocols/epidemic/spread.ts';
import { writtenNotesOf, MAX_NOTES_PER_WRITER } from '#src/protocols/notes/history.ts';
import { vectorAsText } from '#src/protocols/notes/notes.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { MAX_ORDERS, type Annotation } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/wire/signaling-limits.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder, traceIndexOf } from '../../../../support/traces/trace-builder.ts';

const [LIAR, HONEST] = [testNodeId(0), testNodeId(1)];

const wrote = (vector: { readonly [id: string]: number }, text = 'Hello') => ({
  edition: 0,
  to: null,
  text,
  vector: vectorAsText(vector),
  lamport: 1,
});

test('NOTES-7 a note whose clock a liar has filled with invented nodes still reaches the projector', () => {
  const invented = Array.from({ length: MAX_ROOM_CAPACITY - 1 }, (_, i) => [testNodeId(100 + i), 999_999_999]);
  const vector = { ...Object.fromEntries(invented), [HONEST]: 1 };
  const { events } = new TraceBuilder().annotate(HONEST, 0, 'notes', 'wrote', wrote(vector));
  expect(writtenNotesOf(events.map(boundedEvent) as Annotation[], 0)).toMatchObject([{ author: HONEST, vector }]);
});

test('NOTES-7 a flood of notes displaces only its writer’s own', () => {
  const trace = new TraceBuilder().annotate(HONEST, 0, 'notes', 'wrote', wrote({ [HONEST]: 1 }));
  for (let count = 1; count <= 1_000; count++) trace.annotate(LIAR, count, 'notes', 'wrote', wrote({ [LIAR]: count }));
  const keys = writtenNotesOf(trace.events as Annotation[], 0).map(({ key }) => key);
  expect([keys[0], keys.at(-1), keys.length]).toEqual([`${HONEST} 1`, `${LIAR} 1000`, 1 + MAX_NOTES_PER_WRITER]);
});

test.each([
  ['marks', '\u0301'],
  ['marks with joiners between them', '\u0301\u200d'],
  ['enclosing marks', '\u20dd'],
])('PAGE-3 a note with a tower of %s is shown low, on the projector and on phones', (_, mark) => {
  const text = `a${mark.repeat(20)}b`;
  const { events } = new TraceBuilder().annotate(LIAR, 0, 'notes', 'wrote', wrote({ [LIAR]: 1 }, text));
  const low = `${text.slice(0, 7)}b`;
  expect([writtenNotesOf(events as Annotation[], 0)[0]!.text, payloadText(text)]).toEqual([low, low]);
});

test.each(['Nguyễn'.normalize('NFD'), 'လျှော့', 'בְּרֵאשִׁ֖ית', 'क्षत्रिय', '❤️‍🔥 🏴󠁧󠁢󠁳󠁣󠁴󠁿 1️⃣'])(
  'PAGE-3 honest marks stay: %s',
  (text) => {
    expect(payloadText(text)).toBe(text);
  },
);

test('EPIDEMIC-8 a flood of rumours with one number hides no newer one, and isn’t compared pair by pair', () => {
  const FLOOD = 1_000;
  let comparisons = 0;
  const countingLiar = { valueOf: () => (comparisons++, LIAR) } as unknown as NodeId;
  const trace = new TraceBuilder();
  for (let at = 0; at <= FLOOD; at++)
    trace.annotate(at === FLOOD / 2 ? HONEST : countingLiar, at, 'epidemic', 'started', {
      edition: 0,
      number: 1,
      text: 'Cake',
    });
  const options = { at: Infinity, edition: 0, incarnations: new Map() };
  expect(latestSpread(trace.events as Annotation[], options)?.starter).toBe(HONEST);
  expect(comparisons).toBeLessThan(5 * FLOOD);
});

test('TRACE-23 a student who cuts links all the time displaces nobody else’s orders', () => {
  const trace = new TraceBuilder().did(HONEST, 0, { type: 'order', title: 'splits', version: 1, under: null });
  for (let at = 1; at <= 2 * MAX_ORDERS; at++)
    trace.did(LIAR, at, { type: 'order', title: `cut ${at}`, version: null, under: null });
  const titles = trace
    .traceIndex()
    .orders()
    .map(({ title }) => title);
  expect([titles[0], titles.at(-1), titles.length]).toEqual(['splits', `cut ${2 * MAX_ORDERS}`, MAX_ORDERS]);
});

test('TRACE-24 many messages with one number aren’t all compared with each other', () => {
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
