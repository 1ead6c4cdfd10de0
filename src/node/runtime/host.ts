import type { Incarnation, Json, Milliseconds, NodeId } from '../vocabulary.ts';

/** Cancels the timer, request or subscription that returned this function. Calling it again does nothing. */
export type Cancel = () => void;

/**
 * Everything that a protocol can use. The same protocol runs in a browser tab and in the simulator,
 * because it has no other way to reach a clock, a network or random numbers.
 */
export interface Host<Message> {
  readonly self: NodeId;

  /** Counts this node's starts, from 1. It rises with every restart, even if the disk was lost. */
  readonly incarnation: Incarnation;

  /** The nodes with an open link to this one, in a stable order. */
  neighbours(): readonly NodeId[];

  /** This node's own clock. It may run fast or slow, but never goes back. Its zero means nothing. */
  monotonic(): Milliseconds;

  /** Milliseconds since 1970, as this node believes. This clock can be wrong, and it can jump. */
  wallClock(): Milliseconds;

  /** Uniform in [0, 1). */
  random(): number;

  /** A signature of `text` by this node, which every node can verify with `hasSigned`. */
  sign(text: string): Uint8Array;

  /** Whether `proof` is the signature of `text` by the node `id`, made for the same protocol in this room (class). */
  hasSigned(id: NodeId, text: string, proof: Uint8Array): boolean;

  /**
   * A message authentication code (MAC): like a signature that only `to` can verify. It's a hundred times faster than
   * `sign`, so it suits frequent messages.
   */
  authenticate(to: NodeId, text: string): Uint8Array;

  /** Whether `proof` is a MAC of `text` that the node `id` has made for this node. */
  hasAuthenticated(id: NodeId, text: string, proof: Uint8Array): boolean;

  /**
   * Counts a message against the neighbour that has brought it, as if the frame had been invalid. Only call this for
   * what no honest node would pass on: after too many, the node ignores that neighbour, and the teacher sees its name.
   */
  blame(neighbour: NodeId, reason: 'schema' | 'signature'): void;

  /**
   * Best effort: the message can be lost, late, duplicated or out of order, and is lost without an open link.
   *
   * @param detail is added to the `send` event in the trace, and isn't sent
   */
  send(to: NodeId, message: Message, detail?: Detail): void;

  /** Calls back once, after `delay` on this node's monotonic clock, unless the node stops. */
  after(delay: Milliseconds, callback: () => void): Cancel;

  /** Stable storage for this protocol only. */
  readonly disk: ProtocolDisk;

  /** Adds an annotation to this node's trace, the log of its events. Diagrams and checkers see only the trace. */
  record(kind: string, detail: Detail): void;
}

/**
 * A key-value store that survives a crash. A step is one call into the node, such as for a message or a timer.
 * Everything that a step stores becomes durable together, and its messages only leave after that. So nobody hears of
 * anything that this node might forget.
 */
export interface ProtocolDisk {
  /** A copy of the latest value, whether it was put before or after the last restart. */
  get(key: string): Json | undefined;

  put(key: string, value: Json): void;

  delete(key: string): void;

  /** In the order in which they were first put. */
  keys(): readonly string[];

  /**
   * Calls back once everything stored up to the end of this step is durable: then it's safe to tell a user that
   * it's done. Returns false if it never will, because too much waits for the disk or the node has ended.
   */
  whenDurable(callback: () => void): boolean;
}

/** The named values that a protocol attaches to an event in the trace. */
export type Detail = { readonly [key: string]: string | number | boolean | null };
