import type { Incarnation, Milliseconds, NodeId } from '../vocabulary.ts';

/**
 * Everything that a node lets others see. Each event says where and when it happened, by all of the node's clocks.
 */
export type TraceEvent = Stamp & Happening;

export interface Stamp {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  /** From 1, without gaps. */
  readonly sequence: number;
  readonly lamport: number;
  readonly vector: { readonly [node: string]: number };
  /** True milliseconds since 1970. No node knows them, only observers. */
  readonly at: Milliseconds;
  /** The time of day, as the node believed. */
  readonly wall: Milliseconds;
  readonly monotonic: Milliseconds;
}

export type Happening =
  | { readonly type: 'start' }
  | { readonly type: 'stop' }
  /** Follows `start` in a later incarnation, which found this many entries on its disk: none with amnesia. */
  | { readonly type: 'restart'; readonly entries: number }
  /** The last event of an incarnation that crashed. */
  | { readonly type: 'crash' }
  /**
   * If the teacher paused the node, the pause begins here, and its length isn't known yet (null). A real freeze is
   * noticed afterwards, and `lengthMs` is the least that it lasted.
   */
  | { readonly type: 'pause'; readonly lengthMs: Milliseconds | null }
  /** `lost` frames didn't fit into its buffer. */
  | { readonly type: 'resume'; readonly pausedMs: Milliseconds; readonly lost: number }
  /** A step's data is on its way to the disk. Writes are counted from 1 in each incarnation. */
  | {
      readonly type: 'store';
      readonly write: number;
      readonly entries: number;
      readonly bytes: number;
    }
  | {
      readonly type: 'send';
      readonly to: NodeId;
      readonly protocol: string;
      /** The type of the message; empty if the protocol has only one. */
      readonly kind: string;
      readonly message: number;
      readonly bytes: number;
      /** What the protocol has recorded about the message. Labs record its cause. */
      readonly detail?: EventDetail;
    }
  | {
      readonly type: 'receive';
      readonly from: NodeId;
      readonly protocol: string;
      readonly message: number;
      readonly bytes: number;
    }
  /** For a callback that waited for the disk, the peer is the node itself. */
  | {
      readonly type: 'drop';
      readonly peer: NodeId;
      readonly protocol: string;
      readonly reason: DropReason;
    }
  | { readonly type: 'up'; readonly peer: NodeId }
  | { readonly type: 'down'; readonly peer: NodeId; readonly reason: string }
  /**
   * The teacher or a student changed the network, or the teacher gave this node an order. `title` is the same at every
   * node.
   */
  | {
      readonly type: 'order';
      readonly title: string;
      /** The version of the room's state that has the change. Null if only this node got an order. */
      readonly version: number | null;
      /** The faults that this node is under from now on. Null if they haven't changed. */
      readonly under: ActiveFaults | null;
    }
  /** The peer kept sending garbage. */
  | { readonly type: 'quarantine'; readonly peer: NodeId; readonly untilMonotonic: Milliseconds }
  | {
      readonly type: 'note';
      readonly protocol: string;
      readonly kind: string;
      readonly detail: EventDetail;
    };

type EventDetail = { readonly [key: string]: string | number | boolean | null };

/** Link rules and node conditions in a trace: plain values by name. */
export interface ActiveFaults {
  readonly links: readonly { readonly to: NodeId; readonly rule: AppliedFaults }[];
  readonly node: AppliedFaults;
}
export type AppliedFaults = { readonly [field: string]: number | boolean | string };

/** The order matters on the wire. */
export const DROP_REASONS = [
  'no-link',
  'overflow',
  'too-large',
  'malformed',
  'version',
  'checksum',
  'other-room',
  'impostor',
  'unknown-protocol',
  'schema',
  'stale-incarnation',
  'quarantined',
] as const;
export type DropReason = (typeof DROP_REASONS)[number];
