/** The latest thing that some buttons have asked of the lesson: whether it's still pending, and why it failed. */
export class LessonRequest {
  isPending = $state(false);
  #reply = $state.raw<{ readonly problem: string | null; readonly position: string } | null>(null);
  readonly #where: () => readonly unknown[];

  /** @param where gives values that change when the lesson moves on */
  constructor(where: () => readonly unknown[]) {
    this.#where = where;
  }

  /** A problem is only shown until the lesson moves on: a change that got no reply in time may have worked after all. */
  get problem(): string | null {
    return this.#reply?.position === this.#position ? this.#reply.problem : null;
  }

  /** @param done resolves to the problem, or to null */
  async track(done: Promise<string | null>): Promise<void> {
    this.isPending = true;
    const problem = await done;
    this.#reply = { problem, position: this.#position };
    this.isPending = false;
  }

  get #position(): string {
    return this.#where().join();
  }
}
