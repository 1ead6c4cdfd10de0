import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabHost } from '../../../lesson/lab-kit/lab.ts';
import { commitText, prepareText, type Change, type Place, type LabTypes } from './messages.ts';
import { quorum } from './new-leader.ts';

/** The three phases in which a group agrees on one order for each number, under any leader. */
export class Phases {
  view = 0;
  /** True while there's no leader. Until the next one starts, nothing is agreed. */
  isPaused = false;
  /** Orders that a quorum has accepted. No other order can get that number in this view. */
  readonly prepared = new Map<number, Change['prepared'][number]>();
  /** Orders that a quorum has prepared. No other order can get that number in any later view, either. */
  readonly committed = new Map<number, string>();
  private readonly accepted = new Map<number, string>();
  /** For each number and text: who has said it, with the signatures. */
  private readonly said = new Map<number, Map<string, Map<NodeId, string>>>();
  private readonly host: LabHost<LabTypes>;
  private readonly onCommitted: () => void;
  /** How many messages this node has sent for the first order. */
  private sent = 0;

  constructor(host: LabHost<LabTypes>, onCommitted: () => void) {
    this.host = host;
    this.onCommitted = onCommitted;
  }

  get leader(): NodeId {
    return this.leaderOf(this.view);
  }

  leaderOf(view: number): NodeId {
    return this.host.group[view % this.host.group.length]!;
  }

  begin(view: number, isPaused: boolean): void {
    this.view = view;
    this.isPaused = isPaused;
    this.accepted.clear();
  }

  /** Whether this order has a number in this view. */
  has(order: string): boolean {
    return [...this.accepted.values()].includes(order);
  }

  get last(): number {
    return Math.max(0, ...this.accepted.keys());
  }

  isFree({ view, number }: Place): boolean {
    return view === this.view && !this.isPaused && !this.accepted.has(number);
  }

  /** The leader proposes it, and the others prepare it. */
  accept(place: Place): void {
    const { host } = this;
    this.accepted.set(place.number, place.order);
    const signature = host.sign(prepareText(place));
    this.send(host.self === this.leader ? 'propose' : 'prepare', { ...place, signature });
    this.hear(place, prepareText(place), host.self, signature);
  }

  hear(place: Place, text: string, from: NodeId, signature = ''): void {
    const texts = this.said.get(place.number) ?? new Map<string, Map<NodeId, string>>();
    const by = texts.get(text) ?? new Map<NodeId, string>();
    this.said.set(place.number, texts.set(text, by.set(from, signature)));
    this.review(place);
  }

  /** A quorum has signed the list up to this number, so the messages that led to it can go. */
  forget(upTo: number): void {
    for (const map of [this.said, this.accepted, this.prepared, this.committed])
      for (const number of map.keys()) if (number <= upTo) map.delete(number);
  }

  /** Moves an order on to prepared, and then to committed, as soon as a quorum has spoken for each. */
  private review(place: Place): void {
    const { number, order, view } = place;
    if (this.isPaused || view !== this.view || this.accepted.get(number) !== order) return;
    const by = (text: string) => this.said.get(number)?.get(text) ?? new Map<NodeId, string>();
    const preparing = by(prepareText(place));
    if (preparing.size < quorum(this.host)) return;
    if (this.prepared.get(number)?.view !== view) {
      this.prepared.set(number, { ...place, signatures: Object.fromEntries(preparing) });
      this.send('commit', { ...place, signature: '' });
      return this.hear(place, commitText(place), this.host.self);
    }
    if (this.committed.has(number) || by(commitText(place)).size < quorum(this.host)) return;
    this.committed.set(number, order);
    this.onCommitted();
  }

  private send(type: 'propose' | 'prepare' | 'commit', body: Place & { signature: string }): void {
    const { host } = this;
    for (const id of host.others) host.send(id, type, body);
    if (body.view > 0 || body.number > 1) return;
    this.sent += host.others.length;
    host.report({ sent: this.sent });
  }
}
