import type { Incarnation, Json, Milliseconds, NodeId } from '../vocabulary.ts';

/** Undoes what returned it. Calling it again does nothing. */
export type Cancel = () => void;

/**
 * Everything that a protocol can use. The same protocol runs in a browser tab and in the simulator,
 * because it has no other way to reach a clock, a network or random numbers.
 */
export interface Host<Message> {
  readonly self: NodeId;

  /** Rises with every restart, even with amnesia. */
  readonly incarnation: Incarnation;

  /** The nodes with an open link to this one, in a stable order. */
  neighbours(): readonly NodeId[];

  /** This node's own clock. It may run fast or slow, but never goes back. Its zero means nothing. */
  monotonic(): Milliseconds;

  /** Milliseconds since 1970, as this node believes. This clock can be wrong, and it can jump. */
  wallClock(): Milliseconds;

  /** Uniform in [0, 1). */
  random(): number;

  /** Proves to everybody that this node has said this. */
  sign(text: string): Uint8Array;

  /** Whether that node has signed this, for the same protocol in this room. */
  hasSigned(id: NodeId, text: string, proof: Uint8Array): boolean;

  /**
   * A message authentication code (MAC): like a signature that only `to` can check. It takes a hundredth of the time, so
   * it's for frequent messages.
   */
  authenticate(to: NodeId, text: string): Uint8Array;

  /** Whether that node has made this MAC of this text, for this node. */
  hasAuthenticated(id: NodeId, text: string, proof: Uint8Array): boolean;

  /**
   * Best effort: the message can be lost, late, duplicated or out of order, and is lost without an open link.
   *
   * @param detail is recorded with the `send` event, and isn't sent
   */
  send(to: NodeId, message: Message, detail?: Detail): void;

  /** Calls back once, after `delay` on this node's monotonic clock, unless the node stops. */
  after(delay: Milliseconds, callback: () => void): Cancel;

  /** Stable storage for this protocol only. */
  readonly disk: ProtocolDisk;

  /** Records an event. Views, checkers and exports only see what was recorded. */
  record(kind: string, detail: Detail): void;
}

/**
 * Survives a crash. Everything that a step stores becomes durable together, and its messages only leave after
 * that. So nobody hears of anything that this node might forget.
 */
export interface ProtocolDisk {
  /** A copy of the latest value, from this incarnation or an earlier one. */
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

export type Detail = { readonly [key: string]: string | number | boolean | null };
