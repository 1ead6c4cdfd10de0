import { crc32, encodeBody } from '../../node/wire/frame.ts';
import { naturalLog } from '../../node/network/distribution.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Roster, type Peer, type OwnStatus } from './peer.ts';
import {
  isSigned,
  MAX_ACCUSERS,
  MAX_CLAIMS,
  outranks,
  type MemberClaim,
  type MemberState,
  type MemberStatus,
} from './messages.ts';
import { MAX_KNOWN_NODES } from '../../node/room-size.ts';

/**
 * The state machine of the SWIM failure detector: alive, suspect, dead. A claim is what one node tells another about a
 * third: its state, its accusers (`by`), and how long ago anybody heard from it (`heardMs`). A suspect can refute an
 * accusation with a newer claim that `outranks` it. `roster.slowdown` stretches all timeouts in a large class.
 */

/**
 * Only neighbours probe a node, so one that is cut off together with all its neighbours would seem alive for ever. But
 * any such loss makes somebody suspect a neighbour. So a suspicion begins a roll call: nodes exchange rosters every
 * second, which say when each node was last heard, and suspect those of which there's no news for this long. Even in
 * one long chain, news gets from one end to the other in half of this time.
 */
export function staleAfterMs(nodeCount: number): Milliseconds {
  return Math.min(Math.max(nodeCount * 1_000, MIN_STALE_MS), MAX_STALE_MS);
}

const MIN_STALE_MS: Milliseconds = 8_000;
export const MAX_STALE_MS: Milliseconds = 30_000;

/** With so few links, nodes may form a grid, which news takes many more hops to cross than the overlay. */
const MAX_SPARSE_LINKS = 4;

/**
 * If a node has refuted a suspicion through others but is still silent here, only the link is bad. This node then waits
 * this long before it raises a new suspicion.
 */
export const SUSPECT_AGAIN_MS: Milliseconds = 10_000;

/** Why a node is in a state that this node has learned from a claim, in words for a student. */
const REASONS: { readonly [State in MemberState]: string } = {
  alive: 'it contradicted its suspicion',
  suspect: 'others suspect it',
  dead: 'others found it dead',
  left: 'it said that it leaves',
};

/** A node's view of all other nodes, from what it observes, from the claims of others, and from timeouts. */
export class Beliefs {
  readonly roster = new Roster();
  readonly updates = new UpdateQueue();
  readonly #self: NodeId;
  readonly #ownStatus: OwnStatus;
  readonly #now: () => Milliseconds;
  /** Called when a peer's state may have changed. `source` is the node on whose evidence the state rests. */
  readonly #onChange: (member: Peer, source: NodeId) => void;
  /** Probes a member that others accuse. If it doesn't answer this node either, `acceptAccusation` must be called. */
  readonly #verifyAccusation: (member: Peer) => void;
  #rollCall = { beganAt: -Infinity, prolongedAt: -Infinity };

  constructor(
    self: NodeId,
    ownStatus: OwnStatus,
    now: () => Milliseconds,
    onChange: (member: Peer, source: NodeId) => void,
    verifyAccusation: (member: Peer) => void,
  ) {
    this.#self = self;
    this.#ownStatus = ownStatus;
    this.#now = now;
    this.#onChange = onChange;
    this.#verifyAccusation = verifyAccusation;
  }

  /** Whether this node has a link to every living node that it knows. */
  get isFullyLinked(): boolean {
    for (const member of this.roster) if (!member.isDead && !member.isLinked) return false;
    return true;
  }

  /** A roll call lasts until a node that was lost together with the latest suspect must have become stale. */
  get isRollCallOn(): boolean {
    return this.#now() - this.#rollCall.prolongedAt < this.#maxSilenceMs + SUSPECT_AGAIN_MS;
  }

  /**
   * Begins a roll call, or prolongs it. It needs everybody's help, so it's only for a change that reaches every node:
   * a suspicion, or the refutation or restart that overtakes it.
   */
  beginRollCall(): void {
    const now = this.#now();
    this.#rollCall = { beganAt: this.isRollCallOn ? this.#rollCall.beganAt : now, prolongedAt: now };
  }

