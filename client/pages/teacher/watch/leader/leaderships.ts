import { majorityOf } from '#src/protocols/raft/roles.ts';
import { firstIndex } from '#src/node/trace/by-time.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { latest, type ElectionBelief, type Electorate } from './electorate.ts';

/** The time in which one node believed that it led. It may have lost its majority long before it noticed. */
export interface Leadership {
  readonly leader: NodeId;
  readonly term: number;
  readonly configuration: string;
  readonly from: Milliseconds;
  /** Infinity if it never said otherwise, like a node that has crashed. */
  readonly to: Milliseconds;
}

export type OutageCause =
  'unplugged' | 'crashed' | 'paused' | 'asleep' | 'silent' | 'left' | 'cut off' | 'lost its majority' | 'stepped down';

/** A time without a leader that reached a majority. */
export interface Outage {
  /** The leader whose loss began the outage. */
  readonly lost: NodeId;
  readonly cause: OutageCause;
  readonly from: Milliseconds;
  /** Null while it lasts. */
  readonly end: { readonly at: Milliseconds; readonly leader: NodeId } | null;
}

/** A node that's unplugged or cut off closes all those links within this time. */
const CLOSED_WITHIN_MS: Milliseconds = 200;

/** An outage is forgotten after so many newer terms with a leader. */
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
  const change = latest(electorate.beliefsOf(node), time);
  const state = traceIndex.stateAt(node, time);
  if (change === undefined || (state !== 'up' && state !== 'paused')) return null;
  return traceIndex.incarnationAt(node, change.at) === traceIndex.incarnationAt(node, time) ? change.value : null;
}

/** Which nodes have led an electorate up to a moment, judged from the events of all nodes. */
export class Leaderships {
  /** The newest first. */
  readonly #all: readonly Leadership[];
  readonly #electorate: Electorate;
  readonly #traceIndex: TraceIndex;
  readonly #now: Milliseconds;

  constructor(electorate: Electorate, traceIndex: TraceIndex, now: Milliseconds) {
    this.#electorate = electorate;
    this.#traceIndex = traceIndex;
    this.#now = now;
    this.#all = electorate.nodes
      .flatMap((leader) =>
        electorate.beliefsOf(leader).flatMap(({ at: from, value: { role, term, configuration } }, i, beliefs) => {
          const to = beliefs[i + 1]?.at ?? Infinity;
          return role === 'leader' && from <= now ? [{ leader, term, configuration, from, to }] : [];
        }),
      )
      .sort((a, b) => b.from - a.from)
      .slice(0, MAX_LEADERSHIPS);
  }

  beliefOf(node: NodeId, time = this.#now): ElectionBelief | null {
    return beliefAt(this.#electorate, this.#traceIndex, node, time);
  }

  /** The nodes that lead, and reach a majority of their voters. The newest comes first. */
  inPower(time = this.#now): Leadership[] {
    return this.#all.filter((each) => each.from <= time && time < each.to && this.#majorityTest(each, time)(time));
  }

  /** The ongoing outage, or else the latest. Null if the first leader still leads. */
  latestOutage(): Outage | null {
    const ongoing = this.#outageUntil(this.#now, null);
    if (ongoing !== null) return ongoing;
    for (const next of this.#all) {
      const outage = this.#outageUntil(next.from - INSTANT_MS, next);
      if (outage !== null) return outage;
    }
    return null;
  }

  #outageUntil(time: Milliseconds, next: Leadership | null): Outage | null {
    // To win a later term, a majority must have left the earlier one first. The times of those votes can't show that,
    // because they come a millisecond before the victory, and the nodes' clocks aren't known that well.
    const isOutvoted = ({ term, configuration }: Leadership) =>
      next !== null && this.#electorate.needsMajority && configuration === next.configuration && term < next.term;
    if (!this.inPower(time).every(isOutvoted)) return null;
    let last: { readonly of: Leadership; readonly at: Milliseconds } | null = null;
    for (const each of this.#all) {
      const end = Math.min(each.to, time);
      if (each.from > time || end <= (last?.at ?? -Infinity)) continue;
      const at = this.#lostAt(each, end);
      if (at > (last?.at ?? -Infinity)) last = { of: each, at };
    }
    if (last === null) return null;
    const { leader: lost, configuration } = last.of;
    const cause = this.#causeOf(last.of, last.at, time);
    // Whenever a node comes or goes, the leader begins the next configuration and is confirmed there. That's no outage.
    const isReconfiguration =
      (next?.leader ?? lost) === lost && (next ?? this.beliefOf(lost))?.configuration !== configuration;
    if (cause === 'stepped down' && isReconfiguration && this.#reachesMajority(lost, time)) return null;
    return { lost, cause, from: last.at, end: next && { at: next.from, leader: next.leader } };
  }

  /** The last moment up to `end` at which it had its majority. Steps back, twice as far each time, and then bisects. */
  #lostAt(leadership: Leadership, end: Milliseconds): Milliseconds {
    const { leader, from } = leadership;
    const hasMajority = this.#majorityTest(leadership, end);
    let late = end;
    let early = Math.max(from, end - INSTANT_MS);
    for (let step = 1; early > from && !hasMajority(early); step *= 2) {
      late = early;
      early = Math.max(from, end - step);
    }
    while (late - early > 1) {
      const middle = (early + late) / 2;
      if (hasMajority(middle)) early = middle;
      else late = middle;
    }
    return Math.min(late, this.#lastSeen(leader, end) ?? late);
  }

  /**
   * The time of a node's last event up to `time`. A killed tab reports nothing, so this is the best guess of when it
   * died.
   */
  #lastSeen(node: NodeId, time: Milliseconds): Milliseconds | undefined {
    const events = this.#traceIndex.causality.eventsOf(node);
    return events[firstIndex(events.length, (i) => events[i]!.at > time) - 1]?.at;
  }

