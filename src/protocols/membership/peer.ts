import { slowdownOf } from '../../room/choices.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import {
  isSigned,
  MAX_HEARD_MS,
  outranks,
  UNSIGNED,
  type Claim,
  type MemberState,
  type MemberStatus,
} from './messages.ts';

export type Verdict = 'alive' | 'suspect' | 'dead';

export type MemberView = ReturnType<Peer['view']>;

/** What the failure detector knows of one other node. */
export class Peer {
  readonly id: NodeId;
  state: MemberState = 'alive';
  /** Its incarnation. The field is named as in a `Claim`, so that the two can be compared. */
  incarnation: Incarnation = 0;
  /** How often it has refuted a suspicion in this incarnation: SWIM's incarnation number. The higher count wins. */
  refutations = 0;
  /** Its signature of these two numbers, which has been checked. */
  proof = UNSIGNED;
  /** The nodes that suspect it, or that declared it dead. */
  by: readonly NodeId[] = [];
  /** Why, in words for a student. */
  reason: string;
  /** When it entered this state, by this node's monotonic clock. */
  since: Milliseconds;
  /** Whether this node has an open link to it. */
  linked = false;
  /** When this node last got a message from it. Null if it never has. */
  heardAt: Milliseconds | null = null;
  /** When this node last heard it, or when its link opened, if that was later. */
  lastContactAt: Milliseconds = -Infinity;
  /** When anybody last heard it, as far as is known here. */
  freshAt: Milliseconds;
  probedAt: Milliseconds = -Infinity;
  /** The last round trip to it, as of `rttAt`. Null if none was measured on the current link. */
  rttMs: Milliseconds | null = null;
  rttAt: Milliseconds = -Infinity;
  /** For how much of the suspicion's time this node was paused. */
  pausedMs: Milliseconds = 0;
  /** When this node last learned that it's alive after all. Null if that has never happened. */
  refutedAt: Milliseconds | null = null;
  /** This node itself has found it silent, and has heard nothing from it since. */
  isSilent = false;
  /** When this node learned that the server had lost its socket. Null if there's no such report, or it's outdated. */
  serverSawGoneAt: Milliseconds | null = null;
  /** Another node's claim about it, while this node checks for itself. */
  unverifiedClaim: { readonly claim: Claim; readonly from: NodeId } | null = null;
  /** The last verdict that listeners got. */
  reportedVerdict: Verdict | null = null;

  constructor(id: NodeId, reason: string, now: Milliseconds, freshAt: Milliseconds) {
    this.id = id;
    this.reason = reason;
    this.since = now;
    this.freshAt = freshAt;
  }

  /** A node that left is as gone as a dead one. */
  get verdict(): Verdict {
    return this.state === 'left' ? 'dead' : this.state;
  }

  get gone(): boolean {
    return this.verdict === 'dead';
  }

  suspectedFor(now: Milliseconds): Milliseconds {
    return now - this.since - this.pausedMs;
  }

  claim(now: Milliseconds): Claim {
    const { id, state, incarnation, refutations, proof, by, freshAt } = this;
    const heardMs = Math.min(Math.max(0, now - freshAt), MAX_HEARD_MS);
    return { id, state, incarnation, refutations, proof, by: [...by], heardMs };
  }

  view(now: Milliseconds) {
    const { id, state, verdict, incarnation, refutations, reason, since, by, rttMs, heardAt } = this;
    const suspectedBy: readonly NodeId[] = state === 'suspect' ? by : [];
    /** Null if this node never heard it. */
    const silentMs = heardAt === null ? null : now - heardAt;
    return { id, state, verdict, incarnation, refutations, reason, since, suspectedBy, rttMs, silentMs } as const;
  }
}

/** The most nodes in a roster. A vector clock in a frame has room for the same number. */
export const MAX_MEMBERS = 256;

/**
 * Every other node that this one knows. When it's full, it forgets those that nobody has heard for longest.
 */
export class Roster {
  private readonly members = new Map<NodeId, Peer>();

  get(id: NodeId): Peer | undefined {
    return this.members.get(id);
  }

  get size(): number {
    return this.members.size;
  }

