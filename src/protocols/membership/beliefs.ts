import { naturalLog } from '../../node/network/distribution.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Roster, type Peer, type OwnStatus } from './peer.ts';
import { isSigned, MAX_ACCUSERS, MAX_CLAIMS, outranks, type Claim, type MemberState } from './messages.ts';

/**
 * Nodes without a link only know each other through gossip, which neighbours repeat every second. If nobody saw a node
 * die, that news just stops, and is stale after this long. Even a line of nodes passes news on in half of this time.
 */
export function staleAfterMs(nodes: number): Milliseconds {
  return Math.min(Math.max(nodes * 1_000, MIN_STALE_MS), MAX_STALE_MS);
}

const MIN_STALE_MS: Milliseconds = 8_000;
export const MAX_STALE_MS: Milliseconds = 30_000;

/**
 * If a node has refuted a suspicion through others but is still silent here, only the link is bad. This node then waits
 * this long before it suspects it again.
 */
export const DOUBT_AGAIN_MS: Milliseconds = 10_000;

const REASONS: { readonly [State in MemberState]: string } = {
  alive: 'it contradicted its suspicion',
  suspect: 'others suspect it',
  dead: 'others found it dead',
  left: 'it said that it leaves',
};

/**
 * A node's view of all other nodes. It changes with what the node observes, with the claims of others, and with time.
 */
export class Beliefs {
  readonly roster = new Roster();
  readonly updates = new UpdateQueue();
  private readonly self: NodeId;
  private readonly own: OwnStatus;
  private readonly now: () => Milliseconds;
  /** A node's state has changed, according to `by`. */
  private readonly onChange: (member: Peer, by: NodeId) => void;
  /** Probes a member that others accuse. If it doesn't answer this node either, `acceptAccusation` must be called. */
  private readonly verifyAccusation: (member: Peer) => void;

  constructor(
    self: NodeId,
    own: OwnStatus,
    now: Beliefs['now'],
    onChange: Beliefs['onChange'],
    verifyAccusation: Beliefs['verifyAccusation'],
  ) {
    this.self = self;
    this.own = own;
    this.now = now;
    this.onChange = onChange;
    this.verifyAccusation = verifyAccusation;
  }

  /** Whether this node has a link to every living node that it knows. */
  get isFullyLinked(): boolean {
    for (const member of this.roster) if (!member.gone && !member.linked) return false;
    return true;
  }

  /** A link has opened. If that node was declared dead, it has to refute that itself. */
  linkOpened(id: NodeId): Peer {
    const known = this.roster.get(id);
    const member = known ?? this.roster.addNeighbour(id, 'its link opened', this.now());
    member.linked = true;
    member.serverSawGoneAt = null;
    member.freshAt = this.now();
    member.lastContactAt = this.now();
    member.isSilent = false;
    if (known === undefined) this.announce(member, this.self);
    return member;
  }

  /** @param why the reason to suspect that node; null if the link was closed on purpose */
  linkClosed(id: NodeId, why: string | null): void {
    const member = this.roster.get(id);
    if (member === undefined) return;
    member.linked = false;
    member.rttMs = null;
    member.unverifiedClaim = null;
    if (why !== null) this.noteSilence(member, why);
  }

  heard(member: Peer): void {
    member.heardAt = this.now();
    member.freshAt = this.now();
    member.lastContactAt = this.now();
    member.unverifiedClaim = null;
    member.isSilent = false;
  }

  recordRoundTrip(id: NodeId, rttMs: Milliseconds | null): void {
    const member = this.roster.get(id);
    if (rttMs === null || member === undefined) return;
    member.rttMs = rttMs;
    member.rttAt = this.now();
  }

  learn(claim: Claim, from: NodeId): void {
    const now = this.now();
    const heardAt = now - claim.heardMs;
    const known = this.roster.get(claim.id);
    const member = known ?? this.meet(claim, heardAt);
    if (member === undefined) return;
    if (claim.incarnation >= member.incarnation) member.freshAt = Math.max(member.freshAt, heardAt);
    if (outranks(claim, member)) {
      if (!member.linked || member.state !== 'alive' || saysAlive(claim)) {
        return this.adopt(member, claim, from);
      }
      // This node has a link to the accused, so it probes that node before it believes the accusation.
      if (member.unverifiedClaim !== null && !outranks(claim, member.unverifiedClaim.claim)) return;
      member.unverifiedClaim = { claim, from };
      this.verifyAccusation(member);
    } else if (known === undefined) this.announce(member, from);
    else if (!outranks(member, claim)) this.confirm(member, claim.by);
  }

