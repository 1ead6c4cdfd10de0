import { configurationNameOf, epochOf } from '#src/room/founding.ts';
import { majorityOf } from '#src/protocols/raft/roles.ts';
import type { ElectionAnnotations, LogShape } from '#src/node/trace/election-annotations.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** The Raft logs of a class side by side, built from annotations: the events that the nodes record in the trace. */
export interface LogTable {
  /** The log indexes that are shown, the newest last. */
  readonly columns: readonly number[];
  /** Voters first, then learners. */
  readonly rows: readonly LogRow[];
  /** This includes voters that have left. */
  readonly voters: ReadonlySet<NodeId>;
  readonly summary: string;
  /** There are too few voters left to decide anything. */
  readonly lacksMajority: boolean;
}

export interface LogRow extends LogRole {
  readonly id: NodeId;
  readonly name: string;
  readonly isVoter: boolean;
  /** The term and index of the log's last entry. */
  readonly lastTerm: number;
  readonly lastIndex: number;
  readonly cells: readonly LogCell[];
}

export interface LogCell {
  readonly index: number;
  /** Null if the node has no entry at this index. */
  readonly term: number | null;
  readonly isCommitted: boolean;
  /** The entry was compacted into a snapshot. */
  readonly isInSnapshot: boolean;
}

/** @param columnCount how many of the newest entries are shown */
export function logTable(
  nodes: readonly NamedNode[],
  traceIndex: TraceIndex,
  time: Milliseconds,
  columnCount: number,
): LogTable {
  const annotations = new ConfigurationAnnotations(nodes, traceIndex, time);
  const voters = annotations.voters();
  const nodesWithLogs = nodes.flatMap((node) => {
    const log = annotations.logOf(node.id);
    return log === null ? [] : [{ ...node, log }];
  });
  const newestIndex = Math.max(0, ...nodesWithLogs.map(({ log }) => lastIndexOf(log)));
  const firstIndex = Math.max(1, newestIndex - columnCount + 1);
  const columns = Array.from({ length: newestIndex - firstIndex + 1 }, (_, i) => firstIndex + i);
  const rows = nodesWithLogs.map(({ id, name, log }): LogRow => {
    const commitIndex = numberOrZero(annotations.last('committed', id), 'index');
    return {
      id,
      name,
      isVoter: voters.has(id),
      lastIndex: lastIndexOf(log),
      lastTerm: log.ranges.at(-1)?.term ?? log.baseTerm,
      cells: columns.map((index) => cellOf(log, index, commitIndex)),
      ...currentRole(annotations, id, voters.size),
    };
  });
  const sortedRows = [...rows.filter((row) => row.isVoter), ...rows.filter((row) => !row.isVoter)];
  const logSummary = rows.length === 0 ? summaryWithoutLogs(annotations) : summaryOf(sortedRows, voters.size);
  return { columns, rows: sortedRows, voters, ...logSummary };
}

/** The node whose log has everything that can have been committed. Null if no node with a log is running. */
export function mostUpToDate({ rows }: LogTable): LogRow | null {
  const runningRows = rows.filter((row) => row.isUp);
  const [best = null] = runningRows.sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  return best;
}

function cellOf({ ranges, baseIndex }: LogShape, index: number, commitIndex: number): LogCell {
  const term = ranges.find((range) => range.from <= index && index <= range.to)?.term ?? null;
  return { index, term, isCommitted: index <= commitIndex, isInSnapshot: index <= baseIndex };
}

function lastIndexOf({ ranges, baseIndex }: LogShape): number {
  return ranges.at(-1)?.to ?? baseIndex;
}

type LogSummary = Pick<LogTable, 'summary' | 'lacksMajority'>;

function summaryWithoutLogs(annotations: ConfigurationAnnotations): LogSummary {
  if (!annotations.isRaftRunning)
    return {
      summary: 'Nobody has a log yet. Elect a leader, and everybody keeps one.',
      lacksMajority: false,
    };
  if (annotations.isFounderUp)
    return { summary: 'The election has just begun: no node has a log yet.', lacksMajority: false };
  const summary =
    'Nobody of the group that decides is here, so nothing can be decided. Elect again, and those who are here form a new group.';
  return { summary, lacksMajority: true };
}

