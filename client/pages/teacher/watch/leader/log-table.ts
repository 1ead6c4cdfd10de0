import { configurationNameOf, epochOf } from '#src/room/versioned-choice.ts';
import { majorityOf } from '#src/protocols/raft/roles.ts';
import type { ElectionNotes, LogImage } from '#src/node/trace/election-notes.ts';
import type { NoteDetail } from '#src/node/trace/state-notes.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** The logs of a class side by side, as their nodes have reported them. */
export interface LogTable {
  /** The indexes that are shown, the newest last. */
  readonly columns: readonly number[];
  /** Voters first, then learners. */
  readonly rows: readonly LogRow[];
  /** The voters, whether they're here or not. */
  readonly voters: ReadonlySet<NodeId>;
  /** A summary, in a sentence or two. */
  readonly summary: string;
  /** There are too few voters left to decide anything. */
  readonly isStuck: boolean;
}

export interface LogRow extends LogRole {
  readonly id: NodeId;
  readonly name: string;
  readonly isVoter: boolean;
  /** The term and index of the log's last entry. */
  readonly lastTerm: number;
  readonly lastIndex: number;
  /** One for each column. */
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

/** @param width how many entries fit */
export function logTable(
  nodes: readonly NamedNode[],
  traceIndex: TraceIndex,
  time: Milliseconds,
  width: number,
): LogTable {
  const notes = new ConfigurationNotes(nodes, traceIndex, time);
  const voters = notes.voters();
  const present = nodes.flatMap((node) => {
    const log = notes.logOf(node.id);
    return log === null ? [] : [{ ...node, log }];
  });
  const newest = Math.max(0, ...present.map(({ log }) => lastIndexOf(log)));
  const first = Math.max(1, newest - width + 1);
  const columns = Array.from({ length: newest - first + 1 }, (_, i) => first + i);
  const rows = present.map(({ id, name, log }): LogRow => {
    const commitIndex = numberIn(notes.last('committed', id), 'index');
    return {
      id,
      name,
      isVoter: voters.has(id),
      lastIndex: lastIndexOf(log),
      lastTerm: log.runs.at(-1)?.term ?? log.baseTerm,
      cells: columns.map((index) => cellOf(log, index, commitIndex)),
      ...roleIn(notes, id, voters.size),
    };
  });
  const sorted = [...rows.filter((row) => row.isVoter), ...rows.filter((row) => !row.isVoter)];
  const logSummary = rows.length === 0 ? summaryWithoutLogs(notes) : summaryOf(sorted, voters.size);
  return { columns, rows: sorted, voters, ...logSummary };
}

/** The node whose log has everything that can have been committed. Null if no node with a log is running. */
export function mostUpToDate({ rows }: LogTable): LogRow | null {
  const survivors = rows.filter((row) => row.isUp);
  const [best = null] = survivors.sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  return best;
}

function cellOf({ runs, baseIndex }: LogImage, index: number, commit: number): LogCell {
  const term = runs.find((run) => run.from <= index && index <= run.to)?.term ?? null;
  return { index, term, isCommitted: index <= commit, isInSnapshot: index <= baseIndex };
}

function lastIndexOf({ runs, baseIndex }: LogImage): number {
  return runs.at(-1)?.to ?? baseIndex;
}

type LogSummary = Pick<LogTable, 'summary' | 'isStuck'>;

function summaryWithoutLogs(notes: ConfigurationNotes): LogSummary {
  if (!notes.isElecting)
    return {
      summary: 'Nobody has a log yet. Elect a leader, and everybody keeps one.',
      isStuck: false,
    };
  if (notes.isFounderUp) return { summary: 'The election has just begun: no node has a log yet.', isStuck: false };
  const summary =
    'Nobody of the group that decides is here, so nothing can be decided. Elect again, and those who are here form a new group.';
  return { summary, isStuck: true };
}

function summaryOf(rows: readonly LogRow[], voters: number): LogSummary {
  const needed = majorityOf(voters);
  const upCount = rows.filter((row) => row.isVoter && row.isUp).length;
  const leaders = rows.filter((row) => row.isLeader).map(({ name }) => name);
  const rivalsText = `${leaders.join(' and ')} hold themselves for the leader; only one can commit.`;
  const leaderText =
    leaders.length === 0 ? 'Nobody leads.' : leaders.length === 1 ? `${leaders[0]} leads.` : rivalsText;
  const quorumText = `Of ${voters} voters ${needed} decide.`;
  if (upCount >= needed) return { summary: `${leaderText} ${quorumText}`, isStuck: false };
  const remainingText = upCount === 0 ? 'none is' : upCount === 1 ? 'only one is' : `only ${upCount} are`;
  return { summary: `${leaderText} ${quorumText} But ${remainingText} there: nothing can be decided.`, isStuck: true };
}

/** A member's current role. */
interface LogRole {
  readonly isLeader: boolean;
  /** Whether the node is running, so that its last report still holds. */
  readonly isUp: boolean;
  /** The role in one word. */
  readonly role: string;
  /** The role in words, with the leader that it follows or voted for. */
  readonly words: string;
}

function roleIn(notes: ConfigurationNotes, id: NodeId, voters: number): LogRole {
  const runState = notes.stateOf(id);
  if (runState !== 'up') return { isLeader: false, isUp: false, role: runState, words: runState };
  const reported = notes.last('roles', id);
  const role = typeof reported?.['role'] === 'string' ? reported['role'] : 'silent';
  const words = reported === undefined ? 'says nothing' : wordsOf(notes, id, reported, voters);
  return { isLeader: role === 'leader', isUp: true, role, words };
}

function wordsOf(notes: ConfigurationNotes, id: NodeId, reported: NoteDetail, voters: number): string {
  const term = numberIn(reported, 'term');
  const { role, leader } = reported;
  if (role === 'leader') return `leads term ${term}`;
  if (role === 'learner') return leader === null ? 'learns, hears no leader' : 'learns';
  if (role === 'candidate') return candidateWords(notes.last('counts', id), term, voters);
  if (leader !== null) return `follows ${notes.nameOf(leader)}, term ${term}`;
  const vote = notes.last('votes', id);
  if (vote?.['term'] === term && vote['for'] !== id) return `voted for ${notes.nameOf(vote['for'])}, term ${term}`;
  return `hears no leader, term ${term}`;
}

/** @param term the term on the node's disk. While a new term is being written, `count` is already about that one */
function candidateWords(count: NoteDetail | undefined, term: number, voters: number): string {
  const votes = `${numberIn(count, 'granted')} of ${majorityOf(voters)} votes`;
  return count?.['pre'] === true
    ? `asks if it could lead: ${votes}`
    : `wants term ${Math.max(term, numberIn(count, 'term'))}: ${votes}`;
}

/** The nodes that are drawn. */
export interface NamedNode {
  readonly id: NodeId;
  readonly name: string;
  /** False if its tab is gone, which it may not have been able to report. */
  readonly present?: boolean;
  /** The state in its latest report. Null if this page gets none. */
  readonly state?: string | null;
}

type NoteKind = 'roles' | 'votes' | 'counts' | 'committed';

/**
 * What nodes have reported, up to a moment, about the newest configuration. Reports about older ones don't count,
 * because each configuration restarts its terms and log positions.
 */
class ConfigurationNotes {
  private readonly nodes: readonly NamedNode[];
  private readonly traceIndex: TraceIndex;
  private readonly elections: ElectionNotes;
  private readonly time: Milliseconds;
  private readonly configuration: string;

