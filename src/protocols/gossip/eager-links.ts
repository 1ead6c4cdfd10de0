import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_NAMED_RECIPIENTS, MAX_SOURCES } from './messages.ts';

/**
 * The spanning trees of Plumtree, one for each origin, as one node sees them. A tree's links are eager: news goes on over
 * them at once. Where a copy comes over a second link, one of the two leaves the tree (PRUNE), and a node that misses
 * something takes another link into it (GRAFT). Whenever its recipients have changed, a push also names them, so a full
 * mesh has its trees with the first message.
 *
 * This sends nothing itself. Gossip (`plumtree.ts`) and the shared board each carry it in their own messages.
 */

/**
 * How many links are grafted to replace a lost parent. One isn't enough, because that neighbour may get the origin's
 * news from this node.
 */
const GRAFTS_FOR_A_LOSS = 2;

/**
 * The least time between two PRUNEs for the same link and origin. Copies that were in flight still arrive after the
 * first.
 */
const PRUNE_AGAIN_AFTER_MS: Milliseconds = 1_000;

/** Links are eager unless they are known to be lazy. */
interface Tree {
  /** The neighbour that sent the origin's latest news, if one is known. */
  parent: NodeId | null;
  /** Neighbours that get the origin's news from elsewhere. */
  readonly lazy: Set<NodeId>;
  /** Neighbours that were asked not to push it to this node, and when. */
  readonly pruned: Map<NodeId, Milliseconds>;
  /** Whether the neighbours know which other nodes this one pushes to. */
  areRecipientsAnnounced: boolean;
}

/** The path over which news has come. */
export interface Path {
  /** The last link. Null if the news wasn't pushed. */
  via: NodeId | null;
  hops: number;
}

export interface Push {
  readonly to: readonly NodeId[];
  /** Goes into the message, to tell the receivers who else gets it. Empty if they know. */
  readonly announced: readonly NodeId[];
}

/** By neighbour: the origins that a PRUNE or a GRAFT for it names. */
export type OriginsByNeighbour = ReadonlyMap<NodeId, NodeId[]>;

type LinkHost = Pick<Host<never>, 'self' | 'neighbours' | 'monotonic' | 'random'>;

export class EagerLinks {
  private readonly host: LinkHost;
  private readonly trees = new Map<NodeId, Tree>();
  private pruning = new Map<NodeId, NodeId[]>();

  constructor(host: LinkHost) {
    this.host = host;
  }

  /** Where news goes on to. `from` sent it (null if it's this node's own), and pushed it to `recipients` as well. */
  route(origin: NodeId, from: NodeId | null, recipients: readonly NodeId[]): Push {
    const tree = this.treeOf(origin);
    if (from !== null) tree.parent = from;
    for (const id of recipients) if (this.host.neighbours().includes(id)) makeLazy(tree, id);
    const to = this.eagerPeers(origin).filter((id) => id !== from);
    const announces = !tree.areRecipientsAnnounced && to.length > 1 && to.length <= MAX_NAMED_RECIPIENTS;
    tree.areRecipientsAnnounced = true;
    return { to, announced: announces ? to : [] };
  }

  /**
   * A pushed copy of known news: of the two links that brought it, one stays in the tree.
   *
   * @param kept the first copy's path, if it's still known. It's changed to the better one
   */
  receiveDuplicate(origin: NodeId, kept: Path | undefined, from: NodeId, hops: number): void {
    const { host } = this;
    const tree = this.treeOf(origin);
    if (origin === host.self) return this.prune(tree, origin, from);
    if (kept === undefined) return;
    const first = kept.via !== null && host.neighbours().includes(kept.via) ? kept.via : null;
    if (first === from) return;
    if (first !== null) {
      const surplus = surplusLink(
        { id: first, hops: kept.hops, isPruned: tree.pruned.has(first) },
        { id: from, hops, isPruned: tree.pruned.has(from) },
      );
      if (surplus !== null) this.prune(tree, origin, surplus);
      if (surplus === from) return;
      // That neighbour sent the news to this node first, so it doesn't need it from here.
      makeLazy(tree, first);
    }
    kept.via = from;
    kept.hops = hops;
    tree.parent = from;
  }

  /** The PRUNEs that are due. The caller sends them. */
  takePrunes(): OriginsByNeighbour {
    const { pruning } = this;
    this.pruning = new Map();
    return pruning;
  }

  receive(from: NodeId, type: 'graft' | 'prune', origins: readonly NodeId[]): void {
    for (const origin of origins) {
      const tree = this.treeOf(origin);
      if (type === 'graft') {
        if (tree.lazy.delete(from)) tree.areRecipientsAnnounced = false;
      }
      // An origin keeps all of its links eager: nobody has its news earlier.
      else if (origin !== this.host.self) makeLazy(tree, from);
    }
  }

  /** The caller is sending this neighbour a GRAFT. */
  noteGraft(id: NodeId, origins: readonly NodeId[]): void {
    for (const origin of origins) this.treeOf(origin).pruned.delete(id);
  }

  /** Makes all links eager again for this origin. */
  forget(origin: NodeId): void {
    this.trees.delete(origin);
  }

  neighbourUp(): void {
    for (const tree of this.trees.values()) tree.areRecipientsAnnounced = false;
  }

  /** Returns the GRAFTs that replace this neighbour in each tree where it was the parent. */
  neighbourDown(id: NodeId): OriginsByNeighbour {
    const { host } = this;
    const grafts = new Map<NodeId, NodeId[]>();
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
        grafts.set(other!, [...(grafts.get(other!) ?? []), origin]);
      }
    }
    return grafts;
  }

  eagerPeers(origin: NodeId): readonly NodeId[] {
    const lazy = this.lazyPeers(origin);
    return this.host.neighbours().filter((id) => !lazy.has(id));
  }

  lazyPeers(origin: NodeId): ReadonlySet<NodeId> {
    return this.treeOf(origin).lazy;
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

  /** Queues a PRUNE, which asks this neighbour to stop pushing the origin's news here. The other direction stays. */
  private prune(tree: Tree, origin: NodeId, id: NodeId): void {
    const now = this.host.monotonic();
    if (now - (tree.pruned.get(id) ?? -Infinity) < PRUNE_AGAIN_AFTER_MS) return;
    tree.pruned.set(id, now);
    this.pruning.set(id, [...(this.pruning.get(id) ?? []), origin]);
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
