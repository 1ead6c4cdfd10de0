import { majorityOf } from '#src/protocols/raft/roles.ts';
import { firstIndexWhere } from '#src/node/trace/by-time.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { lastChangeAt, type ElectionBelief, type Electorate } from './electorate.ts';

/**
 * Works out from the trace of all nodes who really led an election's nodes (its electorate) at each moment, and when
 * and why they had no leader. A node only counts as leader while it reaches a majority, whatever it believes.
 */

/** The time in which one node believed that it led. It may have lost its majority long before it noticed. */
export interface Leadership {
  readonly leader: NodeId;
  readonly term: number;
  readonly configuration: string;
  readonly startedAt: Milliseconds;
  /** Infinity if the node never reported another belief, as after a crash. */
  readonly endedAt: Milliseconds;
}

export type OutageCause =
  'unplugged' | 'crashed' | 'paused' | 'asleep' | 'silent' | 'left' | 'cut off' | 'lost its majority' | 'stepped down';

/** A period in which no leader reached a majority. */
export interface Outage {
  /** The leader whose loss began the outage. */
  readonly lostLeader: NodeId;
  readonly cause: OutageCause;
  readonly startedAt: Milliseconds;
  /** When the outage ended, and who led next. Null while it lasts. */
  readonly end: { readonly at: Milliseconds; readonly leader: NodeId } | null;
}

/** A node that's unplugged or cut off closes the affected links within this time. */
const CLOSED_WITHIN_MS: Milliseconds = 200;

/** Only this many of the latest leaderships are looked at, so older outages are forgotten. */
const MAX_LEADERSHIPS = 100;

/** A step back to just before an event. It's this small because events have times in fractions of a millisecond. */
const INSTANT_MS: Milliseconds = 0.01;

/** What a node believed at that time. Null if it wasn't running, or hadn't reported anything since it started. */
export function beliefAt(
  electorate: Electorate,
  traceIndex: TraceIndex,
  node: NodeId,
  time: Milliseconds,
): ElectionBelief | null {
  const change = lastChangeAt(electorate.beliefsOf(node), time);
  const state = traceIndex.stateAt(node, time);
  if (change === undefined || (state !== 'up' && state !== 'paused')) return null;
  return traceIndex.incarnationAt(node, change.at) === traceIndex.incarnationAt(node, time) ? change.value : null;
}

/** Which nodes have led an electorate up to a moment, judged from the events of all nodes. */
export class Leaderships {
  /** The newest first. */
  readonly #leaderships: readonly Leadership[];
  readonly #electorate: Electorate;
  readonly #traceIndex: TraceIndex;
  readonly #now: Milliseconds;

  constructor(electorate: Electorate, traceIndex: TraceIndex, now: Milliseconds) {
    this.#electorate = electorate;
    this.#traceIndex = traceIndex;
    this.#now = now;
    this.#leaderships = electorate.nodes
      .flatMap((leader) =>
        electorate.beliefsOf(leader).flatMap(({ at: startedAt, value: { role, term, configuration } }, i, beliefs) => {
          const endedAt = beliefs[i + 1]?.at ?? Infinity;
          return role === 'leader' && startedAt <= now ? [{ leader, term, configuration, startedAt, endedAt }] : [];
        }),
      )
      .sort((a, b) => b.startedAt - a.startedAt)
      .slice(0, MAX_LEADERSHIPS);
  }

  beliefOf(node: NodeId, time = this.#now): ElectionBelief | null {
    return beliefAt(this.#electorate, this.#traceIndex, node, time);
  }

  /** The nodes that lead, and reach a majority of their voters. The newest comes first. */
  withMajority(time = this.#now): Leadership[] {
    return this.#leaderships.filter(
      (each) => each.startedAt <= time && time < each.endedAt && this.#majorityTest(each, time)(time),
    );
  }

