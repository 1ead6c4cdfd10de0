import type { Page } from 'playwright-core';

/** How socket.io's acknowledgements begin. */
const REPLY = '43';

/** Stands between a page and its server, so that a test can delay what the server says. */
export class ServerLine {
  #heldMessages: (() => void)[] | null = null;
  #holdsOnlyReplies = false;

  /** Call this before the page loads. */
  static async of(page: Page): Promise<ServerLine> {
    const line = new ServerLine();
    let sockets = 0;
    await page.routeWebSocket(/socket\.io/, (socket) => {
      // The first socket is the page's own. Simulated students open theirs later.
      const isOwn = sockets++ === 0;
      socket.connectToServer().onMessage((message) => {
        const mayBeHeld = isOwn && (!line.#holdsOnlyReplies || String(message).startsWith(REPLY));
        if (mayBeHeld && line.#heldMessages) line.#heldMessages.push(() => socket.send(message));
        else socket.send(message);
      });
    });
    return line;
  }

  /** From now on, what the server tells the page itself waits, as it does while the page is busy. */
  hold({ onlyReplies = false } = {}): void {
    this.#holdsOnlyReplies = onlyReplies;
    this.#heldMessages = [];
  }

  deliverHeld(): void {
    const held = this.#heldMessages ?? [];
    this.#heldMessages = null;
    for (const deliver of held) deliver();
  }
}
