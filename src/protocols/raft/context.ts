import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Tree } from '../store/tree.ts';
import type { RaftMember } from './member.ts';
import type { Configuration, RaftWireMessage } from './messages.ts';
import type { ElectionState, RaftAnnotations } from './annotations.ts';
import type { Rpc } from './rpc.ts';

/**
 * What the state machines around Raft (bootstrap, catch-up, reconfiguration and so on) know of their node, and what
 * they can ask it to do. `ReconfigurableRaft` implements it. A configuration is a fixed set of members with a log of
 * its own. To found one is to create it from one node's copy of the store, and not through an earlier one's log.
 */
export interface RaftContext {
  readonly host: Host<RaftWireMessage>;
  /** The replicated state machine: this node's copy of the store. */
  readonly tree: Tree;
  readonly rpc: Rpc;
  readonly annotations: RaftAnnotations;

  /** Null until the node has founded the first configuration, or heard of one. */
  readonly configuration: Configuration | null;
  /** When this node entered its configuration, by its monotonic clock. */
  readonly configurationEnteredAt: Milliseconds;
  readonly members: readonly NodeId[];
  /** This node's Raft. Null unless it's a member of the configuration. */
  readonly member: RaftMember | null;
  /** The leader, if this node has had recent news of it, directly or through others. */
  readonly leader: NodeId | null;
  /** For how long this node has had no news of a leader, divided by `timeoutFactor`. */
  readonly leaderlessMs: Milliseconds;
  state(): ElectionState;

  /** How many times slower the teacher has made elections, so that people can follow them. */
  readonly slowMotion: number;
  /** Every timeout is multiplied by this: `slowMotion`, times the configuration's slowdown for the class size. */
  readonly timeoutFactor: number;
  /** Extra time that this node gives others while its own timers fire late, which shows that the machine is busy. */
  readonly graceMs: Milliseconds;
  readonly replyTimeoutMs: Milliseconds;

  /** Whether the failure detector has declared that node dead. It may be wrong. */
  isDead(id: NodeId): boolean;
  /** Neither suspected nor declared dead. */
  isAlive(id: NodeId): boolean;
  maxMembers(): number;
  /** How many times slower the next configuration should run, since a larger class shares the same network. */
  slowdownForClassSize(): number;
  /**
   * The nodes that may found the first configuration of a class that is too large for a full mesh. Every node computes
   * the same list. Null in a smaller class, where any node may.
   */
  founders(): readonly NodeId[] | null;

  /** Asks a node who leads. That also tells each of the two which configuration the other is in. */
  askWhoLeads(id: NodeId): void;
  /** Asks all neighbours who leads, and also the members and the leader that it has no link to. */
  askAllWhoLeads(): void;
  /**
   * Founds a configuration from this node's own copy of the store, without the old configuration's majority.
   *
   * @param maxSilenceMs nodes that have been silent for longer don't become members
   */
  foundConfiguration(maxSilenceMs?: Milliseconds): void;
  /** Moves on to a configuration that others have begun. */
  adopt(next: Configuration): void;
}

// Timeouts that several state machines around Raft share. Each is multiplied by `timeoutFactor`.

/** A node that has been silent for this long may be gone. The leader drops such a member if the majority is at risk. */
export const SHORT_SILENCE_MS: Milliseconds = 1_000;

/** If nobody has been elected after this long, a majority of the members is probably gone. */
export const STALLED_ELECTION_MS: Milliseconds = 3_000;

/** After this long, what a node's latest message said about it is out of date. */
export const STATUS_TTL_MS: Milliseconds = 5_000;

/** If several nodes could found a configuration, they take turns, each this long after the one before. */
export const FOUNDERS_TURN_MS: Milliseconds = 1_000;