  get living(): number {
    let living = 0;
    for (const { gone } of this.members.values()) if (!gone) living += 1;
    return living;
  }

  /** How many times longer than usual to wait, in a class of this size. */
  get slowdown(): number {
    return slowdownOf(this.living + 1);
  }

  [Symbol.iterator](): IterableIterator<Peer> {
    return this.members.values();
  }

  /**
   * Adds a node that this one only knows from gossip. A full roster makes room only by forgetting a gone node that was
   * heard less recently, and otherwise this returns undefined. Without that rule, two nodes would keep reminding each
   * other of the nodes that the other has just forgotten.
   */
  addFromGossip(id: NodeId, reason: string, now: Milliseconds, freshAt: Milliseconds): Peer | undefined {
    const full = this.members.size >= MAX_MEMBERS;
    if (full && !this.forgetOne((member) => member.gone && member.freshAt < freshAt)) return undefined;
    return this.add(new Peer(id, reason, now, freshAt));
  }

  /** Adds a node whose link has opened. If there's no room, a node without a link is forgotten. */
  addNeighbour(id: NodeId, reason: string, now: Milliseconds): Peer {
    if (this.members.size >= MAX_MEMBERS && !this.forgetOne((member) => member.gone)) {
      this.forgetOne(() => true);
    }
    return this.add(new Peer(id, reason, now, now));
  }

  private add(member: Peer): Peer {
    this.members.set(member.id, member);
    return member;
  }

  /** Forgets the node that nobody has heard for longest, among those without a link that `mayGo`. */
  private forgetOne(mayGo: (member: Peer) => boolean): boolean {
    let oldest: Peer | null = null;
    for (const member of this.members.values()) {
      if (member.linked || !mayGo(member)) continue;
      if (oldest === null || member.freshAt < oldest.freshAt) oldest = member;
    }
    return oldest !== null && this.members.delete(oldest.id);
  }
}

/** This node's own incarnation and refutation count. Nobody else can raise either. */
export class OwnStatus {
  readonly incarnation: Incarnation;
  refutations = 0;
  state: 'alive' | 'left' = 'alive';
  /** Signatures cost every receiver milliseconds, so a node only begins to sign once somebody has lied about it. */
  private mustSign = false;
  private signed: { readonly refutations: number; readonly proof: Uint8Array } | null = null;
  private readonly sign: (status: Pick<MemberStatus, 'incarnation' | 'refutations'>) => Uint8Array;

  constructor(incarnation: Incarnation, sign: OwnStatus['sign']) {
    this.incarnation = incarnation;
    this.sign = sign;
  }

  get proof(): Uint8Array {
    if (!this.mustSign) return UNSIGNED;
    const { refutations } = this;
    if (this.signed?.refutations !== refutations) this.signed = { refutations, proof: this.sign(this) };
    return this.signed.proof;
  }

  /**
   * Changes this node's status so that it outranks a claim about it. False if it does so already.
   *
   * @param claim if it's signed and ahead of this node, its signature has been checked
   */
  refute(claim: Claim): boolean {
    const { incarnation, refutations, state } = claim;
    if (this.state === 'left' || (this.mustSign && !isSigned(claim))) return false;
    const isAhead =
      incarnation > this.incarnation || (incarnation === this.incarnation && refutations > this.refutations);
    if (isAhead && !isSigned(claim)) return (this.mustSign = true);
    // An earlier incarnation has signed, so this one can only replace it by signing, too.
    const beginsToSign = isSigned(claim) && !this.mustSign;
    this.mustSign ||= beginsToSign;
    const isAccused = incarnation === this.incarnation && refutations >= this.refutations && state !== 'alive';
    if (isAccused) this.refutations = refutations + 1;
    return isAccused || beginsToSign;
  }

  /** Whether this node has refuted the claim already. */
  hasRefuted(claim: Claim): boolean {
    const isAboutThisIncarnation = claim.incarnation === this.incarnation || (this.mustSign && !isSigned(claim));
    return this.state === 'alive' && claim.state !== 'alive' && isAboutThisIncarnation && outranks(this, claim);
  }
}
