import * as v from 'valibot';
import { arrayUpTo } from '../../../node/wire/bounds.ts';
import type { Cancel } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import { defineMessages, type LabHost, type Messages, type Reported, pickRandom } from '../../../lesson/lab-kit/lab.ts';

/**
 * What the three elections in `elections.ts` share: their messages, the reports that nodes show to the class, and a
 * node’s view of who leads. In each round of the lab there is one fault: the class is split, or the leader crashes or
 * is paused.
 */

/** A leader needs ten minutes to fill its log, and a round takes less than one. */
export const MAX_LOG_LENGTH = 2_000;

/** So many fit into a report, however high they are. */
const MAX_REPORTED_TERMS = 100;

/** The body of Raft's two requests. Each entry of a log is only the number of the term in which it was written. */
const raftRequest = { term: v.number(), log: arrayUpTo(v.number(), MAX_LOG_LENGTH) };
/** `yes` says that the vote is granted, or that the heartbeat is accepted. */
const raftReply = { term: v.number(), yes: v.boolean() };

export const messages = defineMessages({
  /** ‘I lead’: the heartbeat of the naive election and of the bully algorithm. */
  leads: { body: {} },
  /** The bully algorithm asks nodes with higher ids whether they are there. */
  election: { body: {}, answer: {} },
  /** Raft's RequestVote and AppendEntries. */
  vote: { body: raftRequest, answer: raftReply },
  heartbeat: { body: raftRequest, answer: raftReply },
});

/** Whether a node's election timeouts come from the shorter or the longer half of their range. */
const PATIENCES = ['short', 'long'] as const;
export type Patience = (typeof PATIENCES)[number];

export const reports = {
  patience: v.picklist(PATIENCES),
  /** The leader that the node follows now. A leader follows itself. */
  leader: v.nullable(nodeIdSchema),
  leads: v.boolean(),
  /** The node has been the leader at some time in this round. */
  hasLed: v.literal(true),
  /** The leader that the node followed before the fault, and the one that it followed long after. */
  firstLeader: nodeIdSchema,
  leaderAfterFault: v.nullable(nodeIdSchema),
  /** Raft's current term, and the node's vote in it. */
  term: v.number(),
  votedFor: v.nullable(nodeIdSchema),
  /** In Raft, the latest term whose election this node has won. */
  wonTerm: v.number(),
  /** The latest terms in which the node has led since it started. */
  ledTerms: v.array(v.number()),
  /** The term of the newest entry in its log, and how many of its entries a leader's log has overwritten. */
  lastLogTerm: v.number(),
  lostEntryCount: v.number(),
};

