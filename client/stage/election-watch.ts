import { ValueOverTime } from '#src/trace/by-time.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import { MAX_COUNTED_NODES } from '#src/trace/metrics.ts';
import { tickOf } from '#src/trace/timeline.ts';
import type { NoteEvent, TraceIndex } from '#src/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import { RaftInvariants, raftNoteOf, type RaftViolation } from '#src/services/raft/invariants.ts';

/** A group that is broken breaks a rule with every entry: the first ones say why. */
export const MAX_FINDINGS = 100;

/** With their vector clocks a few megabytes a group; the store of a lesson has some hundred entries. */
export const MAX_WATCHED_STATEMENTS = 5_000;

/** Takes some 20 ms on a phone. */
const READ_AT_ONCE = 1_000;

const isOfElection = (event: TraceEvent): event is NoteEvent => event.type === 'note' && event.protocol === 'election';

/** With the time when the evidence was complete. */
export interface Finding extends RaftViolation {
  readonly since: Milliseconds;
}

/** Checks the elections of a class while it runs. WATCH-1 to WATCH-3 are in ../README.md. */
export class ElectionWatch {
  private readonly traceIndex: TraceIndex;
  private readonly invariants = new RaftInvariants(MAX_WATCHED_STATEMENTS);
  private readonly found: Finding[] = [];
  /** The trace forgets old events, but somebody may lead for hours. */
  private readonly standings = new Map<NodeId, ValueOverTime<TraceEvent>>();
  private unfollow: () => void = () => {};
  /** Where a student's Raft has stopped, and why. */
  private readonly failures: NoteEvent[] = [];
  private waiting: NoteEvent[] = [];

  constructor(traceIndex: TraceIndex) {
    this.traceIndex = traceIndex;
  }

  /** After a long lesson, the page needs pauses in between. */
  start(): void {
    for (const [, events] of this.traceIndex.rows()) this.waiting.push(...events.filter(isOfElection));
    this.unfollow = this.traceIndex.follow((event) => {
      if (!isOfElection(event)) return;
      this.waiting.push(event);
      if (this.waiting.length === 1) this.readSome();
    });
    this.readSome();
  }

  stop(): void {
    this.unfollow();
    this.waiting = [];
  }

  private readSome(): void {
    for (const event of this.waiting.slice(0, READ_AT_ONCE)) this.take(event);
    this.waiting = this.waiting.slice(READ_AT_ONCE);
    if (this.waiting.length > 0) setTimeout(() => this.readSome());
  }

  /** Newest first. */
  findingsAt(time: Milliseconds): Finding[] {
    return this.found.filter(({ since }) => since <= time).sort((a, b) => b.since - a.since);
  }

  failuresAt(time: Milliseconds): NoteEvent[] {
    return this.failures.filter(({ at }) => at <= time).sort((a, b) => b.at - a.at);
  }

  standingAt(node: NodeId, time: Milliseconds): TraceEvent | undefined {
    return this.standings.get(node)?.at(time);
  }

  private take(event: NoteEvent): void {
    if (event.kind === 'gave up' && this.failures.length < MAX_FINDINGS) this.failures.push(event);
    if (raftNoteOf(event)?.kind === 'role') this.stands(event);
    for (const violation of this.invariants.add(event)) {
      if (this.found.length >= MAX_FINDINGS) return;
      this.found.push({ ...violation, since: Math.max(...violation.events.map(({ at }) => at)) });
    }
  }

  private stands(event: NoteEvent): void {
    const known = this.standings.get(event.node);
    if (known === undefined && this.standings.size >= MAX_COUNTED_NODES) return;
    const standings = known ?? new ValueOverTime<TraceEvent>();
    standings.set(event.at, tickOf(event), event);
    this.standings.set(event.node, standings);
  }
}