  /** Adopts another node's accusation, because the accused member doesn't answer this node either. */
  acceptAccusation(member: Peer): void {
    const { unverifiedClaim } = member;
    member.unverifiedClaim = null;
    if (unverifiedClaim !== null && outranks(unverifiedClaim.claim, member)) {
      this.adopt(member, unverifiedClaim.claim, unverifiedClaim.from);
      this.confirm(member, [this.self]);
    }
  }

  /**
   * This node gets no answer from a member, and suspects it. If the server saw it disconnect, too, it's declared dead.
   */
  noteSilence(member: Peer, reason: string): void {
    if (member.gone) return;
    member.isSilent = true;
    if (member.serverSawGoneAt !== null) {
      return this.conclude(member, 'dead', `${reason}; and the server saw it go`);
    }
    const { heardAt, refutedAt } = member;
    const vouchedFor = refutedAt !== null && (heardAt ?? -Infinity) < refutedAt;
    if (vouchedFor && this.now() - refutedAt < DOUBT_AGAIN_MS) return;
    if (member.state === 'suspect') this.confirm(member, [this.self]);
    else this.conclude(member, 'suspect', reason);
  }

  /** Declares suspects dead that didn't refute in time, and suspects nodes of which there's no news. */
  checkTimeouts(): void {
    const now = this.now();
    const staleAfter = staleAfterMs(this.roster.living) * this.roster.slowdown;
    for (const member of this.roster) {
      if (member.state === 'suspect' && member.suspectedFor(now) >= this.suspicionTimeoutMs(member)) {
        const waited = inSeconds(member.suspectedFor(now));
        this.conclude(member, 'dead', `it did not contradict its suspicion within ${waited}`);
      } else if (
        member.state === 'alive' &&
        !member.linked &&
        this.own.state !== 'left' &&
        now - member.freshAt >= staleAfter
      ) {
        this.noteSilence(member, `nobody has heard it for ${inSeconds(now - member.freshAt)}`);
      }
    }
  }

  /** This node was paused, so the pause doesn't count towards any other node's timeout. */
  discountPause(gapMs: Milliseconds): void {
    for (const member of this.roster) {
      if (member.state === 'suspect') member.pausedMs += gapMs;
      if (!member.gone) member.freshAt += gapMs;
    }
  }

  takeUpdates(): readonly NodeId[] {
    return this.updates.take(MAX_CLAIMS - 1, this.roster.size + 1);
  }

  /** Any accusation of the receiver, and updates about others. */
  claimsFor(to: NodeId, updates: readonly NodeId[]): Claim[] {
    const now = this.now();
    const receiver = this.roster.get(to);
    const accusation = receiver?.state === 'alive' ? receiver.unverifiedClaim?.claim : receiver?.claim(now);
    const others = updates.flatMap((id) => (id === to ? [] : (this.roster.get(id)?.claim(now) ?? [])));
    return accusation === undefined ? others : [accusation, ...others];
  }

  rows(): readonly Claim[] {
    const now = this.now();
    return [...this.roster].map((member) => member.claim(now));
  }

  private meet(claim: Claim, heardAt: Milliseconds): Peer | undefined {
    const isGone = claim.state === 'dead' || claim.state === 'left';
    if (!isGone && claim.heardMs >= MAX_STALE_MS) return undefined;
    return this.roster.addFromGossip(claim.id, 'others told of it', this.now(), heardAt);
  }

  private adopt(member: Peer, claim: Claim, from: NodeId): void {
    const { state, incarnation, refutations, by } = claim;
    const reborn = incarnation > member.incarnation && member.incarnation > 0;
    const isCorrected = isSigned(claim) && !isSigned(member);
    const hasAdvanced = incarnation > member.incarnation || refutations > member.refutations || isCorrected;
    if (hasAdvanced) member.serverSawGoneAt = null;
    if (state === 'alive' && member.state !== 'alive') {
      member.refutedAt = this.now();
      member.isSilent = false;
    }
    // A suspicion after more refutations is a new one, so the suspect gets its full time again.
    if (state !== member.state || reborn || (hasAdvanced && state === 'suspect')) {
      this.enterState(member, state, reborn ? 'it came back in a new life' : REASONS[state]);
    }
    member.incarnation = incarnation;
    member.refutations = refutations;
    // A copy, so that the frame that brought it needn't stay in memory.
    member.proof = claim.proof.slice();
    member.by = by;
    const isItsOwnWord = state === 'alive' || state === 'left';
    this.announce(member, isItsOwnWord ? member.id : (by[0] ?? from));
  }

