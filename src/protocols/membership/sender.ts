import type { Host } from '../../node/runtime/host.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Beliefs } from './beliefs.ts';
import type { OwnStatus } from './peer.ts';
import { MAX_ROWS, type BareMessage, type MembershipMessage } from './messages.ts';

/** If a node knows of others without a link, it compares views with a neighbour this often. */
export const EXCHANGE_MS: Milliseconds = 1_000;

/** In a full mesh each node finds out by itself, so comparing only repairs losses. */
export const FULL_MESH_EXCHANGE_MS: Milliseconds = 10_000;

/** How often a suspected or dead neighbour is told so, as long as its link is open. */
export const REMIND_MS: Milliseconds = 2_000;

/**
 * If every node sends an update to this many others, about 2% of the class miss it. Those nodes get it with the next
 * ping.
 */
const MIN_FANOUT = 4;

/**
 * Sends the protocol's messages, each with this node's status and piggybacked updates. After leaving, it sends nothing.
 */
export class Sender {
  private readonly host: Host<MembershipMessage>;
  private readonly own: OwnStatus;
  private readonly beliefs: Beliefs;
  private readonly remindedAt = new Map<NodeId, Milliseconds>();
  private exchangedAt: Milliseconds = -Infinity;
  private exchanges = 0;

  constructor(host: Host<MembershipMessage>, own: OwnStatus, beliefs: Beliefs) {
    this.host = host;
    this.own = own;
    this.beliefs = beliefs;
  }

  send(to: NodeId, message: BareMessage, updates = this.beliefs.takeUpdates()): void {
    if (this.own.state === 'left') return;
    const { incarnation, refutations, proof } = this.own;
    this.host.send(to, { ...message, incarnation, refutations, proof, claims: this.beliefs.claimsFor(to, updates) });
  }

  sendToAll(message: BareMessage, ids = this.host.neighbours()): void {
    const updates = this.beliefs.takeUpdates();
    for (const id of ids) this.send(id, message, updates);
  }

  /** In a lecture, only a few neighbours get the updates, and each of them passes them on. */
  spreadUpdates(): void {
    const { host, beliefs } = this;
    const all = host.neighbours();
    const count = Math.max(MIN_FANOUT, Math.ceil(all.length / beliefs.roster.slowdown ** 2));
    const isForAll = count >= all.length || beliefs.isFullyLinked;
    this.sendToAll({ type: 'updates' }, isForAll ? all : shuffled(all, () => host.random()).slice(0, count));
  }

  sendRoster(to: NodeId, answer: boolean): void {
    if (this.own.state === 'left') return;
    const { incarnation, refutations, proof } = this.own;
    const rows = this.beliefs.rows();
    for (let i = 0; i === 0 || i < rows.length; i += MAX_ROWS) {
      const claims = rows.slice(i, i + MAX_ROWS);
      this.host.send(to, { type: 'roster', answer: answer && i === 0, incarnation, refutations, proof, claims });
    }
  }

  leave(): void {
    this.sendToAll({ type: 'leave' });
    this.own.state = 'left';
  }

  /** Reminds suspects of their state, and exchanges rosters, so that views agree again after a split. */
  tick(): void {
    const now = this.host.monotonic();
    const neighbours = this.host.neighbours();
    for (const id of neighbours) {
      const isAlive = this.beliefs.roster.get(id)?.state === 'alive';
      if (isAlive || now - (this.remindedAt.get(id) ?? -Infinity) < REMIND_MS) continue;
      this.remindedAt.set(id, now);
      this.send(id, { type: 'updates' });
    }
    if (now - this.exchangedAt < this.exchangeEveryMs(neighbours.length)) return;
    this.exchangedAt = now;
    this.exchanges += 1;
    const partner = neighbours[this.exchanges % neighbours.length];
    if (partner !== undefined) this.sendRoster(partner, true);
  }

  /**
   * A lecture exchanges rosters much less often, since its overlay has short paths. A node with two neighbours at most
   * may be part of a long line instead. It only slows down as much as the timeouts do, or the far end would go stale.
   */
  private exchangeEveryMs(neighbours: number): Milliseconds {
    const { isFullyLinked, roster } = this.beliefs;
    if (isFullyLinked) return FULL_MESH_EXCHANGE_MS;
    return EXCHANGE_MS * (neighbours <= 2 ? roster.slowdown : roster.slowdown ** 2);
  }

  forget(id: NodeId): void {
    this.remindedAt.delete(id);
  }
}
