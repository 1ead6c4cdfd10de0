import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabHost } from '../../../lesson/lab-kit/lab.ts';
import { commitText, prepareText, type ViewChange, type Proposal, type LabTypes } from './messages.ts';
import { quorum } from './new-leader.ts';

/**
 * PBFT's normal case at one replica: the phases propose (the paper's pre-prepare), prepare and commit, in which a group
 * agrees on one order for each sequence number. An order is a client's request. All maps are keyed by sequence number.
 */
export class Phases {
  view = 0;
  /** During a view change, nothing is agreed until the next leader starts. */
  isChangingView = false;
  /** Orders that a quorum has accepted. No other order can get that number in this view. */
  readonly prepared = new Map<number, ViewChange['prepared'][number]>();
  /** Orders that a quorum has prepared. No other order can get that number in any later view, either. */
  readonly committed = new Map<number, string>();
  /** Orders whose proposal this replica has accepted in this view. */
  readonly #accepted = new Map<number, string>();
  /** For each sequence number, and each text of a prepare or a commit: who has sent it, with the signatures. */
  readonly #votes = new Map<number, Map<string, Map<NodeId, string>>>();
  readonly #host: LabHost<LabTypes>;
  readonly #onCommitted: () => void;
  /** How many messages this node has sent for the first order. */
  #firstOrderMessages = 0;

  constructor(host: LabHost<LabTypes>, onCommitted: () => void) {
    this.#host = host;
    this.#onCommitted = onCommitted;
  }

  get leader(): NodeId {
    return this.leaderOf(this.view);
  }

  leaderOf(view: number): NodeId {
    return this.#host.group[view % this.#host.group.length]!;
  }

  setView(view: number, isChangingView: boolean): void {
    this.view = view;
    this.isChangingView = isChangingView;
    this.#accepted.clear();
  }

  /** Whether this order already has a sequence number in this view. */
  hasAccepted(order: string): boolean {
    return [...this.#accepted.values()].includes(order);
  }

  get lastNumber(): number {
    return Math.max(0, ...this.#accepted.keys());
  }

  /** Whether the proposal is for the running view, and its sequence number hasn't been given to any order. */
  isNumberUnused({ view, number }: Proposal): boolean {
    return view === this.view && !this.isChangingView && !this.#accepted.has(number);
  }

  /** Accepts a proposal and tells the others: the leader sends 'propose', and every other replica 'prepare'. */
  accept(proposal: Proposal): void {
    const host = this.#host;
    this.#accepted.set(proposal.number, proposal.order);
    const signature = host.sign(prepareText(proposal));
    this.#send(host.self === this.leader ? 'propose' : 'prepare', { ...proposal, signature });
    this.addVote(proposal, prepareText(proposal), host.self, signature);
  }

  /**
   * Counts a prepare or a commit. `text` is its `prepareText` or `commitText`, which is equal for matching votes. Only
   * prepares are signed.
   */
  addVote(proposal: Proposal, text: string, from: NodeId, signature = ''): void {
    const votesByText = this.#votes.get(proposal.number) ?? new Map<string, Map<NodeId, string>>();
    const voters = votesByText.get(text) ?? new Map<NodeId, string>();
    this.#votes.set(proposal.number, votesByText.set(text, voters.set(from, signature)));
    this.advance(proposal);
  }

  /** A quorum has signed a checkpoint of the log up to this number, so the messages that led to it can go. */
  forgetUpTo(lastNumber: number): void {
    for (const map of [this.#votes, this.#accepted, this.prepared, this.committed])
      for (const number of map.keys()) if (number <= lastNumber) map.delete(number);
  }

  /** Moves an order on to prepared, and then to committed, as soon as a quorum has voted in that phase. */
  advance(proposal: Proposal): void {
    const { number, order, view } = proposal;
    if (this.isChangingView || view !== this.view || this.#accepted.get(number) !== order) return;
    const votersFor = (text: string) => this.#votes.get(number)?.get(text) ?? new Map<NodeId, string>();
    const prepareVotes = votersFor(prepareText(proposal));
    if (prepareVotes.size < quorum(this.#host)) return;
    if (this.prepared.get(number)?.view !== view) {
      this.prepared.set(number, { ...proposal, signatures: Object.fromEntries(prepareVotes) });
      this.#send('commit', { ...proposal, signature: '' });
      return this.addVote(proposal, commitText(proposal), this.#host.self);
    }
    if (this.committed.has(number) || votersFor(commitText(proposal)).size < quorum(this.#host)) return;
    this.committed.set(number, order);
    this.#onCommitted();
  }

  #send(type: 'propose' | 'prepare' | 'commit', body: Proposal & { signature: string }): void {
    const host = this.#host;
    for (const id of host.others) host.send(id, type, body);
    // The lab only measures what the first order costs.
    if (body.view > 0 || body.number > 1) return;
    this.#firstOrderMessages += host.others.length;
    host.report({ firstOrderMessages: this.#firstOrderMessages });
  }
}