  /** Adds accusers to a suspicion, which shortens its timeout. */
  private confirm(member: Peer, accusers: readonly NodeId[]): void {
    if (member.state !== 'suspect') return;
    const all = [...new Set([...member.by, ...accusers])].slice(0, MAX_ACCUSERS);
    if (all.length === member.by.length) return;
    member.by = all;
    this.updates.add(member.id);
  }

  private conclude(member: Peer, state: 'suspect' | 'dead', reason: string): void {
    this.enterState(member, state, reason);
    member.by = [this.self];
    this.announce(member, this.self);
  }

  private enterState(member: Peer, state: MemberState, reason: string): void {
    member.state = state;
    member.reason = reason;
    member.since = this.now();
    member.pausedMs = 0;
  }

  private announce(member: Peer, by: NodeId): void {
    this.updates.add(member.id);
    this.onChange(member, by);
  }

  private suspicionTimeoutMs(member: Peer): Milliseconds {
    const others = [...this.roster].filter((other) => other !== member && !other.gone).length;
    return suspicionMs(member.by.length - 1, others) * this.roster.slowdown;
  }
}

function saysAlive({ state }: Claim): boolean {
  return state === 'alive' || state === 'left';
}

export function inSeconds(ms: Milliseconds): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

/**
 * The shortest timeout of a suspicion. A tab that is suspended for 3 s is suspected after the first second. It must
 * have time to run again and refute the suspicion.
 */
export const MIN_SUSPICION_MS: Milliseconds = 4_000;

/** The timeout of a suspicion that only one node holds. It's longer, because that node's own link may be bad. */
export const MAX_SUSPICION_MS: Milliseconds = 8_000;

/** With this many further accusers, the wait is as short as it gets. */
export const CONFIRMATIONS = 3;

/**
 * How long a suspect has to refute, as in Lifeguard: the first confirmations shorten it most.
 *
 * @param confirmations further accusers after the first
 * @param possible how many others could accuse it
 */
export function suspicionMs(confirmations: number, possible: number): Milliseconds {
  const wanted = Math.min(CONFIRMATIONS, possible);
  if (wanted <= 0) return MIN_SUSPICION_MS;
  const share = naturalLog(Math.min(confirmations, wanted) + 1) / naturalLog(wanted + 1);
  return MAX_SUSPICION_MS - share * (MAX_SUSPICION_MS - MIN_SUSPICION_MS);
}

/**
 * Gossip needs log2 N rounds to reach everyone. Each update is sent this many times as often, to be on the safe side.
 */
const RETRANSMIT_FACTOR = 3;

/** There's at most one update for each node that a roster can hold. */
export const MAX_QUEUED_UPDATES = 256;

export function retransmitLimit(nodes: number): number {
  return RETRANSMIT_FACTOR * (32 - Math.clz32(nodes));
}

/**
 * The nodes whose state is to be piggybacked on messages. Claims are read from the roster when they're sent, so only
 * the newest goes out.
 */
export class UpdateQueue {
  /** How often each node's update was sent. The newest updates are at the end. */
  private readonly sendCounts = new Map<NodeId, number>();

  get size(): number {
    return this.sendCounts.size;
  }

  add(id: NodeId): void {
    this.sendCounts.delete(id);
    this.sendCounts.set(id, 0);
    if (this.sendCounts.size > MAX_QUEUED_UPDATES) this.sendCounts.delete(this.sendCounts.keys().next().value!);
  }

  /** The updates that were sent least go first, and among those the newest. */
  take(maxCount: number, nodes: number): readonly NodeId[] {
    const { sendCounts } = this;
    if (sendCounts.size === 0) return [];
    const limit = retransmitLimit(nodes);
    const taken = [...sendCounts]
      .reverse()
      .sort(([, a], [, b]) => a - b)
      .slice(0, maxCount);
    for (const [id, times] of taken) {
      if (times + 1 < limit) sendCounts.set(id, times + 1);
      else sendCounts.delete(id);
    }
    return taken.map(([id]) => id);
  }
}
