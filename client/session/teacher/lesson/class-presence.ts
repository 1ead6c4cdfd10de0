import type { Availability, Presence } from '#src/lesson/lead/presence.ts';
import { MAX_CLASSMATES } from '../../simulated/settings.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import type { SleepDepth } from '#src/lesson/observer/sleepers.ts';
import type { TaughtRoom } from '../taught-room.ts';

/** What the lead of a lesson needs to know about the class. */
export function presenceIn({ observer, classmates }: TaughtRoom): Presence {
  const isServerConnected = observer.roomConnection.signaling.connected;
  const nodes = observer.nodes().map((node) => ({
    id: node.id,
    isSimulated: node.isClassmate,
    availability: availabilityOf(node, observer.sleepers.depthOf(node.id), isServerConnected),
  }));
  const { count } = classmates.settings;
  const inRoom = nodes.flatMap(({ id, availability }) => (availability === 'gone' ? [] : id));
  // While the server is away, nobody can join.
  const simulated = isServerConnected
    ? { count, missing: classmates.countMissing(inRoom), spare: MAX_CLASSMATES - count }
    : { count, missing: 0, spare: 0 };
  return { nodes, simulated, areLinked: (teams) => observer.areLinked(teams) };
}

/** A tab that died without a goodbye stays in the roster, so only its connection to the server or to this page counts. */
export function availabilityOf(
  { state, present, watched }: Pick<ObservedNode, 'state' | 'present' | 'watched'>,
  sleep: SleepDepth | null,
  isServerConnected: boolean,
): Availability {
  if (sleep !== null) return sleep;
  if (!watched && !(present && isServerConnected)) return 'gone';
  // While there is a server, rounds and orders come through it.
  if (state === null || state === 'joining' || (isServerConnected && !present)) return 'arriving';
  return state === 'joined' ? 'ready' : 'stopped';
}
