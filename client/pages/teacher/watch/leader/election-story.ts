import { majorityOf } from '#src/protocols/raft/roles.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Scene } from '#src/lesson/observer/class-moment.ts';
import { listOf } from '../../../../ui/list.ts';
import { shortNameList } from '../../../../views/words/sentences.ts';
import type { ElectionBelief, Electorate } from './electorate.ts';
import { Leaderships, type OutageCause, type Outage } from './leaderships.ts';

/** All that the projector says about an election at one moment, live or replayed. */
export interface ElectionStory {
  readonly sentence: string;
  /** Null until a leader was lost. */
  readonly stopwatch: Stopwatch | null;
  /** Leaders first, then the candidates with most votes. Empty in an election without votes. */
  readonly tallies: readonly VoteTally[];
  /** The names of the nodes that have no vote. */
  readonly learners: readonly string[];
}

export interface Stopwatch {
  readonly from: Milliseconds;
  /** Null while it runs. */
  readonly to: Milliseconds | null;
  /** Follows the time on the stopwatch: ‘1.2 s without a leader’. */
  readonly caption: string;
}

export interface VoteTally {
  readonly id: NodeId;
  readonly name: string;
  readonly term: number;
  readonly isElected: boolean;
  /** Names, in the order in which they voted. */
  readonly votedBy: readonly string[];
  /** The votes that have reached the candidate. The others are on their way, or lost. */
  readonly received: number;
  readonly needed: number;
  readonly voters: number;
}

/** The words for each cause: while the outage lasts, and looking back. */
const CAUSES: { readonly [Why in OutageCause]: readonly [now: string, then: string] } = {
  unplugged: ['is unplugged', 'was unplugged'],
  crashed: ['has crashed', 'crashed'],
  paused: ['is paused', 'was paused'],
  asleep: ['is asleep', 'fell asleep'],
  silent: ['has gone silent', 'went silent'],
  left: ['has left', 'left'],
  'cut off': ['is cut off', 'was cut off'],
  'lost its majority': ['has lost its majority', 'lost its majority'],
  'stepped down': ['has stepped down', 'stepped down'],
};

/** With more, the sentence no longer fits into two lines. */
const MAX_NAMED_LEADERS = 3;

export function electionStory(
  electorate: Electorate,
  traceIndex: TraceIndex,
  scene: Pick<Scene, 'at' | 'nodes' | 'links'>,
): ElectionStory {
  const election = new ElectionNarrator(electorate, traceIndex, scene);
  return {
    sentence: election.sentence(),
    stopwatch: election.stopwatch(),
    tallies: election.tallies,
    learners: election.withRole('learner').map(election.nameOf),
  };
}

class ElectionNarrator {
  readonly tallies: readonly VoteTally[];
  readonly #electorate: Electorate;
  readonly #scene: Pick<Scene, 'at' | 'nodes' | 'links'>;
  readonly #nodes: ReadonlyMap<string, Scene['nodes'][number]>;
  readonly #beliefs = new Map<NodeId, ElectionBelief>();
  readonly #outage: Outage | null;
  /** The leaders that can act as one. Stale leaders are left out. */
  readonly #leaders: readonly NodeId[];

