import type { GenericSchema } from 'valibot';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { Lane } from '../wire/lane.ts';
import type { Host } from './host.ts';

/** Its constructor opens nothing, and no method awaits: each call ends before the next begins. */
export interface Protocol<Message> {
  start(): void;

  /** The protocol may still send from within this call. The node cancels its timers. */
  stop?(): void;

  /**
   * `message` has passed the protocol's schema; `from` is the neighbour that sent it.
   *
   * @param number the sender's own number for the message, by which the trace knows it
   */
  receive(from: NodeId, message: Message, number?: number): void;

  neighbourUp?(id: NodeId): void;

  /** The reason is 'unwanted' if neither end needed the link. */
  neighbourDown?(id: NodeId, reason: string): void;

  /** A neighbour has sent a valid message, of any protocol, so it's alive. */
  heard?(from: NodeId): void;

  /**
   * This node didn't run for at least `gapMs`. Called before anything that waited is handled, so the node doesn't blame
   * others for its own silence.
   */
  resumed?(gapMs: Milliseconds): void;
}

export interface ProtocolDefinition<Message, P extends Protocol<Message>> {
  /** Short and unique in a node; it is in every frame. */
  readonly name: string;
  /** 1 to 255. Raise it whenever the schema changes; messages of other versions are dropped. */
  readonly version: number;
  readonly schema: GenericSchema<unknown, Message>;
  readonly lane: Lane;
  create(host: Host<Message>): P;
}
