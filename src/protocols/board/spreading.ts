import { type Rate, TokenBucket } from '../../node/network/token-bucket.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import { EagerLinks, type BroadcastPath } from '../gossip/eager-links.ts';
import { splitIntoMessages, MAX_BATCH_ITEMS, MAX_HOPS } from '../gossip/messages.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { BoardMessage, EditCount, BoardMessageOf, PushedBatch, EditBatch } from './messages.ts';
import { MAX_REPLICAS, replicaKeyOf, type Replica, type ReplicaKey } from '../../node/replica.ts';
import { encodedBytes } from '../../node/wire/frame.ts';

/**
 * Sends the shared board's edits, in signed batches, by Plumtree: each author (Plumtree's origin) has a spanning tree,
 * which `prune` and `graft` messages reshape. Most authors write once, and have no tree yet. Such a first batch goes to
 * all of its author's neighbours, and from there by offers:
 *
 *     author ── tell ──► relay ── offer: its id ──► node     to each neighbour that may lack it
 *                              ◄── want ───────────          only to the first that has offered it (`requests.ts`)
 *                              ── tell ───────────►          this link is now in the author's tree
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

/**
 * A relay with this few neighbours to tell pushes a first batch at once. That makes few copies, and so few links make
 * for long paths, on which an offer's round trip would add up.
 */
const MAX_PUSHED_FANOUT = 3;

/**
 * In a grid, most nodes get a first batch twice at the same moment: along their row, and along their column. A relay can
 * afford this many such copies. Beyond them, a batch that travels along a column is only offered to the sides. So it
 * arrives as soon as before, and only has to be asked for behind a gap in a column.
 */
const SIDEWAYS_PUSHES: Rate = { burst: 8, perSecond: 0.25 };

/** An offer to the side waits for this long, so that it doesn't overtake the batch in that neighbour's own column. */
const SIDEWAYS_OFFER_DELAY_MS: Milliseconds = 400;

/** An offer waits for up to this long, so that of two neighbours that have a batch, only one offers it to the other. */
const MAX_OFFER_JITTER_MS: Milliseconds = 40;

/** How often a node sends its offers. In a busy class, those for many authors then share a message. */
const OFFER_ROUNDS: Rate = { burst: 4, perSecond: 4 };

export type SenderHost = Pick<Host<BoardMessage>, 'self' | 'neighbours' | 'monotonic' | 'random' | 'after' | 'send'>;

interface QueuedBatch {
  readonly batch: PushedBatch;
  readonly to: readonly NodeId[];
}

/** An author's first batch with those that have followed it, for the neighbours that have been offered it. */
interface OpenOffer {
  readonly batches: [PushedBatch, ...PushedBatch[]];
  readonly to: Set<NodeId>;
  readonly madeAt: Milliseconds;
  readonly dueAt: Milliseconds;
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
  readonly #host: SenderHost;
  /** For each author: which of this node's links are in its spanning tree. */
  readonly #treeLinks: EagerLinks;
  /** How many edits of each author a neighbour has, known from the messages that it sends anyway. */
  readonly #countsByNeighbour = new Map<NodeId, Map<ReplicaKey, number>>();
  /** By author: the number of the last edit that this node has passed on, when, and the path over which it came. */
  readonly #lastForwarded = new Map<ReplicaKey, BroadcastPath & { readonly last: number; readonly at: Milliseconds }>();
  /** By neighbour: the recipients that it has last named for its own batches. */
  readonly #recipientsByAuthor = new Map<NodeId, readonly NodeId[]>();
  readonly #signOwnEdits: () => readonly EditBatch[];
  readonly #columnNeighbours: () => readonly NodeId[];
  readonly #sidewaysPushes: TokenBucket;
  #forwardQueue: QueuedBatch[] = [];
  /** By author, the oldest first. */
  readonly #openOffers = new Map<ReplicaKey, OpenOffer>();
  #unsentOffers: OpenOffer[] = [];
  readonly #offerRounds: TokenBucket;
  #cancelOfferTimer: Cancel | null = null;
  #hasUnsent = false;
  #lastOwnSendAt: Milliseconds = -Infinity;
  /** New batches wait until the send window has ended. */
  #windowEndsAt: Milliseconds = -Infinity;
  /** Only set while an edit waits. Most windows stay empty, and a phone needn't wake up for those. */
  #cancelWindowTimer: Cancel | null = null;

