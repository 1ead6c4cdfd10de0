import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Allowance } from './allowance.ts';
import { MAX_NAMED_RECIPIENTS, MAX_SOURCES } from './messages.ts';

/**
 * The spanning trees of Plumtree, one for each origin, as one node sees them. A tree's links are eager: broadcasts are
 * pushed over them at once. If a copy comes over a second link, one of the two leaves the tree (PRUNE), and a node that
 * misses a broadcast takes another link into it (GRAFT). Unlike in the paper, a push names all its recipients whenever
 * they have changed. So those don't push to each other, and a full mesh has its tree after one broadcast.
 *
 * Only a broadcast that the caller has accepted makes a tree. Anybody can name invented origins in a PRUNE, a GRAFT or
 * a hint, and trees for those would evict the real ones.
 *
 * This class sends nothing itself. Gossip (`plumtree.ts`) and the shared board each use it with their own messages.
 */

/**
 * How many links are grafted to replace a lost parent. One isn't enough, because that neighbour may get the origin's
 * broadcasts from this node.
 */
const GRAFTS_PER_LOST_PARENT = 2;

/** The least time between two PRUNEs for one link and origin, as copies in flight still arrive after the first. */
const PRUNE_AGAIN_AFTER_MS: Milliseconds = 1_000;

/** Links are eager unless they are known to be lazy. */
interface OriginTree {
  /** The neighbour that sent the origin's latest broadcast, if one is known. */
  parent: NodeId | null;
  /** Neighbours that get the origin's broadcasts from elsewhere. */
  readonly lazy: Set<NodeId>;
  /** Neighbours that were asked to stop pushing to this node, and when. */
  readonly prunedAt: Map<NodeId, Milliseconds>;
  /** Whether the neighbours know which other nodes this one pushes to. */
  areRecipientsAnnounced: boolean;
  /**
   * Whether this node has sent or received a GRAFT. A relay may have broken the tree by lying about its hops or its
   * recipients, and could do so again. So from then on, only the origin is believed about those.
   */
  isMended: boolean;
}

/** The path over which a broadcast has come. */
export interface BroadcastPath {
  /** The neighbour that pushed it. Null if it's this node's own, or came by anti-entropy. */
  via: NodeId | null;
  hops: number;
}

export interface PushTargets {
  readonly to: readonly NodeId[];
  /** Goes into the message, to tell the receivers who else gets it. Empty if they needn't be told. */
  readonly announcedRecipients: readonly NodeId[];
}

/** By neighbour: the origins that a PRUNE or a GRAFT for it names. */
export type OriginsByNeighbour = ReadonlyMap<NodeId, NodeId[]>;

type LinkHost = Pick<Host<never>, 'self' | 'neighbours' | 'monotonic' | 'random'>;

export class EagerLinks {
  readonly #host: LinkHost;
  readonly #trees = new Map<NodeId, OriginTree>();
  #pendingPrunes = new Map<NodeId, NodeId[]>();
  /** A neighbour could ignore PRUNEs, and draw another with each old broadcast that it pushes. */
  readonly #repeatedPrunes: Allowance;

  constructor(host: LinkHost) {
    this.#host = host;
    this.#repeatedPrunes = new Allowance(host);
  }

