import type { Incarnation, Milliseconds, NodeId } from '../vocabulary.ts';
import type { Cancel } from './host.ts';

/** Request and reply (RPC) on top of messages that may be lost: retries, deduplication, and waiting for a quorum. */

/** The time between retries. It's longer than any round trip in a classroom, but too short for people to notice. */
export const RETRY_MS: Milliseconds = 500;

/** The replies kept for deduplication. Far fewer new requests arrive while an old one is still being retried. */
export const MAX_REMEMBERED_REPLIES = 1_024;

/**
 * The requests that wait for their reply. A reply counts once, and only if it comes from the node that was asked and
 * answers that type of request: ids are easy to guess, so anybody could send a reply with the right one.
 */
export class OpenRequests<Id, Reply> {
  readonly #byId = new Map<Id, { to: NodeId; type: string; onReply: (reply: Reply) => void }>();

  get size(): number {
    return this.#byId.size;
  }

  add(id: Id, to: NodeId, type: string, onReply: (reply: Reply) => void): void {
    this.#byId.set(id, { to, type, onReply });
  }

  forget(id: Id): void {
    this.#byId.delete(id);
  }

  /** Whether the request with this id is still open, and was sent to `from`. */
  awaits(from: NodeId, id: Id): boolean {
    return this.#byId.get(id)?.to === from;
  }

  /** @param type the type of the request that this reply claims to answer */
  receiveReply(from: NodeId, id: Id, type: string, reply: Reply): void {
    const request = this.#byId.get(id);
    if (request?.to !== from || request.type !== type) return;
    this.#byId.delete(id);
    request.onReply(reply);
  }
}

export interface AskingHost<Message> {
  readonly incarnation: Incarnation;
  after(delay: Milliseconds, callback: () => void): Cancel;
  /** For a request, `id` is its own id. For a reply, it is the id of the request that it answers. */
  send(to: NodeId, id: string, message: Message): void;
}

/**
 * Requests over a network that loses messages. A request is retried until its reply arrives, and
 * takes effect once, however often it arrives:
 *
 *     a                              b
 *     | ---- request 1.1 ---> lost   |
 *     | ---- request 1.1 ----------> |  acts, and replies
 *     |          lost <--- reply --- |
 *     | ---- request 1.1 ----------> |  remembers its reply
 *     | <---------------- reply ---- |
 */
export class Asking<Message extends { readonly type: string }, Reply = Message> {
  readonly #host: AskingHost<Message>;
  #requestCount = 0;
  readonly #openRequests = new OpenRequests<string, Reply>();
  /** By sender and request id. Null while the request is still being handled. */
  readonly #rememberedReplies = new Map<string, Message | null>();
  /** For each running `askUntil`, the function that checks whether it has enough replies. */
  readonly #quorumChecks = new Set<() => void>();

  constructor(host: AskingHost<Message>) {
    this.#host = host;
  }

  /** Sends a request, and repeats it every `RETRY_MS` until it's answered or cancelled. */
  askOne(to: NodeId, request: Message, onReply: (reply: Reply) => void): Cancel {
    const host = this.#host;
    const openRequests = this.#openRequests;
    this.#requestCount += 1;
    // The incarnation counts the node's starts, so a restarted node never reuses an id.
    const id = `${host.incarnation}.${this.#requestCount}`;
    let cancelRetry: Cancel = () => {};
    const stop = () => {
      openRequests.forget(id);
      cancelRetry();
    };
    const attempt = () => {
      host.send(to, id, request);
      cancelRetry = host.after(RETRY_MS, attempt);
    };
    openRequests.add(id, to, request.type, (reply) => {
      cancelRetry();
      onReply(reply);
    });
    attempt();
    return stop;
  }

  /** Sends the request to all `nodes`, and calls `onEnd` once `isEnough` accepts the replies. That may never happen. */
  askUntil(
    isEnough: (replies: ReadonlyMap<NodeId, Reply>) => boolean,
    nodes: readonly NodeId[],
    request: Message,
    onEnd: (replies: ReadonlyMap<NodeId, Reply>) => void,
  ): Cancel {
    const replies = new Map<NodeId, Reply>();
    const checkQuorum = () => {
      if (!this.#quorumChecks.has(checkQuorum) || !isEnough(replies)) return;
      cancel();
      onEnd(replies);
    };
    this.#quorumChecks.add(checkQuorum);
    const cancels = nodes.map((id) =>
      this.askOne(id, request, (reply) => {
        replies.set(id, reply);
        checkQuorum();
      }),
    );
    const cancel = () => {
      this.#quorumChecks.delete(checkQuorum);
      for (const cancelOne of cancels) cancelOne();
    };
    // If `nodes` is empty, no reply will ever trigger the check.
    this.#host.after(0, checkQuorum);
    return cancel;
  }

  /** Makes every running `askUntil` check its quorum again. Call it when the quorum changes, as when a node leaves. */
  recheck(): void {
    for (const checkQuorum of [...this.#quorumChecks]) checkQuorum();
  }

  /** `handle` is only called for a new request, and may reply later. A duplicate gets the earlier reply. */
  onRequest(from: NodeId, id: string, handle: (sendReply: (message: Message) => void) => void): void {
    const host = this.#host;
    const rememberedReplies = this.#rememberedReplies;
    const key = `${from} ${id}`;
    const earlierReply = rememberedReplies.get(key);
    if (earlierReply) host.send(from, id, earlierReply);
    if (earlierReply !== undefined) return;
    rememberedReplies.set(key, null);
    if (rememberedReplies.size > MAX_REMEMBERED_REPLIES)
      rememberedReplies.delete(rememberedReplies.keys().next().value!);
    handle((reply) => {
      if (rememberedReplies.get(key) !== null) return;
      rememberedReplies.set(key, reply);
      host.send(from, id, reply);
    });
  }

  /** @param type the type of the request that this reply claims to answer */
  receiveReply(from: NodeId, id: string, type: string, reply: Reply): void {
    this.#openRequests.receiveReply(from, id, type, reply);
  }
}
