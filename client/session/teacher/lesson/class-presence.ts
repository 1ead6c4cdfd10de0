import type { Attendee, Availability, Presence } from '#src/lesson/lead/presence.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { isTeamLabOpen } from '#src/room/plugs/pulled-plugs.ts';
import { MAX_SIMULATED_STUDENTS } from '../../simulated/settings.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import type { SleepDepth } from '#src/lesson/observer/sleepers.ts';
import type { TaughtRoom } from '../taught-room.ts';

/** Sums up which nodes can take part in a lab, for the state machine that leads the class (`src/lesson/lead/`). */
export function classPresence({ observer, simulatedStudents }: TaughtRoom, liveLeader: NodeId | null): Presence {
  const isServerConnected = observer.roomConnection.signaling.connected;
  const { roomState } = observer;
  // A plug that the teacher has pulled stays out for as long as the teacher likes.
  const dropsOut = ({ id, plugged }: ObservedNode) =>
    !plugged && isTeamLabOpen(roomState) && !roomState.conditions.some((each) => each.id === id && each.unplugged);
  const nodes = observer.nodes().map((node): Attendee => {
    const availability = availabilityOf(node, observer.sleepers.depthOf(node.id), isServerConnected);
    return {
      id: node.id,
      isSimulated: node.isSimulated,
      isDown: !node.plugged || node.state === 'crashed',
      heals: observer.healsSeenBy(node.id),
      availability:
        ['ready', 'stopped', 'hidden'].includes(availability) && dropsOut(node) ? 'unplugged' : availability,
    };
  });
  const { count, handVotes: areStaying } = simulatedStudents.settings;
  const idsInRoom = nodes.flatMap(({ id, availability }) => (availability === 'gone' ? [] : id));
  // `pendingCount` simulated students are still joining, and `spareCount` more could. Without the server, nobody can.
  const simulated = isServerConnected
    ? {
        count,
        areStaying,
        pendingCount: simulatedStudents.countMissing(idsInRoom),
        spareCount: MAX_SIMULATED_STUDENTS - count,
      }
    : { count, areStaying, pendingCount: 0, spareCount: 0 };
  return {
    nodes,
    hasServer: isServerConnected,
    simulated,
    areLinked: (teams) => observer.areLinked(teams),
    removed: observer.roomConnection.mesh.banned,
    reportsCut: (from, to) => observer.reportsCut(from, to),
    liveLeader,
  };
}

/**
 * Whether a node can play. `present` means that it's connected to the server, and `watched` that this page has a link
 * to it. A tab that was killed stays in the room's list of members, so a node with neither counts as gone.
 */
export function availabilityOf(
  { state, present, watched }: Pick<ObservedNode, 'state' | 'present' | 'watched'>,
  sleepDepth: SleepDepth | null,
  isServerConnected: boolean,
): Availability {
  // A sleeping phone's page is 'hidden' (its node still runs) or 'suspended' (it's silent).
  if (sleepDepth !== null) return sleepDepth;
  if (!watched && !(present && isServerConnected)) return 'gone';
  // While the server is up, the teacher's commands come through it, so a node isn't ready without it.
  if (state === null || state === 'joining' || (isServerConnected && !present)) return 'arriving';
  // Any other state means that the node is paused, crashed or cut off.
  return state === 'joined' ? 'ready' : 'stopped';
}