  /**
   * @param signOwnEdits makes batches of this node's edits since the last message
   * @param columnNeighbours the nodes above and below this one, if the links are a grid
   */
  constructor(host: SenderHost, signOwnEdits: () => readonly EditBatch[], columnNeighbours: () => readonly NodeId[]) {
    this.#host = host;
    this.#treeLinks = new EagerLinks(host);
    this.#signOwnEdits = signOwnEdits;
    this.#columnNeighbours = columnNeighbours;
    this.#sidewaysPushes = new TokenBucket(SIDEWAYS_PUSHES, host.monotonic());
    this.#offerRounds = new TokenBucket(OFFER_ROUNDS, host.monotonic());
  }

  /** Whether links and writers are so few that this node pushes first batches, instead of offering them. */
  get pushesFirstBatches(): boolean {
    const now = this.#host.monotonic();
    const hasOffered = [...this.#openOffers.values()].some(({ madeAt }) => now - madeAt < MIN_SEEN_PAUSE_MS);
    return !hasOffered && this.#host.neighbours().length - 1 <= MAX_PUSHED_FANOUT;
  }

  stop(): void {
    this.#cancelWindowTimer?.();
    this.#cancelOfferTimer?.();
  }

  /** A digest lists everything that the neighbour has. */
  learnFromDigest(neighbour: NodeId, counts: readonly EditCount[]): void {
    this.#countsByNeighbour.set(neighbour, new Map(counts.map((count) => [replicaKeyOf(count), count.count])));
  }

  /** A neighbour that has sent or offered a batch has all of that author's edits up to its `last` one. */
  learnFromBatch(neighbour: NodeId, batch: Replica & Pick<EditBatch, 'last'>): void {
    const counts = this.#countsByNeighbour.get(neighbour) ?? new Map<ReplicaKey, number>();
    // The batch hasn't been verified, so its author may be invented.
    if (counts.size >= MAX_REPLICAS) counts.clear();
    this.#countsByNeighbour.set(
      neighbour,
      counts.set(replicaKeyOf(batch), Math.max(batch.last, counts.get(replicaKeyOf(batch)) ?? 0)),
    );
  }

  neighbourUp(): void {
    this.#treeLinks.neighbourUp();
  }

