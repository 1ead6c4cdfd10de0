/** Everything that your Raft can use. It has no other way to reach a clock, chance, the disk or the network. */
declare module 'netsplit' {
  export type NodeId = string;
  export type Cancel = () => void;

  export interface Command {
    /** Who asks, and which of its commands this is. A retried command has the same number. */
    client: string;
    number: number;
    does: 'get' | 'put' | 'append';
    key: string;
    value: string;
  }

  export interface Entry {
    term: number;
    command: Command;
  }

  /** Figure 2 of the paper: each question, and its answer. Entries are counted from 1. */
  export interface Messages {
    vote: [{ term: number; lastIndex: number; lastTerm: number }, { term: number; yes: boolean }];
    append: [
      { term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number },
      { term: number; yes: boolean },
    ];
    /**
     * From a client, to any node. `value` is what a `get` has read, otherwise ''. If it isn't done, the client asks `leader`
     * next, or anybody if that's null.
     */
    command: [Command, { done: boolean; value: string; leader: NodeId | null }];
  }

  export interface Persisted {
    term: number;
    votedFor: NodeId | null;
    log: Entry[];
  }

  export interface Host {
    /** This node. */
    readonly self: NodeId;
    /** All nodes, this one included. */
    readonly group: readonly NodeId[];
    /** All nodes except this one. */
    readonly others: readonly NodeId[];
    /** At least 0, and less than 1. */
    random(): number;
    /** Milliseconds. It never goes back. */
    monotonic(): number;
    /** Calls back once, after this long. It returns a function that cancels the timer. */
    after(delayMs: number, callback: () => void): Cancel;
    /** What this node has saved, even before a crash. At first, it's {}. */
    readonly persisted: Partial<Persisted>;
    /** Messages that you send afterwards wait until this is on disk. What you leave out stays as it was. */
    persist(some: Partial<Persisted>): void;
    /**
     * Asks one node once. That may be this one. Its answer may come late, or never. In class, an `append` with more than 256
     * entries is lost.
     */
    ask<M extends 'vote' | 'append'>(
      to: NodeId,
      type: M,
      question: Messages[M][0],
      onAnswer: (answer: Messages[M][1]) => void,
    ): void;
    /**
     * Asks several, again every half second, until `enough` returns true or you cancel it. That may never happen. This node's own
     * vote isn't among the answers.
     */
    callUntil<M extends 'vote' | 'append'>(
      enough: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => boolean,
      to: readonly NodeId[],
      type: M,
      question: Messages[M][0],
      onEnd: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => void,
    ): Cancel;
    /**
     * From step 2 on, say which entry you apply: its index, and `${client}/${number}` of its command. You needn’t say
     * `leads`, unless a node leads without any others, or gives up within its term.
     */
    report(news: { leads?: boolean; applied?: number; command?: string }): void;
  }

  /** What your function returns. `start` runs first, also after a restart. The others run when a question arrives. */
  export type Player = { start?(): void } & {
    [M in keyof Messages]?: (from: NodeId, question: Messages[M][0], answer: (answer: Messages[M][1]) => void) => void;
  };
}

interface Console {
  log(...all: unknown[]): void;
}
declare var console: Console;
