import * as v from 'valibot';
import { NODE_ID_PATTERN, ROOM_CODE_PATTERN, type Milliseconds, type NodeId, type RoomCode } from '../../vocabulary.ts';
import type { TraceEvent } from '../event.ts';
import { MAX_SAMPLING_LEVEL, type BatchSummary } from '../batch-summary.ts';
import { MAX_COUNTED_PROTOCOLS } from '../metrics.ts';

/**
 * A trace as a file with one JSON value per line: a header, the events, and their number, so that a
 * truncated file can be recognised. In between are nodes' summaries of what they reported.
 *
 *     {"format":"netsplit-trace","version":6,"room":"ACDEFG","exportedAt":1700000000000,"names":{}}
 *     {"node":"k3f9x0a2bc","incarnation":1,"sequence":1, … ,"type":"start"}
 *     {"told":{"node":"k3f9x0a2bc", … ,"level":0,"events":1,"lost":0,"leftOut":[]}}
 *     {"lesson":{"at":1700000000000,"is":{"lab":"traitors", … }}}
 *     {"end":true,"events":1,"told":1}
 */
export const TRACE_FORMAT = 'netsplit-trace';

/** Raise it with every change of the format, or of what notes and lessons hold. No other version is read. */
export const TRACE_FILE_VERSION = 6;

/** 256 clock entries take 7 kB. The rest is for a protocol's own events. */
export const MAX_LINE_CHARACTERS = 1024 * 1024;

/** As many events as 60 full `Recorder`s hold. */
export const MAX_FILE_EVENTS = 600_000;

const MAX_NAME_LENGTH = 200;

const nodeId = v.pipe(v.string(), v.regex(NODE_ID_PATTERN, 'must be a node id'));

export const headSchema = v.strictObject({
  format: v.literal(TRACE_FORMAT),
  version: v.literal(TRACE_FILE_VERSION),
  room: v.custom<RoomCode>((x) => typeof x === 'string' && ROOM_CODE_PATTERN.test(x), 'must be a room code'),
  /** True milliseconds since 1970, on the machine that wrote the file. */
  exportedAt: v.number('must be a number'),
  names: v.record(nodeId, v.pipe(v.string('must be a text'), v.maxLength(MAX_NAME_LENGTH, 'must be shorter'))),
});
type Head = v.InferOutput<typeof headSchema>;

export type TraceFileHead = Omit<Head, 'format' | 'version'>;

const count = v.pipe(v.number('must be a number'), v.safeInteger('must be whole'), v.minValue(0));

/** A node's summary of a batch, so that readers know what is missing. Files call it `told`. */
export const summarySchema = v.strictObject({
  told: v.strictObject({
    node: nodeId,
    at: v.number('must be a number'),
    level: v.pipe(count, v.maxValue(MAX_SAMPLING_LEVEL)),
    events: count,
    lost: count,
    leftOut: v.pipe(
      v.array(
        v.strictObject({
          protocol: v.string('must be a text'),
          sent: count,
          sentBytes: count,
          received: count,
          receivedBytes: count,
        }),
      ),
      v.maxLength(MAX_COUNTED_PROTOCOLS, 'must be shorter'),
    ),
  }),
});

/** The lesson's state (`is`) from a time on. The trace doesn't interpret it. */
export interface LessonAt {
  readonly at: Milliseconds;
  readonly is: unknown;
}

export const lessonAtSchema = v.strictObject({
  lesson: v.strictObject({ at: v.number('must be a number'), is: v.unknown() }),
});

export const endSchema = v.strictObject({
  end: v.literal(true),
  events: v.number(),
  told: v.number(),
});

export interface NodeSummary {
  readonly node: NodeId;
  readonly told: BatchSummary;
}

/** @throws {RangeError} if no reader would accept it: too many events, or too long a line */
export function* writeTraceFile(head: TraceFileHead, entries: Iterable<TraceEvent | NodeSummary>): Generator<string> {
  yield headLine(head);
  let events = 0;
  let told = 0;
  for (const entry of entries) {
    if ('told' in entry) told += 1;
    else events += 1;
    if (events > MAX_FILE_EVENTS) throw new RangeError(`more than ${MAX_FILE_EVENTS} events`);
    yield 'told' in entry ? summaryLine(entry) : eventLine(entry);
  }
  yield endLine(events, told);
}

// Single lines, for writing a file bit by bit. Then the caller has to count them.

export function headLine(head: TraceFileHead): string {
  return lineOf({ format: TRACE_FORMAT, version: TRACE_FILE_VERSION, ...head });
}

export function eventLine(event: TraceEvent): string {
  return lineOf(event);
}

export function summaryLine({ node, told }: NodeSummary): string {
  const { at, level, events, lost } = told;
  const leftOut = [...told.leftOut].map(([protocol, untold]) => ({ protocol, ...untold }));
  return lineOf({ told: { node, at, level, events, lost, leftOut } });
}

export function lessonLine(lesson: LessonAt): string {
  return lineOf({ lesson });
}

export function endLine(events: number, told: number): string {
  return lineOf({ end: true, events, told });
}

function lineOf(value: object): string {
  // Without a replacer function, this takes a fifth of the time.
  const line = hasOddNumber(value) ? JSON.stringify(value, writeNumber) : JSON.stringify(value);
  if (line.length > MAX_LINE_CHARACTERS) {
    throw new RangeError(`an event of ${line.length} characters, more than ${MAX_LINE_CHARACTERS}`);
  }
  return `${line}\n`;
}

/** JSON lacks these numbers, and events have no arrays. So an array of one string stands for such a number. */
const ODD_NUMBERS = new Map([NaN, Infinity, -Infinity, -0].map((n) => [nameOf(n), n]));
const HAS_ODD_NUMBER = /\["(?:NaN|-?Infinity|-0)"\]/;

function nameOf(number: number): string {
  return Object.is(number, -0) ? '-0' : String(number);
}

function writeNumber(_key: string, value: unknown): unknown {
  if (typeof value !== 'number') return value;
  const name = nameOf(value);
  return ODD_NUMBERS.has(name) ? [name] : value;
}

function hasOddNumber(value: unknown): boolean {
  if (typeof value === 'number') return !Number.isFinite(value) || Object.is(value, -0);
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).some(hasOddNumber);
}

/** Throws a `SyntaxError` if it isn't JSON. */
export function readLine(line: string): unknown {
  return HAS_ODD_NUMBER.test(line) ? JSON.parse(line, readNumber) : JSON.parse(line);
}

function readNumber(_key: string, value: unknown): unknown {
  return Array.isArray(value) && value.length === 1 ? (ODD_NUMBERS.get(String(value[0])) ?? value) : value;
}
