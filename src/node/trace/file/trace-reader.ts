import * as v from 'valibot';
import { eventSchema } from '../event-schema.ts';
import type { TraceEvent } from '../event.ts';
import type { NodeId } from '../../vocabulary.ts';
import {
  endSchema,
  headSchema,
  activityAtSchema,
  boardTextSchema,
  MAX_FILE_EVENTS,
  MAX_LINE_CHARACTERS,
  parseLine,
  TRACE_FILE_VERSION,
  summarySchema,
  TRACE_FORMAT,
  type ActivityAt,
  type NodeSummary,
  type TraceFileHead,
} from './trace-file.ts';

/**
 * Reads and validates a recorded trace, the log of a class's events. It has one JSON value per line: a header, the
 * entries, and a last line that counts them (`trace-file.ts`). A file may come from anybody, so every line is checked.
 */

/** Why a file was rejected. `problem` is a sentence that names the line and says what is wrong with it. */
export interface TraceFileError {
  readonly ok: false;
  readonly line: number;
  readonly problem: string;
}

/** The entries in one piece of a file. */
export type TraceFilePortion = ({ readonly ok: true } & Entries) | TraceFileError;

interface Entries {
  readonly events: readonly TraceEvent[];
  /** Nodes' counts of the events that they didn't report. */
  readonly summaries: readonly NodeSummary[];
  /** Which lab or question was open, and from when. */
  readonly activities: readonly ActivityAt[];
  /** The shared board's signed edits. */
  readonly boardTexts: readonly string[];
}

/** The result at the end of a file: its header, and the entries that `push` hasn't returned yet. */
export type TraceFile = ({ readonly ok: true; readonly head: TraceFileHead } & Entries) | TraceFileError;

const FIRST_ISSUE_ONLY = { abortEarly: true } as const;

/** Its message continues the sentence 'Line 7 …'. */
class InvalidLine extends Error {}

/** Reads a file in pieces of any size, and stops at the first error. */
export class TraceFileReader {
  #head: TraceFileHead | null = null;
  #hasEnded = false;
  #lineCount = 0;
  #eventCount = 0;
  #summaryCount = 0;
  #partialLine = '';
  #failure: TraceFileError | null = null;

  /** Reads the next piece of the file, and returns the entries of the lines that it completes. */
  push(text: string): TraceFilePortion {
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop()!;
    return this.#readLines(lines, this.#partialLine);
  }

  /** Call this after the last piece. */
  end(): TraceFile {
    const last = this.#readLines(this.#partialLine === '' ? [] : [this.#partialLine], '');
    if (!last.ok) return last;
    if (this.#hasEnded) return { ...last, head: this.#head! };
    return this.#refuse(
      this.#lineCount === 0
        ? 'The file is empty.'
        : `The file ends after line ${this.#lineCount}, without the line that closes it: the rest was cut off.`,
    );
  }

  #readLines(lines: readonly string[], partialLine: string): TraceFilePortion {
    if (this.#failure !== null) return this.#failure;
    const events: TraceEvent[] = [];
    const summaries: NodeSummary[] = [];
    const activities: ActivityAt[] = [];
    const boardTexts: string[] = [];
    try {
      for (const line of lines) {
        this.#lineCount += 1;
        const entry = this.#readEntry(line);
        if (entry === null) continue;
        if (typeof entry === 'string') boardTexts.push(entry);
        else if ('summary' in entry) summaries.push(entry);
        else if ('state' in entry) activities.push(entry);
        else events.push(entry);
      }
      if (partialLine.length > MAX_LINE_CHARACTERS) {
        this.#lineCount += 1;
        throw new InvalidLine(TOO_LONG_TEXT);
      }
      return { ok: true, events, summaries, activities, boardTexts };
    } catch (error) {
      if (!(error instanceof InvalidLine)) throw error;
      return this.#refuse(`Line ${this.#lineCount} ${error.message}`);
    }
  }

