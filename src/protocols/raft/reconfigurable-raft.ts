import * as v from 'valibot';
import type { ProtocolOptions } from '../../room/protocol-options.ts';
import { configurationNameOf, isLaterEpoch, nextEpoch } from '../../room/founding.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Tree } from '../store/tree.ts';
import { Bootstrap } from './bootstrap.ts';
import { CatchUp } from './catch-up.ts';
import { ClientRequests } from './client-requests.ts';
import { carryOver, configurationIdOf, isSameConfiguration, withHash } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS } from './context.ts';
import type { Raft } from './contract.ts';
import { Learner } from './learner.ts';
import { RaftMember, type RaftMemberOptions, type StopSign } from './member.ts';
import {
  type RaftReply,
  type ReplyTo,
  type RequestMessage,
  type Configuration,
  configurationSchema,
  type RaftWireMessage,
  MAX_MEMBERS,
  memberName,
  messageSchema,
  nodeIdIn,
  type RequestOf,
} from './messages.ts';
import { type ElectionState, RaftAnnotations } from './annotations.ts';
import { REPLY_TIMEOUT_MS, Rpc } from './rpc.ts';
import builtInRaft from './election-and-replication.ts';
import { Reconfiguration } from './reconfiguration.ts';
import { Takeover } from './takeover.ts';

/**
 * Runs Raft in a class whose nodes come and go. A configuration is a fixed set of members with a log of its own. The
 * last entry of that log is a stop sign, which names the next configuration (Lamport, Malkhi and Zhou, 'Reconfiguring a
 * State Machine'). Nodes that aren't members are learners: they follow the log without a vote.
 *
 * A node can also found a configuration: it creates one from its own copy of the store, without any majority. That
 * begins a new lineage, which is a chain of configurations that follow each other by stop signs. A configuration's
 * `epoch` is its number, `by` is the node that is to lead it first, and `slowdown` stretches timeouts in a large class.
 *
 * Invariants:
 * - The node is in one configuration at a time, and has saved it before it sends any message there.
 * - It never votes in a configuration that it has left, because it has forgotten its votes there.
 */

/** The period of `tick`. It's the same as that of a leader's heartbeats. */
const TICK_MS: Milliseconds = 150;

/** How often a node without a configuration asks for one. */
const SEEK_EVERY_TICKS = 10;

/** A learner of a large class only polls every so many ticks, times `slowdown`, because each member serves many. */
const LEARN_EVERY_TICKS = 4;

/**
 * The grace period is this many times as long as this node's timers are late. Late timers show that the machine is
 * busy, and so are probably the others. A request and its reply can each be held up at the sender, in the network and
 * at the receiver, which makes six such delays.
 */
const LAG_FACTOR = 6;

/** The longest grace period. A longer delay shows that the node was paused, and not that the machine is busy. */
const MAX_GRACE_MS: Milliseconds = 2_000;

/** The share of the grace period that is left after a punctual tick. */
const GRACE_DECAY = 0.95;

const MAX_REMEMBERED_LINEAGES = 32;
const MAX_PROBLEM_LENGTH = 300;

export type ElectionOptions = Pick<ProtocolOptions, 'election' | 'electionSlowness'>;

/** For each lineage, the last epoch in which this node was a member. It's on the disk under the key 'left'. */
type LastEpochs = readonly (readonly [lineage: string, epoch: number])[];

export class ReconfigurableRaft implements Protocol<RaftWireMessage>, RaftContext {
  // `consensus.ts` replaces these defaults with what the failure detector and the overlay know.
  isDead: RaftContext['isDead'] = () => false;
  isAlive: RaftContext['isAlive'] = (id) => this.host.neighbours().includes(id);
  maxMembers = () => MAX_MEMBERS;
  slowdownForClassSize = () => 1;
  /** The nodes that may found the first configuration. Null if any node may. */
  founders: RaftContext['founders'] = () => null;
  /** Whether this node may be suspended at any moment, like a phone whose page is hidden. */
  maySuspend = () => false;

