import type { Incarnation, Milliseconds, NodeId } from '../vocabulary.ts';
import type { Cancel } from './host.ts';

/**
 * The time between retries. It's longer than any round trip in a classroom, and a class doesn’t notice half a second.
 */
export const RETRY_MS: Milliseconds = 500;

/**
 * How many replies are remembered for deduplication. Nobody sends this many new requests while an old one is still
 * retried.
 */
export const MAX_REMEMBERED = 1_024;

/**
 * The requests that wait for their reply. A reply counts once, and only if it comes from the node that was asked and
 * answers that type of request: ids are easy to guess, so anybody could send a reply with the right one.
 */
export class OpenRequests<Id, Reply> {
  private readonly open = new Map<Id, { to: NodeId; type: string; onReply: (reply: Reply) => void }>();

  get size(): number {
    return this.open.size;
  }

  add(id: Id, to: NodeId, type: string, onReply: (reply: Reply) => void): void {
    this.open.set(id, { to, type, onReply });
  }

  forget(id: Id): void {
    this.open.delete(id);
  }

  awaits(from: NodeId, id: Id): boolean {
    return this.open.get(id)?.to === from;
  }

  /** @param type the type of the request that this reply claims to answer */
  receiveReply(from: NodeId, id: Id, type: string, reply: Reply): void {
    const request = this.open.get(id);
    if (request?.to !== from || request.type !== type) return;
    this.open.delete(id);
    request.onReply(reply);
  }
}

export interface AskingHost<Message> {
  readonly incarnation: Incarnation;
  after(delay: Milliseconds, callback: () => void): Cancel;
  /** `id` identifies the request, or the one that this is a reply to. */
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
export class Asking<Message extends { readonly type: string }, Answer = Message> {
  private readonly host: AskingHost<Message>;
  private requestCount = 0;
  private readonly open = new OpenRequests<string, Answer>();
  /** By sender and request id. Null while the request is still being handled. */
  private readonly rememberedReplies = new Map<string, Message | null>();
  /** For each running `askUntil`, the function that checks whether it has enough replies. */
  private readonly quorumChecks = new Set<() => void>();

  constructor(host: AskingHost<Message>) {
    this.host = host;
  }

  askOne(to: NodeId, question: Message, onAnswer: (answer: Answer) => void): Cancel {
    const { host, open } = this;
    this.requestCount += 1;
    // Request ids differ between incarnations.
    const id = `${host.incarnation}.${this.requestCount}`;
    let cancelRetry: Cancel = () => {};
    const stop = () => {
      open.forget(id);
      cancelRetry();
    };
    const attempt = () => {
      host.send(to, id, question);
      cancelRetry = host.after(RETRY_MS, attempt);
    };
    open.add(id, to, question.type, (answer) => {
      cancelRetry();
      onAnswer(answer);
    });
    attempt();
    return stop;
  }

  /** Asks all of them, until there are enough replies. That may never happen. */
  askUntil(
    isEnough: (answers: ReadonlyMap<NodeId, Answer>) => boolean,
    to: readonly NodeId[],
    question: Message,
    onEnd: (answers: ReadonlyMap<NodeId, Answer>) => void,
  ): Cancel {
    const answers = new Map<NodeId, Answer>();
    const review = () => {
      if (!this.quorumChecks.has(review) || !isEnough(answers)) return;
      cancel();
      onEnd(answers);
    };
    this.quorumChecks.add(review);
    const stops = to.map((id) =>
      this.askOne(id, question, (answer) => {
        answers.set(id, answer);
        review();
      }),
    );
    const cancel = () => {
      this.quorumChecks.delete(review);
      for (const stop of stops) stop();
    };
    // There may be nobody to ask.
    this.host.after(0, review);
    return cancel;
  }

  /** Checks again whether there are enough replies, because something else has changed, such as who is present. */
  review(): void {
    for (const review of [...this.quorumChecks]) review();
  }

  /** Handles a request. `act` is only called for a new one, and may reply later. */
  asked(from: NodeId, id: string, act: (answer: (message: Message) => void) => void): void {
    const { host, rememberedReplies } = this;
    const key = `${from} ${id}`;
    const before = rememberedReplies.get(key);
    if (before) host.send(from, id, before);
    if (before !== undefined) return;
    rememberedReplies.set(key, null);
    if (rememberedReplies.size > MAX_REMEMBERED) rememberedReplies.delete(rememberedReplies.keys().next().value!);
    act((answer) => {
      if (rememberedReplies.get(key) !== null) return;
      rememberedReplies.set(key, answer);
      host.send(from, id, answer);
    });
  }

  /** @param type the type of the request that this reply claims to answer */
  answered(from: NodeId, id: string, type: string, answer: Answer): void {
    this.open.receiveReply(from, id, type, answer);
  }
}
