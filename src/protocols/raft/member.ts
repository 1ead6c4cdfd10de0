import * as v from 'valibot';
import { configurationNameOf } from '../../room/versioned-choice.ts';
import type { Cancel, Host as NodeHost } from '../../node/runtime/host.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { commandSchema as storeCommandSchema, type Reply, type StoreCommand } from '../store/commands.ts';
import { digestOf, type Tree } from '../store/tree.ts';
import type { Command, Entry, Host, Messages, Persisted, Player, Raft } from './contract.ts';
import {
  configurationSchema,
  MAX_ENTRIES,
  membersSchema,
  nodeOf,
  type RaftReply,
  type ElectionMessage,
  type Configuration,
  type QuestionOf,
} from './messages.ts';
import type { RaftNotes } from './notes.ts';
import type { Questions } from './questions.ts';
import type { RaftRole } from './roles.ts';

/** After this many elections that nobody has won, timeouts don't double any more. */
const MAX_DOUBLINGS = 3;

/**
 * The paper's shortest election timeout. A timer of this length gets all of `graceMs`. A shorter one gets a
 * proportional part, because a student's Raft may count many short ticks for one timeout.
 */
const FULL_GRACE_FROM_MS: Milliseconds = 150;

/** For this long after it has heard its leader, a member ignores candidates, however short their timeouts are. */
const HEARS_LEADER_MS: Milliseconds = 450;

/** A leader counts as one while a majority has answered within this time. */
const QUORUM_MS: Milliseconds = 500;

/**
 * How long a member waits for an answer. On a busy machine or a bad network, answers may take seconds, and they still
 * count.
 */
const ANSWER_MS: Milliseconds = 5_000;

/** With this many entries, the leader begins the next configuration, which has a new log. */
export const LONG_LOG = 1_000;

/**
 * A log may exceed `LONG_LOG` by the stop signs of many leaders in a row. A member refuses to save a longer log, so
 * nobody can fill its disk.
 */
export const MAX_LOG_LENGTH = LONG_LOG + 250;

/** The largest command has two values. The 50 entries that `raft.ts` sends together still fit into a frame. */
export const MAX_ENTRY_BYTES = 18 * 1024;

/**
 * How far ahead of a member's own term another may be. A node that's cut off needs a week of failed elections to get
 * there, and a liar needs billions of messages to use up the whole numbers.
 */
export const MAX_TERM_JUMP = 1_000_000;

const stopSignSchema = v.object({
  next: membersSchema,
  by: configurationSchema.entries.by,
  slowdown: configurationSchema.entries.slowdown,
  /** The next configuration begins a lineage of its own, which nodes in any other successor of this one can join. */
  newLineage: v.boolean(),
});
const entryContentSchema = v.union([storeCommandSchema, stopSignSchema]);

/** Null for an entry that can't be parsed: a leader could have put anything into the log. */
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

/** A log entry on the disk. `of` is the key of the configuration that it belongs to. */
interface StoredEntry {
  readonly of: string;
  readonly entry: Entry;
}

/** The last entry that counts in a configuration's log. It names the next configuration's members and first leader. */
export type StopSign = v.InferOutput<typeof stopSignSchema>;

export interface RaftMemberOptions {
  readonly host: NodeHost<ElectionMessage>;
  readonly questions: Questions;
  readonly tree: Tree;
  readonly notes: RaftNotes;
  readonly raft: Raft;
  readonly slowness: () => number;
  /** How much longer it waits for its leader, because it runs late itself. */
  readonly graceMs: () => Milliseconds;
  /** Called when a stop sign is applied. The tree then has the state that the next configuration begins with. */
  readonly onStopSign: (stopSign: StopSign, term: number) => void;
  readonly onLeadershipChange: (leads: boolean) => void;
  /** Entries that the tree has executed were replaced, which takes a liar or a wrong Raft. */
  readonly onDiverged: () => void;
}

/**
 * Runs one configuration's Raft on this node: it gives it a disk, timers and messages, and applies its entries to the
 * tree.
 *
 * A node that was cut off comes back with a high term, which would end the term of a leader that everybody else hears.
 * So as long as a member hears its leader, or leads, it ignores candidates with a higher term.
 */
