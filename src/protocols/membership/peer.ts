import { slowdownOf } from '../../room/protocol-options.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import {
  isSigned,
  MAX_HEARD_MS,
  outranks,
  UNSIGNED,
  type MemberClaim,
  type MemberState,
  type MemberStatus,
} from './messages.ts';
import { MAX_KNOWN_NODES } from '../../node/room-size.ts';

/**
 * The records of the SWIM failure detector: one `Peer` for each other node, all of them in a `Roster`, and the node's
 * `OwnStatus`. A claim is what nodes tell each other about a node. All times are by this node's monotonic clock.
 */

export type Verdict = 'alive' | 'suspect' | 'dead';

export type MemberView = ReturnType<Peer['view']>;

/** What the failure detector knows of one other node, which the fields' comments call ‘it’. */
export class Peer {
  readonly id: NodeId;
  state: MemberState = 'alive';
  /** Rises with each of its restarts. It's 0 until somebody has got a message from it. */
  incarnation: Incarnation = 0;
  /** How often it has refuted a suspicion in this incarnation: SWIM's incarnation number. The higher count wins. */
  refutations = 0;
  /** Its verified signature of `incarnation` and `refutations`. Empty unless somebody has made up higher ones. */
  proof = UNSIGNED;
  /** The nodes that suspect it, or that declared it dead. */
  accusers: readonly NodeId[] = [];
  /** Why it's in this state, in words for a student. */
  reason: string;
  /** When it entered this state. */
  since: Milliseconds;
  /** Whether this node has an open link to it. */
  isLinked = false;
  /** When this node last got a message from it. Null if it never has. */
  heardAt: Milliseconds | null = null;
  /** Like `heardAt`, but the opening of its link counts too. */
  lastContactAt: Milliseconds = -Infinity;
  /** When any node last got a message from it, as far as this node knows. */
  heardByAnyAt: Milliseconds;
  /** When this node last began a probe of it. */
  probedAt: Milliseconds = -Infinity;
  /** The last round trip to it, as of `rttMeasuredAt`. Null if none was measured on the current link. */
  rttMs: Milliseconds | null = null;
  rttMeasuredAt: Milliseconds = -Infinity;
  /** For how much of the suspicion's time this node was paused. */
  pausedMs: Milliseconds = 0;
  /** When this node last learned that it's alive after all. Null if that has never happened. */
  refutedAt: Milliseconds | null = null;
  /** This node itself has found it silent, and has heard nothing from it since. */
  isSilent = false;
  /**
   * When this node learned that it had disconnected from the signalling server. Null if there's no such report, or the
   * report is outdated.
   */
  serverSawDisconnectAt: Milliseconds | null = null;
  /** Another node's accusation, which waits while this node probes the accused itself. */
  unverifiedClaim: { readonly claim: MemberClaim; readonly from: NodeId } | null = null;
  /** The last verdict that listeners got. */
  reportedVerdict: Verdict | null = null;

  constructor(id: NodeId, reason: string, now: Milliseconds, heardByAnyAt: Milliseconds) {
    this.id = id;
    this.reason = reason;
    this.since = now;
    this.heardByAnyAt = heardByAnyAt;
  }

  /** A node that has said goodbye counts as dead. */
  get verdict(): Verdict {
    return this.state === 'left' ? 'dead' : this.state;
  }

  get isDead(): boolean {
    return this.verdict === 'dead';
  }

  suspectedMs(now: Milliseconds): Milliseconds {
    return now - this.since - this.pausedMs;
  }

  toClaim(now: Milliseconds): MemberClaim {
    const { id, state, incarnation, refutations, proof, accusers, heardByAnyAt } = this;
    const heardMs = Math.min(Math.max(0, now - heardByAnyAt), MAX_HEARD_MS);
    return { id, state, incarnation, refutations, proof, by: accusers, heardMs };
  }

  view(now: Milliseconds) {
    const { id, state, verdict, incarnation, refutations, reason, since, accusers, rttMs, heardAt } = this;
    const suspectedBy: readonly NodeId[] = state === 'suspect' ? accusers : [];
    const silentMs = heardAt === null ? null : now - heardAt;
    return { id, state, verdict, incarnation, refutations, reason, since, suspectedBy, rttMs, silentMs } as const;
  }
}

/** Every other node that this one knows. A full roster forgets those that nobody has heard for longest. */
export class Roster {
  readonly #members = new Map<NodeId, Peer>();

  get(id: NodeId): Peer | undefined {
    return this.#members.get(id);
  }

  get size(): number {
    return this.#members.size;
  }

