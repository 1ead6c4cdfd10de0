import { GapWatch } from '../../node/runtime/node.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Beliefs } from './beliefs.ts';
import { OwnStatus, type Peer, type MemberView } from './peer.ts';
import {
  isSigned,
  membershipSchema,
  outranks,
  signedTextOf,
  type Claim,
  type MemberState,
  type MembershipMessage,
} from './messages.ts';
import { Health, Probes } from './probes.ts';
import { Sender } from './sender.ts';

/**
 * Finds out who is alive: SWIM, with Lifeguard's local health. The SWIM and MEMBER rules are in README.md.
 */

/** How often a node pings a neighbour, if one is due, and reviews what it believes. */
export const TICK_MS: Milliseconds = 500;

/** A timer that's this late means that the node was paused. */
export const LATE_MS: Milliseconds = 200;

/**
 * The least time between urgent messages. It doubles as long as there are more updates, so that a large class isn’t
 * flooded.
 */
export const MIN_UPDATE_GAP_MS: Milliseconds = 50;
const MAX_UPDATE_GAP_MS: Milliseconds = 1_600;

/** A killed node's last messages may arrive this long after the server saw it go. */
export const WITNESS_GRACE_MS: Milliseconds = 300;

/**
 * If the server saw a node go, probes wait only this share of their time: a killed tab is dead to everybody within 1.5
 * s.
 */
const WITNESSED_STRETCH = 2 / 3;

export const LINK_CLOSED = 'its link closed';

export class Membership implements Protocol<MembershipMessage> {
  /** Called for each claim that this node is suspected or dead, once it has refuted it. */
  onAccused: (state: MemberState) => void = () => {};
  private readonly host: Host<MembershipMessage>;
  private readonly health = new Health();
  private readonly own: OwnStatus;
  private readonly beliefs: Beliefs;
  private readonly sender: Sender;
  private readonly probes: Probes;
  private readonly listeners = new Set<(view: MemberView) => void>();
  private onClaims: ((from: NodeId, claims: readonly Claim[]) => void) | null = null;
  private readonly stalls = new GapWatch(LATE_MS);
  private nextTickAt: Milliseconds = Infinity;
  private updatesSentAt: Milliseconds = -Infinity;
  private updateGapMs = MIN_UPDATE_GAP_MS;
  private cancelUpdateTimer: Cancel | null = null;

  constructor(host: Host<MembershipMessage>) {
    this.host = host;
    this.own = new OwnStatus(host.incarnation, (status) => host.sign(signedTextOf(host.self, status)));
    this.beliefs = new Beliefs(
      host.self,
      this.own,
      () => host.monotonic(),
      (member, by) => this.publishVerdict(member, by),
      (member) => this.probes.verifyAccusation(member.id),
    );
    this.sender = new Sender(host, this.own, this.beliefs);
    this.probes = new Probes(host, this.sender, this.beliefs.roster, this.health, (id, why) => {
      const member = this.beliefs.roster.get(id)!;
      this.beliefs.acceptAccusation(member);
      if (this.isPresent) this.beliefs.noteSilence(member, why);
    });
  }

  /** The first tick comes at a random time, so that nodes don't synchronise. */
  start(): void {
    this.tickIn(this.host.random() * TICK_MS);
  }

  stop(): void {
    this.leave();
  }

  receive(from: NodeId, message: MembershipMessage): void {
    const { type, incarnation, refutations, proof, claims } = message;
    const state = type === 'leave' ? 'left' : 'alive';
    const ofSender: Claim = { id: from, state, incarnation, refutations, proof, by: [], heardMs: 0 };
    for (const claim of [ofSender, ...claims]) {
      // An honest node passes on no forgery, so the rest of this message isn't worth checking.
      if (this.isForged(claim)) return;
      this.learn(claim, from);
    }
    // A roster comes in several parts, and only one mentions this node, so the listener doesn't get them.
    if (type !== 'roster') this.onClaims?.(from, claims);
    switch (type) {
      case 'ping':
        this.beliefs.recordRoundTrip(from, message.rttMs);
        return this.sender.send(from, { type: 'ack', number: message.number });
      case 'ack':
        return this.beliefs.recordRoundTrip(from, this.probes.acked(from, message.number));
      case 'ask':
        return this.probes.probeFor(from, message.number, message.target);
      case 'nack':
        return this.probes.nacked(from, message.number);
      case 'updates':
      case 'leave':
        return;
      case 'roster':
        if (message.answer) this.sender.sendRoster(from, false);
    }
  }

