import * as v from 'valibot';
import { TokenBucket } from '../../../node/network/token-bucket.ts';
import type { Cancel, Host } from '../../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { fromBase64, toBase64 } from '../../../node/wire/base64.ts';
import { type LiveElection, MAX_VOTERS } from '../../../room/live/live-class.ts';
import type { Host as RaftHost, Persisted, Player, Raft } from '../contract.ts';
import builtInRaft from '../election-and-replication.ts';
import { majorityOf } from '../roles.ts';
import { EMPTY_STATE } from '../stored-state.ts';
import {
  type Configuration,
  configurationSchema,
  type GridRaftMessage,
  gridRaftSchema,
  type Question,
} from './messages.ts';
import { type Pace, paceOf, RaftClock, turnOf } from './pacing.ts';
import { type Answer, Relay } from './relay.ts';
import {
  CONFIGURATION_KIND,
  GRID_RAFT,
  MAX_LOG_LENGTH,
  MAX_PROBLEM_LENGTH,
  type Standing,
  STANDING_KIND,
} from './standing.ts';

/**
 * The live class's election: `../election-and-replication.ts` or a student's Raft, with its messages passed on hop by hop
 * (`relay.ts`), and its timeouts made to fit (`pacing.ts`).
 *
 * That Raft knows a fixed set of voters, a configuration. Its log is only used to agree on the next one:
 *
 *     the room's state names other voters ─► the leader probes the old and the new ones ─► a majority of each answers
 *     ─► it appends the new ones as a stop sign ─► a majority of the old ones stores that ─► each node begins a new
 *     Raft, with an empty log, and tells its neighbours ─► the new voters elect, and the old leader times out first
 *
 * The stop sign is from ‘Reconfiguring a State Machine’ (Lamport, Malkhi and Zhou, 2010). As in the joint consensus of
 * Raft's paper (section 6), a change needs a majority of the old voters and one of the new. And as in its thesis
 * (Ongaro, 2014, section 4.2.1), a node has no vote until it has been added, and a change waits for answers that come
 * in time. Otherwise, a leader could add nodes that it can't reach, and be left without a quorum.
 *
 * Invariant: a configuration has one successor, which is the first entry of its log, and one leader in each term.
 */

interface Stored extends Persisted {
  readonly configuration: Configuration;
}

/** One run of Raft, from the disk. It ends with its configuration. */
interface Run {
  readonly clock: RaftClock;
  player: Player;
  /** This node's latest campaign. Its own vote counts. */
  campaign: { readonly term: number; voteCount: number } | null;
}

/** A neighbour can ask for this node's configuration, or make it check one, this often. */
const CONFIGURATION_RATE = { burst: 10, perSecond: 2 };

/** Each change of voters takes an election, so a new leader waits this many round trips before it begins one. */
const ROUND_TRIPS_IN_OFFICE = 2;

export class GridRaft implements Protocol<GridRaftMessage> {
  /** Called when `standing` may have changed. */
  onChange: () => void = () => {};
  readonly #host: Host<GridRaftMessage>;
  readonly #relay: Relay;
  /** Null unless the live class is on. Only then is `#stored` set. */
  #election: LiveElection | null = null;
  #isAway = false;
  #stored!: Stored;
  /** Null at a learner. */
  #run: Run | null = null;
  /** The latest node that has claimed to lead. It only counts while that term is this node's. */
  #claim: { readonly id: NodeId; readonly term: number } | null = null;
  #raft: Raft = builtInRaft;
  #problem: string | null = null;
  /** The host's own timer: a leader's next probe, or the moment at which a learner forgets a silent leader. */
  #cancelTimer: Cancel = () => {};
  readonly #configurationRates = new Map<NodeId, TokenBucket>();
  #isReportDue = false;

  constructor(host: Host<GridRaftMessage>) {
    this.#host = host;
    this.#relay = new Relay(host, (origin, question, answer) => this.#onQuestion(origin, question, answer));
  }

  start(): void {}

  /** Null unless the live class is on. */
  get configuration(): Configuration | null {
    return this.#election && this.#stored.configuration;
  }

