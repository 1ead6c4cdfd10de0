import { firstIndexWhere, ValueOverTime, type TimedValue } from '#src/node/trace/by-time.ts';
import { ROLES, type RaftRole } from '#src/protocols/raft/roles.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import { REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/**
 * Gives two kinds of election one interface, so that the same views can draw both: the class's Raft, and the lab ‘Two
 * kings’. Both are read from annotations, the events that the nodes' protocols record in the trace.
 */

/** What one node believes about its own role and its leader. Others may disagree. */
export interface ElectionBelief {
  readonly role: RaftRole;
  readonly leader: string | null;
  /** 0 in an election without terms. */
  readonly term: number;
  /** The id of Raft's configuration. Empty in a lab, which has only one. */
  readonly configuration: string;
}

export interface CastVote {
  readonly candidate: string;
  readonly term: number;
  readonly configuration: string;
}

/** The nodes that elect one leader, as the trace knows them: the whole class, or one team of a lab. */
export interface Electorate {
  readonly nodes: readonly NodeId[];
  /** False if a node may lead without a majority. */
  readonly needsMajority: boolean;
  /** Every change of the node's belief, the earliest first. */
  beliefsOf(node: NodeId): readonly TimedValue<ElectionBelief>[];
  votesOf(node: NodeId): readonly TimedValue<CastVote>[];
  /** The voters, according to that node. Empty if it hasn't reported them. */
  votersOf(node: NodeId, time: Milliseconds): readonly NodeId[];
  /** How many votes have reached a candidate. Null if candidates don't report that. */
  receivedVoteCount(candidate: NodeId, term: number, time: Milliseconds): number | null;
  /**
   * For each node that the leader's messages no longer reach, when the first was lost. Only the lab needs this,
   * because its partitions aren't recorded in the trace.
   */
  messagesLostSince(leader: NodeId, time: Milliseconds): ReadonlyMap<NodeId, Milliseconds>;
}

/** The last change at or before `time`. */
export function lastChangeAt<Value>(
  changes: readonly TimedValue<Value>[],
  time: Milliseconds,
): TimedValue<Value> | undefined {
  return changes[firstIndexWhere(changes.length, (i) => changes[i]!.at > time) - 1];
}

/** The electorate of the Raft that the class's key-value store runs on. */
export function classElectorate(traceIndex: TraceIndex, nodes: readonly NodeId[]): Electorate {
  const { elections } = traceIndex;
  const beliefs = new Map(nodes.map((id) => [id, parseChanges(elections.roles.historyOf(id), parseBelief)]));
  const votes = new Map(nodes.map((id) => [id, parseChanges(elections.votes.historyOf(id), parseVote)]));
  return {
    nodes,
    needsMajority: true,
    beliefsOf: (node) => beliefs.get(node) ?? [],
    votesOf: (node) => votes.get(node) ?? [],
    votersOf(node, time) {
      const voters = elections.last(elections.members, node, time)?.['voters'];
      return typeof voters === 'string' ? (voters.split(' ', MAX_VOTERS) as NodeId[]) : [];
    },
    receivedVoteCount(candidate, term, time) {
      const tally = elections.last(elections.counts, candidate, time);
      return tally?.['term'] === term && isCount(tally['granted']) ? tally['granted'] : null;
    },
    messagesLostSince: () => new Map(),
  };
}

/** A real configuration has fewer voters, but a hostile tab can name as many as it likes. */
const MAX_VOTERS = 64;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function parseChanges<Value>(
  changes: readonly TimedValue<AnnotationDetail>[],
  parse: (annotation: AnnotationDetail) => Value | null,
) {
  return changes.flatMap(({ at, order, value: annotation }): TimedValue<Value>[] => {
    const value = parse(annotation);
    return value === null ? [] : [{ at, order, value }];
  });
}

function parseBelief({ role: claimedRole, leader, term, configuration }: AnnotationDetail): ElectionBelief | null {
  const role = ROLES.find((each) => each === claimedRole);
  if (role === undefined || !isCount(term) || typeof configuration !== 'string') return null;
  return { role, leader: typeof leader === 'string' ? leader : null, term, configuration };
}

function parseVote({ for: candidate, term, configuration }: AnnotationDetail): CastVote | null {
  return typeof candidate === 'string' && isCount(term) && typeof configuration === 'string'
    ? { candidate, term, configuration }
    : null;
}

