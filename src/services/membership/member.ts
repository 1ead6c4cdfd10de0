import { paceOf } from '../../room/choices.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../vocabulary.ts';
import { MAX_HEARD_MS, MAX_REFUTATIONS, type Claim, type MemberState } from './messages.ts';

export type Verdict = 'alive' | 'suspect' | 'dead';

export type MemberView = ReturnType<Member['view']>;

export class Member {
  readonly id: NodeId;
  state: MemberState = 'alive';
  life: Incarnation = 0;
  /** How often it has refuted a suspicion in this incarnation. The higher count wins. */
  refutation = 0;
  /** The nodes that suspect it, or that declared it dead. */
  by: readonly NodeId[] = [];
  /** Why, in words for a student. */
  reason: string;
  /** When it entered this state, by this node's monotonic clock. */
  since: Milliseconds;
  linked = false;
  heardAt: Milliseconds | null = null;
  /** The same, or when its link opened, if that was later. */
  signAt: Milliseconds = -Infinity;
  /** When anybody last heard it, as far as is known here. */
  freshAt: Milliseconds;
  probedAt: Milliseconds = -Infinity;
  rttMs: Milliseconds | null = null;
  rttAt: Milliseconds = -Infinity;
  /** For how much of the suspicion's time this node was paused. */
  excusedMs: Milliseconds = 0;
  refutedAt: Milliseconds | null = null;
  /** This node itself has found it silent, and has heard nothing from it since. */
  isSilent = false;
  /** When the server saw it go. */
  goneAt: Milliseconds | null = null;
  /** Another node's claim about it, while this node checks for itself. */
  doubted: { readonly claim: Claim; readonly from: NodeId } | null = null;
  /** The last verdict that listeners got. */
  told: Verdict | null = null;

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
    return now - this.since - this.excusedMs;
  }

  claim(now: Milliseconds): Claim {
    const { id, state, life, refutation, by, freshAt } = this;
    const heardMs = Math.min(Math.max(0, now - freshAt), MAX_HEARD_MS);
    return { id, state, life, refutation, by: [...by], heardMs };
  }

  view(now: Milliseconds) {
    const { id, state, verdict, life, refutation, reason, since, by, rttMs, heardAt } = this;
    const suspectedBy: readonly NodeId[] = state === 'suspect' ? by : [];
    /** Null if this node never heard it. */
    const silentMs = heardAt === null ? null : now - heardAt;
    return { id, state, verdict, life, refutation, reason, since, suspectedBy, rttMs, silentMs } as const;
  }
}

/** As many as a vector clock counts. */
export const MAX_MEMBERS = 256;

/**
 * Every other node that this one knows. Only for lack of room, those are forgotten that nobody has heard for longest.
 */
export class Roster {
  private readonly members = new Map<NodeId, Member>();

  get(id: NodeId): Member | undefined {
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
  get pace(): number {
    return paceOf(this.living + 1);
  }

  [Symbol.iterator](): IterableIterator<Member> {
    return this.members.values();
  }

  /**
   * Undefined if only a living node, or one that was heard later, could make room: otherwise two nodes would keep
   * bringing back what the other forgets.
   */
  meet(id: NodeId, reason: string, now: Milliseconds, freshAt: Milliseconds): Member | undefined {
    const full = this.members.size >= MAX_MEMBERS;
    if (full && !this.forgetOne((member) => member.gone && member.freshAt < freshAt)) return undefined;
    return this.add(new Member(id, reason, now, freshAt));
  }

  /** Its link has opened. If there's no room, a node without a link is forgotten. */
  welcome(id: NodeId, reason: string, now: Milliseconds): Member {
    if (this.members.size >= MAX_MEMBERS && !this.forgetOne((member) => member.gone)) {
      this.forgetOne(() => true);
    }
    return this.add(new Member(id, reason, now, now));
  }

  private add(member: Member): Member {
    this.members.set(member.id, member);
    return member;
  }

  /** Nobody has heard it for longest, of those without a link that `mayGo`. */
  private forgetOne(mayGo: (member: Member) => boolean): boolean {
    let oldest: Member | null = null;
    for (const member of this.members.values()) {
      if (member.linked || !mayGo(member)) continue;
      if (oldest === null || member.freshAt < oldest.freshAt) oldest = member;
    }
    return oldest !== null && this.members.delete(oldest.id);
  }
}

/** Nobody else can raise either number. */
export class OwnStanding {
  readonly life: Incarnation;
  refutation = 0;
  state: 'alive' | 'left' = 'alive';

  constructor(life: Incarnation) {
    this.life = life;
  }

  /** If others wrongly claim that this node is suspect, dead or gone. False if it has refuted that already. */
  contradict({ state, life, refutation }: Claim): boolean {
    if (this.state === 'left' || state === 'alive') return false;
    if (life !== this.life || refutation < this.refutation) return false;
    this.refutation = Math.min(refutation + 1, MAX_REFUTATIONS);
    return true;
  }

  /** Whether it has refuted this claim already. */
  answers({ state, life, refutation }: Claim): boolean {
    return this.state === 'alive' && state !== 'alive' && life === this.life && refutation < this.refutation;
  }
}
