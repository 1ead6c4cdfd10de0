import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Messages between the pages of one browser. Real servers tell each other the same things through Redis. */
type ChannelMessage =
  | { readonly writtenRoomCode: string }
  | { readonly closedPageId: string }
  /** `to` is the id of a tab's connection, or of a page. A message has a `requestId` if it needs an answer. */
  | { readonly to: string; readonly message: readonly unknown[]; readonly requestId?: string }
  | { readonly replyTo: string; readonly answer: unknown };

/** In the demo, each page of a browser runs its own signalling server. This class connects those servers. */
export class PageChannel {
  /** This page's id. The ids of its connections start with it. */
  readonly pageId: string;
  /** Called when another page has stored a new version of this room. */
  onWritten: (code: string) => void = () => {};
  onClosed: (pageId: string) => void = () => {};
  /** Called with every message that another page sends to a connection, even if this page doesn't have it. */
  deliver: (to: string, message: readonly unknown[]) => void = () => {};
  readonly #broadcastChannel: BroadcastChannel;
  readonly #replyHandlers = new Map<string, (answer: unknown) => void>();
  #requestCount = 0;

  constructor(name: string, pageId: string) {
    this.pageId = pageId;
    this.#broadcastChannel = new BroadcastChannel(name);
    this.#broadcastChannel.onmessage = ({ data }: MessageEvent<ChannelMessage>) => this.#receive(data);
  }

  /** Tells the other pages that this one is closing. */
  close(): void {
    this.#post({ closedPageId: this.pageId });
    this.#broadcastChannel.close();
  }

  announceWrite(code: string): void {
    this.#post({ writtenRoomCode: code });
  }

  send(to: string, message: readonly unknown[]): void {
    this.#post({ to, message });
  }

  /** Resolves to a list with the answer, empty if none came in time. */
  ask(to: string, message: readonly unknown[], timeoutMs: Milliseconds): Promise<readonly unknown[]> {
    const requestId = `${this.pageId}.${++this.#requestCount}`;
    return new Promise((resolve) => {
      const settle = (answers: readonly unknown[]) => {
        clearTimeout(timeout);
        this.#replyHandlers.delete(requestId);
        resolve(answers);
      };
      const timeout = setTimeout(() => settle([]), timeoutMs);
      this.#replyHandlers.set(requestId, (answer) => settle([answer]));
      this.#post({ to, message, requestId });
    });
  }

  #post(message: ChannelMessage): void {
    this.#broadcastChannel.postMessage(message);
  }

  #receive(received: ChannelMessage): void {
    if ('writtenRoomCode' in received) return this.onWritten(received.writtenRoomCode);
    if ('closedPageId' in received) return this.onClosed(received.closedPageId);
    if ('replyTo' in received) return this.#replyHandlers.get(received.replyTo)?.(received.answer);
    const { to, message, requestId } = received;
    const reply = (answer: unknown) => this.#post({ replyTo: requestId!, answer });
    // The only request to a page itself is whether it's still open.
    if (to === this.pageId) reply(true);
    else this.deliver(to, requestId === undefined ? message : [...message, reply]);
  }
}