export class RaftMember {
  role: RaftRole = 'follower';
  leader: NodeId | null = null;
  term = 0;
  applied = 0;
  private readonly options: RaftMemberOptions;
  /** Stored with each log entry, to tell it from the entries of earlier configurations. */
  private readonly configurationKey: string;
  private readonly members: readonly NodeId[];
  private readonly entriesBefore: number;
  private handlers!: Player;
  private persisted: Persisted = { term: 0, votedFor: null, log: [] };
  /** For each entry, a hash of the log up to that entry. */
  private digests: number[] = [];
  private heardLeaderAt: Milliseconds;
  /** The last term that had a leader, as far as this member knows. */
  private lastTermWithLeader = 0;
  private readonly answeredAt = new Map<NodeId, Milliseconds>();
  /** For each of this node's open proposals, the tree's reply. Null until the entry has been applied. */
  private readonly replies = new Map<string, Reply | null>();
  private proposalCount = 0;
  private votes = 0;
  private isOver = false;

  /** @param isFirst whether it stands for election at once, without waiting for a timeout */
  constructor(configuration: Configuration, options: RaftMemberOptions, isFirst: boolean) {
    this.options = options;
    this.configurationKey = `${configurationNameOf(configuration)} ${configuration.hash}`;
    this.members = configuration.members.map(nodeOf);
    this.entriesBefore = configuration.entriesBefore;
    this.heardLeaderAt = this.now;
    this.load(configuration.term);
    this.lastTermWithLeader = this.term;
    this.handlers = options.raft(this.makeHost(isFirst));
  }

  start(): void {
    this.handlers.start?.();
  }

  end(): void {
    this.isOver = true;
  }

  get votedFor(): NodeId | null {
    return this.persisted.votedFor;
  }

  get length(): number {
    return this.persisted.log.length;
  }

  /** The commands in the log that this member hasn't applied. Some of them may be committed without its knowledge. */
  uncommitted(): StoreCommand[] {
    return this.persisted.log.slice(this.applied).flatMap((entry) => commandIn(entry) ?? []);
  }

  /** The applied commands after this index, for a learner. Null stands for an entry that is no command. */
  committedAfter(index: number): (StoreCommand | null)[] {
    return this.persisted.log.slice(index, Math.min(this.applied, index + MAX_ENTRIES)).map(commandIn);
  }

  /** Whether it leads, and a majority still answers it. */
  get isLeader(): boolean {
    if (this.role !== 'leader') return false;
    const since = this.now - QUORUM_MS * this.options.slowness();
    const responsive = this.members.filter((id) => id === this.self || (this.answeredAt.get(id) ?? -Infinity) > since);
    return responsive.length > this.members.length / 2;
  }

  /** The leader, if this node has heard from it so recently that nobody else can have been elected. */
  get heardLeader(): NodeId | null {
    if (this.role === 'leader') return this.isLeader ? this.self : null;
    return this.now - this.heardLeaderAt < HEARS_LEADER_MS * this.options.slowness() ? this.leader : null;
  }

  get leaderlessMs(): Milliseconds {
    return this.isLeader ? 0 : this.now - this.heardLeaderAt;
  }

  handleRequest(from: NodeId, question: QuestionOf<'vote' | 'append'>, answer: (answer: RaftReply) => void): void {
    const { what, ...body } = question;
    const { term } = body;
    if (!this.isCredible(term) || (question.what === 'append' && !maySave(question))) return;
    if (what === 'vote' && term > this.term && this.heardLeader !== null) return;
    const reply = (result: Messages['vote' | 'append'][1]) => {
      if (this.isOver) return;
      if (what === 'append' && result.term === term && from !== this.self) this.follow(from);
      answer({ to: what, ...result });
    };
    this.handlers[what]?.(from, body as never, reply);
  }

  /**
   * Proposing null adds an empty entry, which commits all entries before it. `onEnd` gets null if the command had no
   * effect, or if its outcome is unknown.
   */
  propose(command: StoreCommand | StopSign | null, onEnd: (reply: Reply | null) => void = () => {}): void {
    const client = `${this.self}.${this.options.host.incarnation}`;
    const number = (this.proposalCount += 1);
    const key = `${client}/${number}`;
    this.replies.set(key, null);
    const entry: Command = { client, number, does: 'put', key: '', value: JSON.stringify(command) };
    this.handlers.command?.(this.self, entry, ({ done }) => {
      const reply = done ? (this.replies.get(key) ?? null) : null;
      this.replies.delete(key);
      onEnd(reply);
    });
  }

