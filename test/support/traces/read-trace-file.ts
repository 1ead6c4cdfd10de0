import { type TraceFile, TraceFileReader } from '#src/node/trace/file/trace-reader.ts';

/** Reads a whole file at once. */
export function readTraceFile(text: string): TraceFile {
  const reader = new TraceFileReader();
  const most = reader.push(text);
  if (!most.ok) return most;
  const last = reader.end();
  if (!last.ok) return last;
  const events = [...most.events, ...last.events];
  const activities = [...most.activities, ...last.activities];
  return { ...last, events, summaries: [...most.summaries, ...last.summaries], activities };
}
