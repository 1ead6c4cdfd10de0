import { TraceIndex } from '#src/trace/trace-index.ts';
import { type LessonAt, MAX_FILE_EVENTS, type TraceFileHead } from '#src/trace/trace-file.ts';
import { type Portion, TraceFileReader } from '#src/trace/trace-reader.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { nextTask } from '../../platform/timers.ts';

/** A hundred events or more, which take a few milliseconds. */
const SLICE_BYTES = 64 * 1024;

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
  const reader = new TraceFileReader();
  // Enough for the largest file, so no event is evicted.
  const traceIndex = new TraceIndex(MAX_FILE_EVENTS);
  const lessons: LessonAt[] = [];
  const decoder = new TextDecoder();
  for (let at = 0; at < file.size; at += SLICE_BYTES) {
    const bytes = await file.slice(at, at + SLICE_BYTES).arrayBuffer();
    const portion = reader.push(decoder.decode(bytes, { stream: true }));
    if (!portion.ok) return portion;
    addPortion(traceIndex, portion);
    lessons.push(...portion.lessons);
    progress(Math.min(1, (at + SLICE_BYTES) / file.size));
    await nextTask();
  }
  const end = reader.end();
  if (!end.ok) return end;
  addPortion(traceIndex, end);
  const names = new Map(Object.entries(end.head.names) as [NodeId, string][]);
  return { ok: true, head: end.head, traceIndex, names, lessons };
}

function addPortion(traceIndex: TraceIndex, { events, told }: Extract<Portion, { ok: true }>): void {
  for (const event of events) traceIndex.add(event);
  for (const summary of told) traceIndex.account(summary.node, summary.told);
}