  private get self(): NodeId {
    return this.options.host.self;
  }

  private get now(): Milliseconds {
    return this.options.host.monotonic();
  }

  private isCredible(term: number): boolean {
    return term <= this.term + MAX_TERM_JUMP;
  }

  private follow(leader: NodeId): void {
    this.lastTermWithLeader = this.term;
    this.role = 'follower';
    this.leader = leader;
    this.heardLeaderAt = this.now;
  }

  private makeHost(isFirst: boolean): Host {
    const { host, notes, slowness } = this.options;
    const { members } = this;
    return {
      self: host.self,
      group: members,
      others: members.filter((id) => id !== host.self),
      persisted: this.persisted,
      persist: (changes) => this.isOver || this.persist({ ...this.persisted, ...changes }),
      random: () => host.random(),
      monotonic: () => host.monotonic(),
      after: (delayMs, callback) => {
        const waitMs = isFirst ? 0 : delayMs * slowness();
        const extraMs = isFirst ? 0 : this.extraPatienceMs(delayMs);
        isFirst = false;
        return this.setTimer(waitMs, extraMs, callback);
      },
      ask: this.ask,
      report: ({ leads, applied }) => {
        if (this.isOver) return;
        if (applied !== undefined) this.execute(applied);
        if (leads === undefined) return;
        this.role = leads ? 'leader' : 'follower';
        this.leader = leads ? host.self : null;
        if (leads) this.lastTermWithLeader = this.term;
        if (leads) notes.setElectionTimeout(0);
        this.options.onLeadershipChange(leads);
      },
    };
  }

  /**
   * After each election that nobody has won, the next one gets twice as long. A node that runs late itself also gives
   * the others more time.
   */
  private extraPatienceMs(delayMs: Milliseconds): Milliseconds {
    const { slowness, graceMs } = this.options;
    const failedElections = Math.max(0, this.term - this.lastTermWithLeader - 1);
    const backoffMs = delayMs * slowness() * (2 ** Math.min(failedElections, MAX_DOUBLINGS) - 1);
    return backoffMs + graceMs() * Math.min(1, delayMs / FULL_GRACE_FROM_MS);
  }

  /**
   * A Raft doesn't say what its timers are for, so they're told apart by its role: a leader's timers are for
   * heartbeats, which must be on time, and any other node's lead to an election. A Raft may set a timer just before it
   * reports that it leads, so the role is checked again when the time is up.
   */
  private setTimer(waitMs: Milliseconds, extraMs: Milliseconds, callback: () => void): Cancel {
    const { host, notes } = this.options;
    const wasLeader = this.role === 'leader';
    if (!wasLeader) notes.setElectionTimeout(waitMs + extraMs);
    const fire = () => {
      if (this.isOver) return;
      callback();
      notes.roleMayHaveChanged();
    };
    let cancel = host.after(waitMs, () => {
      if (wasLeader || this.role === 'leader' || extraMs === 0) fire();
      else cancel = host.after(extraMs, fire);
    });
    return () => cancel();
  }

  private readonly ask: Host['ask'] = (to, type, body, onAnswer) => {
    if (this.isOver) return;
    const { questions, slowness } = this.options;
    const question = { what: type, ...body } as QuestionOf<'vote' | 'append'>;
    const answered = ({ term, yes }: Messages['vote' | 'append'][1]) => {
      if (this.isOver || !this.isCredible(term)) return;
      if (term <= this.term) this.answeredAt.set(to, this.now);
      if (type === 'vote' && yes && term === this.term && to !== this.self) this.countVote();
      onAnswer({ term, yes });
    };
    // Others would take such a message for garbage, and stop listening to this node.
    if (question.what === 'append' && question.entries.length > MAX_ENTRIES) return;
    if (type === 'vote') this.becameCandidate(body.term);
    questions.ask(to, question, answered, ANSWER_MS * slowness());
  };

  private becameCandidate(term: number): void {
    // A student's Raft may go on asking for votes when the election is decided.
    if (term < this.term || (term === this.term && this.leader !== null)) return;
    if (this.role === 'candidate' && term === this.term && this.votes > 0) return;
    [this.role, this.leader, this.votes] = ['candidate', null, 0];
    this.countVote();
  }

