/** Runs asynchronous tasks one after the other. A task that fails only rejects its own promise. */
export class TaskQueue {
  #last: Promise<unknown> = Promise.resolve();

  add<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    const done = this.#last.then(task);
    this.#last = done.catch(() => {});
    return done;
  }
}