export type LabTypes = {
  settings: {
    /** What decides who leads. The values stand for the naive election, the bully algorithm and Raft. */
    by: 'no heartbeat' | 'the highest id' | 'a majority';
    /** The fault: the class is split, the leader crashes, or the leader is paused. */
    breaks: 'the class' | 'the leader' | 'a pause';
    /** What the class is asked to predict. Only Raft keeps a log. */
    asks: 'who leads' | 'what’s in the log';
  };
  choices: { patience: Patience };
  /** Only Raft needs the term, the vote and the log. */
  persisted: {
    patience: Patience;
    firstLeader: NodeId;
    hasReportedAfterFault: true;
    term: number;
    votedFor: NodeId | null;
    log: readonly number[];
  };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How long the class sees its first leader before the fault. */
const BEFORE_FAULT_MS: Milliseconds = 6_000;

/** The first election takes a second or more, so everybody has chosen before the fault. */
const CHOOSE_WITHIN_MS: Milliseconds = BEFORE_FAULT_MS + 1_000;

/** How long after the fault a node reports its leader again: enough to notice the fault, and for a few elections. */
const AFTER_FAULT_MS: Milliseconds = 14_000;

/**
 * That report only names a leader that the node has followed for this long. Nodes don't report at the same moment, so
 * a leader and its successor would otherwise count as two.
 */
const SETTLED_MS: Milliseconds = 2_000;

/** Common to all three elections: a node has a leader or none, and waits for one thing at a time. */
export class ElectionMember {
  leader: NodeId | null = null;
  readonly #host: LabHost<LabTypes>;
  #cancelTimer: Cancel = () => {};
  #cancelCall: Cancel = () => {};
  #onTimeout = () => {};
  #hasHadLeader: boolean;
  #followsSince: Milliseconds = 0;
  readonly #ledTerms: number[] = [];
  #reportedVote: { readonly term: number; readonly votedFor: NodeId | null };

  constructor(host: LabHost<LabTypes>) {
    const { firstLeader, hasReportedAfterFault, term = 0, votedFor = null } = host.persisted;
    this.#host = host;
    this.#reportedVote = { term, votedFor };
    this.#hasHadLeader = firstLeader !== undefined;
    if (firstLeader !== undefined && !hasReportedAfterFault) this.#reportAroundFault(firstLeader);
    if (host.persisted.patience === undefined) this.#askForPatience();
  }

  get leads(): boolean {
    return this.leader === this.#host.self;
  }

  /**
   * Follows another node, itself or nobody. Calls `onTimeout` after `timeoutMs`, unless `follow` is called again
   * before that.
   * @param cancelCall cancels the request that the node is waiting on; the next `follow` calls it
   */
  follow(leader: NodeId | null, timeoutMs: Milliseconds, onTimeout: () => void, cancelCall: Cancel = () => {}): void {
    this.#cancelCall();
    this.#cancelCall = cancelCall;
    this.#onTimeout = onTimeout;
    this.restartTimer(timeoutMs);
    if (leader !== this.leader) this.#setLeader(leader);
    this.reportVote();
  }

  restartTimer(timeoutMs: Milliseconds): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#host.after(timeoutMs, this.#onTimeout);
  }

  /** The timer runs on. */
  forgetLeader(): void {
    if (this.leader !== null) this.#setLeader(null);
  }

  /** Shows Raft's term and this node's vote on the projector, if either has changed. */
  reportVote(): void {
    const { term = 0, votedFor = null } = this.#host.persisted;
    if (term === this.#reportedVote.term && votedFor === this.#reportedVote.votedFor) return;
    this.#reportedVote = { term, votedFor };
    this.#host.report({ term, votedFor });
  }

  #askForPatience(): void {
    const host = this.#host;
    const onChoice = (patience: Patience) => {
      host.persist({ patience });
      host.report({ patience });
    };
    host.choose('patience', PATIENCES, onChoice, {
      withinMs: CHOOSE_WITHIN_MS,
      otherwise: () => pickRandom(PATIENCES, host.random),
    });
  }

  #setLeader(leader: NodeId | null): void {
    const host = this.#host;
    this.leader = leader;
    this.#followsSince = host.monotonic();
    host.report({ leader, leads: this.leads });
    if (this.leads) host.report({ hasLed: true });
    const { term } = host.persisted;
    if (this.leads && term !== undefined) {
      this.#ledTerms.push(term);
      host.report({ ledTerms: this.#ledTerms.slice(-MAX_REPORTED_TERMS) });
    }
    if (leader === null || this.#hasHadLeader) return;
    this.#hasHadLeader = true;
    host.after(BEFORE_FAULT_MS, () => this.#reportAroundFault(this.leader ?? leader));
  }

  /**
   * Reports the first leader now. The lab causes its fault once all nodes have done so. Long after that, this reports
   * the node's leader again.
   */
  #reportAroundFault(firstLeader: NodeId): void {
    const host = this.#host;
    host.persist({ firstLeader });
    host.report({ firstLeader });
    host.after(AFTER_FAULT_MS, () => {
      host.persist({ hasReportedAfterFault: true });
      const isSettled = host.monotonic() - this.#followsSince >= SETTLED_MS;
      host.report({ leaderAfterFault: isSettled ? this.leader : null });
    });
  }
}
