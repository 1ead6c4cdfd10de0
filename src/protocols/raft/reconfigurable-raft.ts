import * as v from 'valibot';
import type { RoomChoices } from '../../room/choices.ts';
import { configurationNameOf, isLaterEpoch, nextEpoch } from '../../room/versioned-choice.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Tree } from '../store/tree.ts';
import { Bootstrap } from './bootstrap.ts';
import { CatchUp } from './catch-up.ts';
import { ClientRequests } from './client-requests.ts';
import { carriedOver, idOf, isSame, withHash } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS } from './context.ts';
import type { Raft } from './contract.ts';
import { Learner } from './learner.ts';
import { RaftMember, type RaftMemberOptions, type StopSign } from './member.ts';
import {
  type RaftReply,
  type AnswerTo,
  type Ask,
  type Configuration,
  configurationSchema,
  type ElectionMessage,
  MAX_MEMBERS,
  memberOf,
  messageSchema,
  nodeOf,
  type QuestionOf,
} from './messages.ts';
import { type ElectionPicture, type ElectionState, RaftNotes } from './notes.ts';
import { ANSWER_MS, Questions } from './questions.ts';
import ourRaft from './raft.ts';
import { Reconfiguration } from './reconfiguration.ts';
import { Takeover } from './takeover.ts';

/**
 * Runs Raft in a class whose nodes come and go. A configuration's members never change. Instead, the last entry of its
 * log is a stop sign, which names the next configuration. README.md has an example, and lists the parts.
 *
 * Invariants:
 * - The node is in one configuration at a time, and has saved it before it says anything there.
 * - It never votes in a configuration that it has left, because it has forgotten its votes there.
 */

/** As often as a leader's heartbeat. */
const TICK_MS: Milliseconds = 150;

/** How often a node without a configuration asks for one. */
const SEEK_EVERY_TICKS = 10;

/** How often a learner of a large class asks for new entries, times the slowdown. The members have many to answer. */
const LEARN_EVERY_TICKS = 4;

/**
 * If this node's timers fire late, the machine is busy, and so are probably the others. A request and its reply can each
 * be held up at the sender, in the network and at the receiver, which makes six such delays.
 */
const LAG_FACTOR = 6;

/** A timer that is later than this shows that the node was paused, and not that the machine is busy. */
const MAX_GRACE_MS: Milliseconds = 2_000;

/** The share of the grace period that is left after a punctual tick. */
const GRACE_DECAY = 0.95;

const MAX_REMEMBERED_LINEAGES = 32;
const MAX_PROBLEM_LENGTH = 300;

export type ElectionChoices = Pick<RoomChoices, 'election' | 'electionSlowness'>;

/** For each lineage, the last epoch in which this node was a member. */
type LeftConfigurations = readonly (readonly [lineage: string, epoch: number])[];

/** `RaftContext` explains the fields that it shares with its parts. */
export class ReconfigurableRaft implements Protocol<ElectionMessage>, RaftContext {
  // The node replaces these with what its other services know.
  isDead: RaftContext['isDead'] = () => false;
  isAlive: RaftContext['isAlive'] = (id) => this.host.neighbours().includes(id);
  maxMembers = () => MAX_MEMBERS;
  slowdown = () => 1;
  founders: RaftContext['founders'] = () => null;
  /** Whether this node may soon stop, like a phone in a pocket. */
  mayStop = () => false;

  readonly host: Host<ElectionMessage>;
  readonly tree: Tree;
  readonly notes: RaftNotes;
  readonly questions: Questions;
  configuration: Configuration | null = null;
  member: RaftMember | null = null;
  enteredAt: Milliseconds = 0;
  slowMotion = 1;
  graceMs: Milliseconds = 0;

  private readonly bootstrap = new Bootstrap(this);
  private readonly takeover = new Takeover(this, this.bootstrap);
  private readonly catchUp = new CatchUp(this, this.takeover);
  private readonly reconfiguration = new Reconfiguration(this);
  private readonly requests = new ClientRequests(this, this.reconfiguration);
  /** Null exactly if `configuration` is null. */
  private learner: Learner | null = null;
  private raft: Raft = ourRaft;
  /** The incarnation in which this node's disk was new. It's 0 until the node has started. */
  private diskIncarnation = 0;
  private ticks = 0;

  constructor(host: Host<ElectionMessage>, tree: Tree) {
    this.host = host;
    this.tree = tree;
    this.notes = new RaftNotes(host, () => ({
      configuration: this.configuration,
      diskIncarnation: this.diskIncarnation,
      state: this.state(),
    }));
    const ownStatus = () => ({
      configuration: idOf(this.configuration),
      diskIncarnation: this.diskIncarnation,
      incarnation: host.incarnation,
      mayStop: this.mayStop(),
    });
    const isLivingMember = (id: NodeId) => this.members.includes(id) && !this.isDead(id);
    this.questions = new Questions(host, ownStatus, (from, message) => this.receive(from, message), isLivingMember);
    tree.listeners.push(() => this.requests.recheckWatches());
  }

