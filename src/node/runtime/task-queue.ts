/** Runs asynchronous tasks one after the other. A task that fails only rejects its own promise. */
export class TaskQueue {
  #lastTask: Promise<unknown> = Promise.resolve();

  add<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    const done = this.#lastTask.then(task);
    this.#lastTask = done.catch(() => {});
    return done;
  }
}
