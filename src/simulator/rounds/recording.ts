import type { LabWithResult } from '../../room/activity/activity.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import { activityLine, writeTraceFile } from '../../node/trace/file/trace-file.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ROOM } from '../machine.ts';

/** Writes a simulated run as a recording: a trace file that the page /replay plays like that of a real class. */

/** Reports every event, and every change of the activity (the open lab). Returns the time when the recording ends. */
type RunSimulation = (
  onEvent: (event: TraceEvent) => void,
  onActivity: (activity: LabWithResult) => void,
) => Milliseconds;

/** A simulated node's name. No student is called that, so nobody takes the node for a real one. */
export const simulatedName = (index: number) => `Node ${index + 1}`;

/**
 * Returns the text of the file. The same run gives the same text. Nodes without an entry in `names` are numbered.
 *
 * @param beganAt the wall-clock time that virtual time 0 is shifted to
 */
export function recordingOf(runSimulation: RunSimulation, names: readonly string[], beganAt: Milliseconds): string {
  const allEvents: TraceEvent[] = [];
  let activity: LabWithResult | null = null;
  const endsAt = runSimulation(
    (event) => allEvents.push(event),
    (newActivity) => (activity = newActivity),
  );
  const events = allEvents
    .filter(({ at }) => at <= endsAt)
    .map((event) => ({ ...event, at: event.at + beganAt, wallClockMs: event.wallClockMs + beganAt }));
  const nodeIds = [...new Set(events.map(({ node }) => node))];
  const head = {
    room: ROOM,
    exportedAt: beganAt,
    names: Object.fromEntries(nodeIds.map((id, i) => [id, names[i] ?? simulatedName(i)])),
  };
  const [headLine, ...eventLines] = writeTraceFile(head, events);
  // `simulatedIds` would mark the simulated students among real ones. This recording marks none.
  const activityEntry = { at: beganAt, state: { activity, simulatedIds: [] } };
  return [headLine, ...(activity ? [activityLine(activityEntry)] : []), ...eventLines].join('');
}