  /** Equal at nodes that hold the same claims, if each counts its own status as one. */
  checksum(): number {
    const checksumOf = (id: NodeId, { state, incarnation, refutations }: MemberStatus) =>
      crc32(encodeBody([id, state, incarnation, refutations]));
    return [...this.roster].reduce(
      (sum, member) => sum + checksumOf(member.id, member),
      checksumOf(this.#self, this.#ownStatus),
    );
  }

  /** A new link doesn't revive a node that was declared dead: the node has to refute that itself. */
  linkOpened(id: NodeId): Peer {
    const existing = this.roster.get(id);
    const member = existing ?? this.roster.addNeighbour(id, this.#now());
    member.isLinked = true;
    member.serverSawDisconnectAt = null;
    member.heardByAnyAt = this.#now();
    member.lastContactAt = this.#now();
    member.isSilent = false;
    if (existing === undefined) this.#announce(member, this.#self);
    return member;
  }

  /** @param reason the reason to suspect that node; null if the link was closed on purpose */
  linkClosed(id: NodeId, reason: string | null): void {
    const member = this.roster.get(id);
    if (member === undefined) return;
    member.isLinked = false;
    member.rttMs = null;
    member.unverifiedClaim = null;
    if (reason !== null) this.noteSilence(member, reason);
  }

  recordContact(member: Peer): void {
    member.heardAt = this.#now();
    member.heardByAnyAt = this.#now();
    member.lastContactAt = this.#now();
    member.unverifiedClaim = null;
    member.isSilent = false;
  }

  recordRoundTrip(id: NodeId, rttMs: Milliseconds | null): void {
    const member = this.roster.get(id);
    if (rttMs === null || member === undefined) return;
    member.rttMs = rttMs;
    member.rttMeasuredAt = this.#now();
  }

  /** Merges a claim about another node, which the neighbour `from` has sent. */
  learn(claim: MemberClaim, from: NodeId): void {
    const now = this.#now();
    // Without its time on the way, a claim would get younger with every hop.
    const transitMs = claim.id === from ? 0 : (this.roster.get(from)?.rttMs ?? 0) / 2;
    const heardAt = now - claim.heardMs - transitMs;
    const existing = this.roster.get(claim.id);
    const member = existing ?? this.roster.addFromGossip(claim.id, now, heardAt);
    if (member === undefined) return;
    if (claim.incarnation >= member.incarnation) member.heardByAnyAt = Math.max(member.heardByAnyAt, heardAt);
    if (outranks(claim, member)) {
      if (!member.isLinked || member.state !== 'alive' || isSelfReported(claim)) {
        return this.#adopt(member, claim, from);
      }
      // This node has a link to the accused, so it probes that node before it believes the accusation.
      if (member.unverifiedClaim !== null && !outranks(claim, member.unverifiedClaim.claim)) return;
      member.unverifiedClaim = { claim, from };
      this.#verifyAccusation(member);
    } else if (existing === undefined) this.#announce(member, from);
    else if (!outranks(member, claim)) this.#addAccusers(member, claim.by);
  }

  /** Adopts another node's accusation, because the accused member doesn't answer this node either. */
  acceptAccusation(member: Peer): void {
    const { unverifiedClaim } = member;
    member.unverifiedClaim = null;
    if (unverifiedClaim !== null && outranks(unverifiedClaim.claim, member)) {
      this.#adopt(member, unverifiedClaim.claim, unverifiedClaim.from);
      this.#addAccusers(member, [this.#self]);
    }
  }

  /** Suspects a peer that doesn't answer, or declares it dead if the signalling server saw it disconnect, too. */
  noteSilence(member: Peer, reason: string): void {
    if (member.isDead) return;
    member.isSilent = true;
    if (member.serverSawDisconnectAt !== null) {
      return this.#conclude(member, 'dead', `${reason}; and the server saw it go`);
    }
    const { heardAt, refutedAt } = member;
    const hasRefutedViaOthers = refutedAt !== null && (heardAt ?? -Infinity) < refutedAt;
    if (hasRefutedViaOthers && this.#now() - refutedAt < SUSPECT_AGAIN_MS) return;
    if (member.state === 'suspect') this.#addAccusers(member, [this.#self]);
    else this.#conclude(member, 'suspect', reason);
  }

  /** Declares suspects dead that didn't refute in time, and suspects nodes that have missed the roll call. */
  checkTimeouts(): void {
    const now = this.#now();
    const staleBefore = this.isRollCallOn ? now - this.#maxSilenceMs : -Infinity;
    for (const member of this.roster) {
      if (member.state === 'suspect' && member.suspectedMs(now) >= this.#suspicionTimeoutMs(member)) {
        const duration = formatSeconds(member.suspectedMs(now));
        this.#conclude(member, 'dead', `it did not contradict its suspicion within ${duration}`);
      } else if (
        member.state === 'alive' &&
        !member.isLinked &&
        this.#ownStatus.state !== 'left' &&
        Math.max(member.heardByAnyAt, this.#rollCall.beganAt) < staleBefore
      ) {
        this.noteSilence(member, `nobody has heard it for ${formatSeconds(now - member.heardByAnyAt)}`);
      }
    }
  }

  /** This node was paused, so the pause doesn't count towards any other node's timeout. */
  discountPause(gapMs: Milliseconds): void {
    this.#rollCall.beganAt += gapMs;
    this.#rollCall.prolongedAt += gapMs;
    for (const member of this.roster) {
      if (member.state === 'suspect') member.pausedMs += gapMs;
      if (!member.isDead) member.heardByAnyAt += gapMs;
    }
  }

  /** The nodes whose state goes into the next message. One slot stays free for an accusation of the receiver. */
  takeUpdates(): readonly NodeId[] {
    return this.updates.take(MAX_CLAIMS - 1, this.roster.size + 1);
  }

  /** The claims for a message: any accusation of the receiver, so that it can refute that, and those on `updates`. */
  claimsFor(to: NodeId, updates: readonly NodeId[]): MemberClaim[] {
    const now = this.#now();
    const receiver = this.roster.get(to);
    const accusation = receiver?.state === 'alive' ? receiver.unverifiedClaim?.claim : receiver?.toClaim(now);
    const others = updates.flatMap((id) => (id === to ? [] : (this.roster.get(id)?.toClaim(now) ?? [])));
    return accusation === undefined ? others : [accusation, ...others];
  }

  allClaims(): readonly MemberClaim[] {
    const now = this.#now();
    return [...this.roster].map((member) => member.toClaim(now));
  }

  get #maxSilenceMs(): Milliseconds {
    const { livingCount, linkedCount, slowdown } = this.roster;
    return staleAfterMs(livingCount) * (linkedCount <= MAX_SPARSE_LINKS ? slowdown ** 2 : slowdown);
  }

  #adopt(member: Peer, claim: MemberClaim, from: NodeId): void {
    const { state, incarnation, refutations, by } = claim;
    const hasRestarted = incarnation > member.incarnation && member.incarnation > 0;
    const isNewlySigned = isSigned(claim) && !isSigned(member);
    const hasAdvanced = incarnation > member.incarnation || refutations > member.refutations || isNewlySigned;
    if (hasAdvanced) member.serverSawDisconnectAt = null;
    if (member.incarnation > 0) this.beginRollCall();
    if (state === 'alive' && member.state !== 'alive') {
      member.refutedAt = this.#now();
      member.isSilent = false;
    }
    // A suspicion after more refutations is a new one, so the suspect gets its full time again.
    if (state !== member.state || hasRestarted || (hasAdvanced && state === 'suspect')) {
      this.#enterState(member, state, hasRestarted ? 'it came back in a new life' : REASONS[state]);
    }
    member.incarnation = incarnation;
    member.refutations = refutations;
    // The signature is copied, so that the buffer of the whole message needn't stay in memory.
    member.proof = claim.proof.slice();
    member.accusers = by;
    const isFromPeerItself = state === 'alive' || state === 'left';
    this.#announce(member, isFromPeerItself ? member.id : (by[0] ?? from));
  }

  /** Adds accusers to a suspicion, which shortens its timeout. */
  #addAccusers(member: Peer, accusers: readonly NodeId[]): void {
    if (member.state !== 'suspect') return;
    const merged = [...new Set([...member.accusers, ...accusers])].slice(0, MAX_ACCUSERS);
    if (merged.length === member.accusers.length) return;
    member.accusers = merged;
    this.updates.add(member.id);
  }

  /** Changes a peer's state on this node's own evidence. */
  #conclude(member: Peer, state: 'suspect' | 'dead', reason: string): void {
    this.beginRollCall();
    this.#enterState(member, state, reason);
    member.accusers = [this.#self];
    this.#announce(member, this.#self);
  }

  #enterState(member: Peer, state: MemberState, reason: string): void {
    member.state = state;
    member.reason = reason;
    member.since = this.#now();
    member.pausedMs = 0;
  }