  constructor(nodes: readonly NamedNode[], traceIndex: TraceIndex, time: Milliseconds) {
    this.nodes = nodes;
    this.traceIndex = traceIndex;
    this.elections = traceIndex.elections;
    this.time = time;
    this.configuration = this.newestConfiguration();
  }

  /** The node's latest note of this kind, if it's about this configuration. */
  last(kind: NoteKind, id: NodeId): NoteDetail | undefined {
    const note = this.elections.last(this.elections[kind], id, this.time);
    return note?.['configuration'] === this.configuration ? note : undefined;
  }

  /** Null if the node has reported no log in this configuration. */
  logOf(id: NodeId): LogImage | null {
    const log = this.elections.logAt(id, this.time);
    return log?.configuration === this.configuration ? log : null;
  }

  /** The voters according to the node with the highest term, and among these, the latest report. */
  voters(): ReadonlySet<NodeId> {
    const reported = this.nodes.flatMap(({ id }) => {
      const [members] = this.elections.members.datedAt(id, this.time);
      const { configuration, voters } = members?.value ?? {};
      if (members === undefined || configuration !== this.configuration || typeof voters !== 'string') return [];
      return [{ term: numberIn(this.last('roles', id), 'term'), at: members.at, voters }];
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
  get isElecting(): boolean {
    return this.nodes.some(({ id }) => this.stateOf(id) === 'up' && this.last('roles', id) !== undefined);
  }

  /** Whether the incarnation that founded this configuration is still running. */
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

  /** The configuration with the highest epoch. If two were founded at once, the one with the higher id wins. */
  private newestConfiguration(): string {
    const { elections, time } = this;
    const groups = this.nodes.flatMap(({ id }) => {
      const role = elections.last(elections.roles, id, time)?.['configuration'];
      const log = elections.logAt(id, time)?.configuration;
      return [role, log].filter((configuration) => typeof configuration === 'string');
    });
    const [newest] = groups.sort((a, b) => epochOf(b) - epochOf(a) || (a < b ? 1 : -1));
    return newest ?? '';
  }
}

function numberIn(note: NoteDetail | undefined, field: string): number {
  const value = note?.[field];
  return typeof value === 'number' ? value : 0;
}

/** The votes of the newest term that anybody voted in, by name, in the order in which they were given. */
export interface Ballot {
  readonly term: number;
  /** How many votes make a majority. */
  readonly needed: number;
  /** The one with most votes first. */
  readonly candidates: readonly BallotLine[];
  /** Voters that have given no vote in this term, as far as is known. */
  readonly notVoted: readonly string[];
}

export interface BallotLine {
  readonly name: string;
  readonly voters: readonly string[];
  readonly isElected: boolean;
}

/** Null before the first vote. `rows` are the rows of the table of logs. */
export function ballotOf(rows: readonly LogRow[], elections: ElectionNotes, time: Milliseconds): Ballot | null {
  const votes = rows.flatMap((row) => {
    const [vote] = elections.votes.datedAt(row.id, time);
    const { term, for: candidate, configuration } = vote?.value ?? {};
    if (vote === undefined || typeof term !== 'number' || typeof candidate !== 'string') return [];
    return [{ row, term, candidate, epoch: epochOf(String(configuration)), at: vote.at }];
  });
  const newest = votes.toSorted((a, b) => b.epoch - a.epoch || b.term - a.term)[0];
  if (newest === undefined) return null;
  const { term, epoch } = newest;
  const cast = votes.filter((vote) => vote.term === term && vote.epoch === epoch).sort((a, b) => a.at - b.at);
  const voters = rows.filter(({ isVoter }) => isVoter);
  const candidates = [...new Set(cast.map(({ candidate }) => candidate))].map((id): BallotLine => {
    const role = elections.last(elections.roles, id as LogRow['id'], time);
    return {
      name: rows.find((row) => row.id === id)?.name ?? 'someone who left',
      voters: cast.filter(({ candidate }) => candidate === id).map(({ row }) => row.name),
      isElected: role?.['role'] === 'leader' && role['term'] === term,
    };
  });
  return {
    term,
    needed: majorityOf(voters.length),
    candidates: candidates.sort((a, b) => b.voters.length - a.voters.length),
    notVoted: voters.filter((row) => !cast.some((vote) => vote.row === row)).map(({ name }) => name),
  };
}