  private countVote(): void {
    this.votes += 1;
    const { term, votes } = this;
    this.options.notes.add('count', { term, pre: false, granted: votes, refused: 0, voters: this.members.length });
  }

  private execute(index: number): void {
    const { tree, notes, onStopSign } = this.options;
    const entry = this.persisted.log[index - 1];
    // A student's Raft may be wrong.
    if (entry === undefined || index !== this.applied + 1)
      throw new Error(
        `It applied entry ${index}, but had ${this.persisted.log.length} in its log, and ${this.applied} applied.`,
      );
    const { term, command } = entry;
    this.applied = index;
    const content = parseEntry(entry);
    if (content !== null && 'operation' in content) {
      const reply = tree.apply(content);
      const key = `${command.client}/${command.number}`;
      if (this.replies.has(key)) this.replies.set(key, reply);
    }
    const globalIndex = this.entriesBefore + index;
    notes.add('committed', { index: globalIndex, term, digest: this.digests[index - 1]! });
    notes.add('applied', { index: globalIndex, state: tree.digest });
    if (content !== null && 'next' in content) onStopSign(content, term);
  }

  // The disk

  /** @param term the configuration's first term */
  private load(term: number): void {
    const { disk } = this.options.host;
    const log: Entry[] = [];
    // Further entries are of an earlier configuration. They get overwritten, because deleting a long log is too slow.
    for (;;) {
      const stored = disk.get(`e${log.length + 1}`) as unknown as StoredEntry | undefined;
      if (stored?.of !== this.configurationKey) break;
      log.push(stored.entry);
    }
    const vote = (disk.get('vote') as Pick<Persisted, 'term' | 'votedFor'> | undefined) ?? { term, votedFor: null };
    this.noteLog(log, 0);
    this.persisted = { ...vote, log };
    this.term = vote.term;
  }

  private persist({ term, votedFor, log }: Persisted): void {
    const { persisted } = this;
    const { disk } = this.options.host;
    const differs = log.findIndex((entry, i) => entry !== persisted.log[i]);
    const first = differs === -1 ? log.length : differs;
    // Only a student's Raft can fail these checks. It's stopped, and nothing is saved.
    if (!this.isCredible(term)) throw new Error(`It jumped from term ${this.term} to term ${term}.`);
    if (!maySave({ term: term + MAX_TERM_JUMP, prevIndex: first, entries: log.slice(first) }))
      throw new Error('It saved a log that is too long, or an entry that is too large or from a future term.');
    if (first < this.applied) this.options.onDiverged();
    for (let i = log.length; i < persisted.log.length; i++) disk.delete(`e${i + 1}`);
    for (let i = first; i < log.length; i++)
      disk.put(`e${i + 1}`, { of: this.configurationKey, entry: log[i] as unknown as Json });
    if (term !== persisted.term || votedFor !== persisted.votedFor) {
      disk.put('vote', { term, votedFor });
      if (votedFor !== null) this.options.notes.add('vote', { term, for: votedFor });
    }
    if (term !== persisted.term) [this.role, this.leader, this.votes] = ['follower', null, 0];
    this.term = term;
    this.persisted = { term, votedFor, log: [...log] };
    if (first < log.length || log.length < persisted.log.length) this.noteLog(log, first);
  }

  /** Records one event for each run of consecutive entries with the same term. */
  private noteLog(log: readonly Entry[], first: number): void {
    this.digests.length = first;
    for (const { term, command } of log.slice(first))
      this.digests.push(digestOf([this.digests.at(-1) ?? 0, term, command.value]));
    for (let from = first + 1, to = from; from <= log.length; from = to) {
      const { term } = log[from - 1]!;
      while (log[to - 1]?.term === term) to += 1;
      const [first, last] = [from, to - 1].map((index) => this.entriesBefore + index);
      this.options.notes.add('log', { from: first!, to: last!, term, digest: this.digests[to - 2]! });
    }
  }
}

function maySave({ term, prevIndex, entries }: Pick<Messages['append'][0], 'term' | 'prevIndex' | 'entries'>): boolean {
  const fits = (entry: Entry) => entry.term <= term && encodedBytes(entry) <= MAX_ENTRY_BYTES;
  return prevIndex + entries.length <= MAX_LOG_LENGTH && entries.every(fits);
}
