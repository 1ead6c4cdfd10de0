import * as v from 'valibot';
import { eventSchema } from '../event-schema.ts';
import type { TraceEvent } from '../event.ts';
import type { NodeId } from '../../vocabulary.ts';
import {
  endSchema,
  headSchema,
  lessonAtSchema,
  MAX_FILE_EVENTS,
  MAX_LINE_CHARACTERS,
  readLine,
  TRACE_FILE_VERSION,
  summarySchema,
  TRACE_FORMAT,
  type LessonAt,
  type NodeSummary,
  type TraceFileHead,
} from './trace-file.ts';

/** `problem` is a sentence that names the line and says what is wrong with it. */
export interface Refused {
  readonly ok: false;
  readonly line: number;
  readonly problem: string;
}

export type Portion = ({ readonly ok: true } & Entries) | Refused;

interface Entries {
  readonly events: readonly TraceEvent[];
  readonly told: readonly NodeSummary[];
  readonly lessons: readonly LessonAt[];
}

export type TraceFile = ({ readonly ok: true; readonly head: TraceFileHead } & Entries) | Refused;

const FIRST_FAULT_ONLY = { abortEarly: true } as const;

class InvalidLine extends Error {}

/** Reads a file in pieces of any size, and stops at the first error. */
export class TraceFileReader {
  private head: TraceFileHead | null = null;
  private ended = false;
  private lines = 0;
  private events = 0;
  private summaries = 0;
  private rest = '';
  private refused: Refused | null = null;

  /** Reads the next piece of the file, and returns the entries of the lines that it completes. */
  push(text: string): Portion {
    const lines = (this.rest + text).split('\n');
    this.rest = lines.pop()!;
    return this.take(lines, this.rest);
  }

  /** Call it after the last piece. */
  end(): TraceFile {
    const last = this.take(this.rest === '' ? [] : [this.rest], '');
    if (!last.ok) return last;
    if (this.ended) return { ...last, head: this.head! };
    return this.refuse(
      this.lines === 0
        ? 'The file is empty.'
        : `The file ends after line ${this.lines}, without the line that closes it: the rest was cut off.`,
    );
  }

  private take(lines: readonly string[], rest: string): Portion {
    if (this.refused !== null) return this.refused;
    const events: TraceEvent[] = [];
    const told: NodeSummary[] = [];
    const lessons: LessonAt[] = [];
    try {
      for (const line of lines) {
        this.lines += 1;
        const entry = this.readOne(line);
        if (entry === null) continue;
        if ('told' in entry) told.push(entry);
        else if ('is' in entry) lessons.push(entry);
        else events.push(entry);
      }
      if (rest.length > MAX_LINE_CHARACTERS) {
        this.lines += 1;
        throw new InvalidLine(TOO_LONG);
      }
      return { ok: true, events, told, lessons };
    } catch (error) {
      if (!(error instanceof InvalidLine)) throw error;
      return this.refuse(`Line ${this.lines} ${error.message}`);
    }
  }

  private refuse(problem: string): Refused {
    this.refused = { ok: false, line: Math.max(1, this.lines), problem };
    return this.refused;
  }

  private readOne(line: string): TraceEvent | NodeSummary | LessonAt | null {
    if (line.length > MAX_LINE_CHARACTERS) throw new InvalidLine(TOO_LONG);
    if (this.ended) throw new InvalidLine('comes after the line that closes the file.');
    if (this.head === null) {
      this.head = readHead(line);
      return null;
    }
    const value = parse(line);
    if (isEnd(value)) {
      this.close(value);
      return null;
    }
    if (isRecord(value) && 'told' in value) {
      this.summaries += 1;
      return readSummary(value);
    }
    if (isRecord(value) && 'lesson' in value) return readLesson(value);
    this.events += 1;
    if (this.events > MAX_FILE_EVENTS) {
      throw new InvalidLine(`is one more than the ${MAX_FILE_EVENTS} events that a file may have.`);
    }
    const checked = v.safeParse(eventSchema, value, FIRST_FAULT_ONLY);
    if (!checked.success) throw new InvalidLine(`is no event: ${faultOf(checked.issues[0])}.`);
    // The original, because the checked copy may lose the order of fields.
    return value as TraceEvent;
  }

  private close({ events, told }: v.InferOutput<typeof endSchema>): void {
    if (events !== this.events) {
      throw new InvalidLine(`says that there are ${events} events, and there are ${this.events}.`);
    }
    if (told !== this.summaries) {
      throw new InvalidLine(`says that nodes told ${told} times of them, and they did ${this.summaries} times.`);
    }
    this.ended = true;
  }
}

const TOO_LONG = `is longer than ${MAX_LINE_CHARACTERS} characters: this is no trace.`;

function readHead(line: string): TraceFileHead {
  const value = tryParse(line);
  if (!isRecord(value) || value['format'] !== TRACE_FORMAT) {
    throw new InvalidLine('does not begin a Netsplit trace: this is a file of another kind.');
  }
  const { version } = value;
  if (typeof version === 'number' && version !== TRACE_FILE_VERSION) {
    throw new InvalidLine(
      `says that another version of Netsplit wrote the file (format ${version}, and this one reads ${TRACE_FILE_VERSION}): open it there.`,
    );
  }
  const checked = v.safeParse(headSchema, value, FIRST_FAULT_ONLY);
  if (!checked.success) throw new InvalidLine(`is no head of a trace: ${faultOf(checked.issues[0])}.`);
  const { format: _format, version: _version, ...head } = checked.output;
  return head;
}

function readSummary(value: unknown): NodeSummary {
  const checked = v.safeParse(summarySchema, value, FIRST_FAULT_ONLY);
  if (!checked.success) throw new InvalidLine(`is not what a node told: ${faultOf(checked.issues[0])}.`);
  const { node, leftOut, ...told } = checked.output.told;
  const untold = leftOut.map(({ protocol, ...left }) => [protocol, left] as const);
  return { node: node as NodeId, told: { ...told, leftOut: new Map(untold) } };
}

function readLesson(value: unknown): LessonAt {
  const checked = v.safeParse(lessonAtSchema, value, FIRST_FAULT_ONLY);
  if (!checked.success) throw new InvalidLine(`is no lesson: ${faultOf(checked.issues[0])}.`);
  return checked.output.lesson;
}

function parse(line: string): unknown {
  const value = tryParse(line);
  if (value === undefined) throw new InvalidLine('is no JSON: the file was damaged, or cut off here.');
  return value;
}

/** Returns undefined, which JSON lacks, if it isn't JSON. */
function tryParse(line: string): unknown {
  try {
    return readLine(line);
  } catch {
    return undefined;
  }
}

function isRecord(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null;
}

function isEnd(value: unknown): value is v.InferOutput<typeof endSchema> {
  return v.is(endSchema, value);
}

/** A schema's issue in words, such as 'bytes must be a number'. */
function faultOf(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue);
  return path === null ? issue.message : `${path} ${issue.message}`;
}
