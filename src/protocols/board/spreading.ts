import type { Cancel, Host } from '../../node/runtime/host.ts';
import { EagerLinks, type Path } from '../gossip/eager-links.ts';
import { inParts, MAX_HOPS } from '../gossip/messages.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { BoardMessage, EditCount, Kind, PushedRun, SignedRun } from './messages.ts';
import { keyOf, type ReplicaKey } from '../merge/edit.ts';
import { encodedBytes } from '../../node/wire/frame.ts';

/**
 * How long edits are collected into one message. It's too short to notice, but a class of thirty that types makes
 * several edits in this time.
 */
export const BATCH_MS: Milliseconds = 20;

/**
 * After so long without an edit, an author's tree is found anew. A wall or a sleeping phone may have broken it, and a
 * repair takes a second, in which last write wins would lose words that the lesson doesn't mean it to. Somebody who
 * types sends far more often, and only for them does a tree save much.
 */
export const TREE_LASTS_MS: Milliseconds = 4_000;

type SenderHost = Pick<Host<BoardMessage>, 'self' | 'neighbours' | 'monotonic' | 'random' | 'after' | 'send'>;

interface Queued {
  readonly run: PushedRun;
  readonly to: readonly NodeId[];
}

/**
 * Pushes each author's runs along that author's spanning tree, so that a run reaches each node about once. The trees
 * only make edits fast: whatever they miss, the next digest finds, and the neighbour that repairs it joins the tree.
 *
 * After a pause, a run leaves immediately. Those that follow within `BATCH_MS` are sent together, because a message and
 * its signature cost more than most edits in it.
 */
export class EditSender {
  private readonly host: SenderHost;
  private readonly links: EagerLinks;
  /** How many edits of each author a neighbour has, known from the messages that it sends anyway. */
  private readonly known = new Map<NodeId, Map<ReplicaKey, number>>();
  /** For each author: the last edit that this node has passed on, and how it came. */
  private readonly passedOn = new Map<ReplicaKey, Path & { readonly last: number }>();
  private readonly signOwn: () => readonly SignedRun[];
  private waiting: Queued[] = [];
  private hasUnsent = false;
  private ownSentAt: Milliseconds = -Infinity;
  /** Edits wait until then. */
  private batchEndsAt: Milliseconds = -Infinity;
  /** Only set while an edit waits. Most batches stay empty, and a phone needn't wake up for those. */
  private cancelBatchTimer: Cancel | null = null;

  /** @param signOwn makes runs of this node's edits since the last message */
  constructor(host: SenderHost, signOwn: () => readonly SignedRun[]) {
    this.host = host;
    this.links = new EagerLinks(host);
    this.signOwn = signOwn;
  }

  stop(): void {
    this.cancelBatchTimer?.();
  }

  /** A digest lists everything that the neighbour has. */
  noteDigest(neighbour: NodeId, log: readonly EditCount[]): void {
    this.known.set(neighbour, new Map(log.map((count) => [keyOf(count), count.count])));
  }

  /** A neighbour that has sent this run has all earlier ones of that author, too. */
  noteRun(neighbour: NodeId, run: SignedRun): void {
    const known = this.known.get(neighbour) ?? new Map<ReplicaKey, number>();
    this.known.set(neighbour, known.set(keyOf(run), Math.max(run.last, known.get(keyOf(run)) ?? 0)));
  }

  neighbourUp(): void {
    this.links.neighbourUp();
  }

  neighbourDown(neighbour: NodeId): void {
    this.known.delete(neighbour);
    for (const [other, origins] of this.links.neighbourDown(neighbour)) this.graft(other, origins);
  }

  receive(from: NodeId, { type, origins }: Kind<'prune' | 'graft'>): void {
    this.links.receive(from, type, origins);
  }

  /** Asks a neighbour to push these authors' runs from now on. */
  graft(neighbour: NodeId, origins: NodeId[]): void {
    this.links.noteGraft(neighbour, origins);
    this.host.send(neighbour, { type: 'graft', origins });
  }

  /**
   * A neighbour has pushed a run that this node has by now. It's passed on once, even if a repair was quicker, because
   * the rest of the tree is waiting for it.
   *
   * @param run this node's own copy of it
   */
  pushed(from: NodeId, run: SignedRun, { hops: hopsBefore = 0, told = [], restarts }: PushedRun): void {
    const hops = Math.min(hopsBefore + 1, MAX_HOPS);
    const passedOn = this.passedOn.get(keyOf(run));
    if (run.node === this.host.self || run.last <= (passedOn?.last ?? 0))
      return this.links.receiveDuplicate(run.node, passedOn, from, hops);
    this.passedOn.set(keyOf(run), { last: run.last, via: from, hops });
    const queued = this.routed({ ...run, hops, ...(restarts && { restarts }) }, from, told);
    if (queued.to.length === 0) return;
    this.waiting.push(queued);
    this.hasUnsent = true;
  }

  /** Call it after the runs of a message have been `pushed`. */
  passOn(): void {
    for (const [neighbour, origins] of this.links.takePrunes()) this.host.send(neighbour, { type: 'prune', origins });
    if (!this.hasUnsent || this.cancelBatchTimer !== null) return;
    const waitMs = this.batchEndsAt - this.host.monotonic();
    if (waitMs <= 0) return this.flushAndStartBatch();
    this.cancelBatchTimer = this.host.after(waitMs, () => {
      this.cancelBatchTimer = null;
      if (this.hasUnsent) this.flushAndStartBatch();
    });
  }

  /** This node has made an edit. */
  sendOwn(): void {
    this.hasUnsent = true;
    this.passOn();
  }

  flush(): void {
    // This node's own edits come last, because they may depend on the others.
    const queue = [...this.waiting, ...this.signOwn().map((run) => this.routedOwn(run))];
    this.waiting = [];
    this.hasUnsent = false;
    for (const part of inParts(queue, ({ run }) => encodedBytes(run))) {
      // Neighbours that get all of it share one message.
      const wholePart: Kind<'tell'> = { type: 'tell', runs: part.map(({ run }) => run) };
      for (const neighbour of this.host.neighbours()) {
        const known = this.known.get(neighbour);
        const due = part.filter(({ run, to }) => to.includes(neighbour) && run.last > (known?.get(keyOf(run)) ?? 0));
        if (due.length === part.length) this.host.send(neighbour, wholePart);
        else if (due.length > 0) this.host.send(neighbour, { type: 'tell', runs: due.map(({ run }) => run) });
      }
    }
  }

  private routedOwn(run: SignedRun): Queued {
    const now = this.host.monotonic();
    const restarts = now - this.ownSentAt > TREE_LASTS_MS;
    this.ownSentAt = now;
    return this.routed(restarts ? { ...run, restarts } : run, null, []);
  }

  private routed(run: PushedRun, from: NodeId | null, told: readonly NodeId[]): Queued {
    if (run.restarts) this.links.forget(run.node);
    const { to, announced } = this.links.route(run.node, from, told);
    return { run: announced.length > 0 ? { ...run, told: [...announced] } : run, to };
  }

  private flushAndStartBatch(): void {
    this.flush();
    this.batchEndsAt = this.host.monotonic() + BATCH_MS;
  }
}