  #announce(member: Peer, source: NodeId): void {
    this.updates.add(member.id);
    this.#onChange(member, source);
  }

  #suspicionTimeoutMs(member: Peer): Milliseconds {
    const otherCount = [...this.roster].filter((other) => other !== member && !other.isDead).length;
    return suspicionMs(member.accusers.length - 1, otherCount) * this.roster.slowdown;
  }
}

function isSelfReported({ state }: MemberClaim): boolean {
  return state === 'alive' || state === 'left';
}

export function formatSeconds(ms: Milliseconds): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

/**
 * The shortest timeout of a suspicion. A tab that is suspended for 3 s is suspected after the first second. It must
 * have time to run again and refute the suspicion.
 */
export const MIN_SUSPICION_MS: Milliseconds = 4_000;

/** The timeout of a suspicion that only one node holds. It's longer, because that node's own link may be bad. */
export const MAX_SUSPICION_MS: Milliseconds = 8_000;

/** With this many accusers besides the first, a suspicion has its shortest timeout (Lifeguard's K). */
export const CONFIRMATIONS = 3;

/**
 * How long a suspect has to refute, as in Lifeguard: the first confirmations shorten it most.
 *
 * @param confirmations the number of accusers after the first
 * @param maxConfirmations how many other nodes could accuse it
 */
