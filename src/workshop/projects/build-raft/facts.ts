import type { Command, Entry } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/** What a student's Raft does, as others see it: what leaves its node, what it saves, and what it applies. */
type RaftAction =
  /** A vote has left the node. One that a crash keeps from leaving may be forgotten. A candidate votes for itself. */
  | { readonly kind: 'votes'; readonly term: number; readonly for: NodeId }
  /** An `append` has left the node, which shows that it leads that term. */
  | {
      readonly kind: 'leads';
      readonly to: NodeId;
      readonly term: number;
      readonly prevIndex: number;
      readonly entries: readonly Entry[];
    }
  /** The answer to an `append` has arrived, and it's no. */
  | { readonly kind: 'is refused'; readonly by: NodeId; readonly prevIndex: number; readonly askedAt: Milliseconds }
  | { readonly kind: 'applies'; readonly index: number; readonly command: string }
  | { readonly kind: 'saves'; readonly log: readonly Entry[] }
  /** This node's client issues a command (`asks`), or gets its result (`is answered`). */
  | { readonly kind: 'asks'; readonly command: Command }
  | { readonly kind: 'is answered'; readonly command: Command; readonly value: string }
  | { readonly kind: 'crashes' | 'restarts' | 'pauses' | 'resumes' }
  /** From now on, nothing is lost and nobody crashes. */
  | { readonly kind: 'calm' }
  /** From now on, no fault begins or ends, and most nodes can talk to each other. */
  | { readonly kind: 'stays so' }
  /** The run is over. `messages` is how many were sent since the faults ended. */
  | { readonly kind: 'end'; readonly messages: number };

export type RaftFact = RaftAction & {
  readonly at: Milliseconds;
  readonly id: NodeId;
  /**
   * The line of the student's code that caused this fact, such as `raft.ts:57`. Null if the run doesn't record lines.
   */
  readonly line: string | null;
};
export type FactOf<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>;
export type RecordFact = (id: NodeId, action: RaftAction, line?: string | null) => void;
