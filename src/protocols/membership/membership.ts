import { FreezeDetector } from '../../node/runtime/node.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Beliefs } from './beliefs.ts';
import { OwnStatus, type Peer, type MemberView } from './peer.ts';
import {
  claimFromRow,
  isSigned,
  membershipSchema,
  outranks,
  signedTextOf,
  type MemberClaim,
  type MemberState,
  type MembershipMessage,
} from './messages.ts';
import { LocalHealth, Probes } from './probes.ts';
import { Sender } from './sender.ts';

/**
 * The failure detector: SWIM, with Lifeguard's improvements. Nodes ping each other (`probes.ts`), and piggyback claims
 * on their messages, such as 'this node is suspected'. From those, each node forms its own verdict on every other node:
 * alive, suspect or dead (`beliefs.ts`). 'The server' is the signalling server, which sees a tab disconnect.
 */

/** How often a node pings a neighbour, if one is due, and reviews what it believes. */
export const TICK_MS: Milliseconds = 500;

/** A timer that's this late means that the node was paused. */
export const PAUSE_DETECTED_MS: Milliseconds = 200;

/**
 * The least time between two `updates` messages, which spread a new verdict at once. It doubles as long as there are
 * more updates, so that a large class isn’t flooded.
 */
export const MIN_UPDATE_GAP_MS: Milliseconds = 50;
const MAX_UPDATE_GAP_MS: Milliseconds = 1_600;

/** A closed tab's last messages may arrive this long after the server saw it disconnect. */
export const DISCONNECT_GRACE_MS: Milliseconds = 300;

/**
 * If the server saw a node disconnect, probes wait only this share of their usual time. So every node declares a closed
 * tab dead within 1.5 seconds.
 */
const DISCONNECTED_TIMEOUT_FACTOR = 2 / 3;

/** A reason for a suspicion, as students read it. */
export const LINK_CLOSED = 'its link closed';

export class Membership implements Protocol<MembershipMessage> {
  /** Called for each claim that this node is suspected or dead, once it has refuted it. */
  onAccused: (state: MemberState) => void = () => {};
  readonly #host: Host<MembershipMessage>;
  /** Lifeguard's local health: the worse it is, the longer this node waits before it blames another. */
  readonly #health = new LocalHealth();
  readonly #ownStatus: OwnStatus;
  readonly #beliefs: Beliefs;
  readonly #sender: Sender;
  readonly #probes: Probes;
  readonly #verdictListeners = new Set<(view: MemberView) => void>();
  /** Notices from a late tick that this node was paused. */
  readonly #pauseDetector = new FreezeDetector(PAUSE_DETECTED_MS);
  #nextTickAt: Milliseconds = Infinity;
  #updatesSentAt: Milliseconds = -Infinity;
  #updateGapMs = MIN_UPDATE_GAP_MS;
  #cancelUpdateTimer: Cancel | null = null;

