import * as v from 'valibot';
import { naturalLog } from '../../../node/network/distribution.ts';
import { TokenBucket } from '../../../node/network/token-bucket.ts';
import type { Cancel, Host } from '../../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { fromBase64, toBase64 } from '../../../node/wire/base64.ts';
import { type LiveElection, MAX_VOTERS } from '../../../room/live/live-class.ts';
import type { Host as RaftHost, Persisted, Player, Raft } from '../contract.ts';
import builtInRaft from '../election-and-replication.ts';
import {
  type Configuration,
  configurationSchema,
  type GridRaftMessage,
  gridRaftSchema,
  type Request,
} from './messages.ts';
import { type Answer, Relay } from './relay.ts';
import { GRID_RAFT, MAX_LOG_LENGTH, MAX_PROBLEM_LENGTH, type Standing, STANDING_KIND } from './standing.ts';

/**
 * The live class's election: `../election-and-replication.ts` or a student's Raft, with its messages passed on hop by hop
 * (`relay.ts`).
 *
 * That Raft knows a fixed set of voters, a configuration. Its log is only used to agree on the next one:
 *
 *     the room's state names other voters ─► the leader appends them as a stop sign ─► a quorum of the old voters
 *     stores it ─► the leader begins the next configuration, with an empty log ─► each node tells its neighbours
 *
 * Invariant: a configuration has one successor, which is the first entry of its log, and one leader in each term. A node
 * takes its term and its vote along, so it never votes twice in a term, and a change of voters needs no election.
 */

interface Stored extends Persisted {
  readonly configuration: Configuration;
}

/** `raftMs` is a timer's length as Raft has asked for it, and `share` what is left of it at `since`. */
interface Timer {
  readonly raftMs: Milliseconds;
  readonly callback: () => void;
  cancel: Cancel;
  since: Milliseconds;
  share: number;
}

/** As in `election-and-replication.ts`, which exports nothing but Raft because a student's file can take its place. */
const MIN_ELECTION_TIMEOUT_MS: Milliseconds = 600;

/** A neighbour can ask for this node's configuration, or make it check one, this often. */
const CONFIGURATION_RATE = { burst: 10, perSecond: 5 };

/** A link near the leader carries the replies of most voters, to up to ten floods a second. */
const REPLY_RATE = { burst: 10 * MAX_VOTERS, perSecond: 10 * MAX_VOTERS };

export class GridRaft implements Protocol<GridRaftMessage> {
  /** Called when `standing` may have changed. */
  onChange: () => void = () => {};
  readonly #host: Host<GridRaftMessage>;
  /** Null unless the live class is on. Only then are `#stored` and `#relay` set. */
  #election: LiveElection | null = null;
  #stored!: Stored;
  #relay!: Relay;
  /** Null at a learner. */
  #player: Player | null = null;
  /** The latest term in which this node has asked for votes. */
  #campaignTerm: number | null = null;
  #leader: NodeId | null = null;
  #raft: Raft = builtInRaft;
  #problem: string | null = null;
  /** In the order in which they were set. Our Raft has one at a time, and a student's may have more. */
  readonly #timers = new Set<Timer>();
  /** Raft's clock read `raftMs` when the node's read `at`. It's stretched like the timers, for a Raft that keeps deadlines. */
  #clock = { at: 0, raftMs: 0 };
  #proposedInTerm: number | null = null;
  #floodCount = 0;
  readonly #rates = new Map<NodeId, { readonly configurations: TokenBucket; readonly replies: TokenBucket }>();
  #cancelReport: Cancel | null = null;

  constructor(host: Host<GridRaftMessage>) {
    this.#host = host;
  }

  start(): void {}

