import { majorityOf } from '#src/protocols/raft/roles.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import { listOf } from '../../../../ui/list.ts';
import { shortNameList } from '../../../../views/words/sentences.ts';
import type { ElectionBelief, Electorate } from './electorate.ts';
import { Leaderships, type OutageCause, type Outage } from './leaderships.ts';

/**
 * All that the projector says about a leader election at one moment, live or replayed: a headline, a stopwatch of the
 * latest time without a leader, and the votes.
 */
export interface ElectionCommentary {
  readonly sentence: string;
  /** Null until a leader was lost. */
  readonly stopwatch: Stopwatch | null;
  /** Leaders first, then the candidates with most votes. Empty in an election without votes. */
  readonly tallies: readonly VoteTally[];
  /** The names of the nodes that have no vote. */
  readonly learnerNames: readonly string[];
}

export interface Stopwatch {
  readonly startedAt: Milliseconds;
  /** Null while it runs. */
  readonly stoppedAt: Milliseconds | null;
  /** The words after the time, such as ‘without a leader, since Otter crashed’. */
  readonly caption: string;
}

export interface VoteTally {
  readonly id: NodeId;
  readonly name: string;
  readonly term: number;
  readonly isElected: boolean;
  /** The candidate's voters, in the order in which they voted. */
  readonly supporters: readonly NodeId[];
  /** The votes that have reached the candidate. The others are on their way, or lost. */
  readonly receivedCount: number;
  readonly neededCount: number;
  readonly voterCount: number;
}

/** The words for each cause of an outage (a time without a leader): while it lasts, and once it's over. */
const CAUSE_WORDS: { readonly [Cause in OutageCause]: { readonly present: string; readonly past: string } } = {
  unplugged: { present: 'is unplugged', past: 'was unplugged' },
  crashed: { present: 'has crashed', past: 'crashed' },
  paused: { present: 'is paused', past: 'was paused' },
  asleep: { present: 'is asleep', past: 'fell asleep' },
  silent: { present: 'has gone silent', past: 'went silent' },
  left: { present: 'has left', past: 'left' },
  'cut off': { present: 'is cut off', past: 'was cut off' },
  'lost its majority': { present: 'has lost its majority', past: 'lost its majority' },
  'stepped down': { present: 'has stepped down', past: 'stepped down' },
};

/** With more names, the sentence no longer fits into two lines. */
const MAX_NAMED_LEADERS = 3;

/** @param electorate the nodes that elect one leader, with what each of them believed and voted over time */
export function electionCommentary(
  electorate: Electorate,
  traceIndex: TraceIndex,
  classMoment: Pick<ClassMoment, 'at' | 'nodes' | 'links'>,
): ElectionCommentary {
  const narrator = new ElectionNarrator(electorate, traceIndex, classMoment);
  return {
    sentence: narrator.sentence(),
    stopwatch: narrator.stopwatch(),
    tallies: narrator.tallies,
    learnerNames: narrator.nodesWithRole('learner').map(narrator.nameOf),
  };
}

class ElectionNarrator {
  readonly tallies: readonly VoteTally[];
  readonly #electorate: Electorate;
  readonly #classMoment: Pick<ClassMoment, 'at' | 'nodes' | 'links'>;
  readonly #nodes: ReadonlyMap<string, ClassMoment['nodes'][number]>;
  readonly #beliefs = new Map<NodeId, ElectionBelief>();
  readonly #outage: Outage | null;
  /** The nodes that believe they lead, and that reach a majority or, if none is needed, aren't paused. */
  readonly #realLeaders: readonly NodeId[];