function summaryOf(rows: readonly LogRow[], voterCount: number): LogSummary {
  const needed = majorityOf(voterCount);
  const upCount = rows.filter((row) => row.isVoter && row.isUp).length;
  const leaders = rows.filter((row) => row.isLeader).map(({ name }) => name);
  const rivalsText = `${leaders.join(' and ')} hold themselves for the leader; only one can commit.`;
  const leaderText =
    leaders.length === 0 ? 'Nobody leads.' : leaders.length === 1 ? `${leaders[0]} leads.` : rivalsText;
  const quorumText = `Of ${voterCount} voters ${needed} decide.`;
  if (upCount >= needed) return { summary: `${leaderText} ${quorumText}`, lacksMajority: false };
  const remainingText = upCount === 0 ? 'none is' : upCount === 1 ? 'only one is' : `only ${upCount} are`;
  return {
    summary: `${leaderText} ${quorumText} But ${remainingText} there: nothing can be decided.`,
    lacksMajority: true,
  };
}

interface LogRole {
  readonly isLeader: boolean;
  /** Whether the node is running, so that its last report still holds. */
  readonly isUp: boolean;
  /** The role in one word. */
  readonly role: string;
  /** The role in words, with the leader that it follows or voted for. */
  readonly roleText: string;
}

function currentRole(annotations: ConfigurationAnnotations, id: NodeId, voterCount: number): LogRole {
  const runState = annotations.stateOf(id);
  if (runState !== 'up') return { isLeader: false, isUp: false, role: runState, roleText: runState };
  const reported = annotations.last('roles', id);
  const role = typeof reported?.['role'] === 'string' ? reported['role'] : 'silent';
  const roleText = reported === undefined ? 'says nothing' : roleDescription(annotations, id, reported, voterCount);
  return { isLeader: role === 'leader', isUp: true, role, roleText };
}

function roleDescription(
  annotations: ConfigurationAnnotations,
  id: NodeId,
  reported: AnnotationDetail,
  voterCount: number,
): string {
  const term = numberOrZero(reported, 'term');
  const { role, leader } = reported;
  if (role === 'leader') return `leads term ${term}`;
  if (role === 'learner') return leader === null ? 'learns, hears no leader' : 'learns';
  if (role === 'candidate') return candidateDescription(annotations.last('counts', id), term, voterCount);
  if (leader !== null) return `follows ${annotations.nameOf(leader)}, term ${term}`;
  const vote = annotations.last('votes', id);
  if (vote?.['term'] === term && vote['for'] !== id)
    return `voted for ${annotations.nameOf(vote['for'])}, term ${term}`;
  return `hears no leader, term ${term}`;
}

/**
 * @param tally the candidate's latest count of its votes. `pre` marks a pre-vote
 * @param term the term on the node's disk. It's lower than the one in `tally` while a new term is being written
 */
function candidateDescription(tally: AnnotationDetail | undefined, term: number, voterCount: number): string {
  const votes = `${numberOrZero(tally, 'granted')} of ${majorityOf(voterCount)} votes`;
  return tally?.['pre'] === true
    ? `asks if it could lead: ${votes}`
    : `wants term ${Math.max(term, numberOrZero(tally, 'term'))}: ${votes}`;
}

export interface NamedNode {
  readonly id: NodeId;
  readonly name: string;
  /** False if the node isn't connected to the server. Its tab may be gone without having reported that. */
  readonly present?: boolean;
  /** The state in its latest report. Null if this page gets none. */
  readonly state?: string | null;
}

/** What a node records: its role, its own vote, the votes that it has got as a candidate, and its commit index. */
type AnnotationKind = 'roles' | 'votes' | 'counts' | 'committed';

/**
 * What nodes have reported, up to a moment, about the newest Raft configuration. Each configuration has an id, is
 * created by one node (its founder), and restarts its terms and log positions, so reports about older ones don't count.
 */
class ConfigurationAnnotations {
  private readonly nodes: readonly NamedNode[];
  private readonly traceIndex: TraceIndex;
  private readonly elections: ElectionAnnotations;
  private readonly time: Milliseconds;
  private readonly configuration: string;

  constructor(nodes: readonly NamedNode[], traceIndex: TraceIndex, time: Milliseconds) {
    this.nodes = nodes;
    this.traceIndex = traceIndex;
    this.elections = traceIndex.elections;
    this.time = time;
    this.configuration = this.newestConfiguration();
  }

  /** The node's latest annotation of this kind, if it's about this configuration. */
  last(kind: AnnotationKind, id: NodeId): AnnotationDetail | undefined {
    const annotation = this.elections.last(this.elections[kind], id, this.time);
    return annotation?.['configuration'] === this.configuration ? annotation : undefined;
  }

  /** Null if the node has reported no log in this configuration. */
  logOf(id: NodeId): LogShape | null {
    const log = this.elections.logAt(id, this.time);
    return log?.configuration === this.configuration ? log : null;
  }

