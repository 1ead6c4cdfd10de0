import { GapWatch } from '../../runtime/node.ts';
import type { Cancel, Host } from '../../runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../vocabulary.ts';
import { Beliefs } from './beliefs.ts';
import { OwnStanding, type Member, type MemberView } from './member.ts';
import { isSigned, membershipSchema, outranks, signedTextOf, type Claim, type MembershipMessage } from './messages.ts';
import { Health, Probes } from './probes.ts';
import { Sender } from './sender.ts';

/**
 * Finds out who is alive: SWIM, with Lifeguard's local health. The SWIM and MEMBER rules are in README.md.
 */

/** How often a node pings a neighbour, if one is due, and reviews what it believes. */
export const TICK_MS: Milliseconds = 500;

/** A timer that's this late means that the node was paused. */
export const LATE_MS: Milliseconds = 200;

/** Between urgent messages. It doubles as long as there is more news, so that a large class isn’t flooded. */
export const MIN_NEWS_GAP_MS: Milliseconds = 50;
const MAX_NEWS_GAP_MS: Milliseconds = 1_600;

/** A killed node's last messages may arrive this long after the server saw it go. */
export const WITNESS_GRACE_MS: Milliseconds = 300;

/** With two witnesses a shorter wait is enough: a killed tab is dead to everybody within 1.5 s. */
const WITNESSED_STRETCH = 2 / 3;

export const LINK_CLOSED = 'its link closed';

export class Membership implements Protocol<MembershipMessage> {
  private readonly host: Host<MembershipMessage>;
  private readonly health = new Health();
  private readonly own: OwnStanding;
  private readonly beliefs: Beliefs;
  private readonly sender: Sender;
  private readonly probes: Probes;
  private readonly listeners = new Set<(view: MemberView) => void>();
  private onClaims: ((from: NodeId, claims: readonly Claim[]) => void) | null = null;
  private readonly stalls = new GapWatch(LATE_MS);
  private nextTickAt: Milliseconds = Infinity;
  private toldAt: Milliseconds = -Infinity;
  private newsGapMs = MIN_NEWS_GAP_MS;
  private cancelTelling: Cancel | null = null;

  constructor(host: Host<MembershipMessage>) {
    this.host = host;
    this.own = new OwnStanding(host.incarnation, (standing) => host.sign(signedTextOf(host.self, standing)));
    this.beliefs = new Beliefs(
      host.self,
      this.own,
      () => host.monotonic(),
      (member, by) => this.changed(member, by),
      (member) => this.probes.look(member.id),
    );
    this.sender = new Sender(host, this.own, this.beliefs);
    this.probes = new Probes(host, this.sender, this.beliefs.roster, this.health, (id, why) => {
      const member = this.beliefs.roster.get(id)!;
      this.beliefs.convinced(member);
      if (this.here) this.beliefs.silent(member, why);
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
    const { type, life, refutation, proof, claims } = message;
    const state = type === 'leave' ? 'left' : 'alive';
    const ofSender: Claim = { id: from, state, life, refutation, proof, by: [], heardMs: 0 };
    for (const claim of [ofSender, ...claims]) {
      // An honest node passes on no forgery, so the rest of this message isn't worth checking.
      if (this.isForged(claim)) return;
      this.learn(claim, from);
    }
    // Only one part of a roster mentions this node.
    if (type !== 'roster') this.onClaims?.(from, claims);
    switch (type) {
      case 'ping':
        this.beliefs.measured(from, message.rttMs);
        return this.sender.say(from, { type: 'ack', number: message.number });
      case 'ack':
        return this.beliefs.measured(from, this.probes.acked(from, message.number));
      case 'ask':
        return this.probes.run(from, message.number, message.target);
      case 'nack':
        return this.probes.nacked(from, message.number);
      case 'news':
      case 'leave':
        return;
      case 'roster':
        if (message.answer) this.sender.roster(from, false);
    }
  }

  heard(from: NodeId): void {
    this.notice();
    const member = this.beliefs.roster.get(from);
    if (member === undefined) return;
    this.beliefs.heard(member);
    outlivesWitness(member);
    this.probes.heard(from);
  }

  neighbourUp(id: NodeId): void {
    // If it had left, nodes that still believe so will say it, and it'll refute that.
    this.own.state = 'alive';
    this.beliefs.opened(id);
    this.sender.roster(id, false);
  }

  neighbourDown(id: NodeId, reason: string): void {
    for (const part of [this.probes, this.sender]) part.forget(id);
    const onPurpose = !this.here || reason === 'unwanted';
    this.beliefs.closed(id, onPurpose ? null : LINK_CLOSED);
  }

  /** The node may have seen more of the pause than this protocol's timers, or less. */
  resumed(gapMs: Milliseconds): void {
    this.excuse(Math.max(gapMs, this.stall() ?? 0));
  }

  get pace(): number {
    return this.beliefs.roster.pace;
  }

  /** The dead included. */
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

  /** This is only for the trace. */
  relayed(peer: NodeId, isRelayed: boolean): void {
    this.host.record('relayed', { peer, isRelayed });
  }

  /**
   * The server saw its socket close. That alone isn't enough, because the node may live on without it. But if it's
   * silent here, too, it's dead: at once, or as soon as a probe shows it.
   */
  witnessedGone(id: NodeId): void {
    const member = this.beliefs.roster.get(id);
    if (member === undefined || member.gone) return;
    const ask = (): void => {
      if (member.goneAt !== null && !member.gone) this.probes.probe(id, WITNESSED_STRETCH);
    };
    // Its last messages may still arrive, and pass for an answer to the first ping.
    if (member.goneAt === null) this.host.after(WITNESS_GRACE_MS, ask);
    member.goneAt = this.host.monotonic();
    if (member.isSilent) this.beliefs.silent(member, member.reason);
    else ask();
  }

  /** A link that opens later brings this node back. */
  leave(): void {
    this.sender.leave();
  }

  /** `listener` gets the claims in each neighbour's messages. If a neighbour suspects this node, that's among them. */
  listen(listener: (from: NodeId, claims: readonly Claim[]) => void): void {
    this.onClaims = listener;
  }

  inspect(): Json {
    const { state, life, refutation } = this.own;
    return {
      self: { state, life, refutation },
      health: this.health.score,
      news: this.beliefs.news.size,
      probes: this.probes.size,
      members: this.members().map((view) => ({ ...view, suspectedBy: [...view.suspectedBy] })),
    };
  }

  private get here(): boolean {
    return this.own.state === 'alive';
  }

  private tickIn(delay: Milliseconds): void {
    this.nextTickAt = this.host.monotonic() + delay;
    this.host.after(delay, () => {
      this.notice();
      if (this.here) {
        this.probes.inTurn();
        this.sender.inTurn();
      }
      this.health.looked();
      this.beliefs.age();
      this.tickIn(TICK_MS);
    });
  }

  /** A signature is only checked if its claim would change something. */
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
      // This node knows its own neighbours better.
      if (member?.linked === false) outlivesWitness(member);
      return;
    }
    if (this.own.contradict(claim)) {
      this.health.doubt();
      this.tellSoon();
    } else if (this.own.answers(claim)) {
      // It has refuted that already, but wasn't heard.
      this.sender.say(from, { type: 'news' });
    }
  }

