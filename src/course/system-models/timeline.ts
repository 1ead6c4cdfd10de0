import {
  type Algorithm,
  type Assumptions,
  isLive,
  isSafe,
  GUARANTEE_TEXTS,
  VOTE_REQUEST,
} from '../../lesson/lab-kit/system-models.ts';
import { PROPOSERS } from '../labs/the-duel/paxos.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { Message } from '../../lesson/lab-kit/history.ts';
import { drawTimeline, type Story } from '../../lesson/lab-kit/story.ts';
import { MAX_MOMENTS, type Timeline } from '../../room/activity/timeline.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Flight } from '../../node/trace/messages.ts';
import { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { simulatedName } from '../../simulator/rounds/recording.ts';
import { runOf } from './run.ts';
import { FAULTS_BEGIN_AT, MAX_WRITE_MS } from './world.ts';

/**
 * Explains one simulated run under a system model with a timeline, which is a space-time diagram with a row for each
 * node. It shows what each node believed, and up to three moments with a sentence each that say why the run broke
 * safety, or never reached its goal.
 */

/** Something that a node believes or has, such as a leader or a lock, until its next belief. */
interface Belief {
  /** The text on the node's row while it has this belief. Null for none. */
  readonly label: string | null;
  /** The rest of a sentence that begins with the node's name. */
  readonly phrase: string;
  /** What the nodes must agree on, such as the leader or the chosen value. Null if the node doesn't know it. */
  readonly claim: unknown;
}

interface TimedBelief extends Belief {
  readonly node: NodeId;
  readonly at: Milliseconds;
}

/** Turns an annotation (a protocol's own event in the trace) into a belief. Null if no belief changes. */
type BeliefReader = (
  kind: string,
  reported: { readonly [field: string]: unknown },
  self: NodeId,
  nameOf: (id: NodeId) => string,
) => Belief | null;

const readLeaderBelief: BeliefReader = (_kind, { leader, term }, self, nameOf) => {
  if (leader === undefined) return null;
  if (leader === null)
    return { label: 'no leader', phrase: 'hears no leader in time, and wants a new one', claim: null };
  const name = nameOf(leader as NodeId);
  const claim = `${leader} ${term}`;
  return leader === self
    ? { label: `leads: ${name}`, phrase: 'leads', claim }
    : { label: `follows ${name}`, phrase: `follows ${name}`, claim };
};

const readLockBelief: BeliefReader = (kind, { token }) => {
  if (kind === 'held')
    return { label: `lock, token ${token}`, phrase: `gets the lock, with token ${token}`, claim: token };
  if (kind === 'written')
    return { label: `writes, token ${token}`, phrase: `writes with token ${token}`, claim: token };
  if (kind === 'released') return { label: 'no lock', phrase: 'releases the lock', claim: null };
  return kind === 'lost' ? { label: 'no lock', phrase: 'loses the lock', claim: null } : null;
};

const BELIEF_READERS: { readonly [algorithm in Algorithm]: BeliefReader } = {
  'Naive election': readLeaderBelief,
  'Bully election': readLeaderBelief,
  Raft: (kind, ...reported) => {
    if (kind === 'abstains')
      return { label: 'no vote', phrase: 'has forgotten its votes, so it abstains', claim: null };
    return kind === 'role' ? readLeaderBelief(kind, ...reported) : null;
  },
  // The values that Paxos chooses from are colours.
  Paxos: (_kind, { acceptedColour, chosenColour: colour }) => {
    if (colour !== undefined)
      return { label: `knows ${colour}`, phrase: `hears that ${colour} is chosen`, claim: colour };
    return acceptedColour === undefined
      ? null
      : { label: `accepted ${acceptedColour}`, phrase: `accepts ${acceptedColour}`, claim: null };
  },
  'Two-phase commit': (_kind, { votedYes, didCommit }) => {
    if (didCommit !== undefined)
      return { label: didCommit ? 'commits' : 'aborts', phrase: didCommit ? 'commits' : 'aborts', claim: didCommit };
    return votedYes === true ? { label: 'waits', phrase: 'votes yes, and waits', claim: null } : null;
  },
  'Lock without tokens': readLockBelief,
  'Lock with tokens': readLockBelief,
};

/** The role that labels a node's row, by the node's index. */
const ROLES: { readonly [algorithm in Algorithm]?: (index: number) => string | undefined } = {
  Paxos: (index) => (index < PROPOSERS ? 'a proposer' : 'an acceptor'),
  'Two-phase commit': (index) => (index === 0 ? 'the coordinator' : undefined),
};

/** A message that takes longer than this counts as late: its link was held up. */
const LATE_MS: Milliseconds = 500;

const MAX_ROWS = 5;

const secondsText = (ms: Milliseconds) => `${(ms / 1_000).toFixed(1)} seconds`;

/** Simulates one run under a system model, and draws a timeline of how it broke safety or never reached its goal. */
export function timelineOfRun(assumptions: Assumptions, runSeed: number): Timeline {
  const trace = new TraceIndex();
  const ids: NodeId[] = [];
  const beliefs: TimedBelief[] = [];
  const nameOf = (id: NodeId) => simulatedName(ids.indexOf(id));
  let violation = null as TraceEvent | null;
  let liar = null as NodeId | null;
  let endsAt: Milliseconds = 0;
  runOf(assumptions, runSeed, {
    event: (event) => {
      const { node, at } = event;
      if (!ids.includes(node)) ids.push(node);
      if (violation !== null) return;
      trace.add(event);
      endsAt = at;
      if (event.type !== 'annotation') return;
      const belief = BELIEF_READERS[assumptions.algorithm](event.kind, event.detail, node, nameOf);
      if (belief) beliefs.push({ ...belief, node, at });
    },
    violation: (event) => (violation = event),
    liar: (id) => (liar = id),
  });
  return new RunTimeline({ assumptions, trace, ids, beliefs, nameOf, violation, liar, endsAt }).draw();
}

/** All that was recorded about a run, up to its first violation of safety. */
interface RunRecord {
  readonly assumptions: Assumptions;
  readonly trace: TraceIndex;
  readonly ids: readonly NodeId[];
  readonly beliefs: readonly TimedBelief[];
  readonly nameOf: (id: NodeId) => string;
  /** The event that violated safety. Null if nothing bad happened, but the goal was never reached. */
  readonly violation: TraceEvent | null;
  /** The Byzantine node, if there is one. */
  readonly liar: NodeId | null;
  readonly endsAt: Milliseconds;
}

/** A node, a time, and a sentence about what happened there. */
type Moment = Story['moments'][number];

class RunTimeline {
  readonly #record: RunRecord;
  /** Each message of the run, with when it left and when it arrived. */
  readonly #flights: readonly Flight[];

  constructor(record: RunRecord) {
    this.#record = record;
    this.#flights = record.trace.flightsDuring(FAULTS_BEGIN_AT, record.endsAt);
  }

  draw(): Timeline {
    const { assumptions, trace, ids, beliefs, nameOf, liar } = this.#record;
    const { moments, blamed } = this.#record.violation
      ? this.#explainViolation(this.#record.violation)
      : this.#explainNoProgress();
    // The messages whose arrival changed a belief.
    const causes = beliefs.flatMap(
      (belief) => this.#flights.find(({ to, arrivesAt }) => to === belief.node && arrivesAt === belief.at) ?? [],
    );
    const { violation } = this.#record;
    const involved = new Set(violation ? moments.map(([id]) => id) : ids);
    if (blamed) involved.add(blamed.from).add(blamed.to);
    for (const { from, to } of causes.toReversed())
      if (involved.has(to) && involved.size < MAX_ROWS) involved.add(from);
    // These runs lose no message: one that hasn't arrived is still on its way.
    const messages = [...new Set(blamed ? [blamed, ...causes] : causes)].map(
      ({ from, to, kind: type, sentAt, arrivesAt }): Message<AnyLabTypes> => ({
        from,
        to,
        type,
        sentAt,
        arrivesAt: arrivesAt ?? Infinity,
      }),
    );
    // `drawTimeline` is made for a lab's round, so the beliefs pose as the reports of that round's nodes.
    const reports = beliefs.map(({ node: id, at, label }) => ({ id, at, reported: { label } }));
    const story: Story = {
      shownNodes: ids
        .filter((id) => involved.has(id))
        .map((id) => {
          const role = id === liar ? 'lies' : ROLES[assumptions.algorithm]?.(ids.indexOf(id));
          return role === undefined ? id : [id, role];
        }),
      messages,
      wrongMessages: blamed ? messages.slice(0, 1) : [],
      moments,
      stateLabel: (_id, { label }) => (label as string | null) ?? null,
    };
    // The run has no lab, no link rules and (the `[]` below) no players.
    const round = { lab: { look: { messages: {} } }, trace, rules: [], nameOf };
    return { ...drawTimeline(round, [], { messages, reports, nameOf }, story), omittedNodeCount: 0 };
  }

  #explainViolation({ node, at }: TraceEvent): Explanation {
    const { assumptions, beliefs, nameOf } = this.#record;
    const [violationText] = GUARANTEE_TEXTS[assumptions.algorithm];
    const violating = beliefs.findLast((belief) => belief.node === node && belief.at === at);
    // A node's own earlier beliefs don't contradict it, except with locks: it mustn't write with an old token.
    const isOwnEarlier = (belief: TimedBelief) => belief.node === node && !assumptions.algorithm.startsWith('Lock');
    const contradicted = beliefs.findLast(
      (belief) =>
        belief !== violating && !isOwnEarlier(belief) && belief.claim !== null && belief.claim !== violating?.claim,
    );
    // Other nodes may have held the contradicted belief earlier.
    const firstContradicted = contradicted && beliefs.find(({ claim }) => claim === contradicted.claim);
    const { moment, blamed } = this.#findCause(isSafe, firstContradicted?.at ?? FAULTS_BEGIN_AT, at, node);
    // A node that writes with an old token got it from an earlier grant.
    const grant = beliefs.find((belief) => belief.node === node && belief.at < at && belief.claim === violating?.claim);
    const leadUp = [
      ...[grant, firstContradicted].flatMap((belief) => (belief ? [momentOf(belief, nameOf)] : [])),
      ...(moment ? [moment] : []),
    ];
    const sentence = violating
      ? `${nameOf(node)} ${violating.phrase}: ${violationText}.`
      : `Here it went wrong: ${violationText}.`;
    return { moments: [...leadUp.slice(0, MAX_MOMENTS - 1), [node, at, sentence]], blamed };
  }

  #explainNoProgress(): Explanation {
    const { assumptions, ids, beliefs, nameOf, liar, endsAt } = this.#record;
    const [, , stillStuckText] = GUARANTEE_TEXTS[assumptions.algorithm];
    const stops = this.#crashStops();
    const survivors = ids.filter((id) => !stops.some(({ node }) => node === id));
    const { moment, blamed } = this.#findCause(isLive, FAULTS_BEGIN_AT, endsAt, null);
    const isDueToDelays = blamed !== null && liar === null;
    const elections = isDueToDelays ? this.#explainElections() : null;
    if (elections) return elections;
    const waitingBeliefs = beliefs.filter(
      (belief) => belief.claim === null && belief.label !== null && survivors.includes(belief.node),
    );
    const didNotLeadJustBefore = ({ node, at }: TimedBelief) =>
      !beliefs.findLast((belief) => belief.node === node && belief.at < at)?.label?.startsWith('leads');
    const waitsAfterCause = waitingBeliefs.filter(({ at }) => at > (moment?.[1] ?? 0));
    const shownWait = waitsAfterCause.find(didNotLeadJustBefore) ?? waitsAfterCause[0] ?? waitingBeliefs.at(-1);
    const overdue = isDueToDelays ? this.#findOverdue(waitingBeliefs.filter(didNotLeadJustBefore)) : null;
    const whyText = isDueToDelays ? 'Late messages cause timeout after timeout. ' : '';
    if (overdue) {
      const { flight, misled } = overdue;
      return {
        moments: [
          this.#lateMoment(flight, endsAt),
          momentOf(misled, nameOf),
          [misled.node, endsAt, `${whyText}When the run ends, ${stillStuckText}.`],
        ],
        blamed: flight,
      };
    }
    return {
      moments: [
        ...(moment ? [moment] : []),
        ...(shownWait ? [momentOf(shownWait, nameOf)] : []),
        [shownWait?.node ?? survivors[0]!, endsAt, `${whyText}When the run ends, ${stillStuckText}.`],
      ],
      blamed,
    };
  }

  /** The last time that Raft's elections failed twice or more in a row. Null if they never did. */
  #explainElections(): Explanation | null {
    const { assumptions, trace, nameOf, endsAt } = this.#record;
    if (assumptions.algorithm !== 'Raft') return null;
    const roleChanges = trace.between(FAULTS_BEGIN_AT, endsAt).flatMap((event) => {
      if (event.type !== 'annotation' || event.kind !== 'role') return [];
      return { node: event.node, at: event.at, role: event.detail['role'], term: Number(event.detail['term']) };
    });
    const failedCandidacy = (term: number) =>
      roleChanges.some((change) => change.term === term && change.role === 'leader')
        ? undefined
        : roleChanges.find((change) => change.term === term && change.role === 'candidate');
    for (const first of roleChanges.toReversed()) {
      const next = failedCandidacy(first.term + 1);
      if (first !== failedCandidacy(first.term) || !next) continue;
      // A candidate asks for votes at once.
      const lateRequest = this.#flights.find(
        ({ from, sentAt, arrivesAt }) =>
          from === first.node &&
          sentAt >= first.at &&
          sentAt <= first.at + 2 * MAX_WRITE_MS &&
          (arrivesAt ?? 0) > next.at,
      );
      if (!lateRequest || next.node !== first.node) continue;
      const name = nameOf(first.node);
      return {
        moments: [
          [first.node, first.at, `${name} hears from no leader in time, so it asks for votes.`],
          [first.node, next.at, `${name} times out, and starts another election. Its request is still on its way.`],
          [first.node, endsAt, 'While messages are late, this can go on for ever.'],
        ],
        blamed: { ...lateRequest, kind: VOTE_REQUEST },
      };
    }
    return null;
  }

  /** A node that gave up on its leader while that leader's message was still on its way to it. */
  #findOverdue(
    waitingBeliefs: readonly TimedBelief[],
  ): { readonly flight: Flight; readonly misled: TimedBelief } | null {
    const { beliefs, endsAt } = this.#record;
    const leadsAt = (id: NodeId, time: Milliseconds) =>
      beliefs.findLast(({ node, at }) => node === id && at <= time)?.label?.startsWith('leads');
    for (const misled of waitingBeliefs) {
      const flight = this.#flights.find(
        ({ from, to, sentAt, arrivesAt }) =>
          to === misled.node &&
          sentAt < misled.at - LATE_MS &&
          (arrivesAt ?? endsAt) > misled.at &&
          leadsAt(from, sentAt),
      );
      if (flight) return { flight, misled };
    }
    return null;
  }

  #lateMoment({ from, to, sentAt, arrivesAt }: Flight, until: Milliseconds): Moment {
    const { nameOf } = this.#record;
    const durationText = `${arrivesAt === null ? 'more than ' : ''}${secondsText((arrivesAt ?? until) - sentAt)}`;
    return [
      from,
      sentAt,
      `${nameOf(from)}’s message to ${nameOf(to)} takes ${durationText}, far longer than expected.`,
    ];
  }

  /** The crash events of the nodes that never restarted. */
  #crashStops(): readonly TraceEvent[] {
    const events = this.#record.trace.between(-Infinity, Infinity);
    const crashes = events.filter(({ type }) => type === 'crash');
    return crashes.filter(
      ({ node, at }) => !events.some((event) => event.type === 'start' && event.node === node && event.at >= at),
    );
  }

  /**
   * Finds the moment to blame: a lie if there's a liar, a late message if bounded delays would have prevented the
   * problem, and otherwise a crash.
   *
   * @param isGuaranteed whether theory guarantees the broken property (safety or liveness) under some assumptions
   * @param misled the node that broke safety, or null
   */
  #findCause(
    isGuaranteed: (assumptions: Assumptions) => boolean,
    since: Milliseconds,
    until: Milliseconds,
    misled: NodeId | null,
  ): { readonly moment: Moment | null; readonly blamed: Flight | null } {
    const { assumptions, trace, ids, liar, nameOf } = this.#record;
    if (liar !== null) {
      const lie = this.#flights.findLast(
        ({ from, to, arrivesAt }) => from === liar && (misled ?? to) === to && arrivesAt !== null && arrivesAt <= until,
      );
      const at = lie?.sentAt ?? since;
      return { moment: [liar, at, `${nameOf(liar)} lies to the others.`], blamed: lie ?? null };
    }
    if (isGuaranteed({ ...assumptions, delays: 'bounded' })) {
      const delayMs = ({ sentAt, arrivesAt }: Flight) => (arrivesAt ?? until) - sentAt;
      const [late] = this.#flights
        .filter((flight) => flight.sentAt < until && delayMs(flight) > LATE_MS)
        .sort((a, b) => Number(b.to === misled) - Number(a.to === misled) || delayMs(b) - delayMs(a));
      return late ? { moment: this.#lateMoment(late, until), blamed: late } : { moment: null, blamed: null };
    }
    const crashes = trace.between(since, until).filter(({ type }) => type === 'crash');
    const stops = this.#crashStops().toSorted((a, b) => ids.indexOf(a.node) - ids.indexOf(b.node));
    const crash =
      assumptions.failures === 'stop' ? stops[0] : (crashes.findLast(({ node }) => node === misled) ?? crashes.at(-1));
    if (!crash) return { moment: null, blamed: null };
    const failureTexts = {
      stop: 'crashes, and never comes back',
      'come back': 'crashes, and restarts with its disk',
      'come back empty': 'crashes, and restarts with amnesia',
      lie: '',
    };
    return {
      moment: [crash.node, crash.at, `${nameOf(crash.node)} ${failureTexts[assumptions.failures]}.`],
      blamed: null,
    };
  }
}

const momentOf = ({ node, at, phrase }: TimedBelief, nameOf: (id: NodeId) => string): Moment => [
  node,
  at,
  `${nameOf(node)} ${phrase}.`,
];

interface Explanation {
  readonly moments: readonly Moment[];
  /** The message to blame: a late one, or a lie. */
  readonly blamed: Flight | null;
}
