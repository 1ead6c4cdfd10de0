import type { Milliseconds } from '../../node/vocabulary.ts';
import { SLOW_LINK_MS } from '../../room/live/hops.ts';
import { type LiveClass, type LiveElection, MAX_VOTERS } from '../../room/live/live-class.ts';
import { diameterOf } from '../../room/live/seating.ts';
import type { LeadState } from './state.ts';

/** What the lead tells the live class's Raft: who is meant to vote, and how long messages take. Raft does the rest by itself. */

/** What a hop takes without a throttle, on a busy Wi-Fi between two old phones. */
const REAL_HOP_MS: Milliseconds = 50;

/** Begins a new lineage, whose first voters need nobody's consent. Its terms count from 0. */
export function newElection(
  { wallClockMs, attendance }: LeadState,
  live: Omit<LiveClass, 'election'>,
  before?: LiveElection,
): LiveElection {
  const voters = votersOf(live, []);
  return {
    lineage: Math.max(Math.round(wallClockMs), (before?.lineage ?? 0) + 1),
    firstVoters: voters,
    wantedVoters: voters,
    ...delaysOf(live),
    removedCount: attendance.removed.size,
  };
}

export function electionNow(state: LeadState, live: LiveClass): LiveElection {
  const { election } = live;
  const wantedVoters = votersOf(live, election.wantedVoters);
  // Raft trusts its voters, so a student whom the teacher has removed may have left it in any state.
  const mustBeginAnew =
    state.attendance.removed.size > election.removedCount ||
    (election.firstVoters.length === 0 && wantedVoters.length > 0);
  return mustBeginAnew ? newElection(state, live, election) : { ...election, wantedVoters, ...delaysOf(live) };
}

/** Those who are awake, whatever their plugs and links. In a large class, voters stay, and new ones are spread over the grid. */
function votersOf({ seats }: Pick<LiveClass, 'seats'>, before: LiveElection['wantedVoters']) {
  const awake = seats.flatMap(({ id, state }) => (state === 'awake' ? id : []));
  const staying = before.filter((id) => awake.includes(id));
  const others = awake.filter((id) => !staying.includes(id));
  const count = Math.min(others.length, MAX_VOTERS - staying.length);
  return [...staying, ...Array.from({ length: count }, (_, nth) => others[Math.floor((nth * others.length) / count)]!)];
}

function delaysOf(live: Pick<LiveClass, 'seats' | 'hopMs' | 'slow'>): Pick<LiveElection, 'hopMs' | 'crossingMs'> {
  const hopMs = live.hopMs + REAL_HOP_MS;
  return { hopMs, crossingMs: diameterOf(live.seats.length) * hopMs + (live.slow.length > 0 ? SLOW_LINK_MS : 0) };
}
