import type { Cancel, Host } from '../../runtime/host.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import type { ArrivalPath } from './causal.ts';
import {
  MAX_HOPS,
  MAX_NAMED_RECIPIENTS,
  MAX_RUNS,
  MAX_SOURCES,
  type GossipMessage,
  type Kind,
  type BroadcastRef,
  type SourceRun,
  type SentBroadcast,
} from './messages.ts';
import { idOf, runsOfAll, type Broadcast, type BroadcastStore } from './store.ts';

/**
 * Plumtree, with one tree for each origin. Its links are eager: broadcasts go on over them at once. Where a copy comes
 * over a second link, one of the two leaves the tree (PRUNE). Links outside of the tree are lazy: they carry hints
 * (HAVE), and a node that misses what a hint names takes that link into the tree (GRAFT).
 *
 * Whenever it has changed, a push also names the neighbours that it goes to, so a full mesh has its trees with the
 * first broadcast. TREE-1 to TREE-11 are in README.md.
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

/**
 * How many links are grafted to replace a lost parent. One isn't enough, because that neighbour may get the origin's
 * broadcasts from this node.
 */
const GRAFTS_FOR_A_LOSS = 2;

/**
 * The least time between two PRUNEs for the same link and origin. Copies that were in flight still arrive after the
 * first.
 */
const PRUNE_AGAIN_AFTER_MS: Milliseconds = 1_000;

