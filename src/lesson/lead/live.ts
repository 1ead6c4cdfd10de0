import * as v from 'valibot';
import type { NodeId } from '../../node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { OWN_THING_NAMES, ownThingName } from '../../protocols/list/things.ts';
import { isSameJson } from '../../room/audience.ts';
import { separates } from '../../room/faults.ts';
import type { LessonChange } from '../../room/lesson.ts';
import { liveSettingsSchema } from '../../room/live/live-class-schema.ts';
import { DEFAULT_HOP_MS, type Lens, type LiveClass, type GridSeat, type Wire } from '../../room/live/live-class.ts';
import {
  cutsWithNewSeat,
  endSeatsOf,
  hasWire,
  isDown,
  linksOf,
  middleWall,
  placeOf,
  rowsOf,
  wallBehind,
  wiresOf,
} from '../../room/live/seating.ts';
import { electionNow, newElection } from './live-election.ts';
import { availabilityOf, canPhonesRunAutomerge, isAttending, isOverdue, MAX_ARRIVING_MS } from './presence.ts';
import type { LiveChange } from './press.ts';
import { failure, type LeadState, type Transition, transition, wipingBoard, write } from './state.ts';

/**
 * What the lead does in the live class: it deals the seats and the things, makes the teacher's faults, and keeps the links up to date.
 * Only the teacher's page can do that, because a node can't tell a sleeping neighbour from an unplugged one.
 */

const NO_FAULTS = { cuts: [], slow: [], unplugged: [], otherCuts: [] } satisfies Partial<LiveClass>;

export function newLiveClass(state: LeadState, id: number, lens: Lens): LiveClass {
  const empty: Omit<LiveClass, 'election'> = {
    kind: 'live',
    id,
    shares: 'list',
    lens,
    mayMove: false,
    paused: false,
    why: null,
    hasHealed: false,
    hopMs: DEFAULT_HOP_MS,
    phonesRunAutomerge: true,
    seats: [],
    nextThing: 0,
    ...NO_FAULTS,
    // Opening it heals the network.
    heals: state.room.heals + 1,
    links: [],
  };
  return upToDate(state, { ...empty, election: newElection(state, empty) });
}

export function continueLiveClass(state: LeadState, live: LiveClass): Transition {
  const { room, attendance } = state;
  // A page that has lost all of its links knows nothing of the class, so what is linked goes on.
  if (!attendance.hasServer && !attendance.nodes.some(isAttending)) return transition(state);
  const activity = upToDate(state, room.heals > live.heals ? healed(live, room.heals) : live);
  // Students who come, sleep or leave don't move the lesson.
  return isSameJson(activity, live) ? transition(state) : write(state, { activity, changedAt: room.lesson.changedAt });
}

export function changeLiveClass(state: LeadState, before: LiveClass, change: LiveChange): Transition {
  // A change may begin an election, in which a student who has just been removed mustn't vote.
  const live = { ...before, seats: before.seats.map((seat) => seatNow(state, seat, before.heals)) };
  const writeLive = (changed: LiveClass, others?: LessonChange) =>
    write(
      state,
      { activity: { ...changed, links: linksOf(changed), election: electionNow(state, changed) }, back: 0 },
      others,
    );
  switch (change.do) {
    case 'set': {
      const { success, output, issues } = v.safeParse(v.partial(liveSettingsSchema), change.settings);
      if (!success) return failure(state, `bad-rule: ${issues[0].message} Nothing was changed.`);
      const { lens = live.lens, hopMs = live.hopMs, shares = live.shares } = output;
      const { mayMove = live.mayMove, paused = live.paused } = output;
      const isSameScene = lens === live.lens && mayMove === live.mayMove;
      const { why = isSameScene && !output.shares ? live.why : null } = output;
      const changed = { ...live, lens, hopMs, shares, mayMove, paused, why, hasHealed: live.hasHealed && isSameScene };
      if (!output.shares) return writeLive(changed);
      // Automerge can only come back with a new list, because it lacks the moves that were made without it.
      return writeLive({ ...changed, phonesRunAutomerge: canPhonesRunAutomerge(state.attendance) }, wipingBoard(state));
    }
    case 'wires': {
      const { fault, wires, isOn } = change;
      const isFaulty = (wire: Wire) => (hasWire(wires, wire) ? isOn : hasWire(live[fault], wire));
      return writeLive({ ...live, [fault]: wiresOf(live.seats.length).filter(isFaulty) });
    }
    case 'plug': {
      const isOut = (id: NodeId) => (id === change.id ? !change.isIn : live.unplugged.includes(id));
      return writeLive({ ...live, unplugged: live.seats.map(({ id }) => id).filter(isOut) });
    }
    case 'split':
      return writeLive({
        ...live,
        cuts: splittingWall(state, live),
        why: null,
        paused: change.paused ?? live.paused,
      });
    case 'heal': {
      const heals = state.room.heals + 1;
      return writeLive({ ...healed(live, heals), paused: change.paused ?? live.paused }, { heals });
    }
    case 'new election':
      return writeLive({ ...live, election: newElection(state, live, live.election) });
  }
}