  private changed(member: Member, by: NodeId): void {
    const { id: peer, verdict, reason } = member;
    const before = member.told;
    if (before === verdict) return;
    member.told = verdict;
    // In a full mesh, everybody hears it from the node that found out.
    const isNews = before !== null || verdict !== 'alive';
    const allHearIt = by !== this.host.self && member.linked && this.beliefs.isWhole;
    if (isNews && !allHearIt) this.tellSoon();
    this.host.record('verdict', { peer, verdict, reason, by });
    const view = member.view(this.host.monotonic());
    for (const listener of this.listeners) listener(view);
  }

  private tellSoon(): void {
    const waitMs = Math.max(0, this.toldAt + this.newsGapMs * this.beliefs.roster.pace - this.host.monotonic());
    this.cancelTelling ??= this.host.after(waitMs, () => {
      const now = this.host.monotonic();
      const isMore = now - this.toldAt < 2 * MAX_NEWS_GAP_MS * this.beliefs.roster.pace;
      this.newsGapMs = isMore ? Math.min(MAX_NEWS_GAP_MS, 2 * this.newsGapMs) : MIN_NEWS_GAP_MS;
      this.cancelTelling = null;
      this.toldAt = now;
      this.sender.spreadNews();
    });
  }

  /** At every event, because a message may come before the late timer. */
  private notice(): void {
    const gapMs = this.stall();
    if (gapMs !== null) this.excuse(gapMs);
  }

  /** By how much the next tick is late; returned once. */
  private stall(): Milliseconds | null {
    return this.stalls.take(this.nextTickAt, this.host.monotonic());
  }

  /** A pause of this node is nobody else's fault. */
  private excuse(gapMs: Milliseconds): void {
    this.health.doubt();
    this.probes.excuse(gapMs);
    this.beliefs.excuse(gapMs);
  }
}

/** If anybody has heard it since, it's alive, whatever the server saw. */
function outlivesWitness(member: Member): void {
  if (member.freshAt - (member.goneAt ?? Infinity) > WITNESS_GRACE_MS) member.goneAt = null;
}

export const membership: ProtocolDefinition<MembershipMessage, Membership> = {
  name: 'membership',
  version: 4,
  schema: membershipSchema,
  lane: 'datagram',
  create: (host) => new Membership(host),
};