  start(): void {
    const { disk, incarnation } = this.host;
    this.diskIncarnation = (disk.get('diskIncarnation') as number | undefined) ?? incarnation;
    if (this.diskIncarnation === incarnation) disk.put('diskIncarnation', incarnation);
    const saved = v.safeParse(configurationSchema, disk.get('configuration'));
    if (saved.success) this.enter(saved.output, false);
    this.tick();
  }

  stop(): void {
    this.member?.end();
  }

  // What people and other services ask for

  /** Applies the teacher's choices. The node that `election` names is to lead next. */
  use({ election, electionSlowness }: ElectionChoices): void {
    this.takeover.order = election;
    const hasNewSpeed = this.slowMotion !== electionSlowness;
    this.slowMotion = electionSlowness;
    // Timers that already run would go on at the old speed.
    if (hasNewSpeed) this.stepDown();
    if (this.diskIncarnation > 0) this.takeover.advance();
  }

  /** ‘Re-elect’: this node wants to lead the next configuration, or a new one if nobody can be elected any more. */
  elect(): void {
    this.takeover.request();
  }

  /** The teacher has removed a node or a student's Raft, and these are the other nodes (CONFIG-12). */
  afterRemoval(others: readonly NodeId[]): void {
    this.takeover.afterRemoval(others);
  }

  /** Runs `call` once the node is in a configuration. @returns false if too many calls are waiting already */
  whenKnown(call: () => void): boolean {
    return this.bootstrap.whenKnown(call);
  }

  /** Changes to a student's Raft, or back to ours. They all have the same messages, and the same state on disk. */
  play(raft: Raft = ourRaft): void {
    this.raft = raft;
    this.stepDown();
  }

  /** Records that a student's Raft has failed, and goes back to ours. */
  giveUp(problem: string): void {
    this.host.record('gave up', { problem: problem.slice(0, MAX_PROBLEM_LENGTH) });
    this.play();
  }

  /** Restarts this node's Raft from the disk, as a follower. */
  stepDown(): void {
    if (this.member !== null) this.enter(this.configuration!, false);
  }

  onChange(listener: () => void): Cancel {
    return this.notes.onChange(listener);
  }

  // What this node knows

  get members(): readonly NodeId[] {
    return this.configuration?.members.map(nodeOf) ?? [];
  }

  get leader(): NodeId | null {
    if (this.member !== null) return this.member.heardLeader;
    return this.learner?.state === 'following' ? this.learner.lastKnownLeader : null;
  }

  get leaderlessMs(): Milliseconds {
    return (this.member?.leaderlessMs ?? this.learner?.silentMs ?? Infinity) / this.slowness;
  }

  get slowness(): number {
    return this.slowMotion * (this.configuration?.slowdown ?? 1);
  }

  get answerWithinMs(): Milliseconds {
    return ANSWER_MS * (this.configuration?.slowdown ?? this.slowdown());
  }

  state(): ElectionState {
    const { member, learner } = this;
    if (learner === null) return { algorithm: null, role: 'follower', leader: null, term: 0 };
    if (member === null)
      return { algorithm: 'raft', role: 'learner', leader: learner.lastKnownLeader, term: learner.term };
    const { role, leader, term } = member;
    const hasLostMajority = role === 'leader' && !member.isLeader;
    if (hasLostMajority) return { algorithm: 'raft', role: 'follower', leader: null, term };
    return { algorithm: 'raft', role, leader, term };
  }

  picture(): ElectionPicture | null {
    const { configuration, member, notes } = this;
    const state = this.state();
    // A learner has no election timeout that would make it forget a silent leader.
    const leader = member === null ? this.leader : state.leader;
    return configuration && { ...state, leader, votedFor: member?.votedFor ?? null, timer: notes.timer };
  }

  // The three ways into a configuration

  /** @param maxSilenceMs nodes that have been silent for longer don't become members */
  found(maxSilenceMs = SHORT_SILENCE_MS): void {
    const { host, configuration, tree, member } = this;
    // Apply the uncommitted commands too, because the lost majority may have committed them.
    for (const command of member?.uncommitted() ?? []) tree.apply(command);
    this.reconfiguration.ledPredecessor = false;
    const by = { id: host.self, incarnation: host.incarnation };
    const epoch = nextEpoch(configuration?.epoch ?? 0);
    const next = withHash({
      epoch,
      by,
      lineage: configurationNameOf({ epoch, by }),
      term: carriedOver(this.state().term + 1),
      entriesBefore: carriedOver((configuration?.entriesBefore ?? 0) + (member?.length ?? 0)),
      members: this.reconfiguration.chooseMembers(maxSilenceMs),
      slowdown: this.slowdown(),
      state: tree.snapshot(),
    });
    this.moveTo(next, { announces: true });
  }

