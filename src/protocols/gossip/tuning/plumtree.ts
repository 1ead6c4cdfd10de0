import { parseReplicaKey, type ReplicaKey, replicaKeyOf } from '../../../node/replica.ts';
import type { Host } from '../../../node/runtime/host.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { type BatchHead, splitIntoMessages, type WireBatch, type WireMessage } from '../messages.ts';
import type { HashChains } from '../signatures.ts';
import type { SendWindow } from './send-window.ts';

/**
 * Gossip pushes each batch over every link, so a node gets as many copies as it has neighbours. Plumtree (Leitão, Pereira
 * and Rodrigues, 2007) thins that out to about one. Each author gets a spanning tree: its links are eager, and batches
 * are pushed over them. All other links are lazy.
 *
 *     relay ── offer: a batch's id ──► node    once, if the relay has many neighbours. With few, links begin eager
 *           ◄── graft ────────────────         to the first that has offered it: the link becomes eager
 *           ── push ─────────────────►
 *           ◄── prune ────────────────         to a second relay that pushes: that link becomes lazy
 *
 * Trees only make edits cheap. Anti-entropy finds what they miss, and the neighbour that repairs the gap is grafted. A
 * neighbour only has a say about its own link, and as an author, about its own batches.
 */

/**
 * After this long without an edit, an author's tree is built anew. A network split or a sleeping phone may have broken
 * it, and anti-entropy takes a second to make up for that. Edits in that second would be concurrent, so last write wins
 * would lose some. A tree only saves much while somebody types, and then edits come far more often.
 */
export const TREE_IDLE_TIMEOUT_MS: Milliseconds = 4_000;

/**
 * A node with this few neighbours, as in the live class's grid, pushes without offering first. That makes few copies, and
 * so few links make for long paths, on which an offer's round trip would add up.
 */
const FEW_NEIGHBOURS = 4;

/** How many links are grafted to replace a lost parent. One isn't enough: it may get its batches from this node. */
const GRAFTS_PER_LOST_PARENT = 3;

/** The least time between two prunes for one link and author, as copies in flight still arrive after the first. */
const PRUNE_AGAIN_AFTER_MS: Milliseconds = 1_000;

/** One author's tree, as this node sees it. */
interface Tree {
  /** The number of the edit with which it began. */
  readonly firstNumber: number;
  activeAt: Milliseconds;
  /** The one neighbour whose pushes this node wants. Null while it waits to see who delivers next. */
  parent: NodeId | null;
  /** What neighbours have asked for. An offered link is lazy, and a graft gets all batches from the offered one on. */
  readonly links: Map<NodeId, 'eager' | 'lazy' | { readonly offered: BatchHead }>;
  /** The neighbours that were asked to stop pushing to this node, and when. */
  readonly prunedAt: Map<NodeId, Milliseconds>;
}

type TreeHost = Pick<Host<WireMessage>, 'self' | 'neighbours' | 'monotonic' | 'random' | 'send'>;

export class Plumtree {
  readonly #host: TreeHost;
  readonly #window: SendWindow;
  readonly #chains: HashChains;
  /** Only a delivered batch makes a tree, so nobody can fill this with invented authors. */
  readonly #trees = new Map<ReplicaKey, Tree>();
  /** By neighbour: to whom it pushes its own batches. Nobody need relay to those, so a full mesh needs no relays at all. */
  readonly #recipientsByAuthor = new Map<NodeId, ReadonlySet<NodeId>>();
  /** The neighbours that have been told this node's own recipients, and when each last got one of its batches. */
  readonly #ownPushAt = new Map<NodeId, Milliseconds>();

  constructor(host: TreeHost, window: SendWindow, chains: HashChains) {
    this.#host = host;
    this.#window = window;
    this.#chains = chains;
  }

  get hasFewNeighbours(): boolean {
    return this.#host.neighbours().length <= FEW_NEIGHBOURS;
  }