  /** The voters according to the node with the highest term, and among these, the latest report. */
  voters(): ReadonlySet<NodeId> {
    const reported = this.nodes.flatMap(({ id }) => {
      const [members] = this.elections.members.datedAt(id, this.time);
      const { configuration, voters } = members?.value ?? {};
      if (members === undefined || configuration !== this.configuration || typeof voters !== 'string') return [];
      return [{ term: numberOrZero(this.last('roles', id), 'term'), at: members.at, voters }];
    });
    const [newest] = reported.sort((a, b) => b.term - a.term || b.at - a.at);
    return new Set((newest?.voters ?? '').split(' ').filter(Boolean) as NodeId[]);
  }

  /**
   * `up`, or why the node isn't. It's only `gone` if neither the server nor this page hears from it: a closed tab can't
   * report that it's gone, but a node that has only lost the server still reports.
   */
  stateOf(id: NodeId): string {
    const node = this.nodes.find((each) => each.id === id);
    const isGone = node?.present === false && (node.state ?? null) === null;
    return isGone ? 'gone' : this.traceIndex.stateAt(id, this.time);
  }

  /** Whether some running node has reported a role in this configuration. */
  get isRaftRunning(): boolean {
    return this.nodes.some(({ id }) => this.stateOf(id) === 'up' && this.last('roles', id) !== undefined);
  }

  /** Whether the incarnation that created this configuration is still running. */
  get isFounderUp(): boolean {
    const epoch = epochOf(this.configuration);
    return this.nodes.some(({ id }) => {
      const incarnation = this.traceIndex.incarnationAt(id, this.time);
      return (
        this.stateOf(id) === 'up' && configurationNameOf({ epoch, by: { id, incarnation } }) === this.configuration
      );
    });
  }

  nameOf(id: unknown): string {
    return this.nodes.find((node) => node.id === id)?.name ?? 'someone who left';
  }

  /**
   * The configuration with the highest epoch, a counter that rises with each new one. If two were created at once, the
   * one with the higher id wins.
   */
  private newestConfiguration(): string {
    const { elections, time } = this;
    const configurations = this.nodes.flatMap(({ id }) => {
      const idFromRole = elections.last(elections.roles, id, time)?.['configuration'];
      const idFromLog = elections.logAt(id, time)?.configuration;
      return [idFromRole, idFromLog].filter((configuration) => typeof configuration === 'string');
    });
    const [newest] = configurations.sort((a, b) => epochOf(b) - epochOf(a) || (a < b ? 1 : -1));
    return newest ?? '';
  }
}

function numberOrZero(annotation: AnnotationDetail | undefined, field: string): number {
  const value = annotation?.[field];
  return typeof value === 'number' ? value : 0;
}

/** The votes of the newest term that anybody voted in. Nodes are given by name, in the order in which they voted. */
export interface TermVotes {
  readonly term: number;
  /** How many votes make a majority. */
  readonly needed: number;
  /** The candidate with most votes comes first. */
  readonly candidates: readonly CandidateVotes[];
  /** Voters that haven't voted in this term, as far as is known. */
  readonly notVoted: readonly string[];
}

export interface CandidateVotes {
  readonly name: string;
  readonly voters: readonly string[];
  readonly isElected: boolean;
}

/** Returns null before the first vote. */
export function latestBallot(
  rows: readonly LogRow[],
  elections: ElectionAnnotations,
  time: Milliseconds,
): TermVotes | null {
  const votes = rows.flatMap((row) => {
    const [vote] = elections.votes.datedAt(row.id, time);
    const { term, for: candidate, configuration } = vote?.value ?? {};
    if (vote === undefined || typeof term !== 'number' || typeof candidate !== 'string') return [];
    return [{ row, term, candidate, epoch: epochOf(String(configuration)), at: vote.at }];
  });
  const newest = votes.toSorted((a, b) => b.epoch - a.epoch || b.term - a.term)[0];
  if (newest === undefined) return null;
  const { term, epoch } = newest;
  const castVotes = votes.filter((vote) => vote.term === term && vote.epoch === epoch).sort((a, b) => a.at - b.at);
  const voters = rows.filter(({ isVoter }) => isVoter);
  const candidates = [...new Set(castVotes.map(({ candidate }) => candidate))].map((id): CandidateVotes => {
    const roleReport = elections.last(elections.roles, id as LogRow['id'], time);
    return {
      name: rows.find((row) => row.id === id)?.name ?? 'someone who left',
      voters: castVotes.filter(({ candidate }) => candidate === id).map(({ row }) => row.name),
      isElected: roleReport?.['role'] === 'leader' && roleReport['term'] === term,
    };
  });
  return {
    term,
    needed: majorityOf(voters.length),
    candidates: candidates.sort((a, b) => b.voters.length - a.voters.length),
    notVoted: voters.filter((row) => !castVotes.some((vote) => vote.row === row)).map(({ name }) => name),
  };
}