  heard(from: NodeId): void {
    this.noticeStall();
    const member = this.beliefs.roster.get(from);
    if (member === undefined) return;
    this.beliefs.heard(member);
    clearOutdatedWitness(member);
    this.probes.heard(from);
  }

  neighbourUp(id: NodeId): void {
    // If this node had left, the nodes that still believe so will tell it, and it will refute their claim.
    this.own.state = 'alive';
    this.beliefs.linkOpened(id);
    this.sender.sendRoster(id, false);
  }

  neighbourDown(id: NodeId, reason: string): void {
    for (const part of [this.probes, this.sender]) part.forget(id);
    const onPurpose = !this.isPresent || reason === 'unwanted';
    this.beliefs.linkClosed(id, onPurpose ? null : LINK_CLOSED);
  }

  /** The node and this protocol's timers may have measured the pause differently, so the longer time counts. */
  resumed(gapMs: Milliseconds): void {
    this.discountPause(Math.max(gapMs, this.takeStallMs() ?? 0));
  }

  get slowdown(): number {
    return this.beliefs.roster.slowdown;
  }

  /** All other nodes that this one knows, the dead included. */
  members(): readonly MemberView[] {
    const now = this.host.monotonic();
    return [...this.beliefs.roster].map((member) => member.view(now));
  }

  /** Undefined for an unknown node, and for this one. */
  view(id: NodeId): MemberView | undefined {
    return this.beliefs.roster.get(id)?.view(this.host.monotonic());
  }

