import type { GenericSchema } from 'valibot';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { Lane } from '../wire/lane.ts';
import type { Host } from './host.ts';

/**
 * A distributed algorithm as one node runs it, such as gossip or Raft. It sends, stores and sets timers through its
 * `Host`, and only from `start` on. No method awaits, so each call ends before the next begins.
 */
export interface Protocol<Message> {
  start(): void;

  /** The protocol may still send from within this call. The node cancels its timers. */
  stop?(): void;

  /**
   * `message` has passed the protocol's schema; `from` is the neighbour that sent it.
   *
   * @param messageNumber the sender's sequence number for the message, which identifies it in the trace
   */
  receive(from: NodeId, message: Message, messageNumber?: number): void;

  neighbourUp?(id: NodeId): void;

  /** The reason is 'unwanted' if neither end needed the link. */
  neighbourDown?(id: NodeId, reason: string): void;

  /** A neighbour has sent a valid message, of any protocol, so it's alive. */
  heardFrom?(from: NodeId): void;

  /**
   * This node didn't run for at least `gapMs`. Called before anything that waited is handled, so the node doesn't blame
   * others for its own silence.
   */
  resumed?(gapMs: Milliseconds): void;
}

/** What a node needs to know to run a protocol: see `Node.add`. */
export interface ProtocolDefinition<Message, P extends Protocol<Message>> {
  /** Unique within a node. Keep it short, because every message carries it. */
  readonly name: string;
  /** 1 to 255. Raise it whenever the schema changes; messages of other versions are dropped. */
  readonly version: number;
  readonly schema: GenericSchema<unknown, Message>;
  /** Whether its messages travel on the reliable stream or as datagrams. */
  readonly lane: Lane;
  create(host: Host<Message>): P;
}
