import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { ArrivalPath } from './causal.ts';
import { EagerLinks } from './eager-links.ts';
import {
  MAX_HOPS,
  MAX_RUNS,
  type GossipMessage,
  type Kind,
  type BroadcastRef,
  type SourceRun,
  type SentBroadcast,
} from './messages.ts';
import { idOf, runsOfAll, type Broadcast, type BroadcastStore } from './store.ts';

/**
 * Plumtree. Broadcasts go on over the eager links of their origin's tree (`eager-links.ts`). The other links are lazy:
 * they carry hints (HAVE), and a node that misses what a hint names takes that link into the tree (GRAFT). TREE-1 to
 * TREE-11 are in README.md.
 */

/** Hints are batched for this long. An eager copy has usually arrived by then. */
export const HAVE_AFTER_MS: Milliseconds = 500;

/**
 * How many broadcasts may wait for a hint: more than a burst brings in half a second. Anti-entropy repairs any further
 * ones.
 */
const MAX_UNHINTED = 4_096;

/** How long a node waits after a hint before it grafts, because an eager copy may still arrive. */
export const GRAFT_AFTER_MS: Milliseconds = 250;

/** If a graft brings nothing for this long, the next neighbour that sent a hint is asked. */
export const NEXT_GRAFT_AFTER_MS: Milliseconds = 1_000;

/** How many hinted broadcasts a node can wait for at once. */
const MAX_WANTED = 1_024;

/** A broadcast that a hint has named, and that hasn't arrived. */
interface Wanted extends BroadcastRef {
  dueAt: Milliseconds;
  /** The neighbours that have hinted at it, and haven't been asked for it yet. */
  readonly from: NodeId[];
}

interface TreeContext {
  readonly host: Host<GossipMessage>;
  readonly store: BroadcastStore;
  /** Sends a broadcast eagerly. `announcedRecipients` goes into the message, to tell the receivers who else gets it. */
  readonly push: (broadcast: Broadcast, to: readonly NodeId[], announcedRecipients: readonly NodeId[]) => void;
  /** Whether anti-entropy repairs what the trees miss. */
  readonly isBackedUp: () => boolean;
}

export class Plumtree {
  private readonly context: TreeContext;
  readonly links: EagerLinks;
  private unhinted: Broadcast[] = [];
  private hintTurn = 0;
  private cancelHint: Cancel | null = null;
  private readonly wanted = new Map<string, Wanted>();
  private cancelAsking: Cancel | null = null;

  constructor(context: TreeContext) {
    this.context = context;
    this.links = new EagerLinks(context.host);
  }

  /** Handles a new broadcast. `from` sent it (null if it's this node's own), and pushed it to `recipients` as well. */
  receiveNew(broadcast: Broadcast, how: ArrivalPath, from: NodeId | null, recipients: readonly NodeId[]): void {
    this.wanted.delete(idOf(broadcast));
    // A repaired broadcast isn't pushed on. The neighbours get it by anti-entropy too, so a push would mostly be a
    // duplicate.
    if (how === 'repair') return;
    const { to, announced } = this.links.route(broadcast.origin, from, recipients);
    this.context.push(broadcast, to, announced);
    if (this.links.lazyPeers(broadcast.origin).size > 0) this.hintSoon(broadcast);
  }

  /** An eager copy of a known broadcast. @param kept the first copy, if it is still kept */
  receiveDuplicate(kept: Broadcast | undefined, copy: SentBroadcast, from: NodeId): void {
    this.links.receiveDuplicate(copy.origin, kept, from, Math.min(copy.hops + 1, MAX_HOPS));
  }

  flushPrunes(): void {
    const { host } = this.context;
    for (const [id, origins] of this.links.takePrunes()) {
      host.send(id, { type: 'prune', origins });
      host.record('prune', { peer: id, origins: origins.length });
    }
  }

  receive(from: NodeId, message: Kind<'have' | 'graft' | 'prune'>): void {
    if (message.type === 'have') this.receiveHint(from, message.runs);
    else this.links.receive(from, message.type, message.origins);
  }

  neighbourDown(id: NodeId): void {
    for (const [other, origins] of this.links.neighbourDown(id)) this.graft(other, origins, []);
  }

  private graft(id: NodeId, origins: NodeId[], runs: SourceRun[]): void {
    const { host } = this.context;
    this.links.noteGraft(id, origins);
    host.send(id, { type: 'graft', origins, runs });
    host.record('graft', { peer: id, origins: origins.length, runs: runs.length });
  }

  private hintSoon(broadcast: Broadcast): void {
    if (this.unhinted.length === MAX_UNHINTED) this.unhinted.shift();
    this.unhinted.push(broadcast);
    this.cancelHint ??= this.context.host.after(HAVE_AFTER_MS, () => this.hint());
  }

  /**
   * Sends hints to lazy neighbours. If anti-entropy is on, only one neighbour gets a hint, a different one each time:
   * in a full mesh, all the other nodes send hints too. If anti-entropy is off, every lazy neighbour must get one.
   */
  private hint(): void {
    const { host, isBackedUp } = this.context;
    const { unhinted } = this;
    this.unhinted = [];
    this.cancelHint = null;
    const neighbours = host.neighbours();
    for (let tried = 0; tried < neighbours.length; tried++) {
      const id = neighbours[this.hintTurn++ % neighbours.length]!;
      const runs = runsOfAll(unhinted.filter(({ origin, via }) => via !== id && this.links.lazyPeers(origin).has(id)));
      if (runs.length === 0) continue;
      host.send(id, { type: 'have', runs: runs.slice(0, MAX_RUNS) });
      if (isBackedUp()) return;
    }
  }

  private receiveHint(sender: NodeId, runs: readonly SourceRun[]): void {
    const { store, host } = this.context;
    const dueAt = host.monotonic() + GRAFT_AFTER_MS;
    for (const { origin, incarnation, first, last } of runs.flatMap((run) => store.lacking(run))) {
      for (let sequence = first; sequence <= last; sequence++) {
        const id = idOf({ origin, incarnation, sequence });
        const wanted = this.wanted.get(id);
        if (wanted?.from.includes(sender) === true) continue;
        if (wanted !== undefined) wanted.from.push(sender);
        else if (this.wanted.size === MAX_WANTED) break;
        else this.wanted.set(id, { origin, incarnation, sequence, dueAt, from: [sender] });
      }
    }
    this.graftSoon();
  }

  private graftSoon(): void {
    if (this.wanted.size === 0) return;
    this.cancelAsking ??= this.context.host.after(GRAFT_AFTER_MS, () => {
      this.cancelAsking = null;
      this.graftWanted();
      this.graftSoon();
    });
  }

  /**
   * For each wanted broadcast that is due, grafts the next neighbour that has hinted at it and still has an open link.
   */
  private graftWanted(): void {
    const { host } = this.context;
    const now = host.monotonic();
    const asked = new Map<NodeId, Wanted[]>();
    for (const [id, wanted] of this.wanted) {
      if (wanted.dueAt > now) continue;
      wanted.dueAt = now + NEXT_GRAFT_AFTER_MS;
      let next = wanted.from.shift();
      while (next !== undefined && !host.neighbours().includes(next)) next = wanted.from.shift();
      if (next === undefined) this.wanted.delete(id);
      else asked.set(next, [...(asked.get(next) ?? []), wanted]);
    }
    for (const [id, wanted] of asked) {
      const origins = [...new Set(wanted.map(({ origin }) => origin))];
      this.graft(id, origins, runsOfAll(wanted).slice(0, MAX_RUNS));
    }
  }
}
