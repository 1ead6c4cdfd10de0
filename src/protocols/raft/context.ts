import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Tree } from '../store/tree.ts';
import type { RaftMember } from './member.ts';
import type { Configuration, ElectionMessage } from './messages.ts';
import type { ElectionState, RaftNotes } from './notes.ts';
import type { Questions } from './questions.ts';

/** What the parts of `reconfigurable-raft.ts` know of their node, and what they can ask it to do. */
export interface RaftContext {
  readonly host: Host<ElectionMessage>;
  readonly tree: Tree;
  readonly questions: Questions;
  readonly notes: RaftNotes;

  /** Null until the node has founded the first configuration, or heard of one. */
  readonly configuration: Configuration | null;
  /** When this node entered its configuration, by its monotonic clock. */
  readonly enteredAt: Milliseconds;
  readonly members: readonly NodeId[];
  /** This node's Raft. Null unless it's a member of the configuration. */
  readonly member: RaftMember | null;
  /** The leader that this node hears, directly or through others. */
  readonly leader: NodeId | null;
  /** For how long this node has heard of no leader, divided by `slowness`. */
  readonly leaderlessMs: Milliseconds;
  state(): ElectionState;

  /** The teacher's choice: how many times slower elections run, so that people can follow them. */
  readonly slowMotion: number;
  /** Every timeout is multiplied by this: slow motion, times the slowdown of the configuration. */
  readonly slowness: number;
  /** How much longer this node waits for others, because it runs late itself. */
  readonly graceMs: Milliseconds;
  /** How long to wait for the answer to a question. */
  readonly answerWithinMs: Milliseconds;

  /** What the failure detector says, which may be wrong. */
  isDead(id: NodeId): boolean;
  /** Neither suspected nor declared dead. */
  isAlive(id: NodeId): boolean;
  maxMembers(): number;
  /** How many times slower the next configuration should run, for the size of the class. */
  slowdown(): number;
  /** In a large class, only these nodes may found the first configuration. All nodes find the same, in the same order. */
  founders(): readonly NodeId[] | null;

  /** Asks a node who leads. That also tells each of the two which configuration the other is in. */
  askWho(id: NodeId): void;
  /** Asks all nodes that may know. */
  askAround(): void;
  /**
   * Starts a new lineage from this node's own copy of the store, without the old configuration's majority.
   *
   * @param maxSilenceMs nodes that have been silent for longer don't become members
   */
  found(maxSilenceMs?: Milliseconds): void;
  /** Moves on to a configuration that others have begun. */
  adopt(next: Configuration): void;
}

// Timeouts that several parts share. Each is multiplied by `slowness`.

/** A node that has been silent for this long may be gone. This timeout is for when waiting longer is risky. */
export const SHORT_SILENCE_MS: Milliseconds = 1_000;

/** If nobody has been elected after this long, a majority of the members is probably gone. */
export const STUCK_MS: Milliseconds = 3_000;

/** After this long, what a node's latest message said about it is out of date. */
export const FRESH_MS: Milliseconds = 5_000;

/** If several nodes could found a configuration, they take turns, each this long after the one before. */
export const FOUNDERS_TURN_MS: Milliseconds = 1_000;