  constructor(
    electorate: Electorate,
    traceIndex: TraceIndex,
    classMoment: Pick<ClassMoment, 'at' | 'nodes' | 'links'>,
  ) {
    this.#electorate = electorate;
    this.#classMoment = classMoment;
    this.#nodes = new Map(classMoment.nodes.map((node) => [node.id, node]));
    const leaderships = new Leaderships(electorate, traceIndex, classMoment.at);
    for (const id of electorate.nodes) {
      const belief = leaderships.beliefOf(id);
      // A killed or sleeping tab can't report that it no longer leads.
      if (belief !== null && this.#isPresent(id)) this.#beliefs.set(id, belief);
    }
    const idsWithMajority = leaderships.withMajority().map(({ leader }) => leader);
    this.#realLeaders = this.nodesWithRole('leader').filter((id) =>
      electorate.needsMajority ? idsWithMajority.includes(id) : this.#nodes.get(id)?.state !== 'paused',
    );
    const outage = leaderships.latestOutage();
    const isAsleep = outage?.cause === 'silent' && this.#nodes.get(outage.lostLeader)?.state === 'asleep';
    this.#outage = isAsleep ? { ...outage, cause: 'asleep' } : outage;
    // An unplugged node keeps starting elections, but nobody hears it, so it gets no tally.
    const candidates = this.nodesWithRole('candidate').filter((id) => this.#nodes.get(id)?.state !== 'unplugged');
    const sortedTallies = (ids: readonly NodeId[]) =>
      ids.map((id) => this.#tallyOf(id)).sort((a, b) => b.supporters.length - a.supporters.length || b.term - a.term);
    this.tallies = electorate.needsMajority ? [...sortedTallies(this.#realLeaders), ...sortedTallies(candidates)] : [];
  }

  readonly nameOf = (id: string): string => this.#nodes.get(id)?.name ?? 'A node that has left';

  #isPresent(id: NodeId): boolean {
    const state = this.#nodes.get(id)?.state ?? null;
    return state !== null && state !== 'asleep';
  }

  nodesWithRole(role: ElectionBelief['role']): NodeId[] {
    return [...this.#beliefs].flatMap(([id, belief]) => (belief.role === role ? [id] : []));
  }

  sentence(): string {
    const [leader, ...rivals] = this.#realLeaders;
    const staleLeaders = this.nodesWithRole('leader').filter((id) => !this.#realLeaders.includes(id));
    if (leader === undefined) return this.#leaderlessSentence(staleLeaders);
    if (rivals.length > 0) return this.#splitBrainSentence();
    const { term } = this.#beliefs.get(leader)!;
    const leadsText = `${this.nameOf(leader)} leads${term > 0 ? ` in term ${term}` : ''}`;
    if (staleLeaders.length > 0) {
      const believe = staleLeaders.length === 1 ? 'still believes that it does' : 'still believe that they do';
      return `${leadsText}, but ${shortNameList(staleLeaders.map(this.nameOf))} ${believe}.`;
    }
    const otherCount = this.#electorate.nodes.filter((id) => id !== leader && this.#isPresent(id)).length;
    const followerCount = this.#followerCountOf(leader);
    if (otherCount === 0) return `${leadsText}, all alone.`;
    if (followerCount === 0) return `${leadsText}, but no other node follows it.`;
    if (followerCount === otherCount)
      return `${leadsText}, and ${otherCount === 1 ? 'the other node follows' : `all ${otherCount} others follow`}.`;
    return `${leadsText}, and ${followerCount} of the ${otherCount} others ${followerCount === 1 ? 'follows' : 'follow'}.`;
  }

  stopwatch(): Stopwatch | null {
    if (this.#outage === null) return null;
    const { lostLeader, cause, startedAt, end } = this.#outage;
    const causeText = `${this.nameOf(lostLeader)} ${CAUSE_WORDS[cause].past}`;
    if (end === null) {
      const lackText = this.#realLeaders.length > 0 ? 'without a leader for the majority' : 'without a leader';
      return { startedAt, stoppedAt: null, caption: `${lackText}, since ${causeText}` };
    }
    const successionText = end.leader === lostLeader ? 'it led again' : `${this.nameOf(end.leader)} took over`;
    return { startedAt, stoppedAt: end.at, caption: `passed without a leader: ${causeText}, then ${successionText}` };
  }

  #leaderlessSentence(staleLeaders: readonly NodeId[]): string {
    const [frontRunner] = this.tallies;
    if (frontRunner !== undefined) {
      const { name, receivedCount, neededCount } = frontRunner;
      const votes =
        neededCount === 1
          ? 'needs only its own vote'
          : `has ${receivedCount} of the ${neededCount} votes that it needs`;
      return `Nobody leads: ${name} ${votes}.`;
    }
    if (this.#outage?.end === null) {
      const { lostLeader, cause } = this.#outage;
      const causeText = `${this.nameOf(lostLeader)} ${CAUSE_WORDS[cause].present}`;
      if (staleLeaders.includes(lostLeader)) return `Nobody leads: ${causeText}, but still believes that it does.`;
      const areWaiting = [...this.#beliefs].some(([id, { leader }]) => id !== lostLeader && leader === lostLeader);
      return `Nobody leads: ${causeText}${areWaiting ? ', and the others still wait for its heartbeat' : ''}.`;
    }
    if (this.#beliefs.size === 0) return 'Nobody is elected yet.';
    return 'Nobody leads: the first node to run out of patience will try to.';
  }

  #splitBrainSentence(): string {
    const leaders = this.#realLeaders
      .map((id) => ({ name: this.nameOf(id), followerCount: this.#followerCountOf(id) }))
      .sort((a, b) => b.followerCount - a.followerCount);
    if (leaders.length > MAX_NAMED_LEADERS)
      return `${leaders.length} nodes lead at once: ${shortNameList(leaders.map(({ name }) => name))}.`;
    const parts = leaders.map(({ name, followerCount: count }, i) =>
      i > 0 ? `${name} has ${count}` : `${name} has ${count} ${count === 1 ? 'follower' : 'followers'}`,
    );
    return `${leaders.length === 2 ? 'Two' : 'Three'} leaders: ${listOf(parts)}.`;
  }

  /**
   * Counts a leader's followers on its own side of any partition. A learner never times out, so one on the other side
   * would otherwise count as a follower for ever.
   */
  #followerCountOf(leader: NodeId): number {
    const cutOffIds = new Set(
      this.#classMoment.links.flatMap(({ a, b, aToB, bToA }) =>
        (a === leader && (aToB.cut || aToB.blackhole)) || (b === leader && (bToA.cut || bToA.blackhole)) ? [a, b] : [],
      ),
    );
    return [...this.#beliefs].filter(
      ([id, belief]) =>
        id !== leader && belief.leader === leader && this.#nodes.get(id)?.state === 'joined' && !cutOffIds.has(id),
    ).length;
  }

  #tallyOf(id: NodeId): VoteTally {
    const electorate = this.#electorate;
    const now = this.#classMoment.at;
    const { role, term, configuration } = this.#beliefs.get(id)!;
    const voters = electorate.votersOf(id, now);
    const votes = voters.flatMap((voter) => {
      const vote = electorate
        .votesOf(voter)
        .findLast(({ at, value }) => at <= now && value.term === term && value.configuration === configuration);
      return vote?.value.candidate === id ? [{ voter, at: vote.at }] : [];
    });
    const neededCount = majorityOf(voters.length);
    const isElected = role === 'leader';
    // A candidate's count is capped just below a majority, because with one more vote it would be the leader.
    const candidateVoteCount = Math.min(electorate.receivedVoteCount(id, term, now) ?? votes.length, neededCount - 1);
    return {
      id,
      name: this.nameOf(id),
      term,
      isElected,
      supporters: votes.sort((a, b) => a.at - b.at).map(({ voter }) => voter),
      receivedCount: isElected ? Math.max(neededCount, votes.length) : Math.max(1, candidateVoteCount),
      neededCount,
      voterCount: voters.length,
    };
  }
}
