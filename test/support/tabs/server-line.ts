import type { Page, WebSocketRoute } from 'playwright-core';

/** Stands between a page and its server, so that a test can delay or lose what the server says. */
export class ServerLine {
  /** The first socket is the page's own. Simulated students open theirs later. */
  #own: { readonly page: WebSocketRoute; readonly server: WebSocketRoute } | null = null;
  #isCut = false;
  #heldMessages: (() => void)[] | null = null;
  #heldSockets: (() => void)[] | null = null;

  /** Call this before the page loads. */
  static async of(page: Page): Promise<ServerLine> {
    const line = new ServerLine();
    await page.routeWebSocket(/socket\.io/, (socket) => line.#opened(socket));
    return line;
  }

  /** From now on, what the server tells the page itself waits, as it does while the page is busy. */
  hold(): void {
    this.#heldMessages = [];
  }

  deliverHeld(): void {
    for (const deliver of this.#heldMessages ?? []) deliver();
    this.loseHeld();
  }

  loseHeld(): void {
    this.#heldMessages = null;
  }

  /** Closes the page's own socket, and every one that it opens until `mend`. */
  async cut(): Promise<void> {
    const own = this.#own;
    this.#own = null;
    this.#isCut = true;
    this.loseHeld();
    await own?.server.close();
    await own?.page.close();
  }

  mend(): void {
    this.#isCut = false;
  }

  /** Simulated students that start from now on don't reach the server until the returned function is called. */
  holdNewSockets(): () => void {
    const held: (() => void)[] = (this.#heldSockets = []);
    return () => {
      this.#heldSockets = null;
      for (const deliver of held) deliver();
    };
  }

  #opened(page: WebSocketRoute): void {
    if (this.#isCut) return void page.close();
    const server = page.connectToServer();
    const isOwn = this.#own === null;
    const isNew = this.#heldSockets !== null;
    this.#own ??= { page, server };
    server.onMessage((message) => {
      const held = isOwn ? this.#heldMessages : isNew ? this.#heldSockets : null;
      if (held) held.push(() => page.send(message));
      else page.send(message);
    });
  }
}