  constructor(host: Host<MembershipMessage>) {
    this.#host = host;
    this.#ownStatus = new OwnStatus(host.incarnation, (status) => host.sign(signedTextOf(host.self, status)));
    this.#beliefs = new Beliefs(
      host.self,
      this.#ownStatus,
      () => host.monotonic(),
      (member, source) => this.#publishVerdict(member, source),
      (member) => this.#probes.verifyAccusation(member.id),
    );
    this.#sender = new Sender(host, this.#ownStatus, this.#beliefs);
    this.#probes = new Probes(host, this.#sender, this.#beliefs.roster, this.#health, (id, reason) => {
      const member = this.#beliefs.roster.get(id)!;
      this.#beliefs.acceptAccusation(member);
      if (this.#hasNotLeft) this.#beliefs.noteSilence(member, reason);
    });
  }

  /** The first tick comes at a random time, so that nodes don't synchronise. */
  start(): void {
    this.#tickIn(this.#host.random() * TICK_MS);
  }

  stop(): void {
    this.leave();
  }

  receive(from: NodeId, message: MembershipMessage): void {
    const { type, incarnation, refutations, proof } = message;
    const claims = message.claims.map(claimFromRow);
    const state = type === 'leave' ? 'left' : 'alive';
    // Each message is also a claim about its sender, which has no accusers (`by`) and was heard from 0 ms ago.
    const senderClaim: MemberClaim = { id: from, state, incarnation, refutations, proof, by: [], heardMs: 0 };
    for (const claim of [senderClaim, ...claims]) {
      // An honest node never forwards a forged claim, so the rest of this message is dropped too.
      if (this.#isForged(claim)) return this.#host.blame(from, 'signature');
      this.#learn(claim, from);
    }
    // A roster is the sender's list of all nodes. The listener doesn't get it, because it comes in several parts, and
    // a part without this node would seem to say that nobody accuses this node.
    switch (type) {
      case 'ping':
        this.#beliefs.recordRoundTrip(from, message.rttMs);
        return this.#sender.send(from, { type: 'ack', number: message.number });
      case 'ack':
        return this.#beliefs.recordRoundTrip(from, this.#probes.receiveAck(from, message.number));
      case 'ask': // SWIM's ping-req
        return this.#probes.probeFor(from, message.number, message.target);
      case 'nack':
        return this.#probes.receiveNack(from, message.number);
      case 'updates':
      case 'leave':
        return;
      case 'checksum':
        if (message.checksum !== this.#beliefs.checksum()) this.#sender.sendRoster(from, { wantsReply: true });
        return;
      case 'roster':
        // `answer` asks for this node's roster in return.
        if (message.answer) this.#sender.sendRoster(from, { wantsReply: false });
    }
  }

  /** The node calls this for every valid message from a neighbour, of any protocol. */
  heardFrom(from: NodeId): void {
    this.#checkForPause();
    const member = this.#beliefs.roster.get(from);
    if (member === undefined) return;
    this.#beliefs.recordContact(member);
    clearOutdatedDisconnect(member);
    this.#probes.receiveSignOfLife(from);
  }

  neighbourUp(id: NodeId): void {
    // If this node had left, the nodes that still believe so will tell it, and it will refute their claim.
    this.#ownStatus.state = 'alive';
    this.#beliefs.linkOpened(id);
    this.#sender.sendRoster(id, { wantsReply: false });
  }

  neighbourDown(id: NodeId, reason: string): void {
    for (const part of [this.#probes, this.#sender]) part.forget(id);
    // A link is 'unwanted' if neither end needed it any more.
    const onPurpose = !this.#hasNotLeft || reason === 'unwanted';
    this.#beliefs.linkClosed(id, onPurpose ? null : LINK_CLOSED);
  }

  /** The runtime reports a pause of this node. If the late tick has measured a longer one, that length counts. */
  resumed(gapMs: Milliseconds): void {
    this.#discountPause(Math.max(gapMs, this.#takePauseMs() ?? 0));
  }

  /** How many times longer than usual all timeouts are, because the class is large. */
  get slowdown(): number {
    return this.#beliefs.roster.slowdown;
  }

  /** All other nodes that this one knows, the dead included. */
  members(): readonly MemberView[] {
    const now = this.#host.monotonic();
    return [...this.#beliefs.roster].map((member) => member.view(now));
  }

  /** Undefined for an unknown node, and for this one. */
  view(id: NodeId): MemberView | undefined {
    return this.#beliefs.roster.get(id)?.view(this.#host.monotonic());
  }

  /** `listener` gets the first verdict on each node, and every change. */
  onVerdict(listener: (view: MemberView) => void): Cancel {
    this.#verdictListeners.add(listener);
    return () => this.#verdictListeners.delete(listener);
  }

  /** Records in the trace whether the link to a peer goes through the relay server. */
  recordRelayed(peer: NodeId, isRelayed: boolean): void {
    this.#host.record('relayed', { peer, isRelayed });
  }

  /**
   * The server saw a node's socket close. That alone isn't enough, because the node's peer-to-peer links may still
   * work. But if the node is silent here, too, it's declared dead: at once, or as soon as a probe has failed.
   */
  serverSawDisconnect(id: NodeId): void {
    const member = this.#beliefs.roster.get(id);
    if (member === undefined || member.isDead) return;
    const probe = (): void => {
      if (member.serverSawDisconnectAt !== null && !member.isDead) this.#probes.probe(id, DISCONNECTED_TIMEOUT_FACTOR);
    };
    // The closed tab's last messages may still arrive, and pass for an answer to the first ping.
    if (member.serverSawDisconnectAt === null) this.#host.after(DISCONNECT_GRACE_MS, probe);
    member.serverSawDisconnectAt = this.#host.monotonic();
    if (member.isSilent) this.#beliefs.noteSilence(member, member.reason);
    else probe();
  }

  /** Tells the neighbours that this node is leaving. A link that opens later makes it a member again. */
  leave(): void {
    this.#sender.leave();
  }

  /** For the simulator's checks. `updates` wait to be piggybacked on messages, and `probes` wait for an answer. */
  inspect() {
    const { state, incarnation, refutations } = this.#ownStatus;
    return {
      self: { state, incarnation, refutations },
      health: this.#health.score,
      updates: this.#beliefs.updates.size,
      probes: this.#probes.size,
    };
  }

  get #hasNotLeft(): boolean {
    return this.#ownStatus.state === 'alive';
  }

  #tickIn(delayMs: Milliseconds): void {
    this.#nextTickAt = this.#host.monotonic() + delayMs;
    this.#host.after(delayMs, () => {
      this.#checkForPause();
      if (this.#hasNotLeft) {
        this.#probes.tick();
        this.#sender.tick();
      }
      this.#health.tick();
      this.#beliefs.checkTimeouts();
      this.#tickIn(TICK_MS);
    });
  }

  /** Whether a claim's `proof` is a false signature. It's only checked if the claim would replace what is known. */
  #isForged(claim: MemberClaim): boolean {
    if (!isSigned(claim)) return false;
    const currentStatus = claim.id === this.#host.self ? this.#ownStatus : this.#beliefs.roster.get(claim.id);
    if (currentStatus !== undefined && !outranks(claim, currentStatus)) return false;
    return !this.#host.hasSigned(claim.id, signedTextOf(claim.id, claim), claim.proof);
  }

  #learn(claim: MemberClaim, from: NodeId): void {
    if (claim.id !== this.#host.self) {
      this.#beliefs.learn(claim, from);
      const member = this.#beliefs.roster.get(claim.id);
      // For a neighbour, only a message that this node has heard itself counts against the server's report.
      if (member?.isLinked === false) clearOutdatedDisconnect(member);
      return;
    }
    if (this.#ownStatus.refute(claim)) {
      this.#health.worsen();
      this.#beliefs.beginRollCall();
      this.#spreadUpdatesSoon();
    } else if (this.#ownStatus.hasRefuted(claim)) {
      // This node has refuted the claim already, but the sender hasn't heard that.
      this.#sender.send(from, { type: 'updates' });
    }
    if (this.#ownStatus.hasRefuted(claim)) this.onAccused(claim.state);
  }

  /** `source` is the node on whose evidence the verdict rests, which may be this one. */
  #publishVerdict(member: Peer, source: NodeId): void {
    const { id: peer, verdict, reason } = member;
    const previousVerdict = member.reportedVerdict;
    if (previousVerdict === verdict) return;
    member.reportedVerdict = verdict;
    const isUpdate = previousVerdict !== null || verdict !== 'alive';
    // In a full mesh, every node hears of a change directly from the node that detected it.
    const othersHearItAnyway = source !== this.#host.self && member.isLinked && this.#beliefs.isFullyLinked;
    if (isUpdate && !othersHearItAnyway) this.#spreadUpdatesSoon();
    this.#host.record('verdict', { peer, verdict, reason, by: source });
    const view = member.view(this.#host.monotonic());
    for (const listener of this.#verdictListeners) listener(view);
  }

  #spreadUpdatesSoon(): void {
    const waitMs = Math.max(
      0,
      this.#updatesSentAt + this.#updateGapMs * this.#beliefs.roster.slowdown - this.#host.monotonic(),
    );
    this.#cancelUpdateTimer ??= this.#host.after(waitMs, () => {
      const now = this.#host.monotonic();
      const isBurst = now - this.#updatesSentAt < 2 * MAX_UPDATE_GAP_MS * this.#beliefs.roster.slowdown;
      this.#updateGapMs = isBurst ? Math.min(MAX_UPDATE_GAP_MS, 2 * this.#updateGapMs) : MIN_UPDATE_GAP_MS;
      this.#cancelUpdateTimer = null;
      this.#updatesSentAt = now;
      this.#sender.spreadUpdates();
    });
  }

  /** Every event calls this, because after a pause, a message may come before the late timer. */
  #checkForPause(): void {
    const gapMs = this.#takePauseMs();
    if (gapMs !== null) this.#discountPause(gapMs);
  }

  /** By how much the next tick is overdue, or null if it's on time. Each pause is returned only once. */
  #takePauseMs(): Milliseconds | null {
    return this.#pauseDetector.take(this.#nextTickAt, this.#host.monotonic());
  }

  /** Extends all timeouts by the length of this node's own pause, so that it doesn't blame others for it. */
  #discountPause(gapMs: Milliseconds): void {
    this.#health.worsen();
    this.#probes.discountPause(gapMs);
    this.#beliefs.discountPause(gapMs);
  }
}

/** Forgets that the server saw a node disconnect, if anybody has heard from that node since. */
function clearOutdatedDisconnect(member: Peer): void {
  if (member.heardByAnyAt - (member.serverSawDisconnectAt ?? Infinity) > DISCONNECT_GRACE_MS)
    member.serverSawDisconnectAt = null;
}

export const membership: ProtocolDefinition<MembershipMessage, Membership> = {
  name: 'membership',
  version: 6,
  schema: membershipSchema,
  lane: 'datagram',
  create: (host) => new Membership(host),
};
