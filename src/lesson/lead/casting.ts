import { type AnyLab, sumOf } from '../lab-kit/lab.ts';
import { groupsOf, groupSizes, isSameQuestion, smallestGroup } from '../lab-kit/round.ts';
import type { Lesson } from '../../room/lesson/lesson.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type Attendee, isAsleep, type Presence, readyNodes } from './presence.ts';

/** Who plays the next round, and with whom. Only nodes that are ready get a role. */

/**
 * Simulated students fill a class up to this size: groups of three and four, and a majority even if a few nodes fail.
 */
export const MIN_NODES = 7;

/** The groups that this many nodes form. If the question names a number, each group has exactly that size. */
function sizesFor(lab: AnyLab, { settings, size, teams }: Lesson, nodes: number): readonly number[] {
  if (nodes < smallestGroup(lab)) return [];
  const isOneGroup = teams.length === 0 && isSameQuestion(lab, settings, nodes, size);
  return groupSizes(lab, settings, nodes, isOneGroup ? nodes : size);
}

/**
 * How many simulated students should join in the place of those who are missing. It's the fewest with which the
 * question stays true, and nobody who is awake has to watch because others sleep.
 *
 * @param isNewStart the last round lost a node that it needed, so simulated students are to get the special roles
 */
export function standInsFor(lab: AnyLab, lesson: Lesson, presence: Presence, isNewStart: boolean): number {
  const ready = readyNodes(presence);
  const people = ready.filter(({ isSimulated }) => !isSimulated).length;
  const sleepers = presence.nodes.filter(isAsleep).length;
  const fewest = isNewStart ? Math.max(0, (lab.reservedRoles ?? 1) - (ready.length - people)) : 0;
  const most = Math.max(fewest, sleepers, lesson.size - ready.length);
  const rolesWith = (standIns: number) => sumOf(sizesFor(lab, lesson, ready.length + standIns));
  const possible = Array.from({ length: most - fewest + 1 }, (_, i) => fewest + i).filter((n) => rolesWith(n) > 0);
  const minNodes = Math.min(MIN_NODES, ready.length + sleepers);
  return possible.find((n) => rolesWith(n) >= people && ready.length + n >= minNodes) ?? possible[0] ?? 0;
}

/**
 * Divides the ready nodes into groups. If not everybody fits, simulated students watch rather than real ones. Nodes
 * keep their teams, whose links are open, so casting the same nodes again changes nothing.
 */
export function castOf(lab: AnyLab, lesson: Lesson, presence: Presence, random: Random): Lesson['groups'] {
  const ready = readyNodes(presence);
  const sizes = sizesFor(lab, lesson, ready.length);
  const inTeams = new Set(lesson.teams.flat());
  const lots = new Map(ready.map(({ id }) => [id, random.fork(id).next()]));
  const byLot = (a: Attendee, b: Attendee) => lots.get(a.id)! - lots.get(b.id)!;
  const players = ready
    .toSorted((a, b) => +a.isSimulated - +b.isSimulated || +inTeams.has(b.id) - +inTeams.has(a.id) || byLot(a, b))
    .slice(0, sumOf(sizes));
  const ids = players.toSorted(byLot).map(({ id }) => id);
  return groupsOf(sizes, ids, lesson.teams);
}
