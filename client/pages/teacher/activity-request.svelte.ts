/**
 * Tracks the latest request to change the activity (the open lab or question): whether it's pending, and why it failed.
 */
export class ActivityRequest {
  isPending = $state(false);
  #reply = $state.raw<{ readonly problem: string | null; readonly position: string } | null>(null);
  readonly #readPosition: () => readonly unknown[];

  /** @param readPosition returns values that change whenever the activity moves on, such as its round and phase */
  constructor(readPosition: () => readonly unknown[]) {
    this.#readPosition = readPosition;
  }

  /**
   * A problem is only shown until the activity moves on: a change that got no reply in time may have worked after all.
   */
  get problem(): string | null {
    return this.#reply?.position === this.#position ? this.#reply.problem : null;
  }

  /** @param outcome resolves to a sentence that says why the request failed, or to null if it succeeded */
  async track(outcome: Promise<string | null>): Promise<void> {
    this.isPending = true;
    const problem = await outcome;
    this.#reply = { problem, position: this.#position };
    this.isPending = false;
  }

  get #position(): string {
    return this.#readPosition().join();
  }
}
