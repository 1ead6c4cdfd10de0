import type { LinkRule } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { Lesson } from '../../room/lesson/lesson.ts';
import type { Json } from '../../node/vocabulary.ts';
import { type AnyLab, type AnyLabTypes, type Group, isComplete, type Room, type Step } from './lab.ts';
import type { RoundReports } from './round.ts';

/** Leads a round from its first step to its last one, both in a real class and in the simulator. */

/** How far a round has got. */
export type Progress = Pick<Lesson, 'step' | 'links' | 'gone'>;

export interface Advance {
  /** The same object as before if nothing has changed. */
  readonly progress: Progress;
  /** What the step that begins now does to nodes. */
  readonly orders: readonly NodeOrder[];
  /** The last step has ended. */
  readonly isOver: boolean;
}

export function nextMove(lab: AnyLab, settings: object, before: Progress, notes: RoundReports): Advance {
  const groups = notes.groups();
  const script = scriptOf(lab, settings);
  // A page that was reloaded must get every node's events again, or it would conclude that nothing has happened.
  const hasEnded = notes.areReady && groups.length > 0 && groups.every(script[before.step]?.until ?? (() => true));
  const isOver = hasEnded && before.step >= script.length - 1;
  if (isOver) return { progress: before, orders: [], isOver };
  const step = before.step + Number(hasEnded);
  const progress = { step, links: linksOf(lab, groups, settings), gone: notes.gone };
  const { links, gone } = before;
  return {
    progress: JSON.stringify(progress) === JSON.stringify({ step: before.step, links, gone }) ? before : progress,
    orders: hasEnded ? ordersOf(script[step]!, groups) : [],
    isOver,
  };
}

/** `nextMove` ends no step until everybody is ready, so the first one waits for nothing else. */
export const scriptOf = (lab: AnyLab, settings: object): readonly Step<AnyLabTypes>[] => [
  { label: 'All players are here', until: () => true },
  ...lab.script(settings),
];

/** Whether a group has nothing left to do. It may be ahead of the others, but not past a step that has yet to act. */
export const hasFinished = (lab: AnyLab, settings: object, step: number, group: Group<AnyLabTypes>): boolean =>
  scriptOf(lab, settings)
    .slice(step)
    .every(({ does, until }, ahead) => (ahead === 0 || !does) && until(group));

/**
 * The groups whose members a round no longer waits for, so that they may sleep. There are none until everybody is
 * ready, because no step ends before that.
 */
export const finishedGroups = (
  lab: AnyLab,
  { settings, step }: Pick<Lesson, 'settings' | 'step'>,
  reports: Pick<RoundReports, 'areReady' | 'groups'>,
): readonly Group<AnyLabTypes>[] =>
  reports.areReady ? reports.groups().filter((group) => hasFinished(lab, settings, step, group)) : [];

/**
 * Whether the groups that are left still show what the lab is about. A lab with groups of several sizes compares them,
 * so it needs one of each.
 */
export function canMakeItsPoint(lab: AnyLab, cast: Lesson['groups'], left: readonly Group<AnyLabTypes>[]): boolean {
  if (lab.groups) return cast.every(({ length }) => left.some((group) => group.length === length));
  const hasEverybody = (group: Group<AnyLabTypes>) =>
    isComplete(group) && !group.some((self) => lab.hasDroppedOut?.(self));
  return left.some((group) => !lab.needsEverybody || hasEverybody(group));
}

export const linksOf = (lab: AnyLab, groups: readonly Group<AnyLabTypes>[], settings: object): readonly LinkRule[] =>
  groups.flatMap((group) => lab.links?.(group, settings) ?? []);

export function ordersOf({ does }: Step<AnyLabTypes>, groups: readonly Group<AnyLabTypes>[]): readonly NodeOrder[] {
  const orders: NodeOrder[] = [];
  const room: Room<AnyLabTypes> = {
    choose: (id, question, choice) =>
      orders.push({ do: 'decide', id, question: String(question), choice: choice as Json }),
    crash: (id, forMs, { keepDisk, onceAnswered }) => {
      const onceSent = onceAnswered === undefined ? {} : { onceSent: `${onceAnswered}-answer` };
      orders.push({ do: 'crash', id, forMs, keepDisk, ...onceSent });
    },
    pause: (id, ms) => orders.push({ do: 'pause', id, ms }),
  };
  for (const group of groups) does?.(room, group);
  return orders;
}
