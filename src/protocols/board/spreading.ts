import type { Cancel, Host } from '../../node/runtime/host.ts';
import { EagerLinks, type BroadcastPath } from '../gossip/eager-links.ts';
import { splitIntoMessages, MAX_HOPS } from '../gossip/messages.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { BoardMessage, EditCount, BoardMessageOf, PushedBatch, EditBatch } from './messages.ts';
import { MAX_REPLICAS, replicaKeyOf, type ReplicaKey } from '../merge/edit.ts';
import { encodedBytes } from '../../node/wire/frame.ts';

/**
 * Sends the shared board's edits, in signed batches, by Plumtree: each author (Plumtree's origin) has a spanning tree,
 * which `prune` and `graft` messages reshape.
 */

/**
 * How long edits are collected into one message. It's too short to notice, but a class of thirty that types makes
 * several edits in this time.
 */
export const SEND_WINDOW_MS: Milliseconds = 20;

/**
 * After this long without an edit, an author's tree is built anew. A network split or a sleeping phone may have broken
 * it, and anti-entropy takes a second to make up for that. Edits in that second would be concurrent, so last write wins
 * would lose some. A tree only saves much while somebody types, and then edits come far more often.
 */
export const TREE_IDLE_TIMEOUT_MS: Milliseconds = 4_000;

/**
 * A node only believes a relay that an author has paused if it has seen this much of the pause itself. The batch before
 * the pause may have taken longer to arrive than the one after it.
 */
const MIN_SEEN_PAUSE_MS: Milliseconds = TREE_IDLE_TIMEOUT_MS - 500;

type SenderHost = Pick<Host<BoardMessage>, 'self' | 'neighbours' | 'monotonic' | 'random' | 'after' | 'send'>;

interface QueuedBatch {
  readonly batch: PushedBatch;
  readonly to: readonly NodeId[];
}

/**
 * Pushes each author's batches along that author's spanning tree, so that a batch reaches each node about once. The
 * trees only make edits fast. Anti-entropy (a sync) finds what they miss, and the neighbour that repairs the gap
 * joins the tree.
 *
 * After a pause, a batch leaves immediately. Batches that follow within `SEND_WINDOW_MS` are sent together, because a
 * message and its signature cost more than most edits in it.
 */
export class EditSender {
  private readonly host: SenderHost;
  /** For each author: which of this node's links are in its spanning tree. */
  private readonly treeLinks: EagerLinks;
  /** How many edits of each author a neighbour has, known from the messages that it sends anyway. */
  private readonly countsByNeighbour = new Map<NodeId, Map<ReplicaKey, number>>();
  /** By author: the number of the last edit that this node has passed on, when, and the path over which it came. */
  private readonly lastForwarded = new Map<
    ReplicaKey,
    BroadcastPath & { readonly last: number; readonly at: Milliseconds }
  >();
  /** By neighbour: the recipients that it has last named for its own batches. */
  private readonly recipientsByAuthor = new Map<NodeId, readonly NodeId[]>();
  private readonly signOwnEdits: () => readonly EditBatch[];
  private forwardQueue: QueuedBatch[] = [];
  private hasUnsent = false;
  private lastOwnSendAt: Milliseconds = -Infinity;
  /** New batches wait until the send window has ended. */
  private windowEndsAt: Milliseconds = -Infinity;
  /** Only set while an edit waits. Most windows stay empty, and a phone needn't wake up for those. */
  private cancelWindowTimer: Cancel | null = null;

  /** @param signOwnEdits makes batches of this node's edits since the last message */
  constructor(host: SenderHost, signOwnEdits: () => readonly EditBatch[]) {
    this.host = host;
    this.treeLinks = new EagerLinks(host);
    this.signOwnEdits = signOwnEdits;
  }

  stop(): void {
    this.cancelWindowTimer?.();
  }

  /** A digest lists everything that the neighbour has. */
  learnFromDigest(neighbour: NodeId, counts: readonly EditCount[]): void {
    this.countsByNeighbour.set(neighbour, new Map(counts.map((count) => [replicaKeyOf(count), count.count])));
  }

  /** A neighbour that has sent this batch has all of that author's edits up to number `batch.last`. */
  learnFromBatch(neighbour: NodeId, batch: EditBatch): void {
    const counts = this.countsByNeighbour.get(neighbour) ?? new Map<ReplicaKey, number>();
    // The batch hasn't been verified, so its author may be invented.
    if (counts.size >= MAX_REPLICAS) counts.clear();
    this.countsByNeighbour.set(
      neighbour,
      counts.set(replicaKeyOf(batch), Math.max(batch.last, counts.get(replicaKeyOf(batch)) ?? 0)),
    );
  }

  neighbourUp(): void {
    this.treeLinks.neighbourUp();
  }

  neighbourDown(neighbour: NodeId): void {
    this.countsByNeighbour.delete(neighbour);
    this.recipientsByAuthor.delete(neighbour);
    for (const [other, origins] of this.treeLinks.neighbourDown(neighbour)) this.graft(other, origins);
  }