  get livingCount(): number {
    let livingCount = 0;
    for (const { isDead } of this.#members.values()) if (!isDead) livingCount += 1;
    return livingCount;
  }

  get linkedCount(): number {
    return [...this.#members.values()].filter(({ isLinked }) => isLinked).length;
  }

  /** How many times longer than usual to wait, in a class of this size. */
  get slowdown(): number {
    return slowdownOf(this.livingCount + 1);
  }

  [Symbol.iterator](): IterableIterator<Peer> {
    return this.#members.values();
  }

  /**
   * Adds a node that this one only knows from gossip. A full roster makes room only by forgetting a dead node that was
   * heard less recently, and otherwise this returns undefined. Without that rule, two nodes would keep reminding each
   * other of the nodes that the other has just forgotten.
   */
  addFromGossip(id: NodeId, now: Milliseconds, heardByAnyAt: Milliseconds): Peer | undefined {
    const isFull = this.#members.size >= MAX_KNOWN_NODES;
    if (isFull && !this.#forgetOne((member) => member.isDead && member.heardByAnyAt < heardByAnyAt)) return undefined;
    return this.#add(new Peer(id, 'others told of it', now, heardByAnyAt));
  }

  /** Adds a node whose link has opened. If there's no room, a node without a link is forgotten. */
  addNeighbour(id: NodeId, now: Milliseconds): Peer {
    if (this.#members.size >= MAX_KNOWN_NODES && !this.#forgetOne((member) => member.isDead)) {
      this.#forgetOne(() => true);
    }
    return this.#add(new Peer(id, 'its link opened', now, now));
  }

  #add(member: Peer): Peer {
    this.#members.set(member.id, member);
    return member;
  }

  /** Forgets the node that nobody has heard for longest, among those without a link that pass `mayForget`. */
  #forgetOne(mayForget: (member: Peer) => boolean): boolean {
    let oldest: Peer | null = null;
    for (const member of this.#members.values()) {
      if (member.isLinked || !mayForget(member)) continue;
      if (oldest === null || member.heardByAnyAt < oldest.heardByAnyAt) oldest = member;
    }
    return oldest !== null && this.#members.delete(oldest.id);
  }
}

/** This node's own incarnation and refutation count. Nobody else can raise either. */
export class OwnStatus {
  readonly incarnation: Incarnation;
  refutations = 0;
  state: 'alive' | 'left' = 'alive';
  /** Signatures cost every receiver milliseconds, so a node only signs once somebody has made up its numbers. */
  #mustSign = false;
  #cachedSignature: { readonly refutations: number; readonly proof: Uint8Array } | null = null;
  readonly #sign: (status: Pick<MemberStatus, 'incarnation' | 'refutations'>) => Uint8Array;

  constructor(
    incarnation: Incarnation,
    sign: (status: Pick<MemberStatus, 'incarnation' | 'refutations'>) => Uint8Array,
  ) {
    this.incarnation = incarnation;
    this.#sign = sign;
  }

  get proof(): Uint8Array {
    if (!this.#mustSign) return UNSIGNED;
    const { refutations } = this;
    if (this.#cachedSignature?.refutations !== refutations)
      this.#cachedSignature = { refutations, proof: this.#sign(this) };
    return this.#cachedSignature.proof;
  }

  /**
   * Changes this node's status so that it outranks a claim about it. Returns whether the status has changed.
   *
   * @param claim if it's signed and outranks this node's status, the caller must have checked its signature
   */
  refute(claim: MemberClaim): boolean {
    const { incarnation, refutations, state } = claim;
    if (this.state === 'left' || (this.#mustSign && !isSigned(claim))) return false;
    const isAhead =
      incarnation > this.incarnation || (incarnation === this.incarnation && refutations > this.refutations);
    // Somebody has made up higher numbers for this node. Only a signature outranks those.
    if (isAhead && !isSigned(claim)) return (this.#mustSign = true);
    // An earlier incarnation has signed, so this one can only replace it by signing, too.
    const beginsToSign = isSigned(claim) && !this.#mustSign;
    this.#mustSign ||= beginsToSign;
    const isAccused = incarnation === this.incarnation && refutations >= this.refutations && state !== 'alive';
    if (isAccused) this.refutations = refutations + 1;
    return isAccused || beginsToSign;
  }

  /** Whether this node has refuted the claim already. */
  hasRefuted(claim: MemberClaim): boolean {
    const isAboutThisIncarnation = claim.incarnation === this.incarnation || (this.#mustSign && !isSigned(claim));
    return this.state === 'alive' && claim.state !== 'alive' && isAboutThisIncarnation && outranks(this, claim);
  }
}
