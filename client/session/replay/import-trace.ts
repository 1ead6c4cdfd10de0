import { shortened } from '#src/node/trace/shortened.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { type LessonAt, MAX_FILE_EVENTS, type TraceFileHead } from '#src/node/trace/file/trace-file.ts';
import { type Portion, TraceFileReader } from '#src/node/trace/file/trace-reader.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { nextTask } from '../../platform/time/timers.ts';
import { boundedEvent } from '#src/lesson/observer/bounded-event.ts';

/** The file is read in slices of this size: a hundred events or more, which take a few milliseconds. */
const SLICE_BYTES = 64 * 1024;

/** Twice as much as a browser stores of all its recordings. */
export const MAX_FILE_BYTES = 2 * 1024 * 1024 * 1024;

/** Enough for a day of a dozen full lectures. Finding an event's causal future compares each node with all others. */
export const MAX_NODES = 2_000;

/** How often the lesson may change in one recording. A round of a lab makes about ten changes. */
export const MAX_LESSON_CHANGES = 10_000;

/** The year 2286. Much later, numbers are too coarse for a diagram's scale, and then they're no dates at all. */
const MAX_TIME_MS: Milliseconds = 1e13;

const isTime = (at: Milliseconds) => Math.abs(at) <= MAX_TIME_MS;
const IMPOSSIBLE_TIME = 'It has a time that no clock shows, so it was damaged or made by hand.';

export type Imported =
  | {
      readonly ok: true;
      readonly head: TraceFileHead;
      readonly traceIndex: TraceIndex;
      readonly names: ReadonlyMap<NodeId, string>;
      readonly lessons: readonly LessonAt[];
    }
  | { readonly ok: false; readonly problem: string };

/** Reads in slices, so the page stays responsive. `progress` is called with a share from 0 to 1. */
export async function importTrace(file: Blob, progress: (share: number) => void = () => {}): Promise<Imported> {
  if (file.size > MAX_FILE_BYTES) return { ok: false, problem: 'It’s larger than any recording that Netsplit makes.' };
  const reader = new TraceFileReader();
  // Enough for the largest file, so no event is evicted.
  const traceIndex = new TraceIndex(MAX_FILE_EVENTS);
  const lessons: LessonAt[] = [];
  const nodes = new Set<NodeId>();

  /** Returns null, or a sentence that says why no lesson can have left such a recording. */
  function add(portion: Extract<Portion, { ok: true }>): string | null {
    const { events, told } = portion;
    if (![...events, ...portion.lessons].every(({ at }) => isTime(at))) return IMPOSSIBLE_TIME;
    for (const { node } of events) nodes.add(node);
    if (nodes.size > MAX_NODES) return `It has more than ${MAX_NODES} nodes, so it was damaged or made by hand.`;
    if (lessons.push(...portion.lessons) > MAX_LESSON_CHANGES)
      return `Its lesson changes more than ${MAX_LESSON_CHANGES} times, so it was damaged or made by hand.`;
    for (const event of events) traceIndex.add(boundedEvent(event));
    for (const summary of told) traceIndex.account(summary.node, summary.told);
    return null;
  }

  const decoder = new TextDecoder();
  for (let at = 0; at < file.size; at += SLICE_BYTES) {
    const bytes = await file.slice(at, at + SLICE_BYTES).arrayBuffer();
    const portion = reader.push(decoder.decode(bytes, { stream: true }));
    if (!portion.ok) return portion;
    const problem = add(portion);
    if (problem !== null) return { ok: false, problem };
    progress(Math.min(1, (at + SLICE_BYTES) / file.size));
    await nextTask();
  }
  const end = reader.end();
  if (!end.ok) return end;
  const problem = isTime(end.head.exportedAt) ? add(end) : IMPOSSIBLE_TIME;
  if (problem !== null) return { ok: false, problem };
  const names = new Map(
    Object.entries(end.head.names).map(([id, name]) => [id as NodeId, shortened(name, MAX_NAME_LENGTH)]),
  );
  return { ok: true, head: end.head, traceIndex, names, lessons };
}
