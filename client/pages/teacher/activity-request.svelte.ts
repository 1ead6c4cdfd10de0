/** Tracks whether the latest request to change the activity (the open lab or question) is pending, or why it failed. */
export class ActivityRequest {
  isPending = $state(false);
  #reply = $state.raw<{ readonly problem: string | null; readonly progress: string } | null>(null);
  readonly #readProgress: () => readonly unknown[];

  /** @param readProgress returns values that change whenever the activity moves on, such as its round and phase */
  constructor(readProgress: () => readonly unknown[]) {
    this.#readProgress = readProgress;
  }

  /** A problem only shows until the activity moves on: a change that got no reply in time may have worked after all. */
  get problem(): string | null {
    return this.#reply?.progress === this.#progress ? this.#reply.problem : null;
  }

  /** @param outcome resolves to a sentence that says why the request failed, or to null if it succeeded */
  async track(outcome: Promise<string | null>): Promise<void> {
    this.isPending = true;
    const problem = await outcome;
    this.#reply = { problem, progress: this.#progress };
    this.isPending = false;
  }

  get #progress(): string {
    return this.#readProgress().join();
  }
}