/** One origin's spanning tree, as one node sees it. Links are eager unless they are known to be lazy. */
interface Tree {
  /** The neighbour that sent the origin's latest broadcast, if one is known. */
  parent: NodeId | null;
  /** Neighbours that get the origin's broadcasts from elsewhere. */
  readonly lazy: Set<NodeId>;
  /** Neighbours that were asked not to push them to this node, and when. */
  readonly pruned: Map<NodeId, Milliseconds>;
  /** Whether the neighbours know which other nodes this one pushes to. */
  areRecipientsAnnounced: boolean;
}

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
  private readonly trees = new Map<NodeId, Tree>();
  /** By neighbour: the origins for which it gets a PRUNE once the current message has been handled. */
  private readonly pruning = new Map<NodeId, NodeId[]>();
  private unhinted: Broadcast[] = [];
  private hintTurn = 0;
  private cancelHint: Cancel | null = null;
  private readonly wanted = new Map<string, Wanted>();
  private cancelAsking: Cancel | null = null;

  constructor(context: TreeContext) {
    this.context = context;
  }

  /** Handles a new broadcast. `from` sent it (null if it's this node's own), and pushed it to `recipients` as well. */
  receiveNew(broadcast: Broadcast, how: ArrivalPath, from: NodeId | null, recipients: readonly NodeId[]): void {
    const { host, push } = this.context;
    this.wanted.delete(idOf(broadcast));
    // A repaired broadcast isn't pushed on. The neighbours get it by anti-entropy too, so a push would mostly be a
    // duplicate.
    if (how === 'repair') return;
    const tree = this.treeOf(broadcast.origin);
    if (from !== null) tree.parent = from;
    for (const id of recipients) if (host.neighbours().includes(id)) makeLazy(tree, id);
    const eager = this.eagerPeers(broadcast.origin).filter((id) => id !== from);
    const announcesRecipients =
      !tree.areRecipientsAnnounced && eager.length > 1 && eager.length <= MAX_NAMED_RECIPIENTS;
    push(broadcast, eager, announcesRecipients ? eager : []);
    tree.areRecipientsAnnounced = true;
    if (tree.lazy.size > 0) this.hintSoon(broadcast);
  }

  /**
   * An eager copy of a known broadcast: of the two links that brought it, one stays in the tree.
   *
   * @param kept the first copy, if it is still kept
   */
  receiveDuplicate(kept: Broadcast | undefined, copy: SentBroadcast, from: NodeId): void {
    const { host } = this.context;
    const tree = this.treeOf(copy.origin);
    if (copy.origin === host.self) return this.prune(tree, copy.origin, from);
    if (kept === undefined) return;
    const first = kept.via !== null && host.neighbours().includes(kept.via) ? kept.via : null;
    const hops = Math.min(copy.hops + 1, MAX_HOPS);
    if (first === from) return;
    if (first !== null) {
      const surplus = surplusLink(
        { id: first, hops: kept.hops, isPruned: tree.pruned.has(first) },
        { id: from, hops, isPruned: tree.pruned.has(from) },
      );
      if (surplus !== null) this.prune(tree, copy.origin, surplus);
      if (surplus === from) return;
      // That neighbour sent the broadcast to this node first, so it doesn't need it from here.
      makeLazy(tree, first);
    }
    kept.via = from;
    kept.hops = hops;
    tree.parent = from;
  }

  flushPrunes(): void {
    const { host } = this.context;
    for (const [id, origins] of this.pruning) {
      host.send(id, { type: 'prune', origins });
      host.record('prune', { peer: id, origins: origins.length });
    }
    this.pruning.clear();
  }

  receive(from: NodeId, message: Kind<'have' | 'graft' | 'prune'>): void {
    if (message.type === 'have') return this.receiveHint(from, message.runs);
    for (const origin of message.origins) {
      const tree = this.treeOf(origin);
      if (message.type === 'graft') {
        if (tree.lazy.delete(from)) tree.areRecipientsAnnounced = false;
      }
      // An origin keeps all of its links eager: nobody has its broadcasts earlier.
      else if (origin !== this.context.host.self) makeLazy(tree, from);
    }
  }

  neighbourUp(): void {
    for (const tree of this.trees.values()) tree.areRecipientsAnnounced = false;
  }

  /** In each tree where this neighbour was the parent, grafts other neighbours to replace it. */
  neighbourDown(id: NodeId): void {
    const { host } = this.context;
    const orphaned = new Map<NodeId, NodeId[]>();
    for (const [origin, tree] of this.trees) {
      const isOrphaned = tree.parent === id;
      if (isOrphaned) tree.parent = null;
      tree.lazy.delete(id);
      tree.pruned.delete(id);
      tree.areRecipientsAnnounced = false;
      // An origin sends to all of its neighbours anyway.
      if (!isOrphaned || host.neighbours().includes(origin)) continue;
      const others = [...new Set([...tree.lazy, ...tree.pruned.keys()])];
      for (let asked = 0; asked < GRAFTS_FOR_A_LOSS && others.length > 0; asked++) {
        const [other] = others.splice(Math.floor(host.random() * others.length), 1);
        orphaned.set(other!, [...(orphaned.get(other!) ?? []), origin]);
      }
    }
    for (const [other, origins] of orphaned) this.graft(other, origins, []);
  }

  eagerPeers(origin: NodeId): readonly NodeId[] {
    const { lazy } = this.treeOf(origin);
    return this.context.host.neighbours().filter((id) => !lazy.has(id));
  }

  /** An origin that was forgotten starts again with eager links. */
  private treeOf(origin: NodeId): Tree {
    let tree = this.trees.get(origin);
    if (tree !== undefined) return tree;
    if (this.trees.size === MAX_SOURCES) this.trees.delete(this.trees.keys().next().value!);
    tree = { parent: null, lazy: new Set(), pruned: new Map(), areRecipientsAnnounced: false };
    this.trees.set(origin, tree);
    return tree;
  }

  /**
   * Queues a PRUNE, which asks this neighbour to stop pushing the origin's broadcasts here. The other direction is
   * unaffected.
   */
  private prune(tree: Tree, origin: NodeId, id: NodeId): void {
    const now = this.context.host.monotonic();
    if (now - (tree.pruned.get(id) ?? -Infinity) < PRUNE_AGAIN_AFTER_MS) return;
    tree.pruned.set(id, now);
    this.pruning.set(id, [...(this.pruning.get(id) ?? []), origin]);
  }

  private graft(id: NodeId, origins: NodeId[], runs: SourceRun[]): void {
    const { host } = this.context;
    for (const origin of origins) this.treeOf(origin).pruned.delete(id);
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
      const runs = runsOfAll(unhinted.filter(({ origin, via }) => via !== id && this.treeOf(origin).lazy.has(id)));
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

interface IncomingLink {
  readonly id: NodeId;
  readonly hops: number;
  /** The link was pruned already, while the copy was on its way. */
  readonly isPruned: boolean;
}

/**
 * Which of two links is pruned. Never one in favour of a link that is pruned already: without an eager link, a node
 * would depend on hints. The shorter path stays, or the earlier of two equal ones.
 */
export function surplusLink(first: IncomingLink, second: IncomingLink): NodeId | null {
  if (first.isPruned && second.isPruned) return null;
  if (first.isPruned || second.isPruned) return first.isPruned ? first.id : second.id;
  return second.hops < first.hops ? first.id : second.id;
}

function makeLazy(tree: Tree, id: NodeId): void {
  if (tree.lazy.has(id)) return;
  tree.lazy.add(id);
  tree.areRecipientsAnnounced = false;
}