  neighbourDown(neighbour: NodeId): void {
    this.#countsByNeighbour.delete(neighbour);
    this.#recipientsByAuthor.delete(neighbour);
    for (const [other, origins] of this.#treeLinks.neighbourDown(neighbour)) this.graft(other, origins);
  }

  receive(from: NodeId, { type, origins }: BoardMessageOf<'prune' | 'graft'>): void {
    this.#treeLinks.receive(from, type, origins);
  }

  /** An offer can be taken up once, so no neighbour gets more copies than a push would have given it. */
  receiveWant(from: NodeId, { counts }: BoardMessageOf<'want'>): void {
    const batches = counts.flatMap(([node, incarnation]) => {
      const offer = this.#openOffers.get(replicaKeyOf({ node, incarnation }));
      if (!offer?.to.delete(from)) return [];
      this.#treeLinks.receive(from, 'graft', [node]);
      return offer.batches;
    });
    for (const part of splitIntoMessages(batches, encodedBytes)) this.#host.send(from, { type: 'tell', batches: part });
  }

  /** Asks a neighbour to push these authors' batches from now on. */
  graft(neighbour: NodeId, origins: NodeId[]): void {
    this.#treeLinks.noteGraft(neighbour, origins);
    this.#host.send(neighbour, { type: 'graft', origins });
  }

  /**
   * Handles a batch that a neighbour has pushed, and that this node has verified and logged. It's passed on once, even
   * if a sync had brought it earlier, because the rest of the tree is waiting for it.
   *
   * @param batch this node's own copy of the pushed batch
   */
  handlePush(from: NodeId, batch: EditBatch, { hops: hopsBefore = 0, sentTo = [], resetsTree }: PushedBatch): void {
    const hops = Math.min(hopsBefore + 1, MAX_HOPS);
    const lastForwarded = this.#lastForwarded.get(replicaKeyOf(batch));
    const isDirect = from === batch.node;
    if (isDirect && sentTo.length > 0) this.#recipientsByAuthor.set(from, sentTo);
    if (batch.node === this.#host.self || batch.last <= (lastForwarded?.last ?? 0))
      // A prune is only worth its message once the author goes on writing.
      return resetsTree ? undefined : this.#treeLinks.receiveDuplicate(batch.node, lastForwarded, from, hops);
    const now = this.#host.monotonic();
    this.#lastForwarded.set(replicaKeyOf(batch), { last: batch.last, at: now, via: from, hops });
    const isReset = resetsTree && (isDirect || now - (lastForwarded?.at ?? -Infinity) > MIN_SEEN_PAUSE_MS);
    // A relay that overtakes the author could leave out whom the author tells, and this node would flood them all.
    const toldByAuthor = isReset && !isDirect ? (this.#recipientsByAuthor.get(batch.node) ?? []) : [];
    const forwarded = { ...batch, hops, ...(isReset && { resetsTree }) };
    const queued = this.#route(forwarded, from, [...sentTo, ...toldByAuthor]);
    for (const [key, { madeAt }] of this.#openOffers) {
      if (now - madeAt < MIN_SEEN_PAUSE_MS) break;
      this.#openOffers.delete(key);
    }
    this.#openOffers.get(replicaKeyOf(batch))?.batches.push(forwarded);
    if (isReset && queued.to.length > MAX_PUSHED_FANOUT) return this.#offer(forwarded, queued.to);
    const sides = isReset ? this.#sidesToOffer(from, queued.to) : [];
    if (sides.length > 0) this.#offer(forwarded, sides, SIDEWAYS_OFFER_DELAY_MS);
    const to = queued.to.filter((id) => !sides.includes(id));
    if (to.length === 0) return;
    // Without a tree, another copy may be just behind. Its sender then needs none.
    if (isReset) this.#windowEndsAt = Math.max(this.#windowEndsAt, now + SEND_WINDOW_MS);
    this.#forwardQueue.push(isReset ? { batch: forwarded, to } : queued);
    this.#hasUnsent = true;
  }

  /**
   * Sends the prunes that are due, and the queued batches as soon as the send window allows. Call it after `handlePush`
   * has been given all batches of a message.
   */
  sendDue(): void {
    for (const [neighbour, origins] of this.#treeLinks.takePrunes())
      this.#host.send(neighbour, { type: 'prune', origins });
    if (!this.#hasUnsent || this.#cancelWindowTimer !== null) return;
    const waitMs = this.#windowEndsAt - this.#host.monotonic();
    if (waitMs <= 0) return this.#flushAndStartWindow();
    this.#cancelWindowTimer = this.#host.after(waitMs, () => {
      this.#cancelWindowTimer = null;
      if (this.#hasUnsent) this.#flushAndStartWindow();
    });
  }

  /** Call it when this node has made an edit. The edit is signed and sent as soon as the send window allows. */
  sendOwnEdit(): void {
    this.#hasUnsent = true;
    this.sendDue();
  }

  flush(): void {
    // This node's own edits come last, because they may depend on the forwarded ones.
    const queue = [...this.#forwardQueue, ...this.#signOwnEdits().map((batch) => this.#routeOwn(batch))];
    this.#forwardQueue = [];
    this.#hasUnsent = false;
    for (const part of splitIntoMessages(queue, ({ batch }) => encodedBytes(batch))) {
      // Neighbours that get the whole part share one message.
      const wholePart: BoardMessageOf<'tell'> = { type: 'tell', batches: part.map(({ batch }) => batch) };
      for (const neighbour of this.#host.neighbours()) {
        const due = part.filter(({ batch, to }) => to.includes(neighbour) && this.#mayLack(neighbour, batch));
        if (due.length === part.length) this.#host.send(neighbour, wholePart);
        else if (due.length > 0) this.#host.send(neighbour, { type: 'tell', batches: due.map(({ batch }) => batch) });
      }
    }
  }

  #mayLack(neighbour: NodeId, batch: EditBatch): boolean {
    return batch.last > (this.#countsByNeighbour.get(neighbour)?.get(replicaKeyOf(batch)) ?? 0);
  }

  /** See `SIDEWAYS_PUSHES`. */
  #sidesToOffer(from: NodeId, recipients: readonly NodeId[]): readonly NodeId[] {
    const column = this.#columnNeighbours();
    if (!column.includes(from) || this.#sidewaysPushes.take(1, this.#host.monotonic())) return [];
    return recipients.filter((id) => !column.includes(id));
  }

  #offer(batch: PushedBatch, to: readonly NodeId[], delayMs: Milliseconds = 0): void {
    const now = this.#host.monotonic();
    const offer: OpenOffer = { batches: [batch], to: new Set(to), madeAt: now, dueAt: now + delayMs };
    for (const neighbour of to) this.#treeLinks.receive(neighbour, 'prune', [batch.node]);
    this.#openOffers.delete(replicaKeyOf(batch));
    this.#openOffers.set(replicaKeyOf(batch), offer);
    this.#unsentOffers.push(offer);
    this.#scheduleOffers();
  }

  #scheduleOffers(): void {
    const [oldest] = this.#unsentOffers;
    if (oldest === undefined || this.#cancelOfferTimer !== null) return;
    const now = this.#host.monotonic();
    const nextRoundInMs = (1_000 * Math.max(0, 1 - this.#offerRounds.refill(now))) / OFFER_ROUNDS.perSecond;
    this.#offerRounds.spend(1);
    const waitMs = Math.max(nextRoundInMs, oldest.dueAt - now) + this.#host.random() * MAX_OFFER_JITTER_MS;
    this.#cancelOfferTimer = this.#host.after(waitMs, () => this.#sendOffers());
  }

  #sendOffers(): void {
    const now = this.#host.monotonic();
    const offers = this.#unsentOffers.filter(({ dueAt }) => dueAt <= now);
    this.#unsentOffers = this.#unsentOffers.filter(({ dueAt }) => dueAt > now);
    this.#cancelOfferTimer = null;
    this.#scheduleOffers();
    for (const neighbour of this.#host.neighbours()) {
      const due = offers.flatMap(({ batches: [first], to }) =>
        to.has(neighbour) && this.#mayLack(neighbour, first) ? first : [],
      );
      for (let i = 0; i < due.length; i += MAX_BATCH_ITEMS) {
        const part = due.slice(i, i + MAX_BATCH_ITEMS);
        this.#host.send(neighbour, {
          type: 'offer',
          counts: part.map((each) => [each.node, each.incarnation, each.last]),
        });
      }
    }
  }

  #routeOwn(batch: EditBatch): QueuedBatch {
    const now = this.#host.monotonic();
    const resetsTree = now - this.#lastOwnSendAt > TREE_IDLE_TIMEOUT_MS;
    this.#lastOwnSendAt = now;
    return this.#route(resetsTree ? { ...batch, resetsTree } : batch, null, []);
  }

  /** Chooses the recipients of a batch that `from` (null for this node) has also sent to `sentTo`. */
  #route(batch: PushedBatch, from: NodeId | null, sentTo: readonly NodeId[]): QueuedBatch {
    if (batch.resetsTree) this.#treeLinks.forget(batch.node);
    const { to, announcedRecipients } = this.#treeLinks.route(batch.node, from, sentTo);
    return { batch: announcedRecipients.length > 0 ? { ...batch, sentTo: [...announcedRecipients] } : batch, to };
  }

  #flushAndStartWindow(): void {
    this.flush();
    this.#windowEndsAt = this.#host.monotonic() + SEND_WINDOW_MS;
  }
}