  /** Every member that applies the stop sign works out the same successor. */
  private succeed({ next: members, by, slowdown, newLineage }: StopSign, lastTerm: number): void {
    const stopped = this.configuration!;
    const member = this.member!;
    const hasLed = member.role === 'leader';
    this.reconfiguration.ledPredecessor = hasLed;
    const epoch = nextEpoch(stopped.epoch);
    const next = withHash({
      epoch,
      by,
      lineage: newLineage ? configurationNameOf({ epoch, by }) : stopped.lineage,
      term: carriedOver(lastTerm),
      entriesBefore: carriedOver(stopped.entriesBefore + member.applied),
      members: [...members],
      slowdown,
      state: this.tree.snapshot(),
    });
    this.moveTo(next, { announces: hasLed || by.id === this.host.self });
  }

  adopt(next: Configuration): void {
    this.moveTo(next, { announces: false });
  }

  private moveTo(next: Configuration, { announces }: { readonly announces: boolean }): void {
    const { disk, self, neighbours } = this.host;
    disk.delete('vote');
    if (this.member !== null) {
      const { lineage, epoch } = this.configuration!;
      const others = this.leftConfigurations.filter(([other]) => other !== lineage);
      disk.put('left', [...others.slice(1 - MAX_REMEMBERED_LINEAGES), [lineage, epoch]]);
    }
    disk.put('configuration', next as unknown as Json);
    this.enter(next, next.by.id === self);
    if (announces) for (const id of neighbours()) this.questions.announce(id, next);
    this.bootstrap.finish();
  }

  private get leftConfigurations(): LeftConfigurations {
    return (this.host.disk.get('left') as LeftConfigurations | undefined) ?? [];
  }

  /** @param isFirstLeader whether this node is to lead it first, in which case it stands for election at once */
  private enter(configuration: Configuration, isFirstLeader: boolean): void {
    const { host, tree, notes } = this;
    const { epoch, lineage, by, members, entriesBefore, term } = configuration;
    this.member?.end();
    this.member = null;
    this.configuration = configuration;
    this.enteredAt = host.monotonic();
    this.learner = new Learner(this, configuration);
    this.reconfiguration.stopLeading();
    this.catchUp.resetBackoff();
    if (by.id === host.self) this.takeover.state = 'idle';
    tree.restore(configuration.state);
    host.record('election', { algorithm: 'raft', epoch, by: by.id, incarnation: by.incarnation });
    notes.add('snapshot', { index: entriesBefore, term });
    const hasLeft = this.leftConfigurations.some(
      ([other, lastEpoch]) => other === lineage && !isLaterEpoch(epoch, lastEpoch),
    );
    if (members.includes(memberOf(host.self, this.diskIncarnation)) && !hasLeft) {
      notes.add('members', { voters: members.map(nodeOf).join(' '), learners: 0, entriesBefore });
      this.member = new RaftMember(configuration, this.memberOptions(isFirstLeader), isFirstLeader);
    }
    notes.setElectionTimeout(0);
    notes.roleMayHaveChanged();
    this.member?.start();
  }

