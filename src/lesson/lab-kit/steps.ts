import { type CUE } from './choice.ts';
import type { LabTypes, MessageType } from './protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LabLinkRule } from '../../room/activity/activity.ts';
import type { PlayerGroup, PlayerView } from './players.ts';

/** What is done to a round from outside: its steps, and the faults of its links. `director.ts` carries that out. */

/** One step of a round's script. All groups begin a step together. */
export interface ScriptStep<T extends LabTypes> {
  readonly label: string;
  /** What is done to the group's nodes when the step begins. */
  readonly onStart?: (orders: Orders<T>, group: PlayerGroup<T>) => void;
  /**
   * What each player is told when the step begins: see `cues.ts`. Prefer it to an order for each node, because the
   * server limits how quickly the teacher's page can send those.
   */
  readonly cue?: (self: PlayerView<T>, group: PlayerGroup<T>) => T['choices'][typeof CUE & keyof T['choices']];
  /**
   * Whether the group has finished the step. Once it's true, it must stay true while other groups catch up, so ask whether
   * something has ever happened, and not whether it's so now.
   */
  readonly until: (group: PlayerGroup<T>) => boolean | undefined;
  /** Progress, from 0 to 1. Leave it out if it isn't known. */
  readonly progress?: (group: PlayerGroup<T>) => number;
}

/** The actions on nodes that a step of the script can use. */
export interface Orders<T extends LabTypes> {
  choose<Q extends keyof T['choices']>(id: NodeId, question: Q, choice: T['choices'][Q]): void;
  /** Crashes a node at once or, with `onceAnswered`, just after it has replied to a request of that type. */
  crash(
    id: NodeId,
    forMs: Milliseconds,
    how: { readonly keepDisk: boolean; readonly onceAnswered?: MessageType<T> },
  ): void;
  /** Stops a node for a while. It doesn't notice. */
  pause(id: NodeId, forMs: Milliseconds): void;
}

/** The same faults in both directions between two nodes. */
export function linkRulesBetween(a: NodeId, b: NodeId, rule: Omit<LabLinkRule, 'from' | 'to'>): LabLinkRule[] {
  return [
    { from: a, to: b, ...rule },
    { from: b, to: a, ...rule },
  ];
}
