import { ValueOverTime } from '#src/node/trace/by-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { MAX_COUNTED_NODES } from '#src/node/trace/metrics.ts';
import { tickOf } from '#src/node/trace/timeline.ts';
import type { NoteEvent, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { RaftInvariants, raftNoteOf, type RaftViolation } from '#src/protocols/raft/invariants.ts';

/** Once a Raft is broken, every further entry violates a rule, so only the first findings are worth keeping. */
export const MAX_FINDINGS = 100;

/**
 * How many of the nodes' statements are kept for each configuration. With their vector clocks, they take a few
 * megabytes. The store of a usual lesson only has a few hundred log entries.
 */
export const MAX_WATCHED_STATEMENTS = 5_000;

/** A batch takes some 20 ms on a phone. */
const BATCH_SIZE = 1_000;

const isOfElection = (event: TraceEvent): event is NoteEvent => event.type === 'note' && event.protocol === 'election';

/** A violation, with the time when its evidence was complete. */
export interface ElectionFinding extends RaftViolation {
  readonly since: Milliseconds;
}

/** Checks the elections of a class while it runs. WATCH-1 to WATCH-3 are in ../README.md. */
export class ElectionWatch {
  private readonly traceIndex: TraceIndex;
  private readonly invariants = new RaftInvariants(MAX_WATCHED_STATEMENTS);
  private readonly findings: ElectionFinding[] = [];
  /** Each node's role over time. It's kept here because the trace evicts old events, and a node may lead for hours. */
  private readonly roleEvents = new Map<NodeId, ValueOverTime<TraceEvent>>();
  private unfollow: () => void = () => {};
  /** Where a student's Raft has stopped, and why. */
  private readonly failures: NoteEvent[] = [];
  private waiting: NoteEvent[] = [];

  constructor(traceIndex: TraceIndex) {
    this.traceIndex = traceIndex;
  }

  /** Catches up in batches, so that the page stays responsive after a long lesson. */
  start(): void {
    for (const [, events] of this.traceIndex.rows()) this.waiting.push(...events.filter(isOfElection));
    this.unfollow = this.traceIndex.follow((event) => {
      if (!isOfElection(event)) return;
      this.waiting.push(event);
      if (this.waiting.length === 1) this.processBatch();
    });
    this.processBatch();
  }

  stop(): void {
    this.unfollow();
    this.waiting = [];
  }

  private processBatch(): void {
    for (const event of this.waiting.slice(0, BATCH_SIZE)) this.check(event);
    this.waiting = this.waiting.slice(BATCH_SIZE);
    if (this.waiting.length > 0) setTimeout(() => this.processBatch());
  }

  /** Newest first. */
  findingsAt(time: Milliseconds): ElectionFinding[] {
    return this.findings.filter(({ since }) => since <= time).sort((a, b) => b.since - a.since);
  }

  failuresAt(time: Milliseconds): NoteEvent[] {
    return this.failures.filter(({ at }) => at <= time).sort((a, b) => b.at - a.at);
  }

  roleEventAt(node: NodeId, time: Milliseconds): TraceEvent | undefined {
    return this.roleEvents.get(node)?.at(time);
  }

  private check(event: NoteEvent): void {
    if (event.kind === 'gave up' && this.failures.length < MAX_FINDINGS) this.failures.push(event);
    if (raftNoteOf(event)?.kind === 'role') this.recordRole(event);
    for (const violation of this.invariants.add(event)) {
      if (this.findings.length >= MAX_FINDINGS) return;
      this.findings.push({ ...violation, since: Math.max(...violation.events.map(({ at }) => at)) });
    }
  }

  private recordRole(event: NoteEvent): void {
    const known = this.roleEvents.get(event.node);
    if (known === undefined && this.roleEvents.size >= MAX_COUNTED_NODES) return;
    const roleEvents = known ?? new ValueOverTime<TraceEvent>();
    roleEvents.set(event.at, tickOf(event), event);
    this.roleEvents.set(event.node, roleEvents);
  }
}