  receive(from: NodeId, { type, origins }: BoardMessageOf<'prune' | 'graft'>): void {
    this.treeLinks.receive(from, type, origins);
  }

  /** Asks a neighbour to push these authors' batches from now on. */
  graft(neighbour: NodeId, origins: NodeId[]): void {
    this.treeLinks.noteGraft(neighbour, origins);
    this.host.send(neighbour, { type: 'graft', origins });
  }

  /**
   * Handles a batch that a neighbour has pushed, and that this node has verified and logged. It's passed on once, even
   * if a sync had brought it earlier, because the rest of the tree is waiting for it.
   *
   * @param batch this node's own copy of the pushed batch
   */
  handlePush(from: NodeId, batch: EditBatch, { hops: hopsBefore = 0, sentTo = [], resetsTree }: PushedBatch): void {
    const hops = Math.min(hopsBefore + 1, MAX_HOPS);
    const lastForwarded = this.lastForwarded.get(replicaKeyOf(batch));
    const isDirect = from === batch.node;
    if (isDirect && sentTo.length > 0) this.recipientsByAuthor.set(from, sentTo);
    if (batch.node === this.host.self || batch.last <= (lastForwarded?.last ?? 0))
      return this.treeLinks.receiveDuplicate(batch.node, lastForwarded, from, hops);
    const now = this.host.monotonic();
    this.lastForwarded.set(replicaKeyOf(batch), { last: batch.last, at: now, via: from, hops });
    const isReset = resetsTree && (isDirect || now - (lastForwarded?.at ?? -Infinity) > MIN_SEEN_PAUSE_MS);
    // A relay that overtakes the author could leave out whom the author tells, and this node would flood them all.
    const toldByAuthor = isReset && !isDirect ? (this.recipientsByAuthor.get(batch.node) ?? []) : [];
    const queued = this.route({ ...batch, hops, ...(isReset && { resetsTree }) }, from, [...sentTo, ...toldByAuthor]);
    if (queued.to.length === 0) return;
    this.forwardQueue.push(queued);
    this.hasUnsent = true;
  }

  /**
   * Sends the prunes that are due, and the queued batches as soon as the send window allows. Call it after `handlePush`
   * has been given all batches of a message.
   */
  sendDue(): void {
    for (const [neighbour, origins] of this.treeLinks.takePrunes())
      this.host.send(neighbour, { type: 'prune', origins });
    if (!this.hasUnsent || this.cancelWindowTimer !== null) return;
    const waitMs = this.windowEndsAt - this.host.monotonic();
    if (waitMs <= 0) return this.flushAndStartWindow();
    this.cancelWindowTimer = this.host.after(waitMs, () => {
      this.cancelWindowTimer = null;
      if (this.hasUnsent) this.flushAndStartWindow();
    });
  }

  /** Call it when this node has made an edit. The edit is signed and sent as soon as the send window allows. */
  sendOwnEdit(): void {
    this.hasUnsent = true;
    this.sendDue();
  }

  flush(): void {
    // This node's own edits come last, because they may depend on the forwarded ones.
    const queue = [...this.forwardQueue, ...this.signOwnEdits().map((batch) => this.routeOwn(batch))];
    this.forwardQueue = [];
    this.hasUnsent = false;
    for (const part of splitIntoMessages(queue, ({ batch }) => encodedBytes(batch))) {
      // Neighbours that get the whole part share one message.
      const wholePart: BoardMessageOf<'tell'> = { type: 'tell', batches: part.map(({ batch }) => batch) };
      for (const neighbour of this.host.neighbours()) {
        const counts = this.countsByNeighbour.get(neighbour);
        const due = part.filter(
          ({ batch, to }) => to.includes(neighbour) && batch.last > (counts?.get(replicaKeyOf(batch)) ?? 0),
        );
        if (due.length === part.length) this.host.send(neighbour, wholePart);
        else if (due.length > 0) this.host.send(neighbour, { type: 'tell', batches: due.map(({ batch }) => batch) });
      }
    }
  }

  private routeOwn(batch: EditBatch): QueuedBatch {
    const now = this.host.monotonic();
    const resetsTree = now - this.lastOwnSendAt > TREE_IDLE_TIMEOUT_MS;
    this.lastOwnSendAt = now;
    return this.route(resetsTree ? { ...batch, resetsTree } : batch, null, []);
  }

  /** Chooses the recipients of a batch that `from` (null for this node) has also sent to `sentTo`. */
  private route(batch: PushedBatch, from: NodeId | null, sentTo: readonly NodeId[]): QueuedBatch {
    if (batch.resetsTree) this.treeLinks.forget(batch.node);
    const { to, announcedRecipients } = this.treeLinks.route(batch.node, from, sentTo);
    return { batch: announcedRecipients.length > 0 ? { ...batch, sentTo: [...announcedRecipients] } : batch, to };
  }

  private flushAndStartWindow(): void {
    this.flush();
    this.windowEndsAt = this.host.monotonic() + SEND_WINDOW_MS;
  }
}