  /** The ongoing outage, or else the latest. Null if the first leader still leads. */
  latestOutage(): Outage | null {
    const ongoing = this.#outageUntil(this.#now, null);
    if (ongoing !== null) return ongoing;
    for (const next of this.#leaderships) {
      const outage = this.#outageUntil(next.startedAt - INSTANT_MS, next);
      if (outage !== null) return outage;
    }
    return null;
  }

  /** The outage that was going on at `time`, or null if there was none. `next` is the leadership that ended it. */
  #outageUntil(time: Milliseconds, next: Leadership | null): Outage | null {
    // If `next` won a later term, a majority had already left the earlier one, so that term's leader had lost its
    // majority. Timestamps can't show that: the votes come a millisecond before the victory, and the nodes' clock
    // offsets aren't known that precisely.
    const isOutvoted = ({ term, configuration }: Leadership) =>
      next !== null && this.#electorate.needsMajority && configuration === next.configuration && term < next.term;
    if (!this.withMajority(time).every(isOutvoted)) return null;
    // Finds the leadership that lost its majority last. The outage began then.
    let lastLoss: { readonly leadership: Leadership; readonly at: Milliseconds } | null = null;
    for (const leadership of this.#leaderships) {
      const end = Math.min(leadership.endedAt, time);
      if (leadership.startedAt > time || end <= (lastLoss?.at ?? -Infinity)) continue;
      const at = this.#majorityLostAt(leadership, end);
      if (at > (lastLoss?.at ?? -Infinity)) lastLoss = { leadership, at };
    }
    if (lastLoss === null) return null;
    const { leader: lostLeader, configuration } = lastLoss.leadership;
    const cause = this.#causeOf(lastLoss.leadership, lastLoss.at, time);
    // Whenever a node comes or goes, the leader steps down to lead a new Raft configuration. That's no outage.
    const isReconfiguration =
      (next?.leader ?? lostLeader) === lostLeader &&
      (next ?? this.beliefOf(lostLeader))?.configuration !== configuration;
    if (cause === 'stepped down' && isReconfiguration && this.#reachesMajority(lostLeader, time)) return null;
    return { lostLeader, cause, startedAt: lastLoss.at, end: next && { at: next.startedAt, leader: next.leader } };
  }

  /**
   * The last moment up to `end` at which this leader had its majority, to a millisecond. It's an exponential search
   * backwards, and then a binary search.
   */
  #majorityLostAt(leadership: Leadership, end: Milliseconds): Milliseconds {
    const { leader, startedAt } = leadership;
    const hasMajority = this.#majorityTest(leadership, end);
    let upperBound = end;
    let lowerBound = Math.max(startedAt, end - INSTANT_MS);
    for (let stepMs = 1; lowerBound > startedAt && !hasMajority(lowerBound); stepMs *= 2) {
      upperBound = lowerBound;
      lowerBound = Math.max(startedAt, end - stepMs);
    }
    while (upperBound - lowerBound > 1) {
      const middle = (lowerBound + upperBound) / 2;
      if (hasMajority(middle)) lowerBound = middle;
      else upperBound = middle;
    }
    return Math.min(upperBound, this.#lastEventAt(leader, end) ?? upperBound);
  }