  #refuse(problem: string): TraceFileError {
    this.#failure = { ok: false, line: Math.max(1, this.#lineCount), problem };
    return this.#failure;
  }

  #readEntry(line: string): TraceEvent | NodeSummary | ActivityAt | string | null {
    if (line.length > MAX_LINE_CHARACTERS) throw new InvalidLine(TOO_LONG_TEXT);
    if (this.#hasEnded) throw new InvalidLine('comes after the line that closes the file.');
    if (this.#head === null) {
      this.#head = readHead(line);
      return null;
    }
    const value = parseOrThrow(line);
    if (isEnd(value)) {
      this.#checkEnd(value);
      return null;
    }
    if (isRecord(value) && 'summary' in value) {
      this.#summaryCount += 1;
      return readSummary(value);
    }
    // In a file, the key of an activity's line is `lesson`.
    if (isRecord(value) && 'lesson' in value) return readActivity(value);
    if (isRecord(value) && 'board' in value) return readBoardText(value);
    this.#eventCount += 1;
    if (this.#eventCount > MAX_FILE_EVENTS) {
      throw new InvalidLine(`is one more than the ${MAX_FILE_EVENTS} events that a file may have.`);
    }
    const checked = v.safeParse(eventSchema, value, FIRST_ISSUE_ONLY);
    if (!checked.success) throw new InvalidLine(`is no event: ${describeIssue(checked.issues[0])}.`);
    // Returns the parsed value, because the schema's copy may lose the order of fields.
    return value as TraceEvent;
  }

  #checkEnd({ events, summaries }: v.InferOutput<typeof endSchema>): void {
    if (events !== this.#eventCount) {
      throw new InvalidLine(`says that there are ${events} events, and there are ${this.#eventCount}.`);
    }
    if (summaries !== this.#summaryCount) {
      throw new InvalidLine(
        `says that nodes told ${summaries} times of them, and they did ${this.#summaryCount} times.`,
      );
    }
    this.#hasEnded = true;
  }
}

const TOO_LONG_TEXT = `is longer than ${MAX_LINE_CHARACTERS} characters: this is no trace.`;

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
  const checked = v.safeParse(headSchema, value, FIRST_ISSUE_ONLY);
  if (!checked.success) throw new InvalidLine(`is no head of a trace: ${describeIssue(checked.issues[0])}.`);
  const { format: _format, version: _version, ...head } = checked.output;
  return head;
}

function readSummary(value: unknown): NodeSummary {
  const checked = v.safeParse(summarySchema, value, FIRST_ISSUE_ONLY);
  if (!checked.success) throw new InvalidLine(`is not what a node told: ${describeIssue(checked.issues[0])}.`);
  const { node, leftOut, ...summary } = checked.output.summary;
  const byProtocol = leftOut.map(({ protocol, ...counts }) => [protocol, counts] as const);
  return { node: node as NodeId, summary: { ...summary, leftOut: new Map(byProtocol) } };
}

function readActivity(value: unknown): ActivityAt {
  const checked = v.safeParse(activityAtSchema, value, FIRST_ISSUE_ONLY);
  if (!checked.success) throw new InvalidLine(`is no lesson: ${describeIssue(checked.issues[0])}.`);
  return checked.output.lesson;
}

function readBoardText(value: unknown): string {
  const checked = v.safeParse(boardTextSchema, value, FIRST_ISSUE_ONLY);
  if (!checked.success) throw new InvalidLine(`is no part of a board: ${describeIssue(checked.issues[0])}.`);
  return checked.output.board;
}

function parseOrThrow(line: string): unknown {
  const value = tryParse(line);
  if (value === undefined) throw new InvalidLine('is no JSON: the file was damaged, or cut off here.');
  return value;
}

/** Returns undefined if the line isn't JSON. No JSON value can be mistaken for that. */
function tryParse(line: string): unknown {
  try {
    return parseLine(line);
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
function describeIssue(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue);
  return path === null ? issue.message : `${path} ${issue.message}`;
}
