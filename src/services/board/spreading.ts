import type { Cancel, Host } from '../../runtime/host.ts';
import { inParts } from '../gossip/messages.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import { encodedBytes } from '../../wire/frame.ts';
import type { Count, Kind, Run } from './edit.ts';
import { keyOf, type ReplicaKey } from '../../merge/intent.ts';

/** Too short to notice, but a class of thirty that types makes several edits in this time. */
export const TOGETHER_MS: Milliseconds = 20;

type SenderHost = Pick<Host<Kind<'tell'>>, 'neighbours' | 'after' | 'send'>;

/**
 * Sends edits to the neighbours that lack them. After a pause, an edit leaves immediately. Those
 * that follow within `TOGETHER_MS` are sent together, because a message and its signature cost more
 * than most edits in it.
 */
export class EditSender {
  private readonly host: SenderHost;
  /** How many edits of each author a neighbour has, known from the messages that it sends anyway. */
  private readonly known = new Map<NodeId, Map<ReplicaKey, number>>();
  private readonly signOwn: () => readonly Run[];
  private waiting: Run[] = [];
  private hasNews = false;
  /** While this runs, edits wait. */
  private pause: Cancel | null = null;

  /** @param signOwn makes runs of this node's edits since the last message */
  constructor(host: SenderHost, signOwn: () => readonly Run[]) {
    this.host = host;
    this.signOwn = signOwn;
  }

  stop(): void {
    this.pause?.();
  }

  /** A digest lists everything that the neighbour has. */
  compared(neighbour: NodeId, log: readonly Count[]): void {
    this.known.set(neighbour, new Map(log.map((count) => [keyOf(count), count.count])));
  }

  /** It has sent this run, so it has all earlier ones of that author, too. */
  has(neighbour: NodeId, run: Run): void {
    const known = this.known.get(neighbour) ?? new Map<ReplicaKey, number>();
    this.known.set(neighbour, known.set(keyOf(run), Math.max(run.last, known.get(keyOf(run)) ?? 0)));
  }

  forget(neighbour: NodeId): void {
    this.known.delete(neighbour);
  }

  /** @param runs of other nodes; none if this node has made an edit itself */
  tell(runs: readonly Run[]): void {
    this.waiting.push(...runs);
    this.hasNews = true;
    if (this.pause === null) this.sendAndPause();
  }

  flush(): void {
    // Its own edits come last, because their author may have seen the others.
    const runs = [...this.waiting, ...this.signOwn()];
    this.waiting = [];
    this.hasNews = false;
    for (const part of inParts(runs, encodedBytes)) {
      // Neighbours that lack all of it share one message.
      const all: Kind<'tell'> = { type: 'tell', runs: part };
      for (const neighbour of this.host.neighbours()) {
        const known = this.known.get(neighbour);
        const lacks = part.filter((run) => run.last > (known?.get(keyOf(run)) ?? 0));
        if (lacks.length === 0) continue;
        this.host.send(neighbour, lacks.length === part.length ? all : { type: 'tell', runs: lacks });
      }
    }
  }

  private sendAndPause(): void {
    this.flush();
    this.pause = this.host.after(TOGETHER_MS, () => {
      this.pause = null;
      if (this.hasNews) this.sendAndPause();
    });
  }
}