  /** Where to push a new broadcast. `from` pushed it here and to `recipients`, or is null for this node's own. */
  route(origin: NodeId, from: NodeId | null, recipients: readonly NodeId[]): PushTargets {
    const tree = this.#treeOf(origin);
    if (from !== null) tree.parent = from;
    if (from === origin || !tree.isMended)
      for (const id of recipients) if (this.#host.neighbours().includes(id)) makeLazy(tree, id);
    const to = this.eagerPeers(origin).filter((id) => id !== from);
    const shouldAnnounce = !tree.areRecipientsAnnounced && to.length > 1 && to.length <= MAX_NAMED_RECIPIENTS;
    tree.areRecipientsAnnounced = true;
    return { to, announcedRecipients: shouldAnnounce ? to : [] };
  }

  /**
   * Handles a second copy of a broadcast: of the two links that brought it, one stays in the tree.
   *
   * @param firstPath the first copy's path, if it's still known. It's overwritten if the new link is the one that stays
   */
  receiveDuplicate(origin: NodeId, firstPath: BroadcastPath | undefined, from: NodeId, hops: number): void {
    if (origin === this.#host.self) return this.#prune(this.#treeOf(origin), origin, from);
    if (firstPath === undefined) return;
    const tree = this.#treeOf(origin);
    const firstSender =
      firstPath.via !== null && this.#host.neighbours().includes(firstPath.via) ? firstPath.via : null;
    if (firstSender === from) return;
    if (firstSender !== null) {
      const surplus = surplusLink(
        { id: firstSender, hops: firstPath.hops, isPruned: tree.prunedAt.has(firstSender) },
        { id: from, hops: from === origin || !tree.isMended ? hops : Infinity, isPruned: tree.prunedAt.has(from) },
      );
      if (surplus !== null) this.#prune(tree, origin, surplus);
      if (surplus === from) return;
      // The first sender had the broadcast before this node did, so it needs no pushes from this node.
      makeLazy(tree, firstSender);
    }
    firstPath.via = from;
    firstPath.hops = hops;
    tree.parent = from;
  }

  /** The PRUNEs that are due. The caller sends them. */
  takePrunes(): OriginsByNeighbour {
    const pendingPrunes = this.#pendingPrunes;
    this.#pendingPrunes = new Map();
    return pendingPrunes;
  }

  receive(from: NodeId, type: 'graft' | 'prune', origins: readonly NodeId[]): void {
    for (const origin of origins) {
      const tree = this.#trees.get(origin);
      if (tree === undefined) continue;
      if (type === 'graft') {
        tree.isMended = true;
        if (tree.lazy.delete(from)) tree.areRecipientsAnnounced = false;
      }
      // An origin keeps all of its links eager: no node has its broadcasts earlier.
      else if (origin !== this.#host.self) makeLazy(tree, from);
    }
  }

  /** The caller is sending this neighbour a GRAFT. */
  noteGraft(id: NodeId, origins: readonly NodeId[]): void {
    for (const origin of origins) {
      const tree = this.#trees.get(origin);
      if (tree === undefined) continue;
      tree.prunedAt.delete(id);
      tree.isMended = true;
    }
  }

  /** Makes all links eager again for this origin. */
  forget(origin: NodeId): void {
    this.#trees.delete(origin);
  }

  neighbourUp(): void {
    for (const tree of this.#trees.values()) tree.areRecipientsAnnounced = false;
  }

  /** Returns the GRAFTs that replace this neighbour in each tree where it was the parent. */
  neighbourDown(id: NodeId): OriginsByNeighbour {
    this.#repeatedPrunes.forget(id);
    const grafts = new Map<NodeId, NodeId[]>();
    for (const [origin, tree] of this.#trees) {
      const isOrphaned = tree.parent === id;
      if (isOrphaned) tree.parent = null;
      tree.lazy.delete(id);
      tree.prunedAt.delete(id);
      tree.areRecipientsAnnounced = false;
      // An origin sends to all of its neighbours anyway.
      if (!isOrphaned || this.#host.neighbours().includes(origin)) continue;
      const candidates = [...new Set([...tree.lazy, ...tree.prunedAt.keys()])];
      for (let graftCount = 0; graftCount < GRAFTS_PER_LOST_PARENT && candidates.length > 0; graftCount++) {
        const [other] = candidates.splice(Math.floor(this.#host.random() * candidates.length), 1);
        grafts.set(other!, [...(grafts.get(other!) ?? []), origin]);
      }
    }
    return grafts;
  }

  eagerPeers(origin: NodeId): readonly NodeId[] {
    const lazy = this.lazyPeers(origin);
    return this.#host.neighbours().filter((id) => !lazy.has(id));
  }

  lazyPeers(origin: NodeId): ReadonlySet<NodeId> {
    return this.#treeOf(origin).lazy;
  }

  /** Gets or creates an origin's tree. In a new one, all links are eager. */
  #treeOf(origin: NodeId): OriginTree {
    let tree = this.#trees.get(origin);
    if (tree !== undefined) return tree;
    if (this.#trees.size === MAX_SOURCES) this.#trees.delete(this.#trees.keys().next().value!);
    tree = { parent: null, lazy: new Set(), prunedAt: new Map(), areRecipientsAnnounced: false, isMended: false };
    this.#trees.set(origin, tree);
    return tree;
  }

  /** Queues a PRUNE, which asks this neighbour to stop pushing the origin's broadcasts here. Pushes to it go on. */
  #prune(tree: OriginTree, origin: NodeId, id: NodeId): void {
    const now = this.#host.monotonic();
    if (now - (tree.prunedAt.get(id) ?? -Infinity) < PRUNE_AGAIN_AFTER_MS) return;
    if (tree.prunedAt.has(id) && !this.#repeatedPrunes.take(id)) return;
    tree.prunedAt.set(id, now);
    this.#pendingPrunes.set(id, [...(this.#pendingPrunes.get(id) ?? []), origin]);
  }
}

interface IncomingLink {
  readonly id: NodeId;
  readonly hops: number;
  /** The link was pruned already, while the copy was on its way. */
  readonly isPruned: boolean;
}

/**
 * Which of two links to prune: the longer path, or the later of two equal ones. If one is pruned already, the other
 * stays, because a node without an eager link would have to request every broadcast. Null if both are pruned.
 */
export function surplusLink(first: IncomingLink, second: IncomingLink): NodeId | null {
  if (first.isPruned && second.isPruned) return null;
  if (first.isPruned || second.isPruned) return first.isPruned ? first.id : second.id;
  return second.hops < first.hops ? first.id : second.id;
}

function makeLazy(tree: OriginTree, id: NodeId): void {
  if (tree.lazy.has(id)) return;
  tree.lazy.add(id);
  tree.areRecipientsAnnounced = false;
}
