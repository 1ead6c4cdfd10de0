import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { StateAnnotations, type AnnotationDetail } from './state-annotations.ts';
import { MAX_TRACKED_NODES } from './metrics.ts';

/**
 * Rebuilds each node's Raft state over time, for the teacher's views. Its source is the annotations (events that a
 * protocol adds to the trace) of the protocol `election`, which is Raft.
 */

const PROTOCOL = 'election';

/** How many changes of each node's log are kept. */
export const MAX_LOG_ANNOTATIONS = 4_000;

/** Consecutive log entries of the same term, from index `from` up to and including `to`. */
export interface TermRange {
  readonly from: number;
  readonly to: number;
  readonly term: number;
}

/** The shape of a node's Raft log: the term of each entry, without the commands. */
export interface LogShape {
  /** The Raft configuration that the log belongs to. */
  readonly configuration: string;
  /** Entries up to here were compacted; 0 if none. */
  readonly baseIndex: number;
  /** In order and without gaps. */
  readonly ranges: readonly TermRange[];
}

export class ElectionAnnotations {
  /** Each node's role. The annotations have the fields `configuration`, `algorithm`, `role`, `term` and `leader`. */
  readonly roles = new StateAnnotations(PROTOCOL, 'role');
  /** How much of its log each node knows to be committed. */
  readonly committed = new StateAnnotations(PROTOCOL, 'committed');
  readonly #logs = new Map<NodeId, ByTime<LogAnnotation>>();
  /** Each node's latest log is cached, because live pages need it for every frame that they draw. */
  readonly #latestLogs = new Map<NodeId, LogShape | null>();

  add(event: TraceEvent): void {
    if (event.type !== 'annotation' || event.protocol !== PROTOCOL) return;
    this.roles.add(event);
    this.committed.add(event);
    if (event.kind === 'log' || event.kind === 'snapshot')
      this.#addLogAnnotation(event.node, { at: event.at, kind: event.kind, detail: event.detail });
  }

  /** Null if the node hadn't reported a log by then. */
  logAt(node: NodeId, time: Milliseconds): LogShape | null {
    const annotations = this.#logs.get(node);
    if (annotations?.last === undefined) return null;
    if (time < annotations.last.at) return replayLog(annotations.between(-Infinity, time));
    let log = this.#latestLogs.get(node);
    if (log === undefined) {
      log = replayLog(annotations.between(-Infinity, time));
      this.#latestLogs.set(node, log);
    }
    return log;
  }

  #addLogAnnotation(node: NodeId, annotation: LogAnnotation): void {
    const annotations = this.#logs.get(node) ?? new ByTime<LogAnnotation>(({ at }) => at);
    if (!this.#logs.has(node) && this.#logs.size >= MAX_TRACKED_NODES) return;
    this.#logs.set(node, annotations);
    annotations.add(annotation);
    this.#latestLogs.delete(node);
    if (annotations.size > MAX_LOG_ANNOTATIONS) annotations.remove(annotations.first!);
  }
}

interface LogAnnotation {
  readonly at: Milliseconds;
  readonly kind: string;
  readonly detail: AnnotationDetail;
}

function replayLog(annotations: readonly LogAnnotation[]): LogShape | null {
  return annotations.reduce<LogShape | null>(applyAnnotation, null);
}

/** The log after one annotation. An invalid one changes nothing, and another configuration starts a new log. */
function applyAnnotation(before: LogShape | null, { kind, detail }: LogAnnotation): LogShape | null {
  const configuration = String(detail['configuration']);
  const log = before?.configuration === configuration ? before : emptyLog(configuration);
  return (kind === 'log' ? withEntries(log, detail) : withSnapshot(log, detail)) ?? before;
}

function emptyLog(configuration: string): LogShape {
  return { configuration, baseIndex: 0, ranges: [] };
}

/** The log after a `log` annotation, which replaces all entries from `from` on. Null if the annotation is invalid. */
function withEntries(log: LogShape, { from, to, term }: AnnotationDetail): LogShape | null {
  if (!isCount(from) || !isCount(to) || !isCount(term) || from > to) return null;
  const earlierRanges = log.ranges
    .filter((range) => range.from < from)
    .map((range) => ({ ...range, to: Math.min(range.to, from - 1) }));
  const lastIndex = earlierRanges.at(-1)?.to ?? log.baseIndex;
  // If the new entries don't follow the known ones, an annotation is missing. Then only the new entries are shown.
  const baseLog = lastIndex === from - 1 ? log : { ...log, baseIndex: from - 1 };
  const ranges = lastIndex === from - 1 ? earlierRanges : [];
  const lastRange = ranges.at(-1);
  if (lastRange?.term !== term) return { ...baseLog, ranges: [...ranges, { from, to, term }] };
  return { ...baseLog, ranges: [...ranges.slice(0, -1), { ...lastRange, to }] };
}

/** The log after a `snapshot` annotation, which compacts all entries up to `index`. Null if that is invalid. */
function withSnapshot(log: LogShape, { index, term }: AnnotationDetail): LogShape | null {
  if (!isCount(index) || !isCount(term)) return null;
  const ranges = log.ranges
    .filter((range) => range.to > index)
    .map((range) => ({ ...range, from: Math.max(range.from, index + 1) }));
  return { ...log, baseIndex: index, ranges };
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
