import type { AnswerBody, LabTypes, MessageType, Body } from './protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { PlayerGroup, PlayerGroups } from './players.ts';
import type { Timeline } from '../../room/activity/timeline.ts';

/** What has happened in a round, for its slides and its time diagrams. `story.ts` reads it from the trace. */

/** A message of a round, as the nodes' traces have recorded it. */
export interface Message<T extends LabTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageType<T> | `${MessageType<T>}-answer`;
  readonly sentAt: Milliseconds;
  /** Null if it was lost, or if its link still holds it. */
  readonly arrivesAt: Milliseconds | null;
  readonly isHeld?: true;
  /**
   * For a reply, its request. Otherwise the message that its sender was handling, perhaps before a timer or a student's
   * choice. Null if the sender acted of its own accord, or if that message wasn't recorded.
   */
  readonly cause?: Message<T> | null;
  /** Only in a simulated round: the number by which a fault (`action.ts`) is aimed at this message. */
  readonly number?: number;
  /** What it carried, if its label needs that. Read it with `bodyIfType`. */
  readonly body?: object | undefined;
}

/** As much of a message as its sender and its receiver know. Only one from a history has its `cause`. */
export type SeenMessage<T extends LabTypes> = Pick<Message<T>, 'from' | 'to' | 'type' | 'body' | 'cause'>;

/** The body of each type of message, replies included. */
export type Bodies<T extends LabTypes> = { [M in MessageType<T>]: Body<T, M> } & {
  [M in MessageType<T> as `${M}-answer`]: AnswerBody<T, M>;
};

/** Undefined if the message has another type, or if its body wasn't recorded. */
export const bodyIfType = <T extends LabTypes, M extends keyof Bodies<T>>(
  message: Message<T> | SeenMessage<T> | null | undefined,
  type: M,
): Bodies<T>[M] | undefined => ((message?.type as string) === type ? (message?.body as Bodies<T>[M]) : undefined);

/** Everything that a node had reported by that time. */
export interface Report<T extends LabTypes> {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly reported: Partial<T['reported']>;
  /** The names of those fields that it reported at this moment. */
  readonly fields: readonly string[];
  /** The message that led to this report, as for `Message.cause`. */
  readonly cause?: Message<T> | null;
}

/** A choice that a student has made, or their node for them. */
export interface MadeChoice {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly question: string;
  /** As JSON. A hostile node can put any text here. */
  readonly choice: string;
  /** How long after it was asked for. */
  readonly afterMs: Milliseconds;
  readonly isByNode: boolean;
}

/** When a node began the round, and the seed of its random numbers. */
export interface Start {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly seed: string;
}

/** The history of a group, earliest first. */
export interface GroupHistory<T extends LabTypes> {
  readonly messages: readonly Message<T>[];
  readonly reports: readonly Report<T>[];
  readonly choices: readonly MadeChoice[];
  readonly starts: readonly Start[];
  readonly nameOf: (id: NodeId) => string;
}

/** A round as an observer has seen it. A history may have gaps, and nodes may have lied. */
export interface Seen<T extends LabTypes> {
  readonly groups: PlayerGroups<T>;
  readonly settings: T['settings'];
  readonly historyOf: (group: PlayerGroup<T>) => Omit<GroupHistory<T>, 'nameOf'>;
  /** The node of somebody who learns alone. If the lab picks one group as its example, it takes theirs. */
  readonly learner?: NodeId | undefined;
  /** In a lab whose nodes run simulations: its `runToShow`, if there is one and the page could play it. */
  readonly run?: Timeline | undefined;
}

/** The players as they were after these reports. */
export function groupAfter<T extends LabTypes>(group: PlayerGroup<T>, reports: readonly Report<T>[]): PlayerGroup<T> {
  return group.map((self) => {
    const own = reports.filter(({ id }) => id === self.id);
    const reportedAt = Object.fromEntries(own.flatMap(({ at, fields }) => fields.map((field) => [field, at])));
    return { ...self, reported: own.at(-1)?.reported ?? {}, reportedAt };
  }) as unknown as PlayerGroup<T>;
}

export const NO_HISTORY = { messages: [], reports: [], choices: [], starts: [] } as const;
