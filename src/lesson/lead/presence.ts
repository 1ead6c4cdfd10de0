import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_PHONES_FOR_AUTOMERGE } from '../../room/live/live-class.ts';

/**
 * Which nodes can take part in a lab. Only the teacher's page has this global view: the nodes have to rely on their own
 * failure detectors. A sleeper is a node whose page is hidden or suspended.
 */

export type Availability =
  | 'ready'
  /** Its page runs, but its node is unplugged, paused, crashed or cut off. Those faults are simulated on purpose. */
  | 'stopped'
  /** Its student has pulled its plug in a team lab. The round treats it like a sleeper. */
  | 'unplugged'
  /** It's in the room, but not yet linked. */
  | 'arriving'
  /** Its student isn't looking, but its node still runs. */
  | 'hidden'
  /** Its phone is asleep, and runs nothing. */
  | 'suspended'
  /** It has left, or nobody has a connection to it. */
  | 'gone';

export interface Attendee {
  readonly id: NodeId;
  readonly isSimulated: boolean;
  readonly availability: Availability;
  /** It's unplugged, or has crashed. A sleeper stays as it last was. */
  readonly isDown?: boolean;
  /** How many of the teacher's heals it had seen at its last report. */
  readonly heals?: number | undefined;
}

export interface Presence {
  readonly nodes: readonly Attendee[];
  /** Whether the page is connected to the server, which knows everybody in the room. */
  readonly hasServer: boolean;
  /** The simulated students that run in the leading page. */
  readonly simulated: {
    readonly count: number;
    /** How many of them are still starting, and aren't among `nodes` yet. */
    readonly pendingCount: number;
    /** How many more could join now. */
    readonly spareCount: number;
    /** They play for a class whose phones can't join, so none leaves when an activity ends. */
    readonly areStaying?: boolean;
  };
  /** Whether all links within each of these teams are open. */
  readonly areLinked: (teams: readonly (readonly NodeId[])[]) => boolean;
  /** The nodes that were removed from the room: by the teacher, or because their tunnel was replaced. */
  readonly removed: ReadonlySet<NodeId>;
  /** Whether one node has last reported that its link to the other is cut. */
  readonly reportsCut: (from: NodeId, to: NodeId) => boolean;
  /** The node that has last won the live class's election. */
  readonly liveLeader: NodeId | null;
}

/** The latest presence, and what is remembered of earlier ones. */
export interface Attendance extends Presence {
  /** For each node that is neither ready nor stopped, when that absence was first noticed. */
  readonly absentSince: ReadonlyMap<NodeId, Milliseconds>;
  /** When the latest simulated students began to join. */
  readonly simulatedSince: Milliseconds;
}

export const NO_ATTENDANCE: Attendance = {
  nodes: [],
  hasServer: false,
  simulated: { count: 0, pendingCount: 0, spareCount: 0 },
  areLinked: () => false,
  removed: new Set(),
  reportsCut: () => false,
  liveLeader: null,
  absentSince: new Map(),
  simulatedSince: 0,
};

/**
 * How long a round waits for a sleeper, a pulled plug or a closed page. Going on without it may take another second, so the class
 * waits ten seconds at most.
 */
export const MAX_ABSENCE_MS: Milliseconds = 9_000;

/** A page that is linking gets longer: after a reload of the teacher's page, a large class is slow to link to it. */
export const MAX_ARRIVING_MS: Milliseconds = 20_000;

/** Simulated students are linked after a few seconds, but take much longer on a busy machine. */
export const MAX_SIMULATED_ARRIVING_MS: Milliseconds = 30_000;

/** @param players the nodes of the current round, or of the live class. Their absence is timed even after they've left the room */
export function withPresence(
  before: Attendance,
  presence: Presence,
  players: readonly NodeId[],
  now: Milliseconds,
): Attendance {
  const attendingIds = new Set(presence.nodes.filter(isAttending).map(({ id }) => id));
  const absentIds = [...presence.nodes.map(({ id }) => id), ...players].filter((id) => !attendingIds.has(id));
  return {
    ...presence,
    absentSince: new Map(absentIds.map((id) => [id, before.absentSince.get(id) ?? now])),
    simulatedSince: arrivingSimulatedCount(presence) > arrivingSimulatedCount(before) ? now : before.simulatedSince,
  };
}

export const isAttending = ({ availability }: Attendee): boolean =>
  availability === 'ready' || availability === 'stopped';

export const isAsleep = ({ availability }: Attendee): boolean =>
  availability === 'hidden' || availability === 'suspended';

export const readyNodes = ({ nodes }: Presence): readonly Attendee[] =>
  nodes.filter(({ availability }) => availability === 'ready');

export const availabilityOf = ({ nodes }: Presence, id: NodeId): Availability =>
  nodes.find((node) => node.id === id)?.availability ?? 'gone';

/** Whether the class has waited for this node for long enough. */
export function isOverdue(attendance: Attendance, id: NodeId, now: Milliseconds): boolean {
  const since = attendance.absentSince.get(id);
  if (since === undefined) return false;
  return now - since >= (availabilityOf(attendance, id) === 'arriving' ? MAX_ARRIVING_MS : MAX_ABSENCE_MS);
}

/** The nodes that count for the class's size. Sleepers do, because they may wake up at any moment. */
export function classMembers(attendance: Attendance, now: Milliseconds): readonly Attendee[] {
  return attendance.nodes.filter(({ id, isSimulated, availability }) =>
    availability === 'arriving' ? isSimulated || !isOverdue(attendance, id, now) : availability !== 'gone',
  );
}

function arrivingSimulatedCount({ nodes, simulated }: Presence): number {
  return simulated.pendingCount + nodes.filter((node) => node.isSimulated && node.availability === 'arriving').length;
}

export const areSimulatedArriving = (attendance: Attendance, now: Milliseconds): boolean =>
  arrivingSimulatedCount(attendance) > 0 && now - attendance.simulatedSince < MAX_SIMULATED_ARRIVING_MS;

export const areStudentsArriving = (attendance: Attendance, now: Milliseconds): boolean =>
  classMembers(attendance, now).some(({ isSimulated, availability }) => !isSimulated && availability === 'arriving');

export const canPhonesRunAutomerge = ({ nodes }: Attendance): boolean =>
  nodes.filter(({ availability }) => availability !== 'gone').length <= MAX_PHONES_FOR_AUTOMERGE;
