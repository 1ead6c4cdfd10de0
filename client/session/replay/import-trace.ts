import { shortened } from '#src/node/trace/shortened.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { type ActivityAt, MAX_FILE_EVENTS, type TraceFileHead } from '#src/node/trace/file/trace-file.ts';
import { type TraceFilePortion, TraceFileReader } from '#src/node/trace/file/trace-reader.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { nextTask } from '../../platform/time/next-task.ts';
import { boundedEvent } from '#src/lesson/observer/bounded-event.ts';
import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { addRecordedText } from '#src/protocols/board/recorded.ts';

/**
 * Reads a recording of a lesson from a trace file, for the replay page. Anybody can have written the file, so its size,
 * its times and its events are all bounded.
 */

/** The file is read in slices of this size: a hundred events or more, which take a few milliseconds. */
const SLICE_BYTES = 64 * 1024;

/** Twice `MAX_STORED_BYTES`, the limit for all recordings in one browser. */
export const MAX_FILE_BYTES = 2 * 1024 * 1024 * 1024;

/** Enough for a day of a dozen large classes. Finding an event's effects takes time quadratic in the node count. */
export const MAX_FILE_NODES = 2_000;

/** How often the activity (the open lab or question) may change in a recording. Playing a lab once takes about ten. */
export const MAX_ACTIVITY_CHANGES = 10_000;

/** The year 2286. Far larger times are too imprecise for a diagram's scale, or aren't valid dates at all. */
const MAX_TIME_MS: Milliseconds = 1e13;

const isPlausibleTime = (at: Milliseconds) => Math.abs(at) <= MAX_TIME_MS;
const IMPOSSIBLE_TIME_TEXT = 'It has a time that no clock shows, so it was damaged or made by hand.';

export type ImportResult =
  | {
      readonly ok: true;
      /** The file's first line. */
      readonly head: TraceFileHead;
      readonly traceIndex: TraceIndex;
      readonly names: ReadonlyMap<NodeId, string>;
      readonly activities: readonly ActivityAt[];
    }
  | { readonly ok: false; readonly problem: string };

/** Reads in slices, so the page stays responsive. `onProgress` gets the share that has been read, from 0 to 1. */
export async function importTrace(file: Blob, onProgress: (share: number) => void = () => {}): Promise<ImportResult> {
  if (file.size > MAX_FILE_BYTES) return { ok: false, problem: 'It’s larger than any recording that Netsplit makes.' };
  const reader = new TraceFileReader();
  // Enough for the largest file, so no event is evicted.
  const traceIndex = new TraceIndex(MAX_FILE_EVENTS);
  const boards = boardsOf(traceIndex);
  const activities: ActivityAt[] = [];
  const nodeIds = new Set<NodeId>();

  /** Adds what one slice contained. Returns null, or a sentence that says why the file can't be a real recording. */
  function addPortion(portion: Extract<TraceFilePortion, { ok: true }>): string | null {
    // A summary counts the events that a node has reported, sampled out or lost.
    const { events, summaries } = portion;
    if (![...events, ...portion.activities].every(({ at }) => isPlausibleTime(at))) return IMPOSSIBLE_TIME_TEXT;
    for (const { node } of events) nodeIds.add(node);
    if (nodeIds.size > MAX_FILE_NODES)
      return `It has more than ${MAX_FILE_NODES} nodes, so it was damaged or made by hand.`;
    if (activities.push(...portion.activities) > MAX_ACTIVITY_CHANGES)
      return `Its lesson changes more than ${MAX_ACTIVITY_CHANGES} times, so it was damaged or made by hand.`;
    if (!portion.boardTexts.every((text) => addRecordedText(boards, text)))
      return 'Its boards can’t be read, so it was damaged or made by hand.';
    for (const event of events) traceIndex.add(boundedEvent(event));
    for (const { node, summary } of summaries) traceIndex.addSummary(node, summary);
    return null;
  }

  const decoder = new TextDecoder();
  for (let offset = 0; offset < file.size; offset += SLICE_BYTES) {
    const bytes = await file.slice(offset, offset + SLICE_BYTES).arrayBuffer();
    const portion = reader.push(decoder.decode(bytes, { stream: true }));
    if (!portion.ok) return portion;
    const problem = addPortion(portion);
    if (problem !== null) return { ok: false, problem };
    onProgress(Math.min(1, (offset + SLICE_BYTES) / file.size));
    await nextTask();
  }
  const lastPortion = reader.end();
  if (!lastPortion.ok) return lastPortion;
  const problem = isPlausibleTime(lastPortion.head.exportedAt) ? addPortion(lastPortion) : IMPOSSIBLE_TIME_TEXT;
  if (problem !== null) return { ok: false, problem };
  const names = new Map(
    Object.entries(lastPortion.head.names).map(([id, name]) => [id as NodeId, shortened(name, MAX_NAME_LENGTH)]),
  );
  return { ok: true, head: lastPortion.head, traceIndex, names, activities };
}