export function suspicionMs(confirmations: number, maxConfirmations: number): Milliseconds {
  const needed = Math.min(CONFIRMATIONS, maxConfirmations);
  if (needed <= 0) return MIN_SUSPICION_MS;
  const share = naturalLog(Math.min(confirmations, needed) + 1) / naturalLog(needed + 1);
  return MAX_SUSPICION_MS - share * (MAX_SUSPICION_MS - MIN_SUSPICION_MS);
}

/** Gossip needs log2 N rounds to reach everyone. Each update is sent this many times as often, for safety. */
const RETRANSMIT_FACTOR = 3;

/** There's at most one update for each node that a roster can hold. */
export const MAX_QUEUED_UPDATES = MAX_KNOWN_NODES;

export function retransmitLimit(nodeCount: number): number {
  // `32 - clz32(n)` is log2(n + 1), rounded up.
  return RETRANSMIT_FACTOR * (32 - Math.clz32(nodeCount));
}

/**
 * The nodes whose state is to be piggybacked on messages. Claims are read from the roster when they're sent, so only
 * the newest goes out.
 */
export class UpdateQueue {
  /** How often each node's update was sent. The newest updates are at the end. */
  readonly #sendCounts = new Map<NodeId, number>();

  get size(): number {
    return this.#sendCounts.size;
  }

  add(id: NodeId): void {
    this.#sendCounts.delete(id);
    this.#sendCounts.set(id, 0);
    if (this.#sendCounts.size > MAX_QUEUED_UPDATES) this.#sendCounts.delete(this.#sendCounts.keys().next().value!);
  }

  /** The updates that were sent least go first, and among those the newest. */
  take(maxCount: number, nodeCount: number): readonly NodeId[] {
    if (this.#sendCounts.size === 0) return [];
    const limit = retransmitLimit(nodeCount);
    const taken = [...this.#sendCounts]
      .reverse()
      .sort(([, a], [, b]) => a - b)
      .slice(0, maxCount);
    for (const [id, sendCount] of taken) {
      if (sendCount + 1 < limit) this.#sendCounts.set(id, sendCount + 1);
      else this.#sendCounts.delete(id);
    }
    return taken.map(([id]) => id);
  }
}