  /** `listener` gets the first verdict on each node, and every change. */
  onVerdict(listener: (view: MemberView) => void): Cancel {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Records in the trace whether a link goes through the relay. */
  relayed(peer: NodeId, isRelayed: boolean): void {
    this.host.record('relayed', { peer, isRelayed });
  }

  /**
   * The server saw a node's socket close. That alone isn't enough, because the node may live on without it. But if it's
   * silent here, too, it's dead: at once, or as soon as a probe shows it.
   */
  witnessedGone(id: NodeId): void {
    const member = this.beliefs.roster.get(id);
    if (member === undefined || member.gone) return;
    const probe = (): void => {
      if (member.serverSawGoneAt !== null && !member.gone) this.probes.probe(id, WITNESSED_STRETCH);
    };
    // Its last messages may still arrive, and pass for an answer to the first ping.
    if (member.serverSawGoneAt === null) this.host.after(WITNESS_GRACE_MS, probe);
    member.serverSawGoneAt = this.host.monotonic();
    if (member.isSilent) this.beliefs.noteSilence(member, member.reason);
    else probe();
  }

  /** Tells the neighbours that this node is leaving. A link that opens later makes it a member again. */
  leave(): void {
    this.sender.leave();
  }

  /** `listener` gets the claims in each neighbour's messages. If a neighbour suspects this node, that's among them. */
  listen(listener: (from: NodeId, claims: readonly Claim[]) => void): void {
    this.onClaims = listener;
  }

  inspect(): Json {
    const { state, incarnation, refutations } = this.own;
    return {
      self: { state, incarnation, refutations },
      health: this.health.score,
      updates: this.beliefs.updates.size,
      probes: this.probes.size,
      members: this.members().map((view) => ({ ...view, suspectedBy: [...view.suspectedBy] })),
    };
  }

  private get isPresent(): boolean {
    return this.own.state === 'alive';
  }

  private tickIn(delay: Milliseconds): void {
    this.nextTickAt = this.host.monotonic() + delay;
    this.host.after(delay, () => {
      this.noticeStall();
      if (this.isPresent) {
        this.probes.tick();
        this.sender.tick();
      }
      this.health.tick();
      this.beliefs.checkTimeouts();
      this.tickIn(TICK_MS);
    });
  }

  /** Whether a claim has a false signature. The signature is only checked if the claim would change something. */
  private isForged(claim: Claim): boolean {
    if (!isSigned(claim)) return false;
    const known = claim.id === this.host.self ? this.own : this.beliefs.roster.get(claim.id);
    if (known !== undefined && !outranks(claim, known)) return false;
    return !this.host.hasSigned(claim.id, signedTextOf(claim.id, claim), claim.proof);
  }

  private learn(claim: Claim, from: NodeId): void {
    if (claim.id !== this.host.self) {
      this.beliefs.learn(claim, from);
      const member = this.beliefs.roster.get(claim.id);
      // For a neighbour, only a message that this node has heard itself counts against the server's report.
      if (member?.linked === false) clearOutdatedWitness(member);
      return;
    }
    if (this.own.refute(claim)) {
      this.health.worsen();
      this.spreadUpdatesSoon();
    } else if (this.own.hasRefuted(claim)) {
      // This node has refuted the claim already, but the sender hasn't heard that.
      this.sender.send(from, { type: 'updates' });
    }
    if (this.own.hasRefuted(claim)) this.onAccused(claim.state);
  }

  private publishVerdict(member: Peer, by: NodeId): void {
    const { id: peer, verdict, reason } = member;
    const before = member.reportedVerdict;
    if (before === verdict) return;
    member.reportedVerdict = verdict;
    // In a full mesh, every node hears of a change directly from the node that detected it.
    const isUpdate = before !== null || verdict !== 'alive';
    const allHearIt = by !== this.host.self && member.linked && this.beliefs.isFullyLinked;
    if (isUpdate && !allHearIt) this.spreadUpdatesSoon();
    this.host.record('verdict', { peer, verdict, reason, by });
    const view = member.view(this.host.monotonic());
    for (const listener of this.listeners) listener(view);
  }

  private spreadUpdatesSoon(): void {
    const waitMs = Math.max(
      0,
      this.updatesSentAt + this.updateGapMs * this.beliefs.roster.slowdown - this.host.monotonic(),
    );
    this.cancelUpdateTimer ??= this.host.after(waitMs, () => {
      const now = this.host.monotonic();
      const isMore = now - this.updatesSentAt < 2 * MAX_UPDATE_GAP_MS * this.beliefs.roster.slowdown;
      this.updateGapMs = isMore ? Math.min(MAX_UPDATE_GAP_MS, 2 * this.updateGapMs) : MIN_UPDATE_GAP_MS;
      this.cancelUpdateTimer = null;
      this.updatesSentAt = now;
      this.sender.spreadUpdates();
    });
  }

  /**
   * Checks whether this node was paused. It's called at every event, because a message may come before the late timer.
   */
  private noticeStall(): void {
    const gapMs = this.takeStallMs();
    if (gapMs !== null) this.discountPause(gapMs);
  }

  /** By how much the next tick is late; returned once. */
  private takeStallMs(): Milliseconds | null {
    return this.stalls.take(this.nextTickAt, this.host.monotonic());
  }

  /** Extends all timeouts by the length of this node's own pause, so that it doesn't blame others for it. */
  private discountPause(gapMs: Milliseconds): void {
    this.health.worsen();
    this.probes.discountPause(gapMs);
    this.beliefs.discountPause(gapMs);
  }
}

/** If anybody has heard the node since the server saw it go, it's alive after all. */
function clearOutdatedWitness(member: Peer): void {
  if (member.freshAt - (member.serverSawGoneAt ?? Infinity) > WITNESS_GRACE_MS) member.serverSawGoneAt = null;
}

export const membership: ProtocolDefinition<MembershipMessage, Membership> = {
  name: 'membership',
  version: 5,
  schema: membershipSchema,
  lane: 'datagram',
  create: (host) => new Membership(host),
};