/** Under ‘Leader’, a split is meant to bring an election, so it cuts the leader off. */
function splittingWall({ attendance }: LeadState, { lens, seats, election }: LiveClass): Wire[] {
  const leaderSeat = lens === 'leader' ? seats.findIndex(({ id }) => id === attendance.liveLeader) : -1;
  const isVoter = (seat: number) => election.wantedVoters.includes(seats[seat]!.id);
  return leaderSeat === -1 ? middleWall(seats.length) : wallBehind(leaderSeat, seats.length, isVoter);
}

/** Whether the teacher has cut or unplugged anything. */
export const isBroken = ({ cuts, unplugged }: LiveClass): boolean => cuts.length + unplugged.length > 0;

function healed(live: LiveClass, heals: number): LiveClass {
  const seats = live.seats.map((seat) => ({ ...seat, isDown: false }));
  return { ...live, ...NO_FAULTS, seats, heals, hasHealed: live.hasHealed || isBroken(live) };
}

function upToDate(state: LeadState, before: LiveClass): LiveClass {
  const seated = withNewcomers(state, withoutVacantEnd(state, before));
  const seats = seated.seats.map((seat) => seatNow(state, seat, seated.heals));
  const isCut = cutsAmong(state, seats, seated.otherCuts);
  const cutWires = wiresOf(seats.length).filter(isCut);
  const bridges = linksOf({ ...seated, seats, otherCuts: cutWires }).filter(({ route }) => route.length > 2);
  const otherCuts = [...cutWires, ...bridges.map(endSeatsOf).filter(isCut)];
  const phonesRunAutomerge = seated.phonesRunAutomerge && canPhonesRunAutomerge(state.attendance);
  const live = { ...seated, seats, otherCuts, phonesRunAutomerge };
  return { ...live, links: linksOf(live), election: electionNow(state, live) };
}

function seatNow({ attendance, now }: LeadState, seat: GridSeat, heals: number): GridSeat {
  const { id } = seat;
  const node = attendance.nodes.find((each) => each.id === id);
  // A heal mends all that a node has reported before it, also if the node is asleep and hasn't heard of it.
  const isDown = node?.heals === heals ? node.isDown === true : seat.isDown;
  switch (availabilityOf(attendance, id)) {
    case 'ready':
    case 'stopped':
    case 'unplugged':
      return { ...seat, state: 'awake', isDown };
    case 'hidden':
    case 'suspended':
      return { ...seat, state: 'asleep', isDown };
    case 'arriving':
      // After a reload of the teacher's page, the whole class looks like this for a moment.
      return isOverdue(attendance, id, now) ? { ...seat, state: 'absent' } : seat;
    case 'gone':
      return { ...seat, state: 'absent' };
  }
}

