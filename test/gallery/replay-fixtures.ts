import { OpenRecording } from '#client/session/replay/replay.svelte.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { LESSON_BEGAN_AT, splitLesson } from '../support/traces/lesson-trace.ts';
import { ANIMALS, CODE } from './names.ts';

/** A recording of a split class, at its end. */
function openedLesson(): OpenRecording {
  const { events, nodes } = splitLesson();
  const traceIndex = new TraceIndex();
  for (const event of events) traceIndex.add(event);
  const names = new Map(nodes.map((id, i) => [id, ANIMALS[i]!]));
  const head = { room: CODE, exportedAt: LESSON_BEGAN_AT, names: Object.fromEntries(names) };
  const name = `netsplit-${CODE}-2026-03-02T10-42.ndjson`;
  const { startTime, endTime } = new OpenRecording(name, head, traceIndex, names).playback;
  const middle = (startTime + endTime) / 2;
  const labs = [
    { title: 'Did it arrive?', from: startTime, to: middle },
    { title: 'Two generals', from: middle, to: Infinity },
  ];
  const open = new OpenRecording(name, head, traceIndex, names, { labs, viewAt: () => null, live: null });
  open.playback.seek(open.playback.endTime);
  return open;
}

/** What the page of recordings can have open; null for nothing. */
export const REPLAYS: ReadonlyMap<string, () => OpenRecording | null> = new Map<string, () => OpenRecording | null>([
  ['empty', () => null],
  ['lesson', openedLesson],
]);
