import * as v from 'valibot';
import { shortened } from '../../node/trace/shortened.ts';
import { tickOf } from '../../node/trace/node-history.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { MAX_CLOCK_COUNT, type NoteVector } from './notes.ts';

/**
 * Rebuilds the notes (short messages) that students have written, and who read them, from the events that their nodes
 * recorded. It's for an observer, such as the teacher's page. The clocks are those that the writers reported.
 */

export interface WrittenNote {
  /** Identifies the note: its author's id, and the author's own entry in `vector`. */
  readonly key: string;
  readonly author: NodeId;
  /** Null if the note is for everybody. */
  readonly to: NodeId | null;
  readonly text: string;
  readonly vector: NoteVector;
  readonly lamport: number;
  /** The author's wall clock, which may be wrong. */
  readonly wallClockMs: Milliseconds;
  /** When it was really written, on the clock that all recorded events share. */
  readonly at: Milliseconds;
  /** The sequence number of the writing among the author's events. */
  readonly tick: number;
  /** When each node first read it. */
  readonly readers: ReadonlyMap<NodeId, { readonly at: Milliseconds; readonly tick: number }>;
}

/**
 * How many of each writer's notes are kept: more than anybody types in a lesson. A page reads them all again whenever a
 * note arrives.
 */
export const MAX_NOTES_PER_WRITER = 200;

/** An entry of a vector as text: a node id of ten characters, a colon, up to nine digits, and a space. */
const MAX_ENTRY_LENGTH = 21;

// Events come from other tabs, which may report anything.
const countSchema = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_CLOCK_COUNT));
const wroteSchema = v.object({
  to: v.nullable(nodeIdSchema),
  text: v.string(),
  vector: v.pipe(
    v.string(),
    v.maxLength(MAX_ENTRY_LENGTH * MAX_ROOM_CAPACITY),
    v.regex(/^\w{10}:\d{1,9}( \w{10}:\d{1,9})*$/),
  ),
  lamport: countSchema,
});
/** Names the note that was read: its author, and the author's own entry in its vector. */
const readSchema = v.object({ from: nodeIdSchema, number: countSchema });

/** `kind` is 'wrote' or 'read', and `detail` should fit `wroteSchema` or `readSchema`. */
export type ClockEvent = Pick<
  Annotation,
  'node' | 'incarnation' | 'sequence' | 'at' | 'wallClockMs' | 'kind' | 'detail'
>;

/**
 * @param events sorted by time
 * @param edition goes up each time the teacher resets the clocks. Null means that of the latest event
 * @returns each writer's latest notes, in the order in which they were written
 */
export function writtenNotesOf(events: readonly ClockEvent[], edition: number | null): WrittenNote[] {
  const wantedEdition = edition ?? events.at(-1)?.detail['edition'];
  const editionEvents = events.filter(({ detail }) => detail['edition'] === wantedEdition);
  const notes = new Map<string, WrittenNote & { readers: Map<NodeId, { at: Milliseconds; tick: number }> }>();
  for (const event of latestWriteEvents(editionEvents)) {
    const { node: author, detail, wallClockMs, at } = event;
    if (!v.is(wroteSchema, detail)) continue;
    const { to, lamport } = detail;
    const text = shortened(detail.text);
    const vector = parseVector(detail.vector);
    const key = `${author} ${vector[author]}`;
    if (!vector[author] || notes.has(key)) continue;
    notes.set(key, {
      key,
      author,
      to,
      text,
      vector,
      lamport,
      wallClockMs,
      at,
      tick: tickOf(event),
      readers: new Map(),
    });
  }
  for (const event of editionEvents) {
    const { node, kind, detail, at } = event;
    if (kind !== 'read' || !v.is(readSchema, detail)) continue;
    const readers = notes.get(`${detail.from} ${detail.number}`)?.readers;
    // After a reload, a node gets all notes once more.
    if (readers && !readers.has(node)) readers.set(node, { at, tick: tickOf(event) });
  }
  return [...notes.values()];
}

/** Each node's latest `MAX_NOTES_PER_WRITER` events of writing a note, in their order. */
function latestWriteEvents(events: readonly ClockEvent[]): ClockEvent[] {
  const writeCounts = new Map<NodeId, number>();
  const latestFirst = events.toReversed().filter(({ node, kind }) => {
    if (kind !== 'wrote') return false;
    writeCounts.set(node, (writeCounts.get(node) ?? 0) + 1);
    return writeCounts.get(node)! <= MAX_NOTES_PER_WRITER;
  });
  return latestFirst.reverse();
}

function parseVector(text: string): NoteVector {
  const entries = text.split(' ').map((entry) => entry.split(':'));
  return Object.fromEntries(entries.map(([id, count]) => [id!, Number(count)]));
}

export type CausalRelation = 'before' | 'after' | 'concurrent';

/** Note `a` came before note `b` if no entry of its vector is larger than the same entry of `b`. */
export function causalRelation(a: NoteVector, b: NoteVector): CausalRelation {
  const isAtMost = (one: NoteVector, other: NoteVector) =>
    Object.entries(one).every(([id, count]) => count <= (other[id] ?? 0));
  const [isABeforeB, isBBeforeA] = [isAtMost(a, b), isAtMost(b, a)];
  if (isABeforeB === isBBeforeA) return 'concurrent';
  return isABeforeB ? 'before' : 'after';
}
