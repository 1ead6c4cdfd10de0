import { ValueOverTime } from '#src/node/trace/by-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { MAX_TRACKED_NODES } from '#src/node/trace/metrics.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { Annotation, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { RaftInvariants, parseRaftAnnotation, type RaftViolation } from '#src/protocols/raft/invariants.ts';

/** Once a faulty Raft has violated an invariant, each further log entry does so again, so only the first are kept. */
export const MAX_FINDINGS = 100;

/**
 * How many statements (trace events about the nodes' roles, votes and logs) are kept for each Raft configuration. With
 * their vector clocks, they take a few megabytes. A usual lesson only has a few hundred log entries.
 */
export const MAX_WATCHED_STATEMENTS = 5_000;

/** Checking this many events takes about 20 ms on a phone. */
const EVENTS_PER_SLICE = 1_000;

const isElectionAnnotation = (event: TraceEvent): event is Annotation =>
  event.type === 'annotation' && event.protocol === 'election';

/** A violation, with the time when its evidence was complete. */
export interface ElectionFinding extends RaftViolation {
  readonly since: Milliseconds;
}

/**
 * Checks Raft's invariants while a class runs, from the events (annotations) that each node's Raft adds to the trace.
 * It keeps each violation with its evidence. Events that it has missed never cause a false alarm.
 */
export class ElectionWatch {
  readonly #traceIndex: TraceIndex;
  readonly #invariants = new RaftInvariants(MAX_WATCHED_STATEMENTS);
  readonly #findings: ElectionFinding[] = [];
  /** Each node's role over time. It's kept here because the trace evicts old events, and a node may lead for hours. */
  readonly #roleEventsByNode = new Map<NodeId, ValueOverTime<TraceEvent>>();
  #unsubscribe: () => void = () => {};
  /** The 'gave up' annotations, which say where and why a Raft that a student wrote has failed. */
  readonly #failures: Annotation[] = [];
  #uncheckedEvents: Annotation[] = [];

  constructor(traceIndex: TraceIndex) {
    this.#traceIndex = traceIndex;
  }

  /** Checks past events in slices, so that the page stays responsive after a long lesson, and follows new ones. */
  start(): void {
    for (const [, eventsOfNode] of this.#traceIndex.rows())
      this.#uncheckedEvents.push(...eventsOfNode.filter(isElectionAnnotation));
    this.#unsubscribe = this.#traceIndex.follow((event) => {
      if (!isElectionAnnotation(event)) return;
      this.#uncheckedEvents.push(event);
      // If other events are waiting, a timer is already set for the next slice.
      if (this.#uncheckedEvents.length === 1) this.#checkSlice();
    });
    this.#checkSlice();
  }

  stop(): void {
    this.#unsubscribe();
    this.#uncheckedEvents = [];
  }

  #checkSlice(): void {
    for (const event of this.#uncheckedEvents.slice(0, EVENTS_PER_SLICE)) this.#check(event);
    this.#uncheckedEvents = this.#uncheckedEvents.slice(EVENTS_PER_SLICE);
    if (this.#uncheckedEvents.length > 0) setTimeout(() => this.#checkSlice());
  }

  /** The violations that were evident by this time, the newest first. */
  findingsAt(time: Milliseconds): ElectionFinding[] {
    return this.#findings.filter(({ since }) => since <= time).sort((a, b) => b.since - a.since);
  }

  failuresAt(time: Milliseconds): Annotation[] {
    return this.#failures.filter(({ at }) => at <= time).sort((a, b) => b.at - a.at);
  }

  roleEventAt(node: NodeId, time: Milliseconds): TraceEvent | undefined {
    return this.#roleEventsByNode.get(node)?.at(time);
  }

  #check(event: Annotation): void {
    if (event.kind === 'gave up' && this.#failures.length < MAX_FINDINGS) this.#failures.push(event);
    if (parseRaftAnnotation(event)?.kind === 'role') this.#recordRole(event);
    for (const violation of this.#invariants.add(event)) {
      if (this.#findings.length >= MAX_FINDINGS) return;
      this.#findings.push({ ...violation, since: Math.max(...violation.events.map(({ at }) => at)) });
    }
  }

  #recordRole(event: Annotation): void {
    // The number of nodes is limited, because a trace is untrusted.
    const existing = this.#roleEventsByNode.get(event.node);
    if (existing === undefined && this.#roleEventsByNode.size >= MAX_TRACKED_NODES) return;
    const roleEvents = existing ?? new ValueOverTime<TraceEvent>();
    // The tick, the node's own entry in its vector clock, orders events that have the same time.
    roleEvents.set(event.at, tickOf(event), event);
    this.#roleEventsByNode.set(event.node, roleEvents);
  }
}
