import type { AnyLabTypes, LabTypes } from './protocol.ts';
import type { ChangedFiles } from '../../room/activity/changed-files.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** What a lab knows of the nodes that play it: the last values that each has reported. `round.ts` collects them. */

/** One node, as the teacher's page knows it. A student's page only knows its own node this way. */
export interface PlayerView<T extends LabTypes> {
  readonly id: NodeId;
  readonly group: readonly NodeId[];
  /** Its position in the group, from 0. This doesn't change when others leave. */
  readonly indexInGroup: number;
  readonly secret: T['secret'];
  readonly reported: Partial<T['reported']>;
  /** When the node last reported each field. */
  readonly reportedAt: { readonly [field in keyof T['reported']]?: Milliseconds };
  /** The student's own code, if it plays instead of the lab's protocol. */
  readonly ownCode: ChangedFiles | null;
  /**
   * The questions whose latest choice the node made for its student, each with that choice as JSON. The time had run
   * out, or the teacher or the script went on. A simulated student's own picks aren't among them.
   */
  readonly nodeChoices: { readonly [Q in keyof T['choices']]?: string };
  readonly isUp: boolean;
  /** When the node last crashed or paused in this round, and came back. Both are equal if only its return was seen. */
  readonly downAt: Milliseconds | null;
  readonly upAt: Milliseconds | null;
}

/** The subject of a sentence about a choice, so that a student gets neither praise nor blame for their node's. */
export const youOrYourNode = <T extends LabTypes>({ nodeChoices }: PlayerView<T>, question: keyof T['choices']) =>
  nodeChoices[question] === undefined ? 'You' : 'Your node';

/**
 * The nodes that play together, in order, without those that have left. A group that has lost a node which it `needs`
 * no longer counts.
 */
export type PlayerGroup<T extends LabTypes> = readonly [PlayerView<T>, PlayerView<T>, ...PlayerView<T>[]];

/** At least one: without a complete group, a round has no result. */
export type PlayerGroups<T extends LabTypes> = readonly [PlayerGroup<T>, ...PlayerGroup<T>[]];

export const hasGroups = (groups: readonly PlayerGroup<AnyLabTypes>[]): groups is PlayerGroups<AnyLabTypes> =>
  groups.length > 0;

/** Whether all members of a group are still here. Each player's own `group` still lists those who have left. */
export const hasAllMembers = (group: PlayerGroup<AnyLabTypes>): boolean => group.length === group[0].group.length;

export const hasOwnCode = (groups: readonly PlayerGroup<AnyLabTypes>[]): boolean =>
  groups.flat().some(({ ownCode }) => ownCode !== null);

/**
 * The groups that stand for the class in its result, slides and plots. A lab only explains its own protocol, so a group
 * in which a student's code runs is left out, unless there's no other.
 */
export function countedGroups<Groups extends readonly PlayerGroup<AnyLabTypes>[]>(groups: Groups) {
  const others = groups.filter((group) => !hasOwnCode([group]));
  return hasGroups(others) ? others : groups;
}
