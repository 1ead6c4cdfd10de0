import * as v from 'valibot';
import { configurationNameOf } from '../../room/founding.ts';
import type { Cancel, Host as NodeHost } from '../../node/runtime/host.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { commandSchema as storeCommandSchema, type StoreReply, type StoreCommand } from '../store/commands.ts';
import { checksumOf, type Tree } from '../store/tree.ts';
import type { Command, Entry, Host, Messages, Persisted, Player, Raft } from './contract.ts';
import {
  configurationSchema,
  MAX_ENTRIES,
  membersSchema,
  nodeIdIn,
  type RaftReply,
  type RaftWireMessage,
  type Configuration,
  type RequestOf,
} from './messages.ts';
import type { RaftAnnotations } from './annotations.ts';
import type { Rpc } from './rpc.ts';
import type { RaftRole } from './roles.ts';

/** The election timeout doubles after each election that nobody has won, up to this many times. */
const MAX_DOUBLINGS = 3;

/**
 * On a busy machine, timers get extra time (`graceMs`). One of this length, the paper's shortest election timeout, gets
 * all of it. A shorter one gets a proportional part, because a student's Raft may count many ticks for one timeout.
 */
const FULL_GRACE_TIMEOUT_MS: Milliseconds = 150;

/**
 * For this long after a message from its leader, a member ignores candidates (leader stickiness, section 4.2.3 of
 * Raft's dissertation).
 */
const LEADER_STICKINESS_MS: Milliseconds = 450;

/** A leader only counts as the leader while a majority has answered it within this time (etcd's CheckQuorum). */
const CHECK_QUORUM_MS: Milliseconds = 500;

/** On a busy machine or a bad network, answers may take seconds, and they still count. */
const RPC_TIMEOUT_MS: Milliseconds = 5_000;

/** With this many entries, the leader begins the next configuration, which has a new log. */
export const RECONFIGURE_AT_LENGTH = 1_000;

/**
 * A log may exceed `RECONFIGURE_AT_LENGTH` because each new leader adds a `StopSign` until one is committed. A member
 * refuses to save a longer log, so nobody can fill its disk.
 */
export const MAX_LOG_LENGTH = RECONFIGURE_AT_LENGTH + 250;

/**
 * Enough for a compare-and-set with two of the largest values. The 50 entries that `election-and-replication.ts` sends
 * together still fit into one message.
 */
export const MAX_ENTRY_BYTES = 18 * 1024;

/**
 * How far a received term may be ahead of a member's own. A node that's cut off needs a week of failed elections to get
 * there, and a Byzantine node needs billions of messages to use up all safe integers.
 */
export const MAX_TERM_JUMP = 1_000_000;

/** `next` lists the members of the next configuration, and `by` is the node that is to lead it first. */
const stopSignSchema = v.object({
  next: membersSchema,
  by: configurationSchema.entries.by,
  /** Multiplies the next configuration's timeouts, to suit the size of the class. */
  slowdown: configurationSchema.entries.slowdown,
  /**
   * Whether the next configuration begins a new chain of configurations. If a faulty Raft has given this one two
   * successors, the nodes in the other one can then join.
   */
  newLineage: v.boolean(),
});
const entryContentSchema = v.union([storeCommandSchema, stopSignSchema]);

/** Null for an empty entry, and for one that can't be parsed: a leader could have put anything into the log. */
function parseEntry({ command }: Entry): StoreCommand | StopSign | null {
  try {
    const { success, output } = v.safeParse(entryContentSchema, JSON.parse(command.value));
    return success ? output : null;
  } catch {
    return null;
  }
}

const commandIn = (entry: Entry): StoreCommand | null => {
  const content = parseEntry(entry);
  return content !== null && 'operation' in content ? content : null;
};

/** A log entry on the disk, with the key of the configuration that it belongs to. */
interface StoredEntry {
  readonly configuration: string;
  readonly entry: Entry;
}