  /** Gossip wants to push this batch to this neighbour. It's queued, offered or left out. */
  push(to: NodeId, batch: WireBatch): void {
    const tree = this.#trees.get(replicaKeyOf(batch));
    const link = tree?.links.get(to);
    // An author has no tree of its own. It pushes to all of its neighbours, because nobody has its batches earlier.
    if (tree === undefined || link === 'eager') return this.#window.queue(to, 'push', batch);
    if (link !== undefined || to === batch.node || this.#recipientsByAuthor.get(batch.node)?.has(to)) return;
    // In a new tree, another copy or an offer may be just behind this batch. Its sender then needs neither.
    if (batch.first === tree.firstNumber) this.#window.beginWindow();
    if (this.hasFewNeighbours) return this.#window.queue(to, 'push', batch);
    tree.links.set(to, { offered: batch });
    this.#window.queue(to, 'offer', batch);
  }

  /** The `recipients` of a push of this node's own batches, unless this neighbour knows them. */
  recipientsFor(to: NodeId): NodeId[] | null {
    const now = this.#host.monotonic();
    const areKnown = now - (this.#ownPushAt.get(to) ?? -Infinity) < TREE_IDLE_TIMEOUT_MS;
    this.#ownPushAt.set(to, now);
    return areKnown ? null : [...this.#host.neighbours()];
  }

  noteRecipients(author: NodeId, recipients: readonly NodeId[]): void {
    this.#recipientsByAuthor.set(author, new Set(recipients));
  }

  /** A pushed batch is being delivered. Call it before the batch is passed on. */
  noteDelivered(from: NodeId, batch: BatchHead): void {
    const author = replicaKeyOf(batch);
    const tree = this.#liveTreeOf(author) ?? {
      firstNumber: batch.first,
      activeAt: 0,
      parent: null,
      links: new Map(),
      prunedAt: new Map(),
    };
    this.#trees.set(author, tree);
    tree.activeAt = this.#host.monotonic();
    if (!tree.prunedAt.has(from)) tree.parent ??= from;
  }

  /** A neighbour has pushed these batches, new or not. Unless it's their author or their tree's parent, it's pruned. */
  pruneSurplus(from: NodeId, batches: readonly BatchHead[]): void {
    const now = this.#host.monotonic();
    const authors: ReplicaKey[] = [];
    for (const batch of batches) {
      const tree = this.#liveTreeOf(replicaKeyOf(batch));
      if (!tree?.parent || from === tree.parent || from === batch.node) continue;
      // Most authors write once. A prune is only worth its message once they go on.
      if (batch.first <= tree.firstNumber) continue;
      if (now - (tree.prunedAt.get(from) ?? -Infinity) < PRUNE_AGAIN_AFTER_MS) continue;
      tree.prunedAt.set(from, now);
      authors.push(replicaKeyOf(batch));
    }
    this.#send(from, 'prune', authors);
  }

  /** These batches have come by a repair, which gossip doesn't push on. But the rest of a tree is waiting for them. */
  noteRepaired(from: NodeId, batches: readonly WireBatch[]): void {
    for (const batch of batches.filter((each) => this.#liveTreeOf(replicaKeyOf(each))))
      for (const to of this.#host.neighbours()) if (to !== from) this.push(to, batch);
    const relayed = batches.filter(({ node }) => node !== from && node !== this.#host.self);
    this.graft(from, [...new Set(relayed.map(replicaKeyOf))]);
  }

  /** Asks a neighbour to push these authors' batches. If another does so too, the slower one is pruned. */
  graft(neighbour: NodeId, authors: readonly ReplicaKey[]): void {
    for (const tree of authors.flatMap((author) => this.#trees.get(author) ?? [])) {
      tree.parent = null;
      tree.prunedAt.delete(neighbour);
    }
    this.#send(neighbour, 'graft', authors);
  }

  /** An offer can be taken up once, so no neighbour gets more copies than plain gossip would have given it. */
  receiveGraft(from: NodeId, author: ReplicaKey): void {
    const links = this.#trees.get(author)?.links;
    const link = links?.get(from);
    links?.set(from, 'eager');
    if (typeof link !== 'object') return;
    const { offered } = link;
    let batch = this.#chains.find(offered, offered.first);
    for (; batch !== undefined; batch = this.#chains.find(offered, batch.last + 1))
      this.#window.queue(from, 'push', batch);
  }

  receivePrune(from: NodeId, author: ReplicaKey): void {
    this.#trees.get(author)?.links.set(from, 'lazy');
  }

  neighbourUp(): void {
    this.#ownPushAt.clear();
  }

  neighbourDown(neighbour: NodeId): void {
    this.#ownPushAt.clear();
    this.#recipientsByAuthor.delete(neighbour);
    const orphaned = [...this.#trees.keys()].filter((author) => this.#liveTreeOf(author)?.parent === neighbour);
    const others = orphaned.length > 0 ? shuffled(this.#host.neighbours(), () => this.#host.random()) : [];
    for (const other of others.slice(0, GRAFTS_PER_LOST_PARENT)) this.graft(other, orphaned);
    for (const { links, prunedAt } of this.#trees.values()) {
      links.delete(neighbour);
      prunedAt.delete(neighbour);
    }
  }

  #liveTreeOf(author: ReplicaKey): Tree | undefined {
    const tree = this.#trees.get(author);
    return tree && this.#host.monotonic() - tree.activeAt < TREE_IDLE_TIMEOUT_MS ? tree : undefined;
  }

  #send(to: NodeId, type: 'graft' | 'prune', authors: readonly ReplicaKey[]): void {
    for (const part of splitIntoMessages(authors.map(parseReplicaKey), () => 0))
      this.#host.send(to, { type, authors: part.map(({ node, incarnation }) => [node, incarnation]) });
  }
}
