import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Messages between the tabs of one browser. Servers send each other the same ones through Redis. */
type ChannelMessage =
  // `written` has the code of a room that was changed, and `closed` the id of a page that is closing.
  | { readonly written: string }
  | { readonly closed: string }
  /** For a tab's connection, or for a page. It has a number if it needs an answer. */
  | { readonly to: string; readonly message: readonly unknown[]; readonly number?: string }
  | { readonly answers: string; readonly with: unknown };

export class Channel {
  /** This page's id. The ids of its connections start with it. */
  readonly page: string;
  onWritten: (code: string) => void = () => {};
  onClosed: (page: string) => void = () => {};
  deliver: (to: string, message: readonly unknown[]) => void = () => {};
  readonly #channel: BroadcastChannel;
  readonly #asked = new Map<string, (answer: unknown) => void>();
  #questions = 0;

  constructor(name: string, page: string) {
    this.page = page;
    this.#channel = new BroadcastChannel(name);
    this.#channel.onmessage = ({ data }: MessageEvent<ChannelMessage>) => this.#hear(data);
  }

  /** Tells the other pages that this one is closing. */
  close(): void {
    this.#post({ closed: this.page });
    this.#channel.close();
  }

  tellWritten(code: string): void {
    this.#post({ written: code });
  }

  send(to: string, message: readonly unknown[]): void {
    this.#post({ to, message });
  }

  /** Resolves to a list with the answer, empty if none came in time. */
  ask(to: string, message: readonly unknown[], withinMs: Milliseconds): Promise<readonly unknown[]> {
    const number = `${this.page}.${++this.#questions}`;
    return new Promise((resolve) => {
      const settle = (answers: readonly unknown[]) => {
        clearTimeout(timeout);
        this.#asked.delete(number);
        resolve(answers);
      };
      const timeout = setTimeout(() => settle([]), withinMs);
      this.#asked.set(number, (answer) => settle([answer]));
      this.#post({ to, message, number });
    });
  }

  #post(message: ChannelMessage): void {
    this.#channel.postMessage(message);
  }

  #hear(received: ChannelMessage): void {
    if ('written' in received) return this.onWritten(received.written);
    if ('closed' in received) return this.onClosed(received.closed);
    if ('answers' in received) return this.#asked.get(received.answers)?.(received.with);
    const { to, message, number } = received;
    const reply = (answer: unknown) => this.#post({ answers: number!, with: answer });
    if (to === this.page) reply(true);
    else this.deliver(to, number === undefined ? message : [...message, reply]);
  }
}
