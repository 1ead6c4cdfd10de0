import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { MAX_VECTOR_ENTRIES } from '#src/node/clocks/event-clock.ts';
import { Random } from '#src/node/runtime/random.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import { writeTraceFile } from '#src/node/trace/file/trace-file.ts';
import { decodeEventBatch, encodeEventBatch, MAX_BATCH_EVENTS, MAX_EVENT_BYTES } from '#src/node/wire/event-batch.ts';
import { decodeBody, encodeBody } from '#src/node/wire/frame.ts';
import { decodeLinkMessage, encodeLinkMessage, MAX_BATCH_BYTES } from '#src/node/wire/link-messages.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { ONE_OF_EACH } from '../../../../support/traces/one-of-each.ts';
import { randomExecution } from '../../../../support/simulated/random-execution.ts';
import { tries } from '../../../../support/tries.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];
const LEFT = { sent: 1, sentBytes: 20, received: 0, receivedBytes: 0 };
const HEAD = { sentAt: 1.5e12 + 0.25, level: 3, lost: 7, leftOut: new Map([['p', LEFT]]) };

function stamped(happening: EventBody, sequence = 1, incarnation = 1): TraceEvent {
  const vector = { [A]: tickOf({ incarnation, sequence }), [B]: sequence > 4 ? 2 ** 40 : 1 };
  const clocks = { incarnation, sequence, lamport: 2 * sequence, vector };
  return { node: A, ...clocks, at: 2.5, wallClockMs: -1.5, monotonic: 1e-9, ...happening };
}
const annotation = (detail: Record<string, string>, sequence?: number) =>
  stamped({ type: 'annotation', protocol: 'p', kind: 'k', detail }, sequence);

/** A trace file can hold half an emoji, but UTF-8 can't. */
const down = { ...ONE_OF_EACH.down, reason: 'cut\n"off" 🔌' };
const EVENTS = Object.values({ ...ONE_OF_EACH, down }).map((happening, i) => stamped(happening, i + 1));

function written(events: readonly TraceEvent[]): Uint8Array {
  const { bytes, taken, tooLarge } = encodeEventBatch(HEAD, events);
  expect([taken, tooLarge]).toEqual([events.length, 0]);
  return bytes;
}

describe('there and back', () => {
  test('BATCH-1 an entry that a full clock has dropped, and takes in again, is no higher than it was', () => {
    const events = [{ [B]: 9 }, {}, { [B]: 4 }].map((others, i) => {
      const event = stamped({ type: 'start' }, i + 1);
      return { ...event, vector: { [A]: tickOf(event), ...others } };
    });
    expect(decodeEventBatch(written(events), A)!.events).toEqual(events);
  });

  test('BATCH-1 a batch only has the entries that have changed, and after a missed one, none is too high', () => {
    const C = testNodeId(2);
    const events = [
      { [B]: 1, [C]: 1 },
      { [B]: 2, [C]: 1 },
      { [B]: 2, [C]: 3 },
    ].map((others, i) => {
      const event = stamped({ type: 'start' }, i + 1);
      return { ...event, vector: { [A]: tickOf(event), ...others } };
    });
    const { bytes } = encodeEventBatch(HEAD, events.slice(2), events[1]);
    expect(decodeEventBatch(bytes, A, events[1])!.events).toEqual(events.slice(2));
    expect(decodeEventBatch(bytes, A, events[0])!.events[0]!.vector).toEqual({ [A]: 3, [B]: 1, [C]: 3 });
  });

  test('BATCH-1 an event of every kind comes back, with its numbers to the last bit', () => {
    expect(decodeEventBatch(written(EVENTS), A)).toEqual({ ...HEAD, events: EVENTS });
  });

  test('BATCH-1 so do all of random executions, each in a fraction of its text', () => {
    for (let seed = 0; seed < tries(2, 20); seed++) {
      const { events } = randomExecution(`batch ${seed}`);
      for (const node of new Set(events.map((event) => event.node))) {
        const own = events.filter((event) => event.node === node);
        const bytes = written(own);
        expect(decodeEventBatch(bytes, node)?.events).toEqual(own);
        expect(bytes.length / JSON.stringify(own).length).toBeLessThan(0.3);
      }
    }
  });

  test('the largest goes by a management message', () => {
    const message = { type: 'events', batch: new Uint8Array(MAX_BATCH_BYTES) } as const;
    expect(decodeLinkMessage(encodeLinkMessage(message))).toBeDefined();
  });

  test('what finds no room goes in the next batch, and nothing twice', () => {
    const events = Array.from({ length: 150 }, (_, i) =>
      annotation({ text: 'x'.repeat(900) + i, only: `${i}` }, i + 1),
    );
    const read: TraceEvent[] = [];
    for (let batches = 0; read.length < events.length; batches++) {
      const { bytes } = encodeEventBatch(HEAD, events.slice(read.length));
      expect(bytes.length).toBeLessThanOrEqual(MAX_BATCH_BYTES);
      read.push(...decodeEventBatch(bytes, A)!.events);
      expect(batches).toBeLessThan(4);
    }
    expect(read).toEqual(events);
  });

  test('many small events go in several batches, so that none keeps an observer busy', () => {
    const events = Array.from({ length: MAX_BATCH_EVENTS + 1 }, (_, i) => annotation({}, i + 1));
    const { bytes, taken } = encodeEventBatch(HEAD, events);
    expect([taken, decodeEventBatch(bytes, A)!.events.length]).toEqual([MAX_BATCH_EVENTS, MAX_BATCH_EVENTS]);
    const { value } = decodeBody(bytes) as { value: unknown[][] };
    const encodedEvents = value.at(-1)!;
    const tooMany = value.with(-1, [...encodedEvents, encodedEvents[0]]);
    expect(decodeEventBatch(encodeBody(tooMany), A)).toBeUndefined();
  });

  test('what fits into no batch is passed over and counted, and what follows it comes', () => {
    const long = 'b'.repeat(MAX_EVENT_BYTES);
    const keys = Array.from({ length: 40 }, (_, i) => [`k${i}`, 'x'.repeat(1_000)]);
    const often = Object.fromEntries(keys) as Record<string, string>;
    const events = [annotation({}, 1), annotation({ long }, 2), annotation(often, 3), annotation({ c: 'd' }, 4)];
    const { bytes, taken, tooLarge } = encodeEventBatch(HEAD, events);
    expect([taken, tooLarge]).toEqual([4, 2]);
    expect(decodeEventBatch(bytes, A)!.events).toEqual([events[0], events[3]]);
  });
});