  /** Returns a test for whether this leader had its majority at a moment up to `end`. */
  #majorityTest({ leader, term, from }: Leadership, end: Milliseconds): (time: Milliseconds) => boolean {
    const traceIndex = this.#traceIndex;
    const incarnation = traceIndex.incarnationAt(leader, from);
    if (traceIndex.stateAt(leader, from) !== 'up') return () => false;
    const unheardSince = this.#electorate.unheardSince(leader, end);
    const hasMovedOn = (voter: NodeId, time: Milliseconds) => {
      const belief = this.beliefOf(voter, time);
      const vote = latest(this.#electorate.votesOf(voter), time)?.value;
      if (belief === null || belief.term <= term || belief.leader === leader) return false;
      return vote?.term !== belief.term || vote.candidate !== leader;
    };
    return (time) =>
      traceIndex.incarnationAt(leader, time) === incarnation &&
      this.#reachesMajority(
        leader,
        time,
        (voter) => time < (unheardSince.get(voter) ?? Infinity) && !hasMovedOn(voter, time),
      );
  }

  #reachesMajority(node: NodeId, time: Milliseconds, isCounted: (voter: NodeId) => boolean = () => true): boolean {
    if (this.#traceIndex.stateAt(node, time) !== 'up') return false;
    const voters = this.#electorate.votersOf(node, time);
    const reached = voters.filter((id) => id === node || (this.#reaches(node, id, time) && isCounted(id)));
    return voters.length === 0 || reached.length >= majorityOf(voters.length);
  }

  /** A link counts as open unless the trace says otherwise, since a page that came late hasn't seen it open. */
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
    const { leader, from, to } = leadership;
    const traceIndex = this.#traceIndex;
    const time = Math.min(until, lostAt + CLOSED_WITHIN_MS);
    const state = traceIndex.stateAt(leader, time);
    if (state === 'crashed' || state === 'paused') return state;
    if (state === 'stopped' || traceIndex.incarnationAt(leader, time) !== traceIndex.incarnationAt(leader, from))
      return 'left';
    const others = this.#electorate.votersOf(leader, time).filter((id) => id !== leader);
    // Both ends of a link give this reason, whichever of them was unplugged.
    const isUnplugged = (node: NodeId, peer: NodeId) => traceIndex.linkCloseReason(node, peer, time) === 'unplugged';
    const hasLinks = (node: NodeId) => this.#electorate.nodes.some((peer) => traceIndex.linkOpenAt(node, peer, time));
    if (others.some((id) => isUnplugged(leader, id) && hasLinks(id)) && !hasLinks(leader)) return 'unplugged';
    if (traceIndex.faultsAt(leader, time).node['unplugged'] === true) return 'unplugged';
    if (to <= lostAt + 1) return 'stepped down';
    const isSilent = until - lostAt > CLOSED_WITHIN_MS && this.#lastSeen(leader, until)! <= lostAt;
    // It may have been killed, or have fallen asleep. Its events can't say which.
    if (isSilent) return 'silent';
    const remaining = others.filter((id) => traceIndex.stateAt(id, time) === 'up' && !isUnplugged(leader, id));
    return remaining.length + 1 < majorityOf(others.length + 1) ? 'lost its majority' : 'cut off';
  }
}
