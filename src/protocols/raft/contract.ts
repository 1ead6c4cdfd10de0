import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * The contract between a Raft (`election-and-replication.ts`, or a student's own) and the node that runs it. Students'
 * code uses these names, so they can't change.
 */

/** A client's operation on the replicated key-value store. */
export interface Command {
  readonly client: string;
  /** The client's sequence number. A retried command has the same one, so that it takes effect once. */
  readonly number: number;
  /** `append` adds `value` to the end of the key's present value. */
  readonly does: 'get' | 'put' | 'append';
  readonly key: string;
  readonly value: string;
}

export interface Entry {
  readonly term: number;
  readonly command: Command;
}

/**
 * Each RPC as [request, reply]. `vote` and `append` are RequestVote and AppendEntries of the paper's figure 2, where
 * `yes` is called voteGranted or success, and `commit` is leaderCommit.
 */
export interface Messages {
  vote: [
    { readonly term: number; readonly lastIndex: number; readonly lastTerm: number },
    { readonly term: number; readonly yes: boolean },
  ];
  append: [
    {
      readonly term: number;
      readonly prevIndex: number;
      readonly prevTerm: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    },
    { readonly term: number; readonly yes: boolean },
  ];
  /**
   * A client's request. `done` says that the command was applied, and `value` is what a `get` has read. Otherwise the
   * client retries at `leader`, or at any node if that's null.
   */
  command: [Command, { readonly done: boolean; readonly value: string; readonly leader: NodeId | null }];
}

/** The state that survives a crash. Log indexes begin at 1, so entry 1 is `log[0]`. */
export interface Persisted {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly Entry[];
}

/** All that a Raft can ask of its node: time, randomness, messages and the disk. */
export interface Host {
  readonly self: NodeId;
  /** All of Raft's members, this node included. */
  readonly group: readonly NodeId[];
  readonly others: readonly NodeId[];
  /** Uniform in [0, 1). */
  random(): number;
  monotonic(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
  /** The state that this node has saved, in this incarnation or before a crash. */
  readonly persisted: Partial<Persisted>;
  /** Messages that are sent afterwards wait until the changes are on disk. */
  persist(changes: Partial<Persisted>): void;
  /** Sends an RPC. The answer may come late, or never. */
  ask<M extends 'vote' | 'append'>(
    to: NodeId,
    type: M,
    body: Messages[M][0],
    onAnswer: (answer: Messages[M][1]) => void,
  ): void;
  /**
   * Tells the host that this node has begun or ceased to lead (`leads`), or that it's applying an entry. `applied` is
   * that entry's index, and `command` is `${client}/${number}` of its command.
   */
  report(news: { readonly leads?: boolean; readonly applied?: number; readonly command?: string }): void;
}

/** One node's Raft, as its host sees it: `start`, and a handler for each type of message. */
export type Player = { start?(): void } & {
  [M in keyof Messages]?: (from: NodeId, body: Messages[M][0], answer: (body: Messages[M][1]) => void) => void;
};

export type Raft = (host: Host) => Player;