  private memberOptions(isFirstLeader: boolean): RaftMemberOptions {
    const { host, questions, tree, notes, raft, reconfiguration } = this;
    return {
      host,
      questions,
      tree,
      notes,
      raft,
      slowness: () => this.slowness,
      graceMs: () => this.graceMs,
      onStopSign: (stopSign, term) => this.succeed(stopSign, term),
      onLeadershipChange: (leads) => {
        this.requests.forgetProposals();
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

  receive(from: NodeId, message: ElectionMessage): void {
    if (message.type === 'pass') return this.questions.receiveRelayed(from, message);
    this.questions.noteMessage(from, message);
    if (message.type === 'begin') this.catchUp.consider(from, message.next);
    else if (!isSame(message.configuration, this.configuration)) this.catchUp.compareWith(from, message.configuration);
    if (message.type === 'ask') this.answer(from, message);
    this.notes.roleMayHaveChanged();
  }

  private answer(from: NodeId, ask: Ask): void {
    const { configuration, member, leader } = this;
    const { takesCommands } = this.reconfiguration;
    const { question } = ask;
    const reply = (answer: RaftReply) => this.questions.answer(from, ask, answer);
    switch (question.what) {
      case 'vote':
      case 'append':
        if (
          isSame(ask.configuration, configuration) &&
          configuration?.members.includes(memberOf(from, ask.diskIncarnation))
        )
          member?.handleRequest(from, question, reply);
        return;
      case 'command':
        return this.requests.handle(from, ask, question);
      case 'who': {
        if (question.wants === 'a configuration' && this.founders()?.includes(this.host.self)) this.bootstrap.start();
        const commands = member?.committedAfter(question.applied) ?? [];
        reply({ to: 'who', leader, term: this.state().term, leads: takesCommands, commands });
        if (question.wants === 'to lead' && takesCommands)
          this.reconfiguration.stopIfNeeded(undefined, { id: from, incarnation: ask.incarnation });
        return;
      }
      case 'configuration':
        return reply({ to: 'configuration', configuration });
    }
  }

  /** @param onLeads is called if that node leads, with the time since which it has known that this node is here */
  askWho(id: NodeId, onLeads?: (since: Milliseconds) => void): void {
    const { learner } = this;
    const askedAt = this.host.monotonic();
    const applied = (this.member ?? learner)?.applied ?? 0;
    const onAnswer = (answer: AnswerTo<'who'>) => {
      if (learner === null) return this.bootstrap.foundIfDue();
      if (learner !== this.learner || !learner.isCredible(id, answer)) return;
      if (answer.leads) onLeads?.(askedAt);
      learner.take(answer, applied);
    };
    this.questions.ask(id, { what: 'who', applied, wants: this.wants() }, onAnswer, this.answerWithinMs);
  }

  private wants(): QuestionOf<'who'>['wants'] {
    // There's nothing to lead until the founders have made a configuration, so that request comes first.
    if (this.bootstrap.isSeeking) return 'a configuration';
    return this.takeover.state === 'idle' ? 'to know' : 'to lead';
  }

  askAround(): void {
    const { self, neighbours } = this.host;
    const ids = new Set([...neighbours(), ...this.catchUp.witnesses, this.state().leader ?? self]);
    for (const id of ids) if (id !== self) this.askWho(id);
  }

  neighbourUp(id: NodeId): void {
    this.askWho(id);
  }

  // Periodic work

  private tick(): void {
    const { host, leader, bootstrap, takeover, reconfiguration, requests } = this;
    this.ticks += 1;
    const dueAt = host.monotonic() + TICK_MS;
    host.after(TICK_MS, () => {
      const lateMs = host.monotonic() - dueAt;
      this.graceMs = Math.max(GRACE_DECAY * this.graceMs, Math.min(MAX_GRACE_MS, LAG_FACTOR * lateMs));
      this.tick();
    });
    this.notes.roleMayHaveChanged();
    requests.recheckWatches();
    if (bootstrap.isSeeking && this.ticks % SEEK_EVERY_TICKS === 0) this.askAround();
    bootstrap.foundIfDue();
    takeover.advance();
    takeover.repairIfLeaderless();
    if (reconfiguration.takesCommands) {
      requests.expireLeases();
      // One of those entries may have ended the configuration.
      if (reconfiguration.takesCommands) reconfiguration.stopIfNeeded();
    } else if (this.ticks % this.ticksBetweenQuestions() === 0) this.askSomebodyWho(leader);
  }

  private ticksBetweenQuestions(): number {
    const { configuration, leader, member } = this;
    if (configuration === null) return SEEK_EVERY_TICKS;
    if (member !== null && leader !== null) return Infinity;
    if (configuration.slowdown === 1 || leader === null) return configuration.slowdown;
    return (configuration.slowdown * LEARN_EVERY_TICKS) / (this.hasLease ? 2 : 1);
  }

  /** By asking, learners follow the log and renew their leases. For a lease, the leader itself must hear them. */
  private askSomebodyWho(leader: NodeId | null): void {
    const neighbours = this.host.neighbours();
    if (leader !== null && (neighbours.includes(leader) || this.hasLease)) return this.askWho(leader);
    // Ask a member, unless this node has heard of no leader for a while. Then any neighbour will do.
    const isLost = this.leaderlessMs >= SHORT_SILENCE_MS;
    const informed = neighbours.filter((id) => isLost || this.members.includes(id));
    const id = informed[Math.floor(this.host.random() * informed.length)];
    if (id !== undefined) this.askWho(id);
  }

  private get hasLease(): boolean {
    return [...this.tree.owners().keys()].map(nodeOf).includes(this.host.self);
  }
}

export const raftOver = (tree: Tree): ProtocolDefinition<ElectionMessage, ReconfigurableRaft> => ({
  name: 'election',
  version: 12,
  lane: 'stream',
  schema: messageSchema,
  create: (host) => new ReconfigurableRaft(host, tree),
});