/**
 * The entry that ends a configuration's log, and names the next configuration's members and first leader (Lamport,
 * Malkhi and Zhou, 'Reconfiguring a State Machine'). Entries after it are ignored.
 */
export type StopSign = v.InferOutput<typeof stopSignSchema>;

export interface RaftMemberOptions {
  readonly host: NodeHost<RaftWireMessage>;
  readonly rpc: Rpc;
  /** The replicated state machine: this node's copy of the store. */
  readonly tree: Tree;
  readonly annotations: RaftAnnotations;
  /** The implementation to run: `election-and-replication.ts`, or one that a student has written. */
  readonly raft: Raft;
  /** Every timeout is multiplied by this. */
  readonly timeoutFactor: () => number;
  /** Extra time that this node gives its leader while its own timers fire late, as they do on a busy machine. */
  readonly graceMs: () => Milliseconds;
  /** Called when a stop sign is applied. The tree then has the state that the next configuration begins with. */
  readonly onStopSign: (stopSign: StopSign, term: number) => void;
  readonly onLeadershipChange: (leads: boolean) => void;
  /** Called if entries that the tree has applied are replaced. Only a Byzantine node or a faulty Raft causes that. */
  readonly onDiverged: () => void;
}

/**
 * Runs Raft on this node for one configuration, which is a fixed set of members with a log of its own. This class gives
 * the Raft a disk, timers and messages, and applies its committed entries to the store's tree.
 *
 * A node that was cut off comes back with a high term, which would depose a leader that everybody else can reach. So a
 * member ignores candidates with a higher term as long as it leads, or gets its leader's heartbeats.
 */
export class RaftMember {
  role: RaftRole = 'follower';
  leader: NodeId | null = null;
  term = 0;
  lastApplied = 0;
  readonly #options: RaftMemberOptions;
  /** Stored with each log entry, to tell it from the entries of earlier configurations. */
  readonly #configurationKey: string;
  readonly #members: readonly NodeId[];
  /** How many log entries all earlier configurations had. Indexes in the trace count them too. */
  readonly #entriesBefore: number;
  /** The running Raft: its `start`, and a handler for each type of message. */
  #handlers!: Player;
  #persisted: Persisted = { term: 0, votedFor: null, log: [] };
  /** For each entry, a hash of the log up to that entry. */
  #digests: number[] = [];
  #leaderContactAt: Milliseconds;
  /** The last term that had a leader, as far as this member knows. */
  #lastTermWithLeader = 0;
  /** When each member last replied to this one. */
  readonly #repliedAt = new Map<NodeId, Milliseconds>();
  /** The tree's reply to each open proposal of this node, by `client/number`. Null until the entry is applied. */
  readonly #replies = new Map<string, StoreReply | null>();
  #proposalCount = 0;
  #isStopped = false;

  /** @param isFirstLeader whether this node stands for election at once, without waiting for a timeout */
  constructor(configuration: Configuration, options: RaftMemberOptions, isFirstLeader: boolean) {
    this.#options = options;
    this.#configurationKey = `${configurationNameOf(configuration)} ${configuration.hash}`;
    this.#members = configuration.members.map(nodeIdIn);
    this.#entriesBefore = configuration.entriesBefore;
    this.#leaderContactAt = this.#now;
    this.#load(configuration.term);
    this.#lastTermWithLeader = this.term;
    this.#handlers = options.raft(this.#makeHost(isFirstLeader));
  }

  start(): void {
    this.#handlers.start?.();
  }

  stop(): void {
    this.#isStopped = true;
  }

  get logLength(): number {
    return this.#persisted.log.length;
  }

  /** The commands in the log that this member hasn't applied. Some of them may be committed without its knowledge. */
  unappliedCommands(): StoreCommand[] {
    return this.#persisted.log.slice(this.lastApplied).flatMap((entry) => commandIn(entry) ?? []);
  }