  readonly host: Host<RaftWireMessage>;
  /** The replicated state machine: this node's copy of the store. */
  readonly tree: Tree;
  readonly annotations: RaftAnnotations;
  readonly rpc: Rpc;
  configuration: Configuration | null = null;
  /** This node's running Raft. Null unless it's a member of the configuration. */
  member: RaftMember | null = null;
  configurationEnteredAt: Milliseconds = 0;
  /** How many times slower the teacher has made elections. */
  slowMotion = 1;
  /** The grace period: extra time that this node gives others while its own timers fire late. */
  graceMs: Milliseconds = 0;

  readonly #bootstrap = new Bootstrap(this);
  /** Makes this node the leader when somebody asks it to take over. */
  readonly #takeover = new Takeover(this, this.#bootstrap);
  readonly #catchUp = new CatchUp(this, this.#takeover);
  readonly #reconfiguration = new Reconfiguration(this);
  readonly #requests = new ClientRequests(this, this.#reconfiguration);
  /** Null exactly if `configuration` is null. */
  #learner: Learner | null = null;
  #raft: Raft = builtInRaft;
  /** The incarnation in which this node's disk was new. It's 0 until the node has started. */
  #diskIncarnation = 0;
  #tickCount = 0;

  constructor(host: Host<RaftWireMessage>, tree: Tree) {
    this.host = host;
    this.tree = tree;
    this.annotations = new RaftAnnotations(host, () => ({
      configuration: this.configuration,
      diskIncarnation: this.#diskIncarnation,
      state: this.state(),
    }));
    const ownStatus = () => ({
      configuration: configurationIdOf(this.configuration),
      diskIncarnation: this.#diskIncarnation,
      incarnation: host.incarnation,
      mayStop: this.maySuspend(),
    });
    const isLivingMember = (id: NodeId) => this.members.includes(id) && !this.isDead(id);
    this.rpc = new Rpc(host, ownStatus, (from, message) => this.receive(from, message), isLivingMember);
    tree.listeners.push(() => this.#requests.recheckWatches());
  }

  start(): void {
    const { disk, incarnation } = this.host;
    this.#diskIncarnation = (disk.get('diskIncarnation') as number | undefined) ?? incarnation;
    if (this.#diskIncarnation === incarnation) disk.put('diskIncarnation', incarnation);
    const saved = v.safeParse(configurationSchema, disk.get('configuration'));
    if (saved.success) this.enter(saved.output);
    this.#tick();
  }

  stop(): void {
    this.member?.stop();
  }

  // Calls from pages, the console and other protocols

  /** Applies the teacher's options. The node that `election` names is to lead next. */
  setOptions({ election, electionSlowness }: ElectionOptions): void {
    this.#takeover.lastReElect = election;
    const hasNewSpeed = this.slowMotion !== electionSlowness;
    this.slowMotion = electionSlowness;
    // Timers that already run would go on at the old speed.
    if (hasNewSpeed) this.stepDown();
    // Before `start`, there is nothing to act on yet.
    if (this.#diskIncarnation > 0) this.#takeover.advance();
  }

  /** Somebody wants this node to take over. It asks to lead the next configuration, or founds one if nobody leads. */
  elect(): void {
    this.#takeover.requestLeadership();
  }

  /**
   * The teacher has removed a node, or switched off a student's Raft. If that leaves the class without a leader, one
   * node founds a new configuration.
   *
   * @param others the other nodes that are still in the room
   */
  afterRemoval(others: readonly NodeId[]): void {
    this.#takeover.afterRemoval(others);
  }

  /** Runs `call` once the node is in a configuration. @returns false if too many calls are waiting already */
  whenConfigured(call: () => void): boolean {
    return this.#bootstrap.whenConfigured(call);
  }

  /** Switches to a student's Raft, or back to the built-in one. Both have the same messages and disk format. */
  useRaft(raft: Raft = builtInRaft): void {
    this.#raft = raft;
    this.stepDown();
  }

  /** Records that a student's Raft has failed, and goes back to the built-in one. */
  abandonStudentRaft(problem: string): void {
    this.host.record('gave up', { problem: problem.slice(0, MAX_PROBLEM_LENGTH) });
    this.useRaft();
  }

  /** Restarts this node's Raft from the disk, as a follower. */
  stepDown(): void {
    if (this.member !== null) this.enter(this.configuration!);
  }

  onChange(listener: () => void): Cancel {
    return this.annotations.onChange(listener);
  }

  // What this node knows

  get members(): readonly NodeId[] {
    return this.configuration?.members.map(nodeIdIn) ?? [];
  }

  get leader(): NodeId | null {
    if (this.member !== null) return this.member.recentLeader;
    return this.#learner?.state === 'following' ? this.#learner.lastKnownLeader : null;
  }

  get leaderlessMs(): Milliseconds {
    return (this.member?.leaderlessMs ?? this.#learner?.silentMs ?? Infinity) / this.timeoutFactor;
  }

  get timeoutFactor(): number {
    return this.slowMotion * (this.configuration?.slowdown ?? 1);
  }

  get replyTimeoutMs(): Milliseconds {
    return REPLY_TIMEOUT_MS * (this.configuration?.slowdown ?? this.slowdownForClassSize());
  }

  state(): ElectionState {
    const { member } = this;
    const learner = this.#learner;
    if (learner === null) return { algorithm: null, role: 'follower', leader: null, term: 0 };
    if (member === null)
      return { algorithm: 'raft', role: 'learner', leader: learner.lastKnownLeader, term: learner.term };
    const { role, leader, term } = member;
    const hasLostMajority = role === 'leader' && !member.isLeaderWithQuorum;
    if (hasLostMajority) return { algorithm: 'raft', role: 'follower', leader: null, term };
    return { algorithm: 'raft', role, leader, term };
  }

  // The three ways into a configuration

  /** @param maxSilenceMs nodes that have been silent for longer don't become members */
  foundConfiguration(maxSilenceMs = SHORT_SILENCE_MS): void {
    const { host, configuration, tree, member } = this;
    // Apply the uncommitted commands too, because the lost majority may have committed them.
    for (const command of member?.unappliedCommands() ?? []) tree.apply(command);
    this.#reconfiguration.wasPreviousLeader = false;
    const by = { id: host.self, incarnation: host.incarnation };
    const epoch = nextEpoch(configuration?.epoch ?? 0);
    const next = withHash({
      epoch,
      by,
      lineage: configurationNameOf({ epoch, by }),
      term: carryOver(this.state().term + 1),
      entriesBefore: carryOver((configuration?.entriesBefore ?? 0) + (member?.logLength ?? 0)),
      members: this.#reconfiguration.chooseMembers(maxSilenceMs),
      slowdown: this.slowdownForClassSize(),
      state: tree.snapshot(),
    });
    this.#moveTo(next, { shouldAnnounce: true });
  }

  /** Every member that applies the stop sign works out the same successor. */
  #enterSuccessor({ next: members, by, slowdown, newLineage }: StopSign, lastTerm: number): void {
    const stopped = this.configuration!;
    const member = this.member!;
    const wasLeader = member.role === 'leader';
    this.#reconfiguration.wasPreviousLeader = wasLeader;
    const epoch = nextEpoch(stopped.epoch);
    const next = withHash({
      epoch,
      by,
      lineage: newLineage ? configurationNameOf({ epoch, by }) : stopped.lineage,
      term: carryOver(lastTerm),
      entriesBefore: carryOver(stopped.entriesBefore + member.lastApplied),
      members: [...members],
      slowdown,
      state: this.tree.snapshot(),
    });
    this.#moveTo(next, { shouldAnnounce: wasLeader || by.id === this.host.self });
  }

  adopt(next: Configuration): void {
    this.#moveTo(next, { shouldAnnounce: false });
  }

  #moveTo(next: Configuration, { shouldAnnounce }: { readonly shouldAnnounce: boolean }): void {
    const { disk, self, neighbours } = this.host;
    disk.delete('vote');
    if (this.member !== null) {
      const { lineage, epoch } = this.configuration!;
      const others = this.#lastEpochs.filter(([other]) => other !== lineage);
      disk.put('left', [...others.slice(1 - MAX_REMEMBERED_LINEAGES), [lineage, epoch]]);
    }
    disk.put('configuration', next as unknown as Json);
    this.enter(next, next.by.id === self);
    if (shouldAnnounce) for (const id of neighbours()) this.rpc.announceConfiguration(id, next);
    this.#bootstrap.finish();
  }

  get #lastEpochs(): LastEpochs {
    return (this.host.disk.get('left') as LastEpochs | undefined) ?? [];
  }

  /** @param isFirstLeader whether this node is to lead first, in which case it stands for election at once */
  enter(configuration: Configuration, isFirstLeader = false): void {
    const { host, tree, annotations } = this;
    const { epoch, lineage, by, members, entriesBefore, term } = configuration;
    this.member?.stop();
    this.member = null;
    this.configuration = configuration;
    this.configurationEnteredAt = host.monotonic();
    this.#learner = new Learner(this, configuration);
    this.#reconfiguration.stopLeading();
    this.#catchUp.resetBackoff();
    if (by.id === host.self) this.#takeover.state = 'idle';
    tree.restore(configuration.state);
    host.record('election', { algorithm: 'raft', epoch, by: by.id, incarnation: by.incarnation });
    annotations.add('snapshot', { index: entriesBefore, term });
    const hasLeft = this.#lastEpochs.some(([other, lastEpoch]) => other === lineage && !isLaterEpoch(epoch, lastEpoch));
    if (members.includes(memberName(host.self, this.#diskIncarnation)) && !hasLeft) {
      annotations.add('members', { voters: members.map(nodeIdIn).join(' '), learners: 0, entriesBefore });
      this.member = new RaftMember(configuration, this.#memberOptions(isFirstLeader), isFirstLeader);
    }
    annotations.roleMayHaveChanged();
    this.member?.start();
  }

  #memberOptions(isFirstLeader: boolean): RaftMemberOptions {
    const { host, rpc, tree, annotations } = this;
    const raft = this.#raft;
    const reconfiguration = this.#reconfiguration;
    return {
      host,
      rpc,
      tree,
      annotations,
      raft,
      timeoutFactor: () => this.timeoutFactor,
      graceMs: () => this.graceMs,
      onStopSign: (stopSign, term) => this.#enterSuccessor(stopSign, term),
      onLeadershipChange: (leads) => {
        this.#requests.forgetProposals();
        if (leads) reconfiguration.startLeading(isFirstLeader);
        else reconfiguration.stopLeading();
      },
      onDiverged: () => {
        // Once Raft has finished its step, the tree is built again from the first state and the log.
        const { member } = this;
        host.after(0, () => member === this.member && this.stepDown());
      },
    };
  }

  // Messages

  receive(from: NodeId, message: RaftWireMessage): void {
    // A `pass` is a relayed message, a `begin` announces a configuration, and an `ask` is a request.
    if (message.type === 'pass') return this.rpc.receiveRelayed(from, message);
    this.rpc.noteMessage(from, message);
    if (message.type === 'begin') this.#catchUp.consider(from, message.next);
    else if (!isSameConfiguration(message.configuration, this.configuration))
      this.#catchUp.compareWith(from, message.configuration);
    if (message.type === 'ask') this.#answer(from, message);
    this.annotations.roleMayHaveChanged();
  }

  #answer(from: NodeId, message: RequestMessage): void {
    const { configuration, member, leader } = this;
    const { takesCommands } = this.#reconfiguration;
    const request = message.question;
    const reply = (answer: RaftReply) => this.rpc.answer(from, message, answer);
    switch (request.what) {
      case 'vote':
      case 'append':
        if (
          isSameConfiguration(message.configuration, configuration) &&
          configuration?.members.includes(memberName(from, message.diskIncarnation))
        )
          member?.handleRequest(from, request, reply);
        return;
      case 'command':
        return this.#requests.handle(from, message, request);
      case 'who': {
        if (request.wants === 'a configuration' && this.founders()?.includes(this.host.self)) this.#bootstrap.start();
        const commands = member?.committedAfter(request.applied) ?? [];
        reply({ to: 'who', leader, term: this.state().term, leads: takesCommands, commands });
        if (request.wants === 'to lead' && takesCommands)
          this.#reconfiguration.proposeStopSignIfNeeded(undefined, { id: from, incarnation: message.incarnation });
        return;
      }
      case 'configuration':
        return reply({ to: 'configuration', configuration });
    }
  }

  /**
   * Asks a node who leads. A learner also gets new log entries in the reply.
   *
   * @param onLeads is called if that node is the leader. It gets the time at which the request was sent, so the leader
   * has heard from this node since then
   */
  askWhoLeads(id: NodeId, onLeads?: (since: Milliseconds) => void): void {
    const learner = this.#learner;
    const askedAt = this.host.monotonic();
    const applied = (this.member ?? learner)?.lastApplied ?? 0;
    const onAnswer = (answer: ReplyTo<'who'>) => {
      if (learner === null) return this.#bootstrap.foundIfDue();
      if (learner !== this.#learner || !learner.isCredible(id, answer)) return;
      if (answer.leads) onLeads?.(askedAt);
      learner.accept(answer, applied);
    };
    this.rpc.ask(id, { what: 'who', applied, wants: this.#whoPurpose() }, onAnswer, this.replyTimeoutMs);
  }

  #whoPurpose(): RequestOf<'who'>['wants'] {
    // A node that wants to lead needs a configuration first, so that request takes precedence.
    if (this.#bootstrap.isSeeking) return 'a configuration';
    return this.#takeover.state === 'idle' ? 'to know' : 'to lead';
  }

  askAllWhoLeads(): void {
    const { self, neighbours } = this.host;
    const ids = new Set([...neighbours(), ...this.#catchUp.trustedMembers, this.state().leader ?? self]);
    for (const id of ids) if (id !== self) this.askWhoLeads(id);
  }

  neighbourUp(id: NodeId): void {
    this.askWhoLeads(id);
  }

  // Periodic work

  #tick(): void {
    const { host, leader } = this;
    const bootstrap = this.#bootstrap;
    const takeover = this.#takeover;
    const reconfiguration = this.#reconfiguration;
    const requests = this.#requests;
    this.#tickCount += 1;
    const dueAt = host.monotonic() + TICK_MS;
    host.after(TICK_MS, () => {
      const lateMs = host.monotonic() - dueAt;
      this.graceMs = Math.max(GRACE_DECAY * this.graceMs, Math.min(MAX_GRACE_MS, LAG_FACTOR * lateMs));
      this.#tick();
    });
    this.annotations.roleMayHaveChanged();
    requests.recheckWatches();
    if (bootstrap.isSeeking && this.#tickCount % SEEK_EVERY_TICKS === 0) this.askAllWhoLeads();
    bootstrap.foundIfDue();
    takeover.advance();
    takeover.repairIfLeaderless();
    if (reconfiguration.takesCommands) {
      requests.expireLeases();
      // Expiring leases adds log entries, after which this node may no longer take commands.
      if (reconfiguration.takesCommands) reconfiguration.proposeStopSignIfNeeded();
    } else if (this.#tickCount % this.#ticksBetweenPolls() === 0) this.#pollForLeader(leader);
  }

  #ticksBetweenPolls(): number {
    const { configuration, leader, member } = this;
    if (configuration === null) return SEEK_EVERY_TICKS;
    if (member !== null && leader !== null) return Infinity;
    // A slowdown of 1 means a small class. In a large one, a node polls twice as often to renew a lease in time.
    if (configuration.slowdown === 1 || leader === null) return configuration.slowdown;
    return (configuration.slowdown * LEARN_EVERY_TICKS) / (this.#hasLease ? 2 : 1);
  }

  /** By asking who leads, learners follow the log. Only a request to the leader also renews their leases. */
  #pollForLeader(leader: NodeId | null): void {
    const neighbours = this.host.neighbours();
    if (leader !== null && (neighbours.includes(leader) || this.#hasLease)) return this.askWhoLeads(leader);
    // Ask a member, unless this node has heard of no leader for a while. Then any neighbour will do.
    const isLost = this.leaderlessMs >= SHORT_SILENCE_MS;
    const askable = neighbours.filter((id) => isLost || this.members.includes(id));
    const id = askable[Math.floor(this.host.random() * askable.length)];
    if (id !== undefined) this.askWhoLeads(id);
  }

  /** Whether this node owns an ephemeral entry of the store, such as a lock. */
  get #hasLease(): boolean {
    return [...this.tree.leasesByOwner().keys()].map(nodeIdIn).includes(this.host.self);
  }
}

export const raftProtocol = (tree: Tree): ProtocolDefinition<RaftWireMessage, ReconfigurableRaft> => ({
  name: 'election',
  version: 14,
  lane: 'stream',
  schema: messageSchema,
  create: (host) => new ReconfigurableRaft(host, tree),
});
