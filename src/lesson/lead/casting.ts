import type { TeamLab } from '../lab-kit/kinds.ts';
import { sumOf } from '../lab-kit/measure.ts';
import { divideIntoGroups, groupSizes, isSameQuestion, minGroupSize } from '../lab-kit/round.ts';
import type { TeamLabActivity } from '../../room/activity/activity.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type Attendee, isAsleep, type Presence, readyNodes } from './presence.ts';
import { fixedSizesOf } from '../lab-kit/group-size.ts';

/**
 * Who plays the next round of a lab, and with whom. Only nodes that are ready (awake, linked and not stopped by a
 * fault) play. If students are missing, or their phones are asleep, simulated students take their places. An activity
 * is the open lab: its `size` is the group size that its question was asked for, and its `teams` are the groups planned
 * for a large class.
 */

/**
 * Simulated students fill a class up to this size. Seven can form a group of three and one of four, and keep a majority
 * even if a few nodes fail.
 */
export const MIN_NODES = 7;

/** The sizes of the groups. If the lab's question names a size, each group has exactly that. */
function sizesFor(lab: TeamLab, { settings, size, teams }: TeamLabActivity, nodeCount: number): readonly number[] {
  if (nodeCount < minGroupSize(lab)) return [];
  const isOneGroup = teams.length === 0 && isSameQuestion(lab, settings, nodeCount, size);
  return groupSizes(lab, settings, nodeCount, isOneGroup ? nodeCount : size);
}

/**
 * How many simulated students should join in the place of missing ones. It's the fewest with which groups have the size
 * that the question names, and no student who is awake has to watch because others sleep.
 *
 * @param isStartOver the last round lost a node that it needed, so simulated students are to get the special roles,
 * such as coordinator
 */
export function simulatedNeededFor(
  lab: TeamLab,
  activity: TeamLabActivity,
  presence: Presence,
  isStartOver: boolean,
): number {
  const ready = readyNodes(presence);
  const realCount = ready.filter(({ isSimulated }) => !isSimulated).length;
  const sleeperCount = presence.nodes.filter(isAsleep).length;
  const minAdded = isStartOver ? Math.max(0, lab.group.specialRoles - (ready.length - realCount)) : 0;
  const seatCount = sumOf(fixedSizesOf(lab, activity.settings));
  const maxAdded = Math.max(minAdded, sleeperCount, seatCount, activity.size - ready.length);
  const playerCountWith = (simulatedCount: number) => sumOf(sizesFor(lab, activity, ready.length + simulatedCount));
  const playableCounts = Array.from({ length: maxAdded - minAdded + 1 }, (_, i) => minAdded + i).filter(
    (n) => playerCountWith(n) > 0,
  );
  const minNodes = Math.min(MIN_NODES, ready.length + sleeperCount);
  return (
    playableCounts.find((n) => playerCountWith(n) >= realCount && ready.length + n >= minNodes) ??
    playableCounts[0] ??
    0
  );
}

/**
 * Divides the ready nodes into groups. If not everybody fits, simulated students watch rather than real ones. Nodes
 * keep their teams, whose links are open, so dividing the same nodes again changes nothing.
 */
export function castGroups(
  lab: TeamLab,
  activity: TeamLabActivity,
  presence: Presence,
  random: Random,
): TeamLabActivity['groups'] {
  const ready = readyNodes(presence);
  const sizes = sizesFor(lab, activity, ready.length);
  const teamMembers = new Set(activity.teams.flat());
  const randomKeys = new Map(ready.map(({ id }) => [id, random.fork(id).next()]));
  const byRandomKey = (a: Attendee, b: Attendee) => randomKeys.get(a.id)! - randomKeys.get(b.id)!;
  const players = ready
    .toSorted(
      (a, b) => +a.isSimulated - +b.isSimulated || +teamMembers.has(b.id) - +teamMembers.has(a.id) || byRandomKey(a, b),
    )
    .slice(0, sumOf(sizes));
  const ids = players.toSorted(byRandomKey).map(({ id }) => id);
  return divideIntoGroups(sizes, ids, activity.teams);
}
