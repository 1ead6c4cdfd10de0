import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * The contract between a Raft and the node that runs it. `raft.ts` implements it, and so does a student's Raft.
 * Students' code uses these names, so they can't change.
 */

export interface Command {
  /** A retried command has the same number. */
  readonly client: string;
  readonly number: number;
  readonly does: 'get' | 'put' | 'append';
  readonly key: string;
  readonly value: string;
}

export interface Entry {
  readonly term: number;
  readonly command: Command;
}

/** Figure 2 of the paper: each question, and its answer. */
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
  /** From a client. If it isn't done, the client asks `leader` next, or anybody if that's null. */
  command: [Command, { readonly done: boolean; readonly value: string; readonly leader: NodeId | null }];
}

/** Entries are counted from 1. */
export interface Persisted {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly Entry[];
}

export interface Host {
  readonly self: NodeId;
  /** All members of the configuration, this node included. */
  readonly group: readonly NodeId[];
  readonly others: readonly NodeId[];
  /** Uniform in [0, 1). */
  random(): number;
  monotonic(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
  /** What this node has saved, even before a crash. */
  readonly persisted: Partial<Persisted>;
  /** Messages that are sent afterwards wait until this is on disk. */
  persist(changes: Partial<Persisted>): void;
  /** The answer may come late, or never. */
  ask<M extends 'vote' | 'append'>(
    to: NodeId,
    type: M,
    body: Messages[M][0],
    onAnswer: (answer: Messages[M][1]) => void,
  ): void;
  /** Which entry it applies: its index, and `${client}/${number}`. */
  report(news: { readonly leads?: boolean; readonly applied?: number; readonly command?: string }): void;
}

/** One node's Raft, as its host sees it: `start`, and a handler for each type of message. */
export type Player = { start?(): void } & {
  [M in keyof Messages]?: (from: NodeId, body: Messages[M][0], answer: (body: Messages[M][1]) => void) => void;
};

export type Raft = (host: Host) => Player;