  constructor(electorate: Electorate, traceIndex: TraceIndex, scene: Pick<Scene, 'at' | 'nodes' | 'links'>) {
    this.#electorate = electorate;
    this.#scene = scene;
    this.#nodes = new Map(scene.nodes.map((node) => [node.id, node]));
    const leaderships = new Leaderships(electorate, traceIndex, scene.at);
    for (const id of electorate.nodes) {
      const belief = leaderships.beliefOf(id);
      // A killed or sleeping tab can't report that it no longer leads.
      if (belief !== null && this.#isPresent(id)) this.#beliefs.set(id, belief);
    }
    const inPower = leaderships.inPower().map(({ leader }) => leader);
    this.#leaders = this.withRole('leader').filter((id) =>
      electorate.needsMajority ? inPower.includes(id) : this.#nodes.get(id)?.state !== 'paused',
    );
    const outage = leaderships.latestOutage();
    const isAsleep = outage?.cause === 'silent' && this.#nodes.get(outage.lost)?.state === 'asleep';
    this.#outage = isAsleep ? { ...outage, cause: 'asleep' } : outage;
    // An unplugged node stands for election again and again, but nobody hears it.
    const candidates = this.withRole('candidate').filter((id) => this.#nodes.get(id)?.state !== 'unplugged');
    const tallies = (ids: readonly NodeId[]) =>
      ids.map((id) => this.#tallyOf(id)).sort((a, b) => b.votedBy.length - a.votedBy.length || b.term - a.term);
    this.tallies = electorate.needsMajority ? [...tallies(this.#leaders), ...tallies(candidates)] : [];
  }

  readonly nameOf = (id: string): string => this.#nodes.get(id)?.name ?? 'A node that has left';

  #isPresent(id: NodeId): boolean {
    const state = this.#nodes.get(id)?.state ?? null;
    return state !== null && state !== 'asleep';
  }

  withRole(role: ElectionBelief['role']): NodeId[] {
    return [...this.#beliefs].flatMap(([id, belief]) => (belief.role === role ? [id] : []));
  }

  sentence(): string {
    const [leader, ...rivals] = this.#leaders;
    const stale = this.withRole('leader').filter((id) => !this.#leaders.includes(id));
    if (leader === undefined) return this.#withoutLeader(stale);
    if (rivals.length > 0) return this.#splitBrain();
    const { term } = this.#beliefs.get(leader)!;
    const leads = `${this.nameOf(leader)} leads${term > 0 ? ` in term ${term}` : ''}`;
    if (stale.length > 0) {
      const believe = stale.length === 1 ? 'still believes that it does' : 'still believe that they do';
      return `${leads}, but ${shortNameList(stale.map(this.nameOf))} ${believe}.`;
    }
    const others = this.#electorate.nodes.filter((id) => id !== leader && this.#isPresent(id)).length;
    const followers = this.#followersOf(leader);
    if (others === 0) return `${leads}, all alone.`;
    if (followers === 0) return `${leads}, but no other node follows it.`;
    if (followers === others)
      return `${leads}, and ${others === 1 ? 'the other node follows' : `all ${others} others follow`}.`;
    return `${leads}, and ${followers} of the ${others} others ${followers === 1 ? 'follows' : 'follow'}.`;
  }

  stopwatch(): Stopwatch | null {
    if (this.#outage === null) return null;
    const { lost, cause, from, end } = this.#outage;
    const happened = `${this.nameOf(lost)} ${CAUSES[cause][1]}`;
    if (end === null) {
      const lackText = this.#leaders.length > 0 ? 'without a leader for the majority' : 'without a leader';
      return { from, to: null, caption: `${lackText}, since ${happened}` };
    }
    const next = end.leader === lost ? 'it led again' : `${this.nameOf(end.leader)} took over`;
    return { from, to: end.at, caption: `passed without a leader: ${happened}, then ${next}` };
  }

  #withoutLeader(stale: readonly NodeId[]): string {
    const [best] = this.tallies;
    if (best !== undefined) {
      const { name, received, needed } = best;
      const votes = needed === 1 ? 'needs only its own vote' : `has ${received} of the ${needed} votes that it needs`;
      return `Nobody leads: ${name} ${votes}.`;
    }
    if (this.#outage?.end === null) {
      const { lost, cause } = this.#outage;
      const happened = `${this.nameOf(lost)} ${CAUSES[cause][0]}`;
      if (stale.includes(lost)) return `Nobody leads: ${happened}, but still believes that it does.`;
      const areWaiting = [...this.#beliefs].some(([id, { leader }]) => id !== lost && leader === lost);
      return `Nobody leads: ${happened}${areWaiting ? ', and the others still wait for its heartbeat' : ''}.`;
    }
    if (this.#beliefs.size === 0) return 'Nobody is elected yet.';
    return 'Nobody leads: the first node to run out of patience will try to.';
  }

  #splitBrain(): string {
    const leaders = this.#leaders
      .map((id) => ({ name: this.nameOf(id), followers: this.#followersOf(id) }))
      .sort((a, b) => b.followers - a.followers);
    if (leaders.length > MAX_NAMED_LEADERS)
      return `${leaders.length} nodes lead at once: ${shortNameList(leaders.map(({ name }) => name))}.`;
    const parts = leaders.map(({ name, followers }, i) =>
      i > 0 ? `${name} has ${followers}` : `${name} has ${followers} ${followers === 1 ? 'follower' : 'followers'}`,
    );
    return `${leaders.length === 2 ? 'Two' : 'Three'} leaders: ${listOf(parts)}.`;
  }

  /**
   * Counts a leader's followers on its own side of any wall. A learner never times out, so one behind a wall would
   * otherwise count as a follower for ever.
   */
  #followersOf(leader: NodeId): number {
    const beyondWall = new Set(
      this.#scene.links.flatMap(({ a, b, aToB, bToA }) =>
        (a === leader && (aToB.cut || aToB.blackhole)) || (b === leader && (bToA.cut || bToA.blackhole)) ? [a, b] : [],
      ),
    );
    return [...this.#beliefs].filter(
      ([id, belief]) =>
        id !== leader && belief.leader === leader && this.#nodes.get(id)?.state === 'joined' && !beyondWall.has(id),
    ).length;
  }

  #tallyOf(id: NodeId): VoteTally {
    const electorate = this.#electorate;
    const now = this.#scene.at;
    const { role, term, configuration } = this.#beliefs.get(id)!;
    const voters = electorate.votersOf(id, now);
    const votes = voters.flatMap((voter) => {
      const vote = electorate
        .votesOf(voter)
        .findLast(({ at, value }) => at <= now && value.term === term && value.configuration === configuration);
      return vote?.value.candidate === id ? [{ voter, at: vote.at }] : [];
    });
    const needed = majorityOf(voters.length);
    const isElected = role === 'leader';
    // A candidate's count is capped just below a majority, because with one more vote it would be the leader.
    const counted = Math.min(electorate.countOf(id, term, now) ?? votes.length, needed - 1);
    return {
      id,
      name: this.nameOf(id),
      term,
      isElected,
      votedBy: votes.sort((a, b) => a.at - b.at).map(({ voter }) => this.nameOf(voter)),
      received: isElected ? Math.max(needed, votes.length) : Math.max(1, counted),
      needed,
      voters: voters.length,
    };
  }
}
