import type { Cancel, Host } from '../../runtime/host.ts';
import { inParts } from '../gossip/messages.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import { encodedBytes } from '../../wire/frame.ts';
import type { EditCount, Kind, SignedRun } from './messages.ts';
import { keyOf, type ReplicaKey } from '../../merge/edit.ts';

/**
 * How long edits are collected into one message. It's too short to notice, but a class of thirty that types makes
 * several edits in this time.
 */
export const BATCH_MS: Milliseconds = 20;

type SenderHost = Pick<Host<Kind<'tell'>>, 'neighbours' | 'after' | 'send'>;

/**
 * Sends edits to the neighbours that lack them. After a pause, an edit leaves immediately. Those that follow within
 * `BATCH_MS` are sent together, because a message and its signature cost more than most edits in it.
 */
export class EditSender {
  private readonly host: SenderHost;
  /** How many edits of each author a neighbour has, known from the messages that it sends anyway. */
  private readonly known = new Map<NodeId, Map<ReplicaKey, number>>();
  private readonly signOwn: () => readonly SignedRun[];
  private waiting: SignedRun[] = [];
  private hasUnsent = false;
  /** The timer of the current batch. While it runs, edits wait. */
  private cancelBatchTimer: Cancel | null = null;

  /** @param signOwn makes runs of this node's edits since the last message */
  constructor(host: SenderHost, signOwn: () => readonly SignedRun[]) {
    this.host = host;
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

  forget(neighbour: NodeId): void {
    this.known.delete(neighbour);
  }

  /** @param runs of other nodes; none if this node has made an edit itself */
  enqueue(runs: readonly SignedRun[]): void {
    this.waiting.push(...runs);
    this.hasUnsent = true;
    if (this.cancelBatchTimer === null) this.flushAndStartBatch();
  }

  flush(): void {
    // This node's own edits come last, because they may depend on the others.
    const runs = [...this.waiting, ...this.signOwn()];
    this.waiting = [];
    this.hasUnsent = false;
    for (const part of inParts(runs, encodedBytes)) {
      // Neighbours that lack all of it share one message.
      const wholePart: Kind<'tell'> = { type: 'tell', runs: part };
      for (const neighbour of this.host.neighbours()) {
        const known = this.known.get(neighbour);
        const lacking = part.filter((run) => run.last > (known?.get(keyOf(run)) ?? 0));
        if (lacking.length === 0) continue;
        this.host.send(neighbour, lacking.length === part.length ? wholePart : { type: 'tell', runs: lacking });
      }
    }
  }

  private flushAndStartBatch(): void {
    this.flush();
    this.cancelBatchTimer = this.host.after(BATCH_MS, () => {
      this.cancelBatchTimer = null;
      if (this.hasUnsent) this.flushAndStartBatch();
    });
  }
}