describe('bytes that nobody vouches for', () => {
  test('whatever the bytes: no exception, and what is taken a trace file may hold', () => {
    const good = written(EVENTS);
    const head = { room: TEST_ROOM, exportedAt: 0, names: {} };
    let taken = 0;
    for (let seed = 0; seed < tries(150, 10_000); seed++) {
      const random = new Random(`fuzz ${seed}`);
      const bytes = good.slice(0, random.next() < 0.1 ? 1 + random.below(good.length) : undefined);
      for (let i = random.below(3); i >= 0; i--) bytes[random.below(bytes.length)] = random.below(256);
      const { events } = decodeEventBatch(bytes, A) ?? { events: [] };
      taken += events.length;
      const strange = events.filter((event) => event.node !== A || !v.is(eventSchema, event));
      expect([seed, strange]).toEqual([seed, []]);
      for (const _line of writeTraceFile(head, events));
    }
    expect(taken).toBeGreaterThan(0);
  });

  test.each([['length'], [{ valueOf: 1 }], [-1]])('nor is one of an event %j', (place) => {
    const event = encodeBody([place, 1, { toString: 1, valueOf: 1 }, 1, 0, 0, 0, []]);
    const batch = { sentAt: 1, level: 0, lost: 0, leftOut: [], ids: [], events: [event] };
    expect(decodeEventBatch(encodeBody(batch), A)).toBeUndefined();
  });

  test.for([
    ['a name that is no id', { nobody: 1 }],
    ['a negative tick', { [B]: -1 }],
    ['half a tick', { [B]: 0.5 }],
    [
      'too many entries',
      Object.fromEntries(Array.from({ length: MAX_VECTOR_ENTRIES }, (_, i) => [testNodeId(i + 1), 1])),
    ],
  ] as const)('nor is one whose vector gets %s', ([, entries]) => {
    const second = annotation({}, 2);
    const events = [annotation({}, 1), { ...second, vector: { ...second.vector, ...entries } }];
    expect(decodeEventBatch(written(events), A)).toBeUndefined();
  });

  test('a batch that was cut off is none', () => {
    const good = written(EVENTS);
    for (let length = 0; length < good.length; length++)
      expect(decodeEventBatch(good.subarray(0, length), A)).toBeUndefined();
  });
});