  /** The time of a node's last event up to `time`: the best guess of when a killed tab, which reports nothing, died. */
  #lastEventAt(node: NodeId, time: Milliseconds): Milliseconds | undefined {
    const events = this.#traceIndex.causality.eventsOf(node);
    return events[firstIndexWhere(events.length, (i) => events[i]!.at > time) - 1]?.at;
  }

  /** Returns a test for whether this leader had its majority at a moment up to `end`. */
  #majorityTest({ leader, term, startedAt }: Leadership, end: Milliseconds): (time: Milliseconds) => boolean {
    const traceIndex = this.#traceIndex;
    const incarnation = traceIndex.incarnationAt(leader, startedAt);
    if (traceIndex.stateAt(leader, startedAt) !== 'up') return () => false;
    const messagesLostSince = this.#electorate.messagesLostSince(leader, end);
    // Whether the voter is in a later term, in which it neither follows this leader nor has voted for it.
    const hasMovedOn = (voter: NodeId, time: Milliseconds) => {
      const belief = this.beliefOf(voter, time);
      const vote = lastChangeAt(this.#electorate.votesOf(voter), time)?.value;
      if (belief === null || belief.term <= term || belief.leader === leader) return false;
      return vote?.term !== belief.term || vote.candidate !== leader;
    };
    return (time) =>
      traceIndex.incarnationAt(leader, time) === incarnation &&
      this.#reachesMajority(
        leader,
        time,
        (voter) => time < (messagesLostSince.get(voter) ?? Infinity) && !hasMovedOn(voter, time),
      );
  }

  #reachesMajority(node: NodeId, time: Milliseconds, isCounted: (voter: NodeId) => boolean = () => true): boolean {
    if (this.#traceIndex.stateAt(node, time) !== 'up') return false;
    const voters = this.#electorate.votersOf(node, time);
    const reachedVoters = voters.filter((id) => id === node || (this.#reaches(node, id, time) && isCounted(id)));
    return voters.length === 0 || reachedVoters.length >= majorityOf(voters.length);
  }

  /**
   * Whether messages pass in both directions. A link counts as open, and a node as up, unless the trace says otherwise,
   * because a page that was opened late has missed their start.
   */
  #reaches(a: NodeId, b: NodeId, time: Milliseconds): boolean {
    const traceIndex = this.#traceIndex;
    const passes = (from: NodeId, to: NodeId) => {
      const rule = traceIndex.faultsAt(from, time).links.find((link) => link.to === to)?.rule;
      return rule?.['cut'] !== true && rule?.['blackhole'] !== true && !traceIndex.linkCloseReason(from, to, time);
    };
    const state = traceIndex.stateAt(b, time);
    return (state === 'up' || state === 'never-seen') && passes(a, b) && passes(b, a);
  }

  #causeOf(leadership: Leadership, lostAt: Milliseconds, until: Milliseconds): OutageCause {
    const { leader, startedAt, endedAt } = leadership;
    const traceIndex = this.#traceIndex;
    const time = Math.min(until, lostAt + CLOSED_WITHIN_MS);
    const state = traceIndex.stateAt(leader, time);
    if (state === 'crashed' || state === 'paused') return state;
    if (state === 'stopped' || traceIndex.incarnationAt(leader, time) !== traceIndex.incarnationAt(leader, startedAt))
      return 'left';
    const otherVoters = this.#electorate.votersOf(leader, time).filter((id) => id !== leader);
    // Both ends of a link report 'unplugged' when it closes, whichever of them was unplugged. So it was the leader if
    // it has no links left, while the peer still has some.
    const isUnplugged = (node: NodeId, peer: NodeId) => traceIndex.linkCloseReason(node, peer, time) === 'unplugged';
    const hasLinks = (node: NodeId) => this.#electorate.nodes.some((peer) => traceIndex.linkOpenAt(node, peer, time));
    if (otherVoters.some((id) => isUnplugged(leader, id) && hasLinks(id)) && !hasLinks(leader)) return 'unplugged';
    if (traceIndex.faultsAt(leader, time).node['unplugged'] === true) return 'unplugged';
    // `lostAt` is only exact to a millisecond.
    if (endedAt <= lostAt + 1) return 'stepped down';
    const isSilent = until - lostAt > CLOSED_WITHIN_MS && this.#lastEventAt(leader, until)! <= lostAt;
    // The leader's tab may have been killed, or have fallen asleep. Its events can't say which.
    if (isSilent) return 'silent';
    const remainingVoters = otherVoters.filter(
      (id) => traceIndex.stateAt(id, time) === 'up' && !isUnplugged(leader, id),
    );
    return remainingVoters.length + 1 < majorityOf(otherVoters.length + 1) ? 'lost its majority' : 'cut off';
  }
}
