import { setImmediate as nextEventLoopTurn } from 'node:timers/promises';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** After this much work, the event loop gets a turn to accept connections, read, write and run its timers. */
const WORK_FOR_MS: Milliseconds = 10;

/** Node accepts one connection per iteration of its event loop. While more arrive, work waits at most this long. */
const ACCEPT_FOR_MS: Milliseconds = 20;

/** What each queue may use in one round of the round robin: a few small tasks. */
const QUANTUM_MS: Milliseconds = 1;

interface Queue {
  readonly tasks: Set<() => void>;
  /** Below zero after a long task, which the queue then pays for by missing rounds. */
  creditMs: Milliseconds;
}

/**
 * Shares the server's one thread fairly, by deficit round robin. Work that clients cause is cut into tasks, which wait
 * in named queues. Every queue with work gets the same time, however many and however long its tasks are.
 */
export class FairQueue {
  readonly #onError: (error: unknown) => void;
  /** The queues by name, in the order of their turns. */
  readonly #queues = new Map<string, Queue>();
  #isWorking = false;
  #hasNewConnection = false;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** A task that already waits in this queue keeps its place. */
  add(queueName: string, task: () => void): void {
    const queue = this.#queues.get(queueName) ?? { tasks: new Set(), creditMs: 0 };
    queue.tasks.add(task);
    this.#queues.set(queueName, queue);
    if (!this.#isWorking) void this.#work();
  }

  /** Resolves when it's this queue's turn. The code that follows the `await` is the task. */
  waitForTurn(queueName: string): Promise<void> {
    return new Promise((resolve) => this.add(queueName, resolve));
  }

  /** Call this for each new TCP connection. More may be waiting, so the event loop runs again before work resumes. */
  onConnectionAccepted(): void {
    this.#hasNewConnection = true;
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    let deadline = 0;
    // A queue that is added again goes to the end, where this loop finds it.
    for (const [queueName, queue] of this.#queues) {
      queue.creditMs += QUANTUM_MS;
      for (const task of queue.tasks) {
        if (queue.creditMs <= 0) break;
        if (performance.now() > deadline) {
          await this.#letEventLoopRun();
          deadline = performance.now() + WORK_FOR_MS;
        }
        queue.tasks.delete(task);
        queue.creditMs -= await this.#run(task);
      }
      this.#queues.delete(queueName);
      if (queue.tasks.size > 0 || queue.creditMs < 0) this.#queues.set(queueName, queue);
    }
    this.#isWorking = false;
  }

  /** @returns how long it took */
  async #run(task: () => void): Promise<Milliseconds> {
    const startedAt = performance.now();
    try {
      task();
    } catch (error) {
      this.#onError(error);
    }
    // socket.io calls the server's handlers at the next tick, and their time must count for this task, too.
    await new Promise((resolve) => process.nextTick(resolve));
    return performance.now() - startedAt;
  }

  async #letEventLoopRun(): Promise<void> {
    const deadline = performance.now() + ACCEPT_FOR_MS;
    do {
      this.#hasNewConnection = false;
      await nextEventLoopTurn();
    } while (this.#hasNewConnection && performance.now() < deadline);
  }
}
