import type { Command, Entry } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/** A run of a student's Raft is recorded as a list of facts, and the rules in `rules.ts` check nothing else. */

/** What can be observed from outside a Raft: what leaves its node, what it saves and applies, and the run's faults. */
type RaftAction =
  /**
   * A vote has left the node. A vote that a crash keeps from leaving isn't recorded, since the node may safely forget
   * it. A candidate's request for votes counts as its vote for itself.
   */
  | { readonly kind: 'votes'; readonly term: number; readonly candidate: NodeId }
  /** An `append` (AppendEntries) has left the node, which shows that it leads that term. */
  | {
      readonly kind: 'leads';
      readonly to: NodeId;
      readonly term: number;
      readonly prevIndex: number;
      readonly entries: readonly Entry[];
    }
  /** The leader has received a refusal of the `append` that it sent at `askedAt`. */
  | {
      readonly kind: 'is refused';
      readonly follower: NodeId;
      readonly prevIndex: number;
      readonly askedAt: Milliseconds;
    }
  /** The node has applied a log entry to its state machine. `command` is the command's id, `client/number`. */
  | { readonly kind: 'applies'; readonly index: number; readonly command: string }
  /** The node has persisted this log. */
  | { readonly kind: 'saves'; readonly log: readonly Entry[] }
  /** This node's client issues a command (`asks`), or gets its result (`is answered`). */
  | { readonly kind: 'asks'; readonly command: Command }
  | { readonly kind: 'is answered'; readonly command: Command; readonly value: string }
  | { readonly kind: 'crashes' | 'restarts' | 'pauses' | 'resumes' }
  /** All faults have been healed. From now on, no message is lost and no node crashes. */
  | { readonly kind: 'faults end' }
  /** From now on, no fault begins or ends, and a majority of the nodes can talk to each other. */
  | { readonly kind: 'faults stay' }
  /** The run is over. `messageCount` is how many messages were sent since the faults ended. */
  | { readonly kind: 'end'; readonly messageCount: number };

export type RaftFact = RaftAction & {
  /** The virtual time since the run began. */
  readonly at: Milliseconds;
  /** Where it happened. A fact about the whole run names an arbitrary node. */
  readonly nodeId: NodeId;
  /** The line of the student's code that caused this fact, such as `raft.ts:57`. Null if lines aren't recorded. */
  readonly line: string | null;
};
export type FactOf<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>;
export type RecordFact = (id: NodeId, action: RaftAction, line?: string | null) => void;
