import { firstIndex, ValueOverTime, type TimedValue } from '#src/node/trace/by-time.ts';
import { ROLES, type RaftRole } from '#src/protocols/raft/roles.ts';
import type { NoteDetail } from '#src/node/trace/state-notes.ts';
import { tickOf } from '#src/node/trace/timeline.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** What one node believes. Others may disagree. */
export interface ElectionBelief {
  readonly role: RaftRole;
  readonly leader: string | null;
  /** 0 in an election without terms. */
  readonly term: number;
  /** The id of Raft's configuration. A lab has only one. */
  readonly configuration: string;
}

export interface Vote {
  readonly candidate: string;
  readonly term: number;
  readonly configuration: string;
}

/** The nodes that elect one leader, as the trace knows them: the whole class, or one team of a lab. */
export interface Electorate {
  readonly nodes: readonly NodeId[];
  /** False if a node may lead without a majority. */
  readonly needsMajority: boolean;
  /** The earliest first. */
  beliefsOf(node: NodeId): readonly TimedValue<ElectionBelief>[];
  votesOf(node: NodeId): readonly TimedValue<Vote>[];
  /** The voters, according to that node. Empty if it hasn't reported them. */
  votersOf(node: NodeId, time: Milliseconds): readonly NodeId[];
  /** How many votes have reached a candidate. Null if candidates don't report that. */
  countOf(candidate: NodeId, term: number, time: Milliseconds): number | null;
  /** Since when a leader's messages have been lost, by receiver, for reasons that the trace has no event for. */
  unheardSince(leader: NodeId, time: Milliseconds): ReadonlyMap<NodeId, Milliseconds>;
}

/** The last change at or before `time`. */
export function latest<Value>(
  changes: readonly TimedValue<Value>[],
  time: Milliseconds,
): TimedValue<Value> | undefined {
  return changes[firstIndex(changes.length, (i) => changes[i]!.at > time) - 1];
}

/** The electorate of the Raft that the class's store runs on. */
export function classElectorate(traceIndex: TraceIndex, nodes: readonly NodeId[]): Electorate {
  const { elections } = traceIndex;
  const beliefs = new Map(nodes.map((id) => [id, readAll(elections.roles.historyOf(id), beliefIn)]));
  const votes = new Map(nodes.map((id) => [id, readAll(elections.votes.historyOf(id), voteIn)]));
  return {
    nodes,
    needsMajority: true,
    beliefsOf: (node) => beliefs.get(node) ?? [],
    votesOf: (node) => votes.get(node) ?? [],
    votersOf(node, time) {
      const voters = elections.last(elections.members, node, time)?.['voters'];
      return typeof voters === 'string' ? (voters.split(' ', MAX_VOTERS) as NodeId[]) : [];
    },
    countOf(candidate, term, time) {
      const count = elections.last(elections.counts, candidate, time);
      return count?.['term'] === term && isCount(count['granted']) ? count['granted'] : null;
    },
    unheardSince: () => new Map(),
  };
}

/** A real configuration has fewer voters, but a hostile tab can name as many as it likes. */
const MAX_VOTERS = 64;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function readAll<Value>(changes: readonly TimedValue<NoteDetail>[], read: (note: NoteDetail) => Value | null) {
  return changes.flatMap(({ at, order, value: note }): TimedValue<Value>[] => {
    const value = read(note);
    return value === null ? [] : [{ at, order, value }];
  });
}

function beliefIn({ role: claimedRole, leader, term, configuration }: NoteDetail): ElectionBelief | null {
  const role = ROLES.find((each) => each === claimedRole);
  if (role === undefined || !isCount(term) || typeof configuration !== 'string') return null;
  return { role, leader: typeof leader === 'string' ? leader : null, term, configuration };
}

function voteIn({ for: candidate, term, configuration }: NoteDetail): Vote | null {
  return typeof candidate === 'string' && isCount(term) && typeof configuration === 'string'
    ? { candidate, term, configuration }
    : null;
}

/** A round of the lab ‘Two kings’. */
export interface LabRound {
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
  lab: LabRound,
  teams: readonly (readonly NodeId[])[],
  now: Milliseconds,
): Electorate[] {
  const players = new Map(teams.flat().map((id) => [id, new LabPlayerHistory(id)]));
  for (const note of traceIndex.notesOf(lab.name))
    if (note.detail['round'] === lab.round)
      players.get(note.node)?.addReport(note.kind, note.detail, note.at, tickOf(note));
  return teams.map((nodes) => ({
    nodes,
    needsMajority: lab.needsMajority,
    beliefsOf: (node) => players.get(node)?.beliefs.changes ?? [],
    votesOf: (node) => players.get(node)?.votes.changes ?? [],
    votersOf: () => nodes,
    countOf: () => null,
    // Nodes don't record the walls that a lab builds, so only the lost heartbeats show when one was built.
    unheardSince(leader, time) {
      const since = new Map<NodeId, Milliseconds>();
      const flights = traceIndex
        .flightsDuring(time - LOOK_BACK_MS, time)
        .filter(({ protocol, from }) => protocol === lab.name && from === leader)
        .sort((a, b) => a.sentAt - b.sentAt);
      for (const { to, sentAt, arrivesAt } of flights) {
        if (arrivesAt !== null) since.delete(to);
        else if (!since.has(to) && sentAt < now - REPORTED_WITHIN_MS) since.set(to, sentAt);
      }
      return since;
    },
  }));
}

/** A lab's node only reports what has changed. This adds its reports up. */
class LabPlayerHistory {
  readonly beliefs = new ValueOverTime<ElectionBelief>();
  readonly votes = new ValueOverTime<Vote>();
  readonly #id: NodeId;
  #reported: NoteDetail = {};
  /** After a restart, its first report repeats what it believed before. */
  #isRepeating = false;

  constructor(id: NodeId) {
    this.#id = id;
  }

  addReport(kind: string, detail: NoteDetail, at: Milliseconds, order: number): void {
    if (kind === 'ready') this.#isRepeating = detail['isBack'] === true;
    else if (kind !== 'told') return;
    const isAfterRestart = kind === 'ready' || this.#isRepeating;
    if (kind === 'told') this.#isRepeating = false;
    this.#reported = { ...this.#reported, ...detail, ...(isAfterRestart ? { leader: null } : {}) };

    const { leader: named, term: count, votedFor } = this.#reported;
    const leader = typeof named === 'string' ? named : null;
    const term = isCount(count) ? count : 0;
    const isNewVote = typeof detail['votedFor'] === 'string' && !isAfterRestart;
    if (isNewVote) this.votes.set(at, order, { candidate: String(votedFor), term, configuration: '' });
    const before = this.beliefs.changes.at(-1)?.value;
    // A leader that has stepped down still has its own vote, but doesn't ask for more.
    const isCandidate =
      votedFor === this.#id && leader === null && !isAfterRestart && (isNewVote || before?.role === 'candidate');
    const role = leader === this.#id ? 'leader' : isCandidate ? 'candidate' : 'follower';
    if (role !== before?.role || leader !== before.leader || term !== before.term)
      this.beliefs.set(at, order, { role, leader, term, configuration: '' });
  }
}