/** One play of the lab ‘Two kings’. `round` is its number in the lesson, which its nodes' reports carry. */
export interface ElectionLabRound {
  readonly name: string;
  readonly round: number;
  readonly needsMajority: boolean;
}

/** How far back to look for lost heartbeats: longer than the lab's nodes take to notice that their leader is gone. */
const LOOK_BACK_MS: Milliseconds = 20_000;

/** A message that has arrived is reported by its receiver within this time. */
const REPORTED_WITHIN_MS: Milliseconds = 700;

/** Each team of the lab elects its own leader. `src/course/labs/two-kings/member.ts` says what its nodes report. */
export function labElectorates(
  traceIndex: TraceIndex,
  lab: ElectionLabRound,
  teams: readonly (readonly NodeId[])[],
  now: Milliseconds,
): Electorate[] {
  const histories = new Map(teams.flat().map((id) => [id, new LabPlayerHistory(id)]));
  for (const annotation of traceIndex.annotationsOf(lab.name))
    if (annotation.detail['round'] === lab.round)
      histories.get(annotation.node)?.addReport(annotation.kind, annotation.detail, annotation.at, tickOf(annotation));
  return teams.map((nodes) => ({
    nodes,
    needsMajority: lab.needsMajority,
    beliefsOf: (node) => histories.get(node)?.beliefs.changes ?? [],
    votesOf: (node) => histories.get(node)?.votes.changes ?? [],
    votersOf: () => nodes,
    receivedVoteCount: () => null,
    // Only the lost heartbeats show when a partition began. A flight is a message with its times of travel.
    messagesLostSince(leader, time) {
      const lostSince = new Map<NodeId, Milliseconds>();
      const messages = traceIndex
        .flightsDuring(time - LOOK_BACK_MS, time)
        .filter(({ protocol, from }) => protocol === lab.name && from === leader)
        .sort((a, b) => a.sentAt - b.sentAt);
      for (const { to, sentAt, arrivesAt } of messages) {
        if (arrivesAt !== null) lostSince.delete(to);
        else if (!lostSince.has(to) && sentAt < now - REPORTED_WITHIN_MS) lostSince.set(to, sentAt);
      }
      return lostSince;
    },
  }));
}

/** A lab's node only reports the fields that have changed. This merges its reports into beliefs and votes over time. */
class LabPlayerHistory {
  readonly beliefs = new ValueOverTime<ElectionBelief>();
  readonly votes = new ValueOverTime<CastVote>();
  readonly #id: NodeId;
  #mergedReport: AnnotationDetail = {};
  /** After a restart, the node's first report repeats what it believed before the crash. */
  #awaitsRepeatedReport = false;

  constructor(id: NodeId) {
    this.#id = id;
  }

  /** A node records `ready` when it starts, with `isBack` after a restart. `order` sorts events of the same time. */
  addReport(kind: string, detail: AnnotationDetail, at: Milliseconds, order: number): void {
    if (kind === 'ready') this.#awaitsRepeatedReport = detail['isBack'] === true;
    else if (kind !== REPORT_KIND) return;
    const isAfterRestart = kind === 'ready' || this.#awaitsRepeatedReport;
    if (kind === REPORT_KIND) this.#awaitsRepeatedReport = false;
    this.#mergedReport = { ...this.#mergedReport, ...detail, ...(isAfterRestart ? { leader: null } : {}) };

    const { leader: reportedLeader, term: reportedTerm, votedFor } = this.#mergedReport;
    const leader = typeof reportedLeader === 'string' ? reportedLeader : null;
    const term = isCount(reportedTerm) ? reportedTerm : 0;
    const isNewVote = typeof detail['votedFor'] === 'string' && !isAfterRestart;
    if (isNewVote) this.votes.set(at, order, { candidate: String(votedFor), term, configuration: '' });
    const previousBelief = this.beliefs.changes.at(-1)?.value;
    // A leader that has stepped down still has its own vote, but doesn't ask for more.
    const isCandidate =
      votedFor === this.#id &&
      leader === null &&
      !isAfterRestart &&
      (isNewVote || previousBelief?.role === 'candidate');
    const role = leader === this.#id ? 'leader' : isCandidate ? 'candidate' : 'follower';
    if (role !== previousBelief?.role || leader !== previousBelief.leader || term !== previousBelief.term)
      this.beliefs.set(at, order, { role, leader, term, configuration: '' });
  }
}
