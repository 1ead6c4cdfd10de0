import type * as v from 'valibot';
import { describe, expect, expectTypeOf, test } from 'vitest';
import type { eventSchema } from '#src/node/trace/event-schema.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import {
  activityLine,
  MAX_LINE_CHARACTERS,
  TRACE_FORMAT,
  writeTraceFile,
  type NodeSummary,
  type TraceFileHead,
} from '#src/node/trace/file/trace-file.ts';
import { TraceFileReader } from '#src/node/trace/file/trace-reader.ts';
import { readTraceFile } from '../../../../support/traces/read-trace-file.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { ONE_OF_EACH } from '../../../../support/traces/one-of-each.ts';
import { randomExecution } from '../../../../support/simulated/random-execution.ts';
import { tries } from '../../../../support/tries.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];
const HEAD: TraceFileHead = { room: TEST_ROOM, exportedAt: 1.7e12, names: { [A]: 'Fox "1"\n' } };

const incarnation = new TracedIncarnation(A);
const EVENTS = Object.values(ONE_OF_EACH).map((happening) => incarnation.did(2.5, happening, { [B]: 0 }));

function fileOf(entries: Iterable<TraceEvent | NodeSummary>): string {
  return [...writeTraceFile(HEAD, entries)].join('');
}

describe('there and back', () => {
  test('TRACE-12 the schema and the union say the same, and the format says its name first', () => {
    expectTypeOf<v.InferOutput<typeof eventSchema>>().toExtend<TraceEvent>();
    expectTypeOf<TraceEvent>().toExtend<v.InferOutput<typeof eventSchema>>();
    expect(fileOf([]).startsWith(`{"format":"${TRACE_FORMAT}","version":13,`)).toBe(true);
  });

  test('TRACE-12 an event of every kind comes back as it was, numbers that JSON lacks included', () => {
    const back = { ok: true, head: HEAD, events: EVENTS, summaries: [], activities: [], boardTexts: [] };
    expect(readTraceFile(fileOf(EVENTS))).toStrictEqual(back);
  });

  test('TRACE-12 so do all of random executions, and whatever a protocol records', () => {
    const detail = {
      ['__proto__']: '["NaN"]',
      constructor: -0,
      number: '-0',
      half: '\ud800',
      e: 1e-7,
    };
    const odd = incarnation.did(1, { type: 'annotation', protocol: 'p', kind: 'k', detail });
    for (let seed = 0; seed < tries(2, 20); seed++) {
      const events = [...randomExecution(seed).events, odd];
      const read = readTraceFile(fileOf(events));
      expect(read.ok && read.events).toStrictEqual(events);
    }
  });

  test('what nodes said of their telling comes back', () => {
    const left = { sent: 1, sentBytes: 20, received: 3, receivedBytes: 40 };
    const leftOut = new Map([['p', left]]);
    const summary = { node: A, summary: { at: 4.5, level: 2, events: 3, lost: 1, leftOut } };
    const file = fileOf([EVENTS[0]!, summary, EVENTS[1]!]);
    expect(readTraceFile(file)).toMatchObject({ events: EVENTS.slice(0, 2), summaries: [summary] });
    const without = file.split('\n').toSpliced(2, 1).join('\n');
    expect(readTraceFile(without)).toMatchObject({ ok: false, line: 4 });
  });

  test('what the class was at comes back', () => {
    const activity = { at: 4.5, state: { lab: 'traitors', settings: [1, null] } };
    const lines = fileOf(EVENTS).split('\n');
    const file = lines.toSpliced(2, 0, activityLine(activity).trimEnd()).join('\n');
    expect(readTraceFile(file)).toMatchObject({ events: EVENTS, activities: [activity] });
  });

  test('a file is read in pieces of any size, and without a last line break', () => {
    const file = fileOf(EVENTS).trimEnd();
    for (const size of [7, 100_000]) {
      const reader = new TraceFileReader();
      const events: TraceEvent[] = [];
      for (let at = 0; at < file.length; at += size) {
        const portion = reader.push(file.slice(at, at + size));
        if (portion.ok) events.push(...portion.events);
      }
      const end = reader.end();
      expect(end.ok && [...events, ...end.events]).toStrictEqual(EVENTS);
    }
  });
});

describe('what is refused', () => {
  const lines = fileOf(EVENTS).trimEnd().split('\n');
  const whole = lines.join('\n');
  const edited = (line: number, from: string, to: string) =>
    lines.with(line - 1, lines[line - 1]!.replace(from, to)).join('\n');

  test.each([
    ['nothing', '', 1],
    ['an older file', edited(1, '"version":13', '"version":12'), 1],
    ['a newer file', edited(1, '"version":13', '"version":14'), 1],
    ['a line that was cut', whole.slice(0, -8), 17],
    ['a line that is missing', lines.toSpliced(3, 1).join('\n'), 16],
    ['an end that is missing', lines.slice(0, -1).join('\n'), 16],
    ['more after the end', `${whole}\n${lines[1]}`, 18],
    ['a wrong field', edited(9, `"to":"${B}"`, '"to":"you"'), 9],
    ['a lesson without a time', edited(2, '{', '{"lesson":{},'), 2],
  ])('%s: one sentence names the line', (_what, file, line) => {
    const read = readTraceFile(file);
    expect(read).toEqual({ ok: false, line, problem: expect.any(String) as string });
    expect(read.ok || read.problem).toMatchSnapshot();
    expect(read.ok || read.problem).toMatch(/^[^\n]*\.$/);
  });

  test('a line without an end is not waited for, nor written', () => {
    const reader = new TraceFileReader();
    const most = 'x'.repeat(MAX_LINE_CHARACTERS);
    expect(reader.push(most).ok).toBe(true);
    const refused = reader.push('x');
    expect(refused).toMatchObject({ ok: false, line: 1 });
    expect(refused.ok || refused.problem).toMatchInlineSnapshot(
      `"Line 1 is longer than 1048576 characters: this is no trace."`,
    );
    expect(reader.push('\n')).toEqual(refused);
    const down = incarnation.did(1, { type: 'down', peer: B, reason: most });
    expect(() => fileOf([down])).toThrow(RangeError);
  });
});