  /** Null unless the live class is on. */
  get standing(): Standing | null {
    if (this.#election === null) return null;
    const { configuration, term, votedFor, log } = this.#stored;
    const leader = this.#leader;
    const isCandidate = leader === null && this.#campaignTerm === term;
    const role = this.#player === null ? 'learner' : this.#isLeader ? 'leader' : isCandidate ? 'candidate' : 'follower';
    const followed = leader ?? votedFor;
    const timer = role === 'follower' || role === 'candidate' ? this.#latestTimer : undefined;
    return {
      lineage: configuration.lineage,
      epoch: configuration.epoch,
      voterCount: configuration.voters.length,
      role,
      term,
      votedFor,
      leader,
      via: followed && this.#relay.viaOf(followed),
      timeoutMs: timer ? Math.max(1, this.#scaled(timer.raftMs)) : null,
      logTerms: log
        .slice(0, MAX_LOG_LENGTH)
        .map((entry) => entry.term)
        .join(' '),
      problem: this.#problem,
    };
  }

  /** Call it with every state of the room. */
  setElection(election: LiveElection | null): void {
    const before = this.#election;
    const leftShares = new Map([...this.#timers].map((timer) => [timer, this.#shareLeftOf(timer)]));
    if (before) this.#clock = { raftMs: this.#raftTime(), at: this.#host.monotonic() };
    this.#election = election;
    if (election === null) return this.#stopRaft();
    if (election.lineage !== before?.lineage) return this.#beginLineage(election);
    // A node that has been away gives the leader a whole timeout to reach it.
    if (this.#isWanted(election) && !this.#isWanted(before)) this.#restartTimers();
    else if (election.timeoutMs !== before.timeoutMs) for (const [timer, share] of leftShares) this.#run(timer, share);
    this.#proposeIfDue();
  }

  /** Restarts from the disk, as a follower, in a student's Raft or else in ours. */
  useRaft(raft: Raft = builtInRaft, problem: string | null = null): void {
    [this.#raft, this.#problem] = [raft, problem && problem.slice(0, MAX_PROBLEM_LENGTH)];
    if (this.#election !== null) this.#startRaft(this.#stored);
  }

  resumed(): void {
    if (this.#election !== null) this.#restartTimers();
  }

  neighbourUp(id: NodeId): void {
    if (this.#election !== null) this.#tell(id);
  }

  neighbourDown(id: NodeId): void {
    this.#rates.delete(id);
  }

  receive(from: NodeId, message: GridRaftMessage): void {
    if (this.#election === null) return;
    const now = this.#host.monotonic();
    const rates = this.#rates.get(from) ?? {
      configurations: new TokenBucket(CONFIGURATION_RATE, now),
      replies: new TokenBucket(REPLY_RATE, now),
    };
    this.#rates.set(from, rates);
    if (message.type === 'reply') return void (rates.replies.take(1, now) && this.#relay.receiveReply(from, message));
    const own = this.#stored.configuration;
    const { lineage, epoch } = message.type === 'flood' ? message.flood : message.configuration;
    if (lineage !== own.lineage) return;
    if (epoch === own.epoch) return void (message.type === 'flood' && this.#relay.receiveFlood(from, message));
    if (!rates.configurations.take(1, now)) return;
    // Whichever of the two is behind learns it from this, or is answered with the newer configuration.
    if (message.type === 'flood' || epoch < own.epoch) this.#tell(from);
    else if (this.#isSigned(message.configuration)) this.#moveOn(message.configuration);
    else this.#host.blame(from, 'signature');
  }

  // Configurations

  #beginLineage({ lineage, firstVoters }: LiveElection): void {
    const stored = this.#host.disk.get('state') as unknown as Stored | undefined;
    const configuration = { lineage, epoch: 0, voters: [...firstVoters], proposer: null };
    this.#startRaft(
      stored?.configuration.lineage === lineage ? stored : { configuration, term: 0, votedFor: null, log: [] },
    );
  }

  #moveOn(configuration: Configuration): void {
    const { self } = this.#host;
    const { id: proposer, term: firstTerm } = configuration.proposer!;
    const { term, votedFor } = this.#stored;
    const wasLeader = this.#isLeader;
    // Every node gives its vote of the first term to the proposer, so no other can lead in that.
    const vote = term > firstTerm ? { term, votedFor } : { term: firstTerm, votedFor: proposer };
    const keepsLead = wasLeader && proposer === self && term === firstTerm;
    const leader = !wasLeader && term === vote.term ? this.#leader : null;
    this.#startRaft(
      { configuration, ...vote, log: [], ...(keepsLead && { term: term - 1 }) },
      { hasAllVotes: keepsLead },
    );
    this.#leader = leader;
    // Another's stop sign names another leader, so one that has committed it must be elected again.
    if (wasLeader && this.#player !== null) this.#latestTimer?.callback();
  }

  #proposeIfDue(): void {
    if (!this.#isLeader) return;
    const host = this.#host;
    const { configuration, term, log } = this.#stored;
    const voters = [...new Set([host.self, ...this.#election!.wantedVoters])].slice(0, MAX_VOTERS);
    const isSame =
      voters.length === configuration.voters.length && voters.every((id) => configuration.voters.includes(id));
    // An earlier leader's stop sign is only committed together with an entry of this term.
    if ((isSame && log.length === 0) || this.#proposedInTerm === term) return;
    this.#proposedInTerm = term;
    const unsigned = { ...configuration, epoch: configuration.epoch + 1, voters };
    const proof = toBase64(host.sign(signedTextOf(unsigned, term)));
    const value = JSON.stringify({ ...unsigned, proposer: { id: host.self, term, proof } } satisfies Configuration);
    this.#player!.command?.(
      host.self,
      { client: host.self, number: term, does: 'put', key: 'configuration', value },
      () => {},
    );
  }

  #onStopSign(value: string): void {
    const current = this.#stored.configuration;
    // Raft is in the middle of a call, which must end in its own configuration.
    this.#host.after(0, () => {
      if (this.#election === null || this.#stored.configuration !== current) return;
      const { success, output: next } = v.safeParse(v.pipe(v.string(), v.parseJson(), configurationSchema), value);
      if (success && next.lineage === current.lineage && next.epoch > current.epoch && this.#isSigned(next))
        this.#moveOn(next);
    });
  }

  /** Raft trusts its members, so this doesn't prove a commit. But a liar has to name itself, and the projector draws it. */
  #isSigned(configuration: Configuration): boolean {
    const { proposer, voters } = configuration;
    const proof = proposer && voters.includes(proposer.id) && fromBase64(proposer.proof);
    return !!proof && this.#host.hasSigned(proposer.id, signedTextOf(configuration, proposer.term), proof);
  }

  #tell(id: NodeId): void {
    this.#host.send(id, { type: 'configuration', configuration: this.#stored.configuration });
  }

  // Raft within one configuration

  get #isLeader(): boolean {
    return this.#leader === this.#host.self;
  }

  #isWanted({ wantedVoters }: LiveElection): boolean {
    return wantedVoters.includes(this.#host.self);
  }

  #stopRaft(): void {
    this.#clearTimers();
    (this.#relay as Relay | undefined)?.stop();
    [this.#player, this.#leader, this.#campaignTerm, this.#proposedInTerm] = [null, null, null, null];
  }

  /** @param hasAllVotes its first campaign needs no messages, because the stop sign has decided it */
  #startRaft(stored: Stored, { hasAllVotes = false } = {}): void {
    const host = this.#host;
    const { configuration } = stored;
    this.#stopRaft();
    this.#store(stored);
    this.#relay = new Relay(host, configuration, () => ++this.#floodCount, {
      onRequest: (origin, request, answer) => this.#onRequest(origin, request, answer),
    });
    for (const id of host.neighbours()) this.#tell(id);
    if (!configuration.voters.includes(host.self)) return;
    this.#player = this.#raft(this.#raftHost(hasAllVotes ? stored.term + 1 : null));
    this.#player.start?.();
  }

  #raftHost(grantedTerm: number | null): RaftHost {
    const host = this.#host;
    const relay = this.#relay;
    const { configuration, ...persisted } = this.#stored;
    const { voters } = configuration;
    // A student's Raft runs in a sandbox, so its calls can arrive after it has been replaced.
    const isCurrent = () => this.#election !== null && this.#relay === relay;
    return {
      self: host.self,
      group: voters,
      others: voters.filter((id) => id !== host.self),
      random: () => seldomEarly(host.random(), voters.length),
      monotonic: () => this.#raftTime(),
      after: (raftMs, callback) => (isCurrent() ? this.#setTimer(raftMs, callback) : () => {}),
      persisted,
      persist: (changes) => {
        if (!isCurrent()) return;
        const { term = this.#stored.term, log = this.#stored.log } = changes;
        if (term !== this.#stored.term && !this.#isLeader) this.#leader = null;
        this.#store({ ...this.#stored, ...changes, log: [...log] });
        if (this.#stored.votedFor === host.self) this.#campaignTerm = term;
      },
      ask: (to, type, body, onAnswer) => {
        if (!isCurrent()) return;
        if (type === 'vote' && body.term === grantedTerm) onAnswer({ term: body.term, yes: true });
        else relay.ask(to, { type, body } as Omit<Request, 'to'>, onAnswer);
      },
      report: ({ leads, applied }) => {
        if (!isCurrent()) return;
        if (leads !== undefined) this.#leader = leads ? host.self : null;
        if (leads) host.after(0, () => this.#proposeIfDue());
        if (applied === 1) this.#onStopSign(this.#stored.log[0]?.command.value ?? '');
        this.#reportSoon();
      },
    };
  }

  #onRequest(origin: NodeId, request: Request, answer: ((answer: Answer) => void) | null): void {
    const { term } = request.body;
    if (this.#player === null) {
      if (term > this.#stored.term) {
        this.#leader = null;
        this.#store({ ...this.#stored, term, votedFor: null });
      }
    } else if (answer === null) return;
    else if (request.type === 'vote') this.#player.vote?.(origin, request.body, answer);
    else this.#player.append?.(origin, request.body, answer);
    if (request.type !== 'append' || term !== this.#stored.term) return;
    this.#leader = origin;
    // A learner forgets a silent leader after as long as the most patient voter.
    if (this.#player === null) {
      this.#clearTimers();
      this.#setTimer(2 * MIN_ELECTION_TIMEOUT_MS, () => this.#forgetLeader());
    }
    this.#reportSoon();
  }

  #forgetLeader(): void {
    this.#leader = null;
    this.#reportSoon();
  }

  #store(stored: Stored): void {
    this.#stored = stored;
    this.#host.disk.put('state', stored as unknown as Json);
    this.#reportSoon();
  }

  /** Once for all that a step has changed. */
  #reportSoon(): void {
    this.#cancelReport ??= this.#host.after(0, () => {
      this.#cancelReport = null;
      const { standing } = this;
      if (standing !== null) this.#host.record(STANDING_KIND, standing);
      this.onChange();
    });
  }

  // Raft's times are stretched to fit the grid and its hops.

  #scaled(raftMs: Milliseconds): Milliseconds {
    return (raftMs * this.#election!.timeoutMs) / MIN_ELECTION_TIMEOUT_MS;
  }

  #raftTime(): Milliseconds {
    const { at, raftMs } = this.#clock;
    return this.#election ? raftMs + (this.#host.monotonic() - at) / this.#scaled(1) : raftMs;
  }

  get #latestTimer(): Timer | undefined {
    return [...this.#timers].at(-1);
  }

  #setTimer(raftMs: Milliseconds, callback: () => void): Cancel {
    const timer: Timer = { raftMs, callback, cancel: () => {}, since: 0, share: 1 };
    this.#timers.add(timer);
    this.#run(timer, 1);
    this.#reportSoon();
    return () => {
      timer.cancel();
      this.#timers.delete(timer);
    };
  }

  #clearTimers(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
  }

  #restartTimers(): void {
    for (const timer of this.#timers) this.#run(timer, 1);
    this.#reportSoon();
  }

  #shareLeftOf({ share, since, raftMs }: Timer): number {
    return Math.max(0, share - (this.#host.monotonic() - since) / this.#scaled(raftMs)) || 0;
  }

  #run(timer: Timer, share: number): void {
    timer.cancel();
    [timer.since, timer.share] = [this.#host.monotonic(), share];
    timer.cancel = this.#host.after(share * this.#scaled(timer.raftMs), () => {
      // A node that is away has no links. If it campaigned meanwhile, its term would depose the leader on its return.
      const isAway = this.#player !== null && !this.#isLeader && !this.#isWanted(this.#election!);
      if (isAway && timer.raftMs > 0) return this.#run(timer, 1);
      this.#timers.delete(timer);
      timer.callback();
    });
  }
}

export const signedTextOf = ({ lineage, epoch, voters }: Configuration, term: number): string =>
  ['configuration', lineage, epoch, term, ...voters].join(' ');

/**
 * Turns a uniform draw into the random part of an election timeout. A request takes seconds to cross the grid, so with
 * uniform timeouts, several voters would always stand at once, and split the vote. With a density that rises
 * exponentially, few are early (Nonnenmacher and Biersack, ‘Scalable Feedback for Large Groups’, 1999).
 */
function seldomEarly(uniform: number, voterCount: number): number {
  const steepness = 4 * voterCount;
  return naturalLog(1 + uniform * (steepness - 1)) / naturalLog(steepness);
}

export const gridRaft: ProtocolDefinition<GridRaftMessage, GridRaft> = {
  name: GRID_RAFT,
  version: 3,
  schema: gridRaftSchema,
  lane: 'stream',
  create: (host) => new GridRaft(host),
};
