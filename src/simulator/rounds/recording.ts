import type { Lesson } from '../../room/lesson/lesson.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import { lessonLine, writeTraceFile } from '../../node/trace/file/trace-file.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ROOM } from '../machine.ts';

/** Reports a class's events and lessons. Returns the time at which the recording ends. */
type Runs = (onEvent: (event: TraceEvent) => void, onLesson: (lesson: Lesson) => void) => Milliseconds;

/** A simulated node's name. No student is called that, so nobody takes the node for a classmate. */
export const simulatedName = (index: number) => `Node ${index + 1}`;

/** A simulated run as a recording's file. The same run gives the same file. Without `names`, its nodes are numbered. */
export function recordingOf(runs: Runs, names: readonly string[], beganAt: Milliseconds): string {
  const all: TraceEvent[] = [];
  let lesson: Lesson | null = null;
  const end = runs(
    (event) => all.push(event),
    (begun) => (lesson = begun),
  );
  const events = all
    .filter(({ at }) => at <= end)
    .map((event) => ({ ...event, at: event.at + beganAt, wall: event.wall + beganAt }));
  const ids = [...new Set(events.map(({ node }) => node))];
  const head = {
    room: ROOM,
    exportedAt: beganAt,
    names: Object.fromEntries(ids.map((id, i) => [id, names[i] ?? simulatedName(i)])),
  };
  const [first, ...lines] = writeTraceFile(head, events);
  const at = { at: beganAt, is: { lesson, classmates: [] } };
  return [first, ...(lesson ? [lessonLine(at)] : []), ...lines].join('');
}
