import { type Algorithm, type Assumptions, isLive, isSafe, PROMISES } from '../../lesson/lab-kit/system-models.ts';
import { PROPOSERS } from '../labs/the-duel/paxos.ts';
import type { AnyLabTypes, Message, Report, Story } from '../../lesson/lab-kit/lab.ts';
import { holdings, plain, row, shownAt, wrong } from '../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../room/lesson/diagram.ts';
import { drawStory } from '../../lesson/lab-kit/story.ts';
import { MAX_MOMENTS, type StoryView } from '../../room/lesson/story.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Flight } from '../../node/trace/messages.ts';
import { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { simulatedName } from '../../simulator/rounds/recording.ts';
import { runOf } from './run.ts';
import { BEGINS_AT } from './world.ts';

/** Something that a node believes or has, from one of its reports on. */
interface Belief {
  /** The state's label in the picture. Null if the node has nothing any more. */
  readonly is: string | null;
  /** The rest of a sentence that begins with the node's name. */
  readonly says: string;
  /** No other node may contradict this value. Null while the node still waits for it. */
  readonly about: unknown;
}

interface TimedBelief extends Belief {
  readonly node: NodeId;
  readonly at: Milliseconds;
}

/** Turns a node's note into a belief. Null if the note doesn't change what the node believes. */
type BeliefReader = (
  kind: string,
  reported: { readonly [field: string]: unknown },
  self: NodeId,
  nameOf: (id: NodeId) => string,
) => Belief | null;

const following: BeliefReader = (_kind, { leader, term }, self, nameOf) => {
  if (leader === undefined) return null;
  if (leader === null) return { is: 'no leader', says: 'hears no leader in time, and wants a new one', about: null };
  const name = nameOf(leader as NodeId);
  const about = `${leader} ${term}`;
  return leader === self
    ? { is: `leads: ${name}`, says: 'leads', about }
    : { is: `follows ${name}`, says: `follows ${name}`, about };
};

const locking: BeliefReader = (kind, { token }) => {
  if (kind === 'held') return { is: `lock, token ${token}`, says: `gets the lock, with token ${token}`, about: token };
  if (kind === 'written') return { is: `writes, token ${token}`, says: `writes with token ${token}`, about: token };
  if (kind === 'released') return { is: 'no lock', says: 'releases the lock', about: null };
  return kind === 'lost' ? { is: 'no lock', says: 'loses the lock', about: null } : null;
};

const BELIEF_READERS: { readonly [algorithm in Algorithm]: BeliefReader } = {
  'Naive election': following,
  'Bully election': following,
  Raft: (kind, ...reported) => (kind === 'role' ? following(kind, ...reported) : null),
  Paxos: (_kind, { has, colour }) => {
    if (colour !== undefined) return { is: `knows ${colour}`, says: `hears that ${colour} is chosen`, about: colour };
    return has === undefined ? null : { is: `accepted ${has}`, says: `accepts ${has}`, about: null };
  },
  'Two-phase commit': (_kind, { votes, commits }) => {
    if (commits !== undefined)
      return { is: commits ? 'commits' : 'aborts', says: commits ? 'commits' : 'aborts', about: commits };
    return votes === true ? { is: 'waits', says: 'votes yes, and waits', about: null } : null;
  },
  'Lock without tokens': locking,
  'Lock with tokens': locking,
};

const ROLES: { readonly [algorithm in Algorithm]?: (place: number) => string | undefined } = {
  Paxos: (place) => (place < PROPOSERS ? 'a proposer' : 'an acceptor'),
  'Two-phase commit': (place) => (place === 0 ? 'the coordinator' : undefined),
};

/** A message that takes longer than this counts as late: its link was held up. */
const LATE_MS: Milliseconds = 500;

const MAX_ROWS = 5;

/** Enough failed elections to show that it goes on like this. */
const MAX_ELECTIONS = 3;

const seconds = (ms: Milliseconds) => `${(ms / 1_000).toFixed(1)} seconds`;

/** Simulates one run under a system model, and draws a story of how it broke safety or never reached its goal. */
export function storyOfRun(assumed: Assumptions, number: number): StoryView {
  const trace = new TraceIndex();
  const ids: NodeId[] = [];
  const beliefs: TimedBelief[] = [];
  const nameOf = (id: NodeId) => simulatedName(ids.indexOf(id));
  let broken = null as TraceEvent | null;
  let liar = null as NodeId | null;
  let end: Milliseconds = 0;
  runOf(assumed, number, {
    event: (event) => {
      const { node, at } = event;
      if (!ids.includes(node)) ids.push(node);
      if (broken !== null) return;
      trace.add(event);
      end = at;
      if (event.type !== 'note') return;
      const belief = BELIEF_READERS[assumed.algorithm](event.kind, event.detail, node, nameOf);
      if (belief) beliefs.push({ ...belief, node, at });
    },
    breaks: (event) => (broken = event),
    liar: (id) => (liar = id),
  });
  return new RunStory({ assumed, trace, ids, beliefs, nameOf, broken, liar, end }).view();
}

interface Past {
  readonly assumed: Assumptions;
  readonly trace: TraceIndex;
  readonly ids: readonly NodeId[];
  readonly beliefs: readonly TimedBelief[];
  readonly nameOf: (id: NodeId) => string;
  /** Null if nothing bad happened, but the goal was never reached. */
  readonly broken: TraceEvent | null;
  readonly liar: NodeId | null;
  readonly end: Milliseconds;
}

type Moment = Story<AnyLabTypes>['moments'][number];

class RunStory {
  private readonly past: Past;
  private readonly flights: readonly Flight[];

  constructor(past: Past) {
    this.past = past;
    this.flights = past.trace.flightsDuring(BEGINS_AT, past.end);
  }

  view(): StoryView {
    const { assumed, trace, ids, beliefs, nameOf, liar } = this.past;
    const { moments, late, diagram } = this.past.broken
      ? this.explainViolation(this.past.broken)
      : this.explainNoProgress();
    const causes = beliefs.flatMap(
      (one) => this.flights.find(({ to, arrivesAt }) => to === one.node && arrivesAt === one.at) ?? [],
    );
    const { broken } = this.past;
    const involved = new Set(broken ? moments.map(([id]) => id) : ids);
    if (late) involved.add(late.from).add(late.to);
    for (const { from, to } of causes.toReversed())
      if (involved.has(to) && involved.size < MAX_ROWS) involved.add(from);
    // Nothing is ever lost here: what hasn't arrived is still on its way.
    const messages = [...new Set(late ? [late, ...causes] : causes)].map(
      ({ from, to, kind: type, sentAt, arrivesAt }): Message<AnyLabTypes> => ({
        from,
        to,
        type,
        sentAt,
        arrivesAt: arrivesAt ?? Infinity,
      }),
    );
    const reports = beliefs.map(({ node: id, at, is }): Report<AnyLabTypes> => ({
      id,
      at,
      reported: { is },
    }));
    const story: Story<AnyLabTypes> = {
      who: ids
        .filter((id) => involved.has(id))
        .map((id) => {
          const part = id === liar ? 'lies' : ROLES[assumed.algorithm]?.(ids.indexOf(id));
          return part === undefined ? id : [id, part];
        }),
      messages,
      wrongMessages: late ? messages.slice(0, 1) : [],
      moments,
      diagram,
      shows: (_id, { is }) => (is as string | null) ?? null,
    };
    const round = { lab: {}, trace, rules: [], nameOf };
    return { ...drawStory(round, [], { messages, reports, nameOf }, story), others: 0 };
  }

  private explainViolation({ node, at }: TraceEvent): Explanation {
    const { assumed, beliefs, nameOf } = this.past;
    const [bad] = PROMISES[assumed.algorithm];
    const own = beliefs.findLast((one) => one.node === node && one.at === at);
    // A node may change its mind, but not write with an old token.
    const isOwn = (one: TimedBelief) => one.node === node && !assumed.algorithm.startsWith('Lock');
    const other = beliefs.findLast(
      (one) => one !== own && !isOwn(one) && one.about !== null && one.about !== own?.about,
    );
    // Others may have said the same before.
    const first = other && beliefs.find(({ about }) => about === other.about);
    const { moment, late } = this.cause(isSafe, first?.at ?? BEGINS_AT, at, node);
    // A node that writes with an old token got it from an earlier grant.
    const grant = beliefs.find((one) => one.node === node && one.at < at && one.about === own?.about);
    const before = [
      ...[grant, first].flatMap((one) => (one ? [momentOf(one, nameOf)] : [])),
      ...(moment ? [moment] : []),
    ];
    const says = own ? `${nameOf(node)} ${own.says}: ${bad}.` : `Here it went wrong: ${bad}.`;
    return { moments: [...before.slice(0, MAX_MOMENTS - 1), [node, at, says]], late };
  }

  private explainNoProgress(): Explanation {
    const { assumed, ids, beliefs, nameOf, liar, end } = this.past;
    const [, , never] = PROMISES[assumed.algorithm];
    const deaths = this.deaths();
    const left = ids.filter((id) => !deaths.some(({ node }) => node === id));
    const { moment, late } = this.cause(isLive, BEGINS_AT, end, null);
    const elections = late && liar === null ? this.explainElections() : null;
    if (elections) return elections;
    const waits = beliefs.filter((one) => one.about === null && one.is !== null && left.includes(one.node));
    const hasLed = ({ node, at }: TimedBelief) =>
      beliefs.findLast((one) => one.node === node && one.at < at)?.is?.startsWith('leads');
    const after = waits.filter(({ at }) => at > (moment?.[1] ?? 0));
    const waiting = after.find((one) => !hasLed(one)) ?? after[0] ?? waits.at(-1);
    const overdue = late && liar === null ? this.overdue(waits.filter((one) => !hasLed(one))) : null;
    const why = late && liar === null ? 'Messages keep being late, so nodes keep starting over. ' : '';
    if (overdue) {
      const { flight, misled } = overdue;
      return {
        moments: [
          this.lateMoment(flight, end),
          momentOf(misled, nameOf),
          [misled.node, end, `${why}In the end, ${never}.`],
        ],
        late: flight,
      };
    }
    return {
      moments: [
        ...(moment ? [moment] : []),
        ...(waiting ? [momentOf(waiting, nameOf)] : []),
        [waiting?.node ?? left[0]!, end, `${why}In the end, ${never}.`],
      ],
      late,
    };
  }

  /** The last time that Raft's elections failed twice or more in a row. Null if they never did. */
  private explainElections(): Explanation | null {
    const { assumed, trace, nameOf, end } = this.past;
    if (assumed.algorithm !== 'Raft') return null;
    const roles = trace.between(BEGINS_AT, end).flatMap((event) => {
      if (event.type !== 'note' || event.kind !== 'role') return [];
      return { node: event.node, at: event.at, role: event.detail['role'], term: Number(event.detail['term']) };
    });
    const failedIn = (term: number) =>
      roles.some((one) => one.term === term && one.role === 'leader')
        ? undefined
        : roles.find((one) => one.term === term && one.role === 'candidate');
    const first = roles.findLast(
      (one) => one === failedIn(one.term) && !failedIn(one.term - 1) && failedIn(one.term + 1),
    );
    if (!first) return null;
    const failed = Array.from({ length: MAX_ELECTIONS }, (_, nth) => failedIn(first.term + nth) ?? []).flat();
    const name = nameOf(first.node);
    return {
      moments: [
        [first.node, first.at, `${name} hears from no leader in time, so it starts an election.`],
        [
          first.node,
          failed[1]!.at,
          `${name} needs votes from a majority. But messages are late, and it gives up waiting.`,
        ],
        [first.node, end, 'Election after election fails. While messages are late, this can go on for ever.'],
      ],
      late: null,
      diagram: holdings({
        title: '',
        columns: ['Started by', 'Winner'],
        rows: failed.map(({ node }, nth) =>
          row(
            `Election ${nth + 1}`,
            shownAt(nth === 0 ? 0 : 2, plain(nameOf(node))),
            shownAt(nth === 0 ? 1 : 2, wrong('nobody')),
          ),
        ),
        verdict: '',
      }),
    };
  }

  /** A node that gave up on its leader while that leader's message was still on its way to it. */
  private overdue(waits: readonly TimedBelief[]): { readonly flight: Flight; readonly misled: TimedBelief } | null {
    const { beliefs, end } = this.past;
    const leadsAt = (id: NodeId, time: Milliseconds) =>
      beliefs.findLast(({ node, at }) => node === id && at <= time)?.is?.startsWith('leads');
    for (const misled of waits) {
      const flight = this.flights.find(
        ({ from, to, sentAt, arrivesAt }) =>
          to === misled.node && sentAt < misled.at - LATE_MS && (arrivesAt ?? end) > misled.at && leadsAt(from, sentAt),
      );
      if (flight) return { flight, misled };
    }
    return null;
  }

  private lateMoment({ from, to, sentAt, arrivesAt }: Flight, until: Milliseconds): Moment {
    const { nameOf } = this.past;
    const takes = `${arrivesAt === null ? 'more than ' : ''}${seconds((arrivesAt ?? until) - sentAt)}`;
    return [from, sentAt, `${nameOf(from)}’s message to ${nameOf(to)} takes ${takes}, far longer than expected.`];
  }

  /** Nodes that never came back. */
  private deaths(): readonly TraceEvent[] {
    const all = this.past.trace.between(-Infinity, Infinity);
    const crashes = all.filter(({ type }) => type === 'crash');
    return crashes.filter(
      ({ node, at }) => !all.some((one) => one.type === 'start' && one.node === node && one.at >= at),
    );
  }

  /**
   * Finds the moment to blame: a lie if there's a liar, a late message if bounded delays would have prevented the
   * problem, and otherwise a crash.
   *
   * @param keeps whether the algorithm keeps its promise under some assumptions
   * @param misled the node that broke safety, or null
   */
  private cause(
    keeps: (assumed: Assumptions) => boolean,
    since: Milliseconds,
    until: Milliseconds,
    misled: NodeId | null,
  ): { readonly moment: Moment | null; readonly late: Flight | null } {
    const { assumed, trace, ids, liar, nameOf } = this.past;
    if (liar !== null) {
      const lie = this.flights.findLast(
        ({ from, to, arrivesAt }) => from === liar && (misled ?? to) === to && arrivesAt !== null && arrivesAt <= until,
      );
      const at = lie?.sentAt ?? since;
      return { moment: [liar, at, `${nameOf(liar)} lies to the others.`], late: lie ?? null };
    }
    if (keeps({ ...assumed, delays: 'bounded' })) {
      const msOf = ({ sentAt, arrivesAt }: Flight) => (arrivesAt ?? until) - sentAt;
      const [late] = this.flights
        .filter((one) => one.sentAt < until && msOf(one) > LATE_MS)
        .sort((a, b) => Number(b.to === misled) - Number(a.to === misled) || msOf(b) - msOf(a));
      return late ? { moment: this.lateMoment(late, until), late } : { moment: null, late: null };
    }
    const crashes = trace.between(since, until).filter(({ type }) => type === 'crash');
    const deaths = this.deaths().toSorted((a, b) => ids.indexOf(a.node) - ids.indexOf(b.node));
    const crash =
      assumed.failures === 'stop' ? deaths[0] : (crashes.findLast(({ node }) => node === misled) ?? crashes.at(-1));
    if (!crash) return { moment: null, late: null };
    const how = {
      stop: 'stops for good',
      'come back': 'crashes, and restarts',
      'come back empty': 'crashes, and has forgotten everything when it’s back',
      lie: '',
    };
    return { moment: [crash.node, crash.at, `${nameOf(crash.node)} ${how[assumed.failures]}.`], late: null };
  }
}

const momentOf = ({ node, at, says }: TimedBelief, nameOf: (id: NodeId) => string): Moment => [
  node,
  at,
  `${nameOf(node)} ${says}.`,
];

interface Explanation {
  readonly moments: readonly Moment[];
  readonly late: Flight | null;
  /** If there is none, the result shows what each node believed at each moment. */
  readonly diagram?: Diagram;
}
