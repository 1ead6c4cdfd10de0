import type { TeamLabActivity } from '../../room/activity/activity.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { groupsToGoOnWith } from '../lab-kit/director.ts';
import type { AnyLabTypes } from '../lab-kit/protocol.ts';
import type { PlayerGroup } from '../lab-kit/players.ts';
import { MIN_SLEEP_MS } from './class.ts';
import { MAX_ARRIVING_MS } from './presence.ts';
import type { LeadState, OpenLab, StepClock } from './state.ts';

/**
 * One node can keep its group from finishing a step, by silence or by a lie, and the reports don't show which node that
 * is. So once half of the groups are through, a clock runs for each of the others. People get all the time that the
 * teacher gives them: a group's clock stands still while one of its students has a choice open.
 */

/** A group whose clock has run for this long is stuck. */
export const STUCK_AFTER_MS: Milliseconds = 10_000;

/** A group is known by the first node that it began with. */
const keyOf = ([{ group }]: PlayerGroup<AnyLabTypes>): NodeId => group[0]!;

export function advanceStepClock(
  clock: StepClock | null,
  state: LeadState,
  activity: TeamLabActivity,
  { lab, reports }: OpenLab,
): StepClock {
  const { now, room, startedAt } = state;
  if (clock?.step !== activity.step) return { step: activity.step, waitedMs: new Map(), readAt: now };
  const [groups, through] = [reports.groups(), groupsToGoOnWith(lab, activity, reports)];
  const areHalfThrough = 2 * through.length >= groups.length;
  const hasTeachersFault = activity.isDisturbed || room.rules.length > 0 || room.wall !== null;
  // A page that has just been reloaded is still collecting the nodes' reports.
  const lacksReports = !reports.areReady && now - startedAt < MAX_ARRIVING_MS;
  const elapsedMs = now - clock.readAt;
  if (!areHalfThrough || hasTeachersFault || lacksReports || elapsedMs > MIN_SLEEP_MS) return { ...clock, readAt: now };

  // A hurried node may pretend for ever that its student is choosing.
  const chooserIds = reports.openChoices.map(({ id }) => id).filter((id) => !activity.hurried.includes(id));
  const throughKeys = through.map(keyOf);
  const waitedMs = new Map(clock.waitedMs);
  for (const group of groups) {
    const key = keyOf(group);
    if (throughKeys.includes(key)) waitedMs.delete(key);
    else if (!group.some(({ id }) => chooserIds.includes(id))) waitedMs.set(key, (waitedMs.get(key) ?? 0) + elapsedMs);
  }
  return { ...clock, waitedMs, readAt: now };
}

export const isStuck = ({ waitedMs }: StepClock, group: PlayerGroup<AnyLabTypes>): boolean =>
  (waitedMs.get(keyOf(group)) ?? 0) >= STUCK_AFTER_MS;
