import type { GenericSchema, InferOutput, ObjectEntries, ObjectSchema } from 'valibot';
import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Lane } from '../../node/wire/lane.ts';

/** A lab's protocol: the messages that it declares, and all that it can use on its node. `lab-node.ts` runs it. */

/**
 * For each type of message, the fields of its `body` and, if it's a request, those of its `answer`. Messages are
 * checked when they arrive.
 */
export type MessageSchemas = {
  readonly [type: string]: { readonly body: ObjectEntries; readonly answer?: ObjectEntries };
};

/** Returns its argument, and keeps its exact type for `Messages`. */
export const defineMessages = <const S extends MessageSchemas>(schemas: S): S => schemas;

export type Messages<S extends MessageSchemas> = {
  readonly [type in keyof S]: {
    readonly body: InferOutput<ObjectSchema<S[type]['body'], undefined>>;
    readonly answer: S[type] extends { readonly answer: infer Answer extends ObjectEntries }
      ? InferOutput<ObjectSchema<Answer, undefined>>
      : never;
  };
};

/** The type of the values that a node reports, from their schemas. */
export type Reported<S extends ObjectEntries> = { [field in keyof S]: InferOutput<S[field]> };

/**
 * The types of one lab, declared next to its protocol. Everything else in the lab is checked against them, so
 * a misspelt setting doesn't compile. All values are JSON.
 */
export interface LabTypes {
  /** The teacher's settings. They don't change during a round. */
  readonly settings: object;
  /** A secret for each node. No other node is told. */
  readonly secret?: object;
  /** The decisions that students make for their nodes during a round: for each one, the type of its options. */
  readonly choices?: object;
  /** Data that a node saves to disk, so that it survives a crash or a reload of the page. */
  readonly persisted?: object;
  /** What the host has besides its usual members, if the lab `uses` a service: see `services.ts`. */
  readonly services?: object;
  /** Values that a node reports for people to see. The newest of each field counts. The name `round` is taken. */
  readonly reported: object;
  readonly messages: {
    readonly [type: string]: { readonly body: object; readonly answer: object };
  };
}

/** For code that works with any lab: pages, the console and the tests. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: code that works with any lab can't know its types
export type AnyLabTypes = any;

export type MessageType<T extends LabTypes> = keyof T['messages'] & string;

export type Body<T extends LabTypes, M extends MessageType<T>> = T['messages'][M]['body'];

export type AnswerBody<T extends LabTypes, M extends MessageType<T>> = T['messages'][M]['answer'];

/** The replies to one request, by their senders. */
export type Answers<T extends LabTypes, M extends MessageType<T>> = ReadonlyMap<NodeId, AnswerBody<T, M>>;

/**
 * Everything that a protocol can use. It has no other way to reach a clock, chance or the network, so the
 * same code runs in a browser tab and in the simulator.
 */
export type LabHost<T extends LabTypes> = BasicHost<T> & (T extends { services: infer Services } ? Services : unknown);

export interface BasicHost<T extends LabTypes> {
  /** This node. */
  readonly self: NodeId;
  /** The teacher's settings. They don't change during a round. */
  readonly settings: T['settings'];
  /** Everyone who plays together, this node included, in the same order for all. Special roles come first. */
  readonly group: readonly NodeId[];
  /** The group without this node. */
  readonly others: readonly NodeId[];
  /** What the lab tells this node alone, such as that it's a traitor. */
  readonly secret: T['secret'];
  /** Uniform in [0, 1). */
  random(): number;
  /** For measuring how long something takes. It never goes back, whatever happens to the time of day. */
  monotonic(): Milliseconds;
  /** The time of day on this device. It may be wrong, and it jumps if somebody sets the clock. */
  wallClock(): Milliseconds;
  /** Calls back once, after this long. It returns a function that cancels the timer. */
  after(delay: Milliseconds, callback: () => void): Cancel;

  /** Everything this node has saved in this round, even before a crash. */
  readonly persisted: Partial<T['persisted']>;
  /**
   * Saves these fields to disk. Messages that you send afterwards wait until they're saved, so nobody ever
   * hears of something that this node could forget.
   */
  persist(fields: Partial<T['persisted']>): void;

  /** Sends a message once. It may get lost, so use `callWithRetry` if you need a reply. */
  send<M extends MessageType<T>>(to: NodeId, type: M, body: Body<T, M>): void;
  /**
   * Sends a request to each of these nodes, and retries every half second until it replies. Calls back once all have
   * replied, except those that have left the round for good.
   */
  callWithRetry<M extends MessageType<T>>(
    to: readonly NodeId[],
    type: M,
    body: Body<T, M>,
    onEnd: (answers: Answers<T, M>) => void,
  ): Cancel;
  /** Like `callWithRetry`, but calls back as soon as `enough` returns true. That may never happen. */
  callUntil<M extends MessageType<T>>(
    enough: (answers: Answers<T, M>) => boolean,
    to: readonly NodeId[],
    type: M,
    body: Body<T, M>,
    onEnd: (answers: Answers<T, M>) => void,
  ): Cancel;

  /**
   * Lets this node's student choose one of the options in `from`. If the teacher goes on first, `otherwise()` decides
   * instead. So it does after `withinMs`, if the lab gives the choice a `countdown` or the student is simulated.
   */
  choose<Q extends keyof T['choices']>(
    question: Q,
    from: readonly T['choices'][Q][],
    onChoice: (choice: T['choices'][Q]) => void,
    until?: { readonly withinMs: Milliseconds; readonly otherwise: () => T['choices'][Q] },
  ): Cancel;

  /** A signature that no other node can forge. It only counts in this round. */
  sign(text: string): string;
  /** Whether this is that node's signature of the text. */
  hasSigned(id: NodeId, text: string, signature: string): boolean;

  /** Shows these values to people. Protocols can't read them, so no decision can depend on them. */
  report(fields: Partial<T['reported']>): void;
  /**
   * Crashes this node for the rest of the round. What it has sent is still delivered, but it sends nothing more, and
   * no message, timer or choice reaches it. No other node is told. It stays in its group, and reports `crashed`.
   */
  crash(): void;
}

/**
 * What one node does in one round: at the start, and when a message arrives. There's a new player for each round, and
 * after a restart. You can answer a request later, but only once. If the request is retried, you don't get it again,
 * unless your node has restarted.
 */
export type Player<T extends LabTypes> = { start?(): void } & {
  [M in MessageType<T>]?: (from: NodeId, body: Body<T, M>, answer: (body: AnswerBody<T, M>) => void) => void;
};

export interface LabProtocol<T extends LabTypes> {
  /** The default is a `stream`, which loses no message while its link is open. A `datagram` can get lost. */
  readonly lane?: Lane;
  readonly messages: MessageSchemas;
  /** The type of everything that a node may report. A node that reports anything else is left out of the round. */
  readonly reports: { readonly [field in keyof T['reported']]-?: GenericSchema<T['reported'][field]> };
  /** After a restart, a node continues from what it saved. Without this, it watches until the next round. */
  readonly resumesAfterRestart?: true;
  create(this: void, host: LabHost<T>): Player<T>;
}
