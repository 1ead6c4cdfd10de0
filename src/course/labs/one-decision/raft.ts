import * as v from 'valibot';
import { followCues } from '../../../lesson/lab-kit/cues.ts';
import {
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { arrayUpTo, integerBetween } from '../../../node/wire/bounds.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';

export const GROUP_SIZE = 7;
export const MAJORITY = 4;
/** A round takes three or four terms. Only a sabotaged group gets this far, and its nodes then stop standing. */
const MAX_TERM = 15;

/** People are slow, so these take seconds where servers take milliseconds. */
const HEARTBEAT_MS: Milliseconds = 1_000;
const TAP_WITHIN_MS: Milliseconds = 10_000;
/** A candidate waits this long before it asks, and a voter twice as long for a rival, so that students get a choice. */
const RIVALS_MS: Milliseconds = 600;
/** In heartbeats: how long a node waits for its leader, how long for a winner, and how much longer than the node before it. */
const TIMEOUT_TICKS = { leader: 3, election: 14, stagger: 2 };

const termSchema = integerBetween(0, MAX_TERM);
const idsSchema = arrayUpTo(nodeIdSchema, GROUP_SIZE);
/** The log has room for one entry: the node that books the bus, and the term of the last leader that has sent this. */
const bookingSchema = v.nullable(v.object({ by: nodeIdSchema, term: termSchema }));

const messages = defineMessages({
  requestVote: { body: { term: termSchema, lastLogTerm: termSchema } },
  vote: { body: { term: termSchema, isGranted: v.boolean() } },
  /** It's also the leader's heartbeat. */
  appendEntries: { body: { term: termSchema, booker: v.nullable(nodeIdSchema), isCommitted: v.boolean() } },
  appended: { body: { term: termSchema, isStored: v.boolean() } },
  /** This isn't Raft's, whose nodes vote at once: a voter's student is still choosing. */
  choosing: { body: { term: termSchema } },
  /** Nor is this: a student pulls at the leader's plug. */
  pull: { body: {} },
});

/** A node gets one of the two cues that name a side of the wall. */
const CUES = ['elect', 'unplug', 'small side', 'large side', 'book', 'heal'] as const;
type Cue = (typeof CUES)[number];
type Move = 'vote' | 'pull' | 'book' | 'confirm';

const reports = {
  cue: v.picklist(CUES),
  side: v.picklist(['small side', 'large side']),
  term: termSchema,
  votedFor: v.nullable(nodeIdSchema),
  /** The leader of this term, if the node knows of one. */
  leader: v.nullable(nodeIdSchema),
  /** The nodes that have asked for its vote in this term. */
  candidates: idsSchema,
  /** The votes that it has got in this term. */
  voters: idsSchema,
  /** Every vote that it has given, and the leaders whose bookings it has confirmed. */
  votes: arrayUpTo(v.object({ term: termSchema, for: nodeIdSchema }), MAX_TERM),
  confirmed: idsSchema,
  /** The elections that it has won. */
  wins: arrayUpTo(v.object({ term: termSchema, voters: idsSchema }), MAX_TERM),
  /** The move that its student is asked for. */
  move: v.nullable(v.picklist(['vote', 'pull', 'book', 'confirm'])),
  /** Its term when the class was told to pull the plugs, and the term in which its own plug came out. */
  termAtPull: termSchema,
  unpluggedInTerm: termSchema,
  hasPulled: v.boolean(),
  booking: bookingSchema,
  /** The nodes that have stored its booking, when it last led. */
  storedBy: idsSchema,
  /** Whose booking is final. */
  bookedBy: nodeIdSchema,
};
type Reports = Reported<typeof reports>;

export type LabTypes = {
  settings: Record<never, never>;
  choices: { cue: Cue } & { [move in Move]: NodeId };
  persisted: Pick<
    Reports,
    'cue' | 'term' | 'votedFor' | 'votes' | 'confirmed' | 'booking' | 'bookedBy' | 'wins' | 'termAtPull'
  >;
  reported: Reports;
  messages: Messages<typeof messages>;
};

/**
 * Raft's rules for terms and votes (Ongaro and Ousterhout, 2014, figure 2). Students give their nodes' votes and
 * confirmations, but are only offered what the rules allow.
 *
 * Two things differ from the paper. The log has one entry, so a new leader stamps it with its own term, where Raft would
 * append an empty entry behind it. And students need time: a voter resets its timeout when it's asked, and a candidate
 * waits for as long as a voter says that it's choosing.
 */
export const raftByHand: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  resumesAfterRestart: true,
  create,
};

function isMajority(nodes: ReadonlySet<NodeId>): boolean {
  return nodes.size >= MAJORITY;
}