  /** The applied commands after this index, for a non-voting node. Null stands for an entry that is no command. */
  committedAfter(index: number): (StoreCommand | null)[] {
    return this.#persisted.log.slice(index, Math.min(this.lastApplied, index + MAX_ENTRIES)).map(commandIn);
  }

  /** Whether this member leads, and a majority still answers it. */
  get isLeaderWithQuorum(): boolean {
    if (this.role !== 'leader') return false;
    const since = this.#now - CHECK_QUORUM_MS * this.#options.timeoutFactor();
    const responsive = this.#members.filter(
      (id) => id === this.#self || (this.#repliedAt.get(id) ?? -Infinity) > since,
    );
    return responsive.length > this.#members.length / 2;
  }

  /** The leader, if this node has heard from it so recently that nobody else can have been elected. */
  get recentLeader(): NodeId | null {
    if (this.role === 'leader') return this.isLeaderWithQuorum ? this.#self : null;
    return this.#now - this.#leaderContactAt < LEADER_STICKINESS_MS * this.#options.timeoutFactor()
      ? this.leader
      : null;
  }

  get leaderlessMs(): Milliseconds {
    return this.isLeaderWithQuorum ? 0 : this.#now - this.#leaderContactAt;
  }

  handleRequest(from: NodeId, request: RequestOf<'vote' | 'append'>, answer: (answer: RaftReply) => void): void {
    // `what` is the kind of request, which the reply repeats as `to`.
    const { what, ...body } = request;
    const { term } = body;
    if (!this.#isCredibleTerm(term) || (request.what === 'append' && !isWithinLimits(request))) return;
    if (what === 'vote' && term > this.term && this.recentLeader !== null) return;
    const reply = (result: Messages['vote' | 'append'][1]) => {
      if (this.#isStopped) return;
      if (what === 'append' && result.term === term && from !== this.#self) this.#follow(from);
      answer({ to: what, ...result });
    };
    this.#handlers[what]?.(from, body as never, reply);
  }

  /**
   * Proposing null adds an empty entry, which commits all entries before it. `onEnd` gets null if the command had no
   * effect, or if its outcome is unknown.
   */
  propose(command: StoreCommand | StopSign | null, onEnd: (reply: StoreReply | null) => void = () => {}): void {
    const client = `${this.#self}.${this.#options.host.incarnation}`;
    const number = (this.#proposalCount += 1);
    const key = `${client}/${number}`;
    this.#replies.set(key, null);
    // A Raft only knows the simple commands of `contract.ts`, so the real one travels as JSON in the value of a `put`.
    const putCommand: Command = { client, number, does: 'put', key: '', value: JSON.stringify(command) };
    this.#handlers.command?.(this.#self, putCommand, ({ done }) => {
      const reply = done ? (this.#replies.get(key) ?? null) : null;
      this.#replies.delete(key);
      onEnd(reply);
    });
  }

  get #self(): NodeId {
    return this.#options.host.self;
  }

  get #now(): Milliseconds {
    return this.#options.host.monotonic();
  }

  #isCredibleTerm(term: number): boolean {
    return term <= this.term + MAX_TERM_JUMP;
  }

  #follow(leader: NodeId): void {
    this.#lastTermWithLeader = this.term;
    this.role = 'follower';
    this.leader = leader;
    this.#leaderContactAt = this.#now;
  }

  #makeHost(isFirstLeader: boolean): Host {
    const { host, timeoutFactor } = this.#options;
    const members = this.#members;
    return {
      self: host.self,
      group: members,
      others: members.filter((id) => id !== host.self),
      persisted: this.#persisted,
      persist: (changes) => this.#isStopped || this.#persist({ ...this.#persisted, ...changes }),
      random: () => host.random(),
      monotonic: () => host.monotonic(),
      after: (delayMs, callback) => {
        // The first leader's first timer is its election timeout, which fires at once.
        const waitMs = isFirstLeader ? 0 : delayMs * timeoutFactor();
        const extraMs = isFirstLeader ? 0 : this.#extraTimeoutMs(delayMs);
        isFirstLeader = false;
        return this.#setTimer(waitMs, extraMs, callback);
      },
      ask: this.#ask,
      report: ({ leads, applied }) => {
        if (this.#isStopped) return;
        if (applied !== undefined) this.#applyEntry(applied);
        if (leads === undefined) return;
        this.role = leads ? 'leader' : 'follower';
        this.leader = leads ? host.self : null;
        if (leads) this.#lastTermWithLeader = this.term;
        this.#options.onLeadershipChange(leads);
      },
    };
  }

  /**
   * How much longer than `delayMs` an election timeout lasts: exponential backoff after elections that nobody has won,
   * plus the grace period of a busy machine.
   */
  #extraTimeoutMs(delayMs: Milliseconds): Milliseconds {
    const { timeoutFactor, graceMs } = this.#options;
    const failedElections = Math.max(0, this.term - this.#lastTermWithLeader - 1);
    const backoffMs = delayMs * timeoutFactor() * (2 ** Math.min(failedElections, MAX_DOUBLINGS) - 1);
    return backoffMs + graceMs() * Math.min(1, delayMs / FULL_GRACE_TIMEOUT_MS);
  }

  /**
   * A Raft doesn't say what its timers are for, so they're told apart by its role: a leader's timers are for
   * heartbeats, which must be on time, and any other node's lead to an election. A Raft may set a timer just before it
   * reports that it leads, so the role is checked again when the time is up.
   */
  #setTimer(waitMs: Milliseconds, extraMs: Milliseconds, callback: () => void): Cancel {
    const { host, annotations } = this.#options;
    const wasLeaderAtStart = this.role === 'leader';
    const fire = () => {
      if (this.#isStopped) return;
      callback();
      annotations.roleMayHaveChanged();
    };
    let cancel = host.after(waitMs, () => {
      if (wasLeaderAtStart || this.role === 'leader' || extraMs === 0) fire();
      else cancel = host.after(extraMs, fire);
    });
    return () => cancel();
  }

  readonly #ask: Host['ask'] = (to, type, body, onAnswer) => {
    if (this.#isStopped) return;
    const { rpc, timeoutFactor } = this.#options;
    const request = { what: type, ...body } as RequestOf<'vote' | 'append'>;
    const onReply = ({ term, yes }: Messages['vote' | 'append'][1]) => {
      if (this.#isStopped || !this.#isCredibleTerm(term)) return;
      if (term <= this.term) this.#repliedAt.set(to, this.#now);
      onAnswer({ term, yes });
    };
    // A message with too many entries would fail its schema, and the others would stop listening to this node.
    if (request.what === 'append' && request.entries.length > MAX_ENTRIES) return;
    if (type === 'vote') this.#becameCandidate(body.term);
    rpc.ask(to, request, onReply, RPC_TIMEOUT_MS * timeoutFactor());
  };

  #becameCandidate(term: number): void {
    // A student's Raft may go on asking for votes when the election is decided.
    if (term < this.term || (term === this.term && this.leader !== null)) return;
    [this.role, this.leader] = ['candidate', null];
  }

  #applyEntry(index: number): void {
    const { tree, annotations, onStopSign } = this.#options;
    const entry = this.#persisted.log[index - 1];
    // A student's Raft may be faulty, and skip an entry or apply one that it doesn't have.
    if (entry === undefined || index !== this.lastApplied + 1)
      throw new Error(
        `It applied entry ${index}, but had ${this.#persisted.log.length} in its log, and ${this.lastApplied} applied.`,
      );
    const { term, command } = entry;
    this.lastApplied = index;
    const content = parseEntry(entry);
    if (content !== null && 'operation' in content) {
      const reply = tree.apply(content);
      const key = `${command.client}/${command.number}`;
      if (this.#replies.has(key)) this.#replies.set(key, reply);
    }
    const globalIndex = this.#entriesBefore + index;
    annotations.add('committed', { index: globalIndex, term, digest: this.#digests[index - 1]! });
    annotations.add('applied', { index: globalIndex, state: tree.digest });
    if (content !== null && 'next' in content) onStopSign(content, term);
  }

  // The disk

  /**
   * Reads the log, whose entries have the keys `e1`, `e2` and so on, and the vote.
   *
   * @param term the term that the configuration starts from, which counts if no vote is stored
   */
  #load(term: number): void {
    const { disk } = this.#options.host;
    const log: Entry[] = [];
    // Further entries are of an earlier configuration. They get overwritten, because deleting a long log is too slow.
    for (;;) {
      const stored = disk.get(`e${log.length + 1}`) as unknown as StoredEntry | undefined;
      if (stored?.configuration !== this.#configurationKey) break;
      log.push(stored.entry);
    }
    const vote = (disk.get('vote') as Pick<Persisted, 'term' | 'votedFor'> | undefined) ?? { term, votedFor: null };
    this.#recordLog(log, 0);
    this.#persisted = { ...vote, log };
    this.term = vote.term;
  }

  #persist({ term, votedFor, log }: Persisted): void {
    const persisted = this.#persisted;
    const { disk } = this.#options.host;
    const firstDifference = log.findIndex((entry, i) => entry !== persisted.log[i]);
    const start = firstDifference === -1 ? log.length : firstDifference;
    // Only a student's Raft can fail these checks. It's stopped, and nothing is saved.
    if (!this.#isCredibleTerm(term)) throw new Error(`It jumped from term ${this.term} to term ${term}.`);
    if (!isWithinLimits({ term: term + MAX_TERM_JUMP, prevIndex: start, entries: log.slice(start) }))
      throw new Error('It saved a log that is too long, or an entry that is too large or from a future term.');
    if (start < this.lastApplied) this.#options.onDiverged();
    for (let i = log.length; i < persisted.log.length; i++) disk.delete(`e${i + 1}`);
    for (let i = start; i < log.length; i++)
      disk.put(`e${i + 1}`, { configuration: this.#configurationKey, entry: log[i] as unknown as Json });
    if (term !== persisted.term || votedFor !== persisted.votedFor) {
      disk.put('vote', { term, votedFor });
      if (votedFor !== null) this.#options.annotations.add('vote', { term, for: votedFor });
    }
    if (term !== persisted.term) [this.role, this.leader] = ['follower', null];
    this.term = term;
    this.#persisted = { term, votedFor, log: [...log] };
    if (start < log.length || log.length < persisted.log.length) this.#recordLog(log, start);
  }

  /** Updates the digests from `log[start]` on, and records those entries in the trace: one event for each term. */
  #recordLog(log: readonly Entry[], start: number): void {
    this.#digests.length = start;
    for (const { term, command } of log.slice(start))
      this.#digests.push(checksumOf([this.#digests.at(-1) ?? 0, term, command.value]));
    for (let from = start + 1, to = from; from <= log.length; from = to) {
      const { term } = log[from - 1]!;
      while (log[to - 1]?.term === term) to += 1;
      const [first, last] = [from, to - 1].map((index) => this.#entriesBefore + index);
      this.#options.annotations.add('log', { from: first!, to: last!, term, digest: this.#digests[to - 2]! });
    }
  }
}

/** Whether these entries keep the log within its limits, and none is of a term after `term`. */
function isWithinLimits({
  term,
  prevIndex,
  entries,
}: Pick<Messages['append'][0], 'term' | 'prevIndex' | 'entries'>): boolean {
  const fits = (entry: Entry) => entry.term <= term && encodedBytes(entry) <= MAX_ENTRY_BYTES;
  return prevIndex + entries.length <= MAX_LOG_LENGTH && entries.every(fits);
}