/** Returns whether a student or a link rule has cut the link between two seats. A cut outlasts a node that leaves. */
function cutsAmong({ room, attendance }: LeadState, seats: readonly GridSeat[], before: readonly Wire[]) {
  const ruledOut = new Set(room.rules.flatMap(({ from, to, cut, blackhole }) => (cut || blackhole ? from + to : [])));
  const isCutFrom = (from: GridSeat, to: GridSeat) =>
    ruledOut.has(from.id + to.id) || attendance.reportsCut(from.id, to.id);
  return (wire: Wire): boolean => {
    const [a, b] = [seats[wire[0]]!, seats[wire[1]]!];
    if (a.state === 'absent' || b.state === 'absent') return hasWire(before, wire);
    return isCutFrom(a, b) || isCutFrom(b, a) || (room.wall !== null && separates(room.wall, a.id, b.id));
  };
}

/** A page that reloads finds its seat again. One that is down stays taken, or a newcomer would mend that fault. */
function isVacant({ attendance, now }: LeadState, live: LiveClass, seat: number): boolean {
  const { id } = live.seats[seat]!;
  const goneForMs = availabilityOf(attendance, id) === 'gone' ? now - (attendance.absentSince.get(id) ?? now) : 0;
  return goneForMs >= MAX_ARRIVING_MS && !isDown(live, seat);
}

/** The grid shrinks again when its last seats are vacant. */
function withoutVacantEnd(state: LeadState, live: LiveClass): LiveClass {
  const count = live.seats.findLastIndex((_, seat) => !isVacant(state, live, seat)) + 1;
  const remaining = (wires: readonly Wire[]) => wires.filter(([, later]) => later < count);
  return { ...live, seats: live.seats.slice(0, count), cuts: remaining(live.cuts), slow: remaining(live.slow) };
}

function withNewcomers(state: LeadState, live: LiveClass): LiveClass {
  const seatedIds = new Set(live.seats.map(({ id }) => id));
  const newcomers = state.attendance.nodes.filter(
    ({ id, availability }) => availability !== 'gone' && !seatedIds.has(id),
  );
  if (newcomers.length === 0) return live;
  const seats = [...live.seats];
  const vacantSeats = [...seats.keys()].filter((seat) => isVacant(state, live, seat));
  let { cuts, nextThing } = live;
  for (const { id } of newcomers) {
    const vacant = vacantSeats.shift();
    if (vacant === undefined && seats.length === MAX_ROOM_CAPACITY) break;
    if (vacant === undefined) cuts = cutsWithNewSeat(cuts, seats.length);
    const thing = freeThingFrom(nextThing, seats);
    seats[vacant ?? seats.length] = { id, thing, state: 'absent', isDown: false };
    nextThing = thing + 1;
  }
  // A node that changed seats during a fault would carry its edits across it.
  const mayChangeSeats = !isBroken(live) && seats.length > live.seats.length;
  return { ...live, seats: mayChangeSeats ? withPeopleInTheMiddle(state, seats, live) : seats, cuts, nextThing };
}

/** The next thing that nobody in a seat has. In a hall, all are taken, and they repeat. */
function freeThingFrom(first: number, seats: readonly GridSeat[]): number {
  const taken = new Set(seats.map(({ thing }) => ownThingName(thing)));
  const offset = OWN_THING_NAMES.findIndex((_, each) => !taken.has(ownThingName(first + each)));
  return first + Math.max(0, offset);
}

/** A person who gets a new seat at the edge changes places with the simulated student who is nearest to the middle. */
function withPeopleInTheMiddle({ attendance }: LeadState, before: readonly GridSeat[], live: LiveClass): GridSeat[] {
  const seats = [...before];
  const simulatedIds = new Set(attendance.nodes.flatMap(({ id, isSimulated }) => (isSimulated ? id : [])));
  const rows = rowsOf(seats.length);
  const offCentre = (seat: number) => {
    const { column, row } = placeOf(seat);
    return Math.abs(column - (rows[0]!.length - 1) / 2) + Math.abs(row - (rows.length - 1) / 2);
  };
  const fromMiddle = [...seats.keys()].sort((a, b) => offCentre(a) - offCentre(b));
  for (let seat = live.seats.length; seat < seats.length; seat++) {
    const other = fromMiddle.find((each) => simulatedIds.has(seats[each]!.id));
    if (other === undefined || simulatedIds.has(seats[seat]!.id) || offCentre(other) >= offCentre(seat)) continue;
    [seats[seat], seats[other]] = [seats[other]!, seats[seat]!];
  }
  return seats;
}
