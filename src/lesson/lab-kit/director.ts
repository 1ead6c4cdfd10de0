import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { LabLinkRule, TeamLabActivity } from '../../room/activity/activity.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import { type PlayerGroup, hasAllMembers } from './players.ts';
import type { Orders, ScriptStep } from './steps.ts';
import type { RoundReports } from './round.ts';
import { hasFixedSize } from './group-size.ts';

/**
 * Runs a lab's script, both in a real class and in the simulator. A script is a list of steps. Each may give orders to
 * nodes when it begins (`onStart`), such as to crash, and ends when `until` holds for every group of players.
 */

/** How far a round has got: its step with its cues, the lab's link rules that apply now, and who has left. */
export type RoundProgress = Pick<TeamLabActivity, 'step' | 'cues' | 'links' | 'gone'>;

export interface Advance {
  /** The same object as before if nothing has changed. */
  readonly progress: RoundProgress;
  /** What the step that begins now does to nodes. */
  readonly orders: readonly NodeOrder[];
  /** Whether the last step has ended. */
  readonly isOver: boolean;
}

export function advanceScript(lab: TeamLab, settings: object, before: RoundProgress, reports: RoundReports): Advance {
  const groups = reports.groups();
  const script = scriptOf(lab, settings);
  // A page that was reloaded must get every node's events again, or it would conclude that nothing has happened.
  if (before.step > 0 && !reports.areReady) return { progress: before, orders: [], isOver: false };
  const stepEnds = reports.areReady && groups.length > 0 && groups.every(script[before.step]?.until ?? (() => true));
  const isOver = stepEnds && before.step >= script.length - 1;
  if (isOver) return { progress: before, orders: [], isOver };
  const step = before.step + Number(stepEnds);
  const cues = stepEnds ? cuesOf(script[step]!, groups) : before.cues;
  const progress = { step, cues, links: linksOf(lab, groups, settings), gone: reports.gone };
  const { links, gone } = before;
  return {
    progress: JSON.stringify(progress) === JSON.stringify({ step: before.step, cues, links, gone }) ? before : progress,
    orders: stepEnds ? ordersOf(script[step]!, groups) : [],
    isOver,
  };
}

/** The lab's script, after a step that only waits for the players. `advanceScript` ends no step until all are ready. */
export const scriptOf = (lab: TeamLab, settings: object): readonly ScriptStep<AnyLabTypes>[] => [
  { label: 'All players are here', until: () => true },
  ...lab.steps(settings),
];

/** The groups that are through the current step. There are none if those alone couldn't make the lab's point. */
export function groupsToGoOnWith(
  lab: TeamLab,
  { settings, step, groups }: Pick<TeamLabActivity, 'settings' | 'step' | 'groups'>,
  reports: Pick<RoundReports, 'isReady' | 'groups'>,
): readonly PlayerGroup<AnyLabTypes>[] {
  const { until } = scriptOf(lab, settings)[step]!;
  const through = reports.groups().filter((group) => group.every(({ id }) => reports.isReady(id)) && until(group));
  return canMakeItsPoint(lab, groups, through) ? through : [];
}

/** Whether a group has nothing left to do: `until` holds from here on, and no later step gives orders or cues. */
export const hasFinished = (lab: TeamLab, settings: object, step: number, group: PlayerGroup<AnyLabTypes>): boolean =>
  scriptOf(lab, settings)
    .slice(step)
    .every(({ onStart, cue, until }, stepsAhead) => (stepsAhead === 0 || !(onStart ?? cue)) && until(group));

/**
 * The groups whose members a round no longer waits for, so it does no harm if their phones fall asleep. There are none
 * until every node has started the round (`areReady`), because no step ends before that.
 */
export const finishedGroups = (
  lab: TeamLab,
  { settings, step }: Pick<TeamLabActivity, 'settings' | 'step'>,
  reports: Pick<RoundReports, 'areReady' | 'groups'>,
): readonly PlayerGroup<AnyLabTypes>[] =>
  reports.areReady ? reports.groups().filter((group) => hasFinished(lab, settings, step, group)) : [];

/**
 * Whether the groups that are left still show what the lab is about. A lab with groups of several sizes compares them,
 * so it needs a group of each size.
 */
export function canMakeItsPoint(
  lab: TeamLab,
  startingGroups: TeamLabActivity['groups'],
  remainingGroups: readonly PlayerGroup<AnyLabTypes>[],
): boolean {
  if (hasFixedSize(lab))
    return startingGroups.every(({ length }) => remainingGroups.some(([{ group }]) => group.length === length));
  const hasEverybody = (group: PlayerGroup<AnyLabTypes>) =>
    hasAllMembers(group) && !group.some((self) => lab.group.hasDroppedOut?.(self));
  return remainingGroups.some((group) => lab.group.needs !== 'everybody' || hasEverybody(group));
}

/** The faults that the lab gives to links now, as link rules. */
export const linksOf = (
  lab: TeamLab,
  groups: readonly PlayerGroup<AnyLabTypes>[],
  settings: object,
): readonly LabLinkRule[] => {
  const classIds = groups.flat().map(({ id }) => id);
  const rules = groups.flatMap((group) => lab.links?.(group, settings, classIds) ?? []);
  // A hold is a rule of its own, because the lab's node carries it out, and not the link.
  return rules.flatMap(({ hold, ...rule }) => {
    const hasFaults = Object.keys(rule).length > ['from', 'to'].length;
    return [...(hasFaults ? [rule] : []), ...(hold ? [{ from: rule.from, to: rule.to, hold }] : [])];
  });
};

function cuesOf({ cue }: ScriptStep<AnyLabTypes>, groups: readonly PlayerGroup<AnyLabTypes>[]): RoundProgress['cues'] {
  return cue ? Object.fromEntries(groups.flatMap((group) => group.map((self) => [self.id, cue(self, group)]))) : {};
}

export function ordersOf(
  { onStart }: ScriptStep<AnyLabTypes>,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): readonly NodeOrder[] {
  const orders: NodeOrder[] = [];
  const recorder: Orders<AnyLabTypes> = {
    choose: (id, question, choice) =>
      orders.push({ do: 'decide', id, question: String(question), choice: choice as Json }),
    crash: (id, forMs, { keepDisk, onceAnswered }) => {
      // The crash waits until the node has sent its reply to a request of the type `onceAnswered`.
      const onceSent = onceAnswered === undefined ? {} : { onceSent: `${onceAnswered}-answer` };
      orders.push({ do: 'crash', id, forMs, keepDisk, ...onceSent });
    },
    pause: (id, ms) => orders.push({ do: 'pause', id, ms }),
  };
  for (const group of groups) onStart?.(recorder, group);
  return orders;
}