  /** Null unless the live class is on. */
  get standing(): Standing | null {
    if (this.#election === null) return null;
    const { configuration, term, votedFor, log } = this.#stored;
    const leader = this.#leader;
    const isCampaigning = leader === null && votedFor === this.#host.self;
    const campaign = isCampaigning && this.#run?.campaign?.term === term ? this.#run.campaign : null;
    const followed = leader ?? votedFor;
    return {
      lineage: configuration.lineage,
      epoch: configuration.epoch,
      voterCount: configuration.voters.length,
      role: !this.#isVoter ? 'learner' : this.#isLeader ? 'leader' : campaign ? 'candidate' : 'follower',
      term,
      votedFor,
      voteCount: campaign?.voteCount ?? 0,
      leader,
      via: followed && this.#relay.viaOf(followed),
      timeoutMs: this.#isLeader ? null : (this.#run?.clock.leftMs ?? null),
      logTerms: log
        .slice(0, MAX_LOG_LENGTH)
        .map((entry) => entry.term)
        .join(' '),
      problem: this.#problem,
    };
  }

  /**
   * Call it with every state of the room.
   *
   * @param isAway the room counts this node as asleep or absent, so it has no links
   */
  setElection(election: LiveElection | null, isAway = false): void {
    const [before, wasAway] = [this.#election, this.#isAway];
    [this.#election, this.#isAway] = [election, isAway];
    if (election === null) this.#stopRaft();
    else if (election.lineage !== before?.lineage) this.#beginLineage(election);
    else if (isAway !== wasAway || election.hopMs !== before.hopMs || election.crossingMs !== before.crossingMs)
      this.resumed();
  }

  /** Restarts from the disk, as a follower, in a student's Raft or else in ours. */
  useRaft(raft: Raft = builtInRaft, problem: string | null = null): void {
    [this.#raft, this.#problem] = [raft, problem && problem.slice(0, MAX_PROBLEM_LENGTH)];
    if (this.#election !== null) this.#restartRaft();
  }

  /** After a sleep, or a change of the hop, the silence so far says nothing. The next heartbeat gets all its time. */
  resumed(): void {
    if (this.#election === null) return;
    if (this.#isLeader) this.#run!.clock.hold(0);
    else this.#awaitTurn(this.#pace.roundTripMs);
  }

  neighbourUp(id: NodeId): void {
    if (this.#election !== null) this.#tell(id);
  }

  neighbourDown(id: NodeId): void {
    this.#configurationRates.delete(id);
  }

  receive(from: NodeId, message: GridRaftMessage): void {
    if (this.#election === null) return;
    if (message.type === 'reply') return this.#relay.receiveReply(from, message);
    const own = this.#stored.configuration;
    const { lineage, epoch } = message.type === 'flood' ? message.flood : message.configuration;
    if (lineage !== own.lineage) return;
    if (epoch === own.epoch) return void (message.type === 'flood' && this.#relay.receiveFlood(from, message));
    const now = this.#host.monotonic();
    const rate = this.#configurationRates.get(from) ?? new TokenBucket(CONFIGURATION_RATE, now);
    this.#configurationRates.set(from, rate);
    if (!rate.take(1, now)) return;
    // Whichever of the two is behind learns it from this, or is answered with the newer configuration.
    if (message.type === 'flood' || epoch < own.epoch) this.#tell(from);
    else if (this.#isSigned(message.configuration)) this.#moveOn(message.configuration);
    else this.#host.blame(from, 'signature');
  }

  // Configurations

  #beginLineage({ lineage, firstVoters }: LiveElection): void {
    const stored = this.#host.disk.get('state') as unknown as Stored | undefined;
    const configuration = { lineage, epoch: 0, voters: [...firstVoters], proposer: null };
    this.#enter(stored?.configuration.lineage === lineage ? stored : { ...EMPTY_STATE, configuration });
  }

  /** A voter takes its term along, so that terms go on rising. A learner takes the next one that it hears. */
  #moveOn(configuration: Configuration): void {
    const { term, votedFor } = configuration.voters.includes(this.#host.self) ? this.#stored : EMPTY_STATE;
    this.#enter({ configuration, term, votedFor, log: [] });
  }

  #enter(stored: Stored): void {
    const { lineage, epoch, voters } = stored.configuration;
    this.#store(stored);
    this.#record(CONFIGURATION_KIND, { lineage, epoch, voters: voters.join(' ') });
    this.#relay.enter(stored.configuration);
    for (const id of this.#host.neighbours()) this.#tell(id);
    this.#restartRaft();
  }

  /** A leader does this once in each round trip. It proposes as soon as majorities of the old and the next voters have answered. */
  #probe(): void {
    const host = this.#host;
    const { roundTripMs } = this.#pace;
    this.#setTimer(roundTripMs, () => this.#probe());
    const [run, { configuration, term }, next] = [this.#run, this.#stored, this.#nextVoters()];
    if (next === null) return;
    const sentAt = host.monotonic();
    const answered = new Set<NodeId>();
    const hasMajority = (voters: readonly NodeId[]) =>
      voters.filter((id) => answered.has(id)).length >= majorityOf(voters.length);
    const isEnough = () => hasMajority(configuration.voters) && hasMajority(next);
    const onAnswer = (id: NodeId) => {
      const isFresh = this.#run === run && this.#stored.term === term && host.monotonic() - sentAt <= roundTripMs;
      if (!isFresh || !this.#isLeader || isEnough()) return;
      answered.add(id);
      if (isEnough()) this.#propose(next);
    };
    for (const id of new Set([...configuration.voters, ...next])) {
      if (id === host.self) onAnswer(id);
      else this.#relay.ask(id, { type: 'probe' }, () => onAnswer(id));
    }
  }

  /** The voters that an entry of this leader would put in force. Null if there's nothing to change, or it's under way. */
  #nextVoters(): readonly NodeId[] | null {
    const { configuration, term, log } = this.#stored;
    if (log.at(-1)?.term === term) return null;
    // An earlier leader's stop sign stays the first entry, and is committed together with this leader's.
    if (log.length > 0) return this.#stopSign()?.voters ?? null;
    const voters = [...new Set([this.#host.self, ...this.#election!.wantedVoters])].slice(0, MAX_VOTERS);
    const isSame =
      voters.length === configuration.voters.length && voters.every((id) => configuration.voters.includes(id));
    return isSame ? null : voters;
  }

  #propose(voters: readonly NodeId[]): void {
    const host = this.#host;
    const { configuration, term, log } = this.#stored;
    const next = { lineage: configuration.lineage, epoch: configuration.epoch + 1, voters: [...voters] };
    const proposer = { id: host.self, proof: toBase64(host.sign(signedTextOf(next))) };
    const value = log.length > 0 ? '' : JSON.stringify({ ...next, proposer } satisfies Configuration);
    this.#run!.player.command?.(
      host.self,
      { client: host.self, number: term, does: 'put', key: 'configuration', value },
      () => {},
    );
  }

  /** The first entry of the log. Null unless it's a later configuration of this lineage, signed by its proposer. */
  #stopSign(): Configuration | null {
    const { configuration, log } = this.#stored;
    const schema = v.pipe(v.string(), v.parseJson(), configurationSchema);
    const { success, output: next } = v.safeParse(schema, log[0]?.command.value);
    const isLater = success && next.lineage === configuration.lineage && next.epoch > configuration.epoch;
    return isLater && this.#isSigned(next) ? next : null;
  }

  #onStopSignCommitted(): void {
    const [current, next, wasLeader] = [this.#stored.configuration, this.#stopSign(), this.#isLeader];
    // Raft is in the middle of a call, which must end in its own configuration.
    this.#host.after(0, () => {
      if (next === null || this.#election === null || this.#stored.configuration !== current) return;
      this.#moveOn(next);
      if (wasLeader) this.#run?.clock.hold(0);
    });
  }

  /** Raft trusts its members, so this doesn't prove a commit. But a liar has to name itself, and the projector draws it. */
  #isSigned(configuration: Configuration): boolean {
    const { proposer, voters } = configuration;
    const proof = proposer && voters.includes(proposer.id) && fromBase64(proposer.proof);
    return !!proof && this.#host.hasSigned(proposer.id, signedTextOf(configuration), proof);
  }

  #tell(id: NodeId): void {
    this.#host.send(id, { type: 'configuration', configuration: this.#stored.configuration });
  }

  // Raft within one configuration

  get #pace(): Pace {
    return paceOf(this.#election!);
  }

  get #isVoter(): boolean {
    return this.#stored.configuration.voters.includes(this.#host.self);
  }

  get #leader(): NodeId | null {
    return this.#claim?.term === this.#stored.term ? this.#claim.id : null;
  }

  get #isLeader(): boolean {
    return this.#leader === this.#host.self;
  }

  #stopRaft(): void {
    this.#run?.clock.stop();
    this.#cancelTimer();
    [this.#run, this.#claim] = [null, null];
  }

  #restartRaft(): void {
    this.#stopRaft();
    this.#reportSoon();
    if (!this.#isVoter) return;
    const run: Run = (this.#run = { clock: new RaftClock(this.#host), player: {}, campaign: null });
    this.#awaitTurn(this.#pace.electionMs);
    run.player = this.#raft(this.#raftHost(run));
    run.player.start?.();
  }

  /** Makes the election timeout longer by this wait, and by the turns of the voters that come before this one. */
  #awaitTurn(waitMs: Milliseconds, term = this.#stored.term): void {
    const turn = turnOf(this.#host.self, this.#stored.configuration, term);
    // If a node campaigned while it's away, its term would depose the leader on its return.
    this.#run?.clock.hold(this.#isAway ? Infinity : waitMs + turn * this.#pace.turnMs);
    this.#reportSoon();
  }

  #raftHost(run: Run): RaftHost {
    const host = this.#host;
    const { configuration, ...persisted } = this.#stored;
    const { voters } = configuration;
    // A student's Raft runs in a sandbox, so its calls can arrive after it has been replaced.
    const isCurrent = () => this.#run === run;
    return {
      self: host.self,
      group: voters,
      others: voters.filter((id) => id !== host.self),
      random: () => host.random(),
      monotonic: () => run.clock.now(),
      after: (delayMs, callback) => {
        if (!isCurrent()) return () => {};
        this.#reportSoon();
        return run.clock.after(delayMs, callback);
      },
      persisted,
      persist: (changes) => {
        if (!isCurrent()) return;
        const before = this.#stored;
        const { term, votedFor, log } = { ...before, ...changes };
        this.#store({ configuration, term, votedFor, log: [...log] });
        const hasVoted = votedFor !== null && (votedFor !== before.votedFor || term !== before.term);
        if (hasVoted) this.#awaitTurn(this.#pace.electionMs);
        if (hasVoted && votedFor === host.self) run.campaign = { term, voteCount: 1 };
      },
      ask: (to, type, body, onAnswer) => {
        if (!isCurrent()) return;
        if (type === 'append') run.clock.hold(this.#pace.heartbeatMs);
        this.#relay.ask(to, { type, body } as Question, (answer) => {
          if (!isCurrent()) return;
          if (type === 'vote' && answer.yes && run.campaign?.term === body.term) {
            run.campaign.voteCount = Math.min(voters.length, run.campaign.voteCount + 1);
            this.#reportSoon();
          }
          onAnswer(answer);
        });
      },
      report: ({ leads, applied }) => {
        if (!isCurrent()) return;
        if (leads === true) this.#takeOffice(run);
        if (leads === false) this.#leaveOffice();
        if (applied === 1) this.#onStopSignCommitted();
      },
    };
  }

  #takeOffice({ clock }: Run): void {
    const { heartbeatMs, roundTripMs } = this.#pace;
    this.#claim = { id: this.#host.self, term: this.#stored.term };
    clock.hold(heartbeatMs);
    this.#setTimer(ROUND_TRIPS_IN_OFFICE * roundTripMs, () => this.#probe());
    this.#reportSoon();
  }

  #leaveOffice(): void {
    if (this.#claim?.id === this.#host.self) this.#claim = null;
    this.#cancelTimer();
    this.#awaitTurn(this.#pace.electionMs);
  }

  /** @param answer is null unless the question is for this node */
  #onQuestion(origin: NodeId, question: Question, answer: ((answer: Answer) => void) | null): void {
    if (question.type === 'probe') return answer?.({ term: this.#stored.term, yes: true });
    const { term } = question.body;
    const player = this.#run?.player;
    if (answer && question.type === 'vote') player?.vote?.(origin, question.body, answer);
    if (answer && question.type === 'append') player?.append?.(origin, question.body, answer);
    if (question.type !== 'append' || term < this.#stored.term) return;
    this.#claim = { id: origin, term };
    if (this.#isVoter) return this.#awaitTurn(this.#pace.silenceMs, term);
    if (term > this.#stored.term) this.#store({ ...this.#stored, term });
    this.#setTimer(2 * this.#pace.silenceMs, () => this.#restartRaft());
    this.#reportSoon();
  }

  #setTimer(delayMs: Milliseconds, callback: () => void): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#host.after(delayMs, callback);
  }

  #store(stored: Stored): void {
    this.#stored = stored;
    this.#host.disk.put('state', stored as unknown as Json);
    this.#reportSoon();
  }

  /** Once for all that a step has changed. */
  #reportSoon(): void {
    if (this.#isReportDue) return;
    this.#isReportDue = true;
    this.#host.after(0, () => {
      this.#isReportDue = false;
      const { standing } = this;
      if (standing !== null) this.#record(STANDING_KIND, standing);
      this.onChange();
    });
  }

  /** Like a message, a report waits for the disk. So nobody sees a vote or a configuration that a crash could undo. */
  #record(...annotation: Parameters<Host<never>['record']>): void {
    this.#host.disk.whenDurable(() => this.#host.record(...annotation));
  }
}

export const signedTextOf = ({ lineage, epoch, voters }: Omit<Configuration, 'proposer'>): string =>
  ['configuration', lineage, epoch, ...voters].join(' ');

export const gridRaft: ProtocolDefinition<GridRaftMessage, GridRaft> = {
  name: GRID_RAFT,
  version: 4,
  schema: gridRaftSchema,
  lane: 'stream',
  create: (host) => new GridRaft(host),
};
