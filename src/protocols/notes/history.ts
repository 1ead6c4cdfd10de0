import * as v from 'valibot';
import { shortened } from '../../node/trace/shortened.ts';
import { tickOf } from '../../node/trace/timeline.ts';
import type { NoteEvent } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { MAX_COUNT, type Counts } from './notes.ts';

/** The notes of a class, as an observer knows them from the nodes' own events. The clocks are the writers' own. */

export interface WrittenNote {
  /** Its writer and its number. */
  readonly key: string;
  readonly by: NodeId;
  /** Null for everybody. */
  readonly to: NodeId | null;
  readonly text: string;
  readonly vector: Counts;
  readonly lamport: number;
  readonly wall: Milliseconds;
  readonly at: Milliseconds;
  /** Orders the events of one node. */
  readonly tick: number;
  /** When each node first read it. */
  readonly readers: ReadonlyMap<NodeId, { readonly at: Milliseconds; readonly tick: number }>;
}

/**
 * How many of each writer's notes are kept: more than anybody types in a lesson. A page reads them all again whenever a
 * note arrives.
 */
export const MAX_NOTES_PER_WRITER = 200;

/** Events come from other tabs, which may report anything. */
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_COUNT));
const wroteSchema = v.object({
  to: v.nullable(nodeIdSchema),
  text: v.string(),
  vector: v.pipe(v.string(), v.maxLength(21 * MAX_CAPACITY), v.regex(/^\w{10}:\d{1,9}( \w{10}:\d{1,9})*$/)),
  lamport: count,
});
const readSchema = v.object({ from: nodeIdSchema, number: count });

/** What `historyOf` needs of an event. A lab can give it its own events in this form. */
export type ClockEvent = Pick<NoteEvent, 'node' | 'incarnation' | 'sequence' | 'at' | 'wall' | 'kind' | 'detail'>;

/**
 * @param events sorted by time
 * @param edition null for that of the latest event, as in a recording
 * @returns each writer's latest notes, in the order in which they were written
 */
export function historyOf(events: readonly ClockEvent[], edition: number | null): WrittenNote[] {
  const wanted = edition ?? events.at(-1)?.detail['edition'];
  const current = events.filter(({ detail }) => detail['edition'] === wanted);
  const notes = new Map<string, WrittenNote & { readers: Map<NodeId, { at: Milliseconds; tick: number }> }>();
  for (const event of latestWritings(current)) {
    const { node: by, detail, wall, at } = event;
    if (!v.is(wroteSchema, detail)) continue;
    const { to, lamport } = detail;
    const text = shortened(detail.text);
    const vector = countsOf(detail.vector);
    const key = `${by} ${vector[by]}`;
    if (!vector[by] || notes.has(key)) continue;
    notes.set(key, { key, by, to, text, vector, lamport, wall, at, tick: tickOf(event), readers: new Map() });
  }
  for (const event of current) {
    const { node, kind, detail, at } = event;
    if (kind !== 'read' || !v.is(readSchema, detail)) continue;
    const readers = notes.get(`${detail.from} ${detail.number}`)?.readers;
    // After a reload, a node gets all notes once more.
    if (readers && !readers.has(node)) readers.set(node, { at, tick: tickOf(event) });
  }
  return [...notes.values()];
}

function latestWritings(events: readonly ClockEvent[]): ClockEvent[] {
  const counts = new Map<NodeId, number>();
  const latestFirst = events.toReversed().filter(({ node, kind }) => {
    if (kind !== 'wrote') return false;
    counts.set(node, (counts.get(node) ?? 0) + 1);
    return counts.get(node)! <= MAX_NOTES_PER_WRITER;
  });
  return latestFirst.reverse();
}

function countsOf(text: string): Counts {
  const entries = text.split(' ').map((entry) => entry.split(':'));
  return Object.fromEntries(entries.map(([id, count]) => [id!, Number(count)]));
}

export type CausalRelation = 'before' | 'after' | 'concurrent';

/** For two different notes. One happened before the other if none of its entries is larger. */
export function causalRelation(a: Counts, b: Counts): CausalRelation {
  const isAtMost = (one: Counts, other: Counts) =>
    Object.entries(one).every(([id, count]) => count <= (other[id] ?? 0));
  const [aFirst, bFirst] = [isAtMost(a, b), isAtMost(b, a)];
  if (aFirst === bFirst) return 'concurrent';
  return aFirst ? 'before' : 'after';
}
