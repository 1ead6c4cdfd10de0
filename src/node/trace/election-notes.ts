import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { StateNotes, type NoteDetail } from './state-notes.ts';
import { MAX_COUNTED_NODES } from './metrics.ts';

const PROTOCOL = 'election';

export const MAX_LOG_NOTES = 4_000;

/** Shorter waits for a leader would be over before anybody could watch them run down. */
export const MIN_WAIT_MS: Milliseconds = 2_000;

/** Consecutive entries of the same term. */
export interface LogRun {
  readonly from: number;
  readonly to: number;
  readonly term: number;
}

export interface LogImage {
  /** The Raft configuration that the log belongs to. */
  readonly configuration: string;
  /** Entries up to here were compacted; 0 if none. */
  readonly baseIndex: number;
  readonly baseTerm: number;
  /** In order and without gaps. */
  readonly runs: readonly LogRun[];
}

/** Raft's state at each node over time, as an observer knows it from the nodes' notes. */
export class ElectionNotes {
  /** Each node's role. The notes have the fields `configuration`, `algorithm`, `role`, `term` and `leader`. */
  readonly roles = new StateNotes(PROTOCOL, 'role');
  readonly votes = new StateNotes(PROTOCOL, 'vote');
  readonly counts = new StateNotes(PROTOCOL, 'count');
  readonly members = new StateNotes(PROTOCOL, 'members');
  readonly committed = new StateNotes(PROTOCOL, 'committed');
  /** The store's content at each node, by key. */
  readonly holdings = new StateNotes('kv', 'holds', 'key');
  /** The election timeout that has begun: {leftMs, ofMs}. */
  readonly waits = new StateNotes(PROTOCOL, 'waits');
  private readonly kept = [this.roles, this.votes, this.counts, this.members, this.committed, this.waits];
  private readonly logs = new Map<NodeId, ByTime<LogNote>>();
  /** Each node's latest log is cached, because live pages need it for every frame that they draw. */
  private readonly newest = new Map<NodeId, LogImage | null>();

  add(event: TraceEvent): void {
    this.holdings.add(event);
    if (event.type !== 'note' || event.protocol !== PROTOCOL) return;
    for (const notes of this.kept) notes.add(event);
    if (event.kind === 'log' || event.kind === 'snapshot')
      this.logChanged(event.node, { at: event.at, kind: event.kind, detail: event.detail });
  }

  last(notes: StateNotes, node: NodeId, time: Milliseconds): NoteDetail | undefined {
    return notes.at(node, time)[0];
  }

  /** Null if the node hadn't reported a log by then. */
  logAt(node: NodeId, time: Milliseconds): LogImage | null {
    const notes = this.logs.get(node);
    if (notes?.last === undefined) return null;
    if (time < notes.last.at) return imageOf(notes.between(-Infinity, time));
    let image = this.newest.get(node);
    if (image === undefined) {
      image = imageOf(notes.between(-Infinity, time));
      this.newest.set(node, image);
    }
    return image;
  }

  private logChanged(node: NodeId, note: LogNote): void {
    const notes = this.logs.get(node) ?? new ByTime<LogNote>(({ at }) => at);
    if (!this.logs.has(node) && this.logs.size >= MAX_COUNTED_NODES) return;
    this.logs.set(node, notes);
    notes.add(note);
    this.newest.delete(node);
    if (notes.size > MAX_LOG_NOTES) notes.remove(notes.first!);
  }
}

interface LogNote {
  readonly at: Milliseconds;
  readonly kind: string;
  readonly detail: NoteDetail;
}

function imageOf(notes: readonly LogNote[]): LogImage | null {
  return notes.reduce<LogImage | null>(changed, null);
}

function changed(before: LogImage | null, { kind, detail }: LogNote): LogImage | null {
  const configuration = String(detail['configuration']);
  const known = before?.configuration === configuration ? before : emptyLog(configuration);
  return (kind === 'log' ? withRun(known, detail) : withBase(known, detail)) ?? before;
}

function emptyLog(configuration: string): LogImage {
  return { configuration, baseIndex: 0, baseTerm: 0, runs: [] };
}

/** The log after a `log` note, which replaces all entries from `from` on. Null if the note is invalid. */
function withRun(log: LogImage, { from, to, term }: NoteDetail): LogImage | null {
  if (!isCount(from) || !isCount(to) || !isCount(term) || from > to) return null;
  const before = log.runs.filter((run) => run.from < from).map((run) => ({ ...run, to: Math.min(run.to, from - 1) }));
  const end = before.at(-1)?.to ?? log.baseIndex;
  // An event in between is missing: only show entries without gaps.
  const whole = end === from - 1 ? log : { ...log, baseIndex: from - 1, baseTerm: 0 };
  const runs = end === from - 1 ? before : [];
  const last = runs.at(-1);
  if (last?.term !== term) return { ...whole, runs: [...runs, { from, to, term }] };
  return { ...whole, runs: [...runs.slice(0, -1), { ...last, to }] };
}

function withBase(log: LogImage, { index, term }: NoteDetail): LogImage | null {
  if (!isCount(index) || !isCount(term)) return null;
  const runs = log.runs.filter((run) => run.to > index).map((run) => ({ ...run, from: Math.max(run.from, index + 1) }));
  return { ...log, baseIndex: index, baseTerm: term, runs };
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
