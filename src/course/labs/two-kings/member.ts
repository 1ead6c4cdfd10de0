import * as v from 'valibot';
import type { Cancel } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import { messagesOf, type LabHost, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

/** Each entry of a log is only the number of the term in which it was written. */
const state = { term: v.number(), log: v.array(v.number()) };
const reply = { term: v.number(), yes: v.boolean() };

export const messages = messagesOf({
  leads: [{}],
  election: [{}, {}],
  vote: [state, reply],
  heartbeat: [state, reply],
});

export const reports = {
  /** The leader that it follows now. A leader follows itself. */
  leader: v.nullable(nodeIdSchema),
  leads: v.boolean(),
  hasLed: v.literal(true),
  /** The leader that it followed before something broke, and the one that it followed long after. */
  first: nodeIdSchema,
  last: v.nullable(nodeIdSchema),
  /** Raft's current term, and the node's vote in it. */
  term: v.number(),
  votedFor: v.nullable(nodeIdSchema),
  /** The latest term in which it has won an election of Raft. */
  won: v.number(),
  /** All terms in which it has led since it started. */
  ledIn: v.array(v.number()),
  /** The term of the newest entry in its log, and how many entries it had to give up. */
  newest: v.number(),
  lost: v.number(),
};

export type LabTypes = {
  settings: {
    by: 'no heartbeat' | 'the highest id' | 'a majority';
    breaks: 'the class' | 'the leader' | 'a pause';
    /** The subject of the question. Only a majority keeps a log. */
    asks: 'who leads' | 'what’s in the log';
  };
  /** Only Raft needs the term, the vote and the log. */
  persisted: {
    first: NodeId;
    isOver: true;
    term: number;
    votedFor: NodeId | null;
    log: readonly number[];
  };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How long the class sees its first leader before something breaks. */
const CALM_MS: Milliseconds = 2_000;

/** Time to notice the fault, and to hold a few elections if nobody wins. */
const BROKEN_MS: Milliseconds = 14_000;

/** Common to all three elections: a node has a leader or none, and waits for one thing at a time. */
export class Member {
  leader: NodeId | null = null;
  private readonly host: LabHost<LabTypes>;
  private stop: Cancel = () => {};
  private hasFollowed: boolean;
  private readonly ledIn: number[] = [];
  private reportedVote: { readonly term: number; readonly votedFor: NodeId | null };

  constructor(host: LabHost<LabTypes>) {
    const { first, isOver, term = 0, votedFor = null } = host.persisted;
    this.host = host;
    this.reportedVote = { term, votedFor };
    this.hasFollowed = first !== undefined;
    if (first !== undefined && !isOver) this.report(first);
  }

  get leads(): boolean {
    return this.leader === this.host.self;
  }

  /**
   * Follows another node, itself or nobody. Calls `then` after `ms`, unless this node
   * follows somebody new before that.
   * @param asked cancels the question that the node asks in the meantime
   */
  follow(leader: NodeId | null, ms: Milliseconds, then: () => void, asked: Cancel = () => {}): void {
    this.stop();
    const cancel = this.host.after(ms, then);
    this.stop = () => {
      cancel();
      asked();
    };
    if (leader !== this.leader) this.tell(leader);
    this.reportVote();
  }

  /** Shows Raft's term and this node's vote on the projector, if either has changed. */
  reportVote(): void {
    const { term = 0, votedFor = null } = this.host.persisted;
    if (term === this.reportedVote.term && votedFor === this.reportedVote.votedFor) return;
    this.reportedVote = { term, votedFor };
    this.host.report({ term, votedFor });
  }

  /** Records a new leader, and reports it to the projector. */
  private tell(leader: NodeId | null): void {
    const { host } = this;
    this.leader = leader;
    host.report({ leader, leads: this.leads });
    if (this.leads) host.report({ hasLed: true });
    const { term } = host.persisted;
    if (this.leads && term !== undefined) {
      this.ledIn.push(term);
      host.report({ ledIn: this.ledIn });
    }
    if (leader === null || this.hasFollowed) return;
    this.hasFollowed = true;
    host.after(CALM_MS, () => this.report(this.leader ?? leader));
  }

  /** Reports the leader before something breaks, and again long after. */
  private report(first: NodeId): void {
    const { host } = this;
    host.persist({ first });
    host.report({ first });
    host.after(BROKEN_MS, () => {
      host.persist({ isOver: true });
      host.report({ last: this.leader });
    });
  }
}