/** What a node forgets when a new term begins, or when it restarts. */
const newTermState = () => ({
  role: 'follower' as 'follower' | 'candidate' | 'leader',
  leader: null as NodeId | null,
  candidates: new Set<NodeId>(),
  voters: new Set<NodeId>(),
  refusers: new Set<NodeId>(),
  storedBy: new Set<NodeId>(),
  hasPulled: false,
  /** For a leader: the followers that pull at its plug. */
  pullers: new Set<NodeId>(),
});

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, persisted } = host;
  const currentTerm = () => persisted.term ?? 0;
  const lastLogTerm = () => persisted.booking?.term ?? 0;
  let state = newTermState();
  let cancelTimeout = () => {};
  let cancelMove: (() => void) | null = null;

  /** A student has one move at a time. Requests are repeated, so one that finds them busy is only put off. */
  function offer(move: Move, options: readonly NodeId[], onChoice: (id: NodeId) => void): void {
    if (cancelMove) return;
    host.report({ move });
    const onEnd = (id: NodeId) => {
      withdrawMove();
      onChoice(id);
    };
    cancelMove = host.choose(move, options, onEnd, { withinMs: TAP_WITHIN_MS, otherwise: () => options[0]! });
  }

  function withdrawMove(): void {
    cancelMove?.();
    cancelMove = null;
    host.report({ move: null });
  }

  function laterInTerm(delayMs: Milliseconds, callback: () => void): void {
    const term = currentTerm();
    host.after(delayMs, () => term === currentTerm() && callback());
  }

  const placeIn = (term: number) => (group.indexOf(self) + (GROUP_SIZE - 2) * term) % GROUP_SIZE;

  /**
   * Raft draws its timeouts at random. Here they go by seat: two nodes time out together, so that there's a contest.
   * After a tie and behind the wall, one is first.
   */
  function resetTimeout(ticks: number): void {
    const place = placeIn(currentTerm());
    const isContest = ticks < TIMEOUT_TICKS.election && (persisted.cue === 'elect' || persisted.cue === 'unplug');
    cancelTimeout();
    countDown(ticks + TIMEOUT_TICKS.stagger * (isContest ? Math.max(0, place - 1) : place));
  }

  /** Once no voter is choosing any more, a tie is a tie. Of two rivals, the one with the earlier place stands again. */
  function waitForVoters(): void {
    cancelTimeout();
    countDown(TIMEOUT_TICKS.leader + TIMEOUT_TICKS.stagger * placeIn(currentTerm() - 1));
  }

  /** It counts ticks, so a phone that has slept hears from its leader before it gives up on it. */
  function countDown(ticks: number): void {
    cancelTimeout = host.after(HEARTBEAT_MS, () => (ticks > 1 ? countDown(ticks - 1) : becomeCandidate()));
  }

  /** A message from a later term makes any node a follower. Returns whether the message is of the current term. */
  function observeTerm(term: number): boolean {
    if (term <= currentTerm()) return term === currentTerm();
    const hasLed = state.role === 'leader';
    host.persist({ term, votedFor: null });
    forgetTermState();
    if (hasLed) resetTimeout(TIMEOUT_TICKS.election);
    return true;
  }

  function forgetTermState(): void {
    state = newTermState();
    withdrawMove();
    const [term, votedFor] = [currentTerm(), persisted.votedFor ?? null];
    host.report({ term, votedFor, leader: null, candidates: [], voters: [], hasPulled: false });
  }

  function becomeCandidate(): void {
    if (currentTerm() === MAX_TERM) return;
    observeTerm(currentTerm() + 1);
    state.role = 'candidate';
    voteFor(self);
    countVote(self);
    resetTimeout(TIMEOUT_TICKS.election);
    laterInTerm(RIVALS_MS, requestVotes);
  }

  function requestVotes(): void {
    if (state.role !== 'candidate') return;
    const undecided = others.filter((id) => !state.voters.has(id) && !state.refusers.has(id));
    for (const id of undecided) host.send(id, 'requestVote', { term: currentTerm(), lastLogTerm: lastLogTerm() });
    laterInTerm(HEARTBEAT_MS, requestVotes);
  }

  function offerVote(): void {
    if (cancelMove) laterInTerm(HEARTBEAT_MS, offerVote);
    else offer('vote', [...state.candidates], voteFor);
  }

  function voteFor(votedFor: NodeId): void {
    const votes = [...(persisted.votes ?? []), { term: currentTerm(), for: votedFor }];
    host.persist({ votedFor, votes });
    host.report({ votedFor, votes });
    for (const id of state.candidates) host.send(id, 'vote', { term: currentTerm(), isGranted: id === votedFor });
  }

  function countVote(from: NodeId): void {
    const voters = [...state.voters.add(from)];
    host.report({ voters });
    if (state.role === 'follower' || !isMajority(state.voters)) return;
    const term = currentTerm();
    const wins = [...(persisted.wins ?? []).filter((win) => win.term < term), { term, voters }];
    host.persist({ wins });
    host.report({ wins });
    if (state.role === 'candidate') becomeLeader();
  }

  function becomeLeader(): void {
    cancelTimeout();
    state.role = 'leader';
    host.report({ leader: self });
    // A booking from an earlier term may be final already. So the leader keeps it, and has it confirmed in its own term.
    if (persisted.booking) propose(persisted.booking.by);
    sendHeartbeats();
  }

  function sendHeartbeats(): void {
    const { booking, bookedBy, cue } = persisted;
    const booker = booking?.by ?? null;
    for (const id of others)
      host.send(id, 'appendEntries', { term: currentTerm(), booker, isCommitted: bookedBy !== undefined });
    if (cue === 'book' && !booking) offer('book', [self], propose);
    laterInTerm(HEARTBEAT_MS, sendHeartbeats);
  }

  function propose(by: NodeId): void {
    store(by);
    if (!persisted.bookedBy) countStored(self);
  }

  function store(by: NodeId): void {
    const booking = { by, term: currentTerm() };
    host.persist({ booking });
    host.report({ booking });
  }

  function countStored(id: NodeId): void {
    host.report({ storedBy: [...state.storedBy.add(id)] });
    if (isMajority(state.storedBy)) commit();
  }

  function commit(): void {
    if (persisted.bookedBy || !persisted.booking) return;
    host.persist({ bookedBy: persisted.booking.by });
    host.report({ bookedBy: persisted.booking.by });
  }

  function append(leader: NodeId, by: NodeId, isCommitted: boolean): void {
    const isStored = lastLogTerm() === currentTerm();
    const confirm = () => {
      if (!isStored) store(by);
      if (!persisted.confirmed?.includes(leader)) {
        const confirmed = [...(persisted.confirmed ?? []), leader];
        host.persist({ confirmed });
        host.report({ confirmed });
      }
      host.send(leader, 'appended', { term: currentTerm(), isStored: true });
    };
    if (isCommitted) {
      if (!isStored) store(by);
      commit();
    } else if (isStored) confirm();
    else offer('confirm', [leader], confirm);
  }

  function pullAt(leader: NodeId): void {
    const pull = () => {
      if (!state.hasPulled) host.report({ hasPulled: true });
      state.hasPulled = true;
      host.send(leader, 'pull', {});
    };
    if (state.hasPulled) pull();
    else offer('pull', [leader], pull);
  }

  const isTimeToPull = () => persisted.cue === 'unplug' && persisted.termAtPull === currentTerm();

  function onCue(cue: Cue): void {
    host.report({ cue });
    if (cue === 'elect' && currentTerm() === 0) resetTimeout(1);
    if (cue === 'small side' || cue === 'large side') {
      host.report({ side: cue });
      if (state.leader) resetTimeout(TIMEOUT_TICKS.leader);
    }
    if (cue === 'unplug' && persisted.termAtPull === undefined) {
      host.persist({ termAtPull: currentTerm() });
      host.report({ termAtPull: currentTerm() });
    }
  }

  return {
    start() {
      forgetTermState();
      if (currentTerm() > 0) resetTimeout(TIMEOUT_TICKS.election);
      followCues(host, CUES, onCue);
    },
    requestVote(from, request) {
      const isEligible = observeTerm(request.term) && request.lastLogTerm >= lastLogTerm();
      if (!isEligible || persisted.votedFor)
        return host.send(from, 'vote', { term: currentTerm(), isGranted: isEligible && persisted.votedFor === from });
      host.send(from, 'choosing', { term: currentTerm() });
      if (state.candidates.has(from)) return;
      host.report({ candidates: [...state.candidates.add(from)] });
      if (state.candidates.size > 1) return;
      resetTimeout(TIMEOUT_TICKS.election);
      laterInTerm(2 * RIVALS_MS, offerVote);
    },
    vote(from, { term, isGranted }) {
      if (!observeTerm(term) || persisted.votedFor !== self) return;
      if (isGranted) countVote(from);
      else state.refusers.add(from);
    },
    choosing(_from, { term }) {
      if (observeTerm(term) && state.role === 'candidate') waitForVoters();
    },
    appendEntries(from, { term, booker, isCommitted }) {
      if (!observeTerm(term)) return host.send(from, 'appended', { term: currentTerm(), isStored: false });
      if (state.role === 'leader') return;
      state.role = 'follower';
      if (state.leader !== from) host.report({ leader: from });
      state.leader = from;
      resetTimeout(TIMEOUT_TICKS.leader);
      if (booker) append(from, booker, isCommitted);
      if (isTimeToPull()) pullAt(from);
    },
    appended(from, { term, isStored }) {
      if (observeTerm(term) && state.role === 'leader' && isStored && !state.storedBy.has(from)) countStored(from);
    },
    /** The plug comes out once a majority pulls. The lab then cuts this node's links. */
    pull(from) {
      if (state.role !== 'leader' || !isTimeToPull() || isMajority(state.pullers)) return;
      if (isMajority(state.pullers.add(from))) host.report({ unpluggedInTerm: currentTerm() });
    },
  };
}
