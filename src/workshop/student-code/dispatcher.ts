import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { checkedDelay } from './checks.ts';
import { Mistake, UNREADABLE } from './mistake.ts';
import type { CodeEvent } from './stub.ts';

/**
 * The trusted end of the remote procedure calls between a student's sandboxed code and its node. `stub.ts` is the other
 * end. The code gets a host, which is its only access to time, randomness, the disk and the network.
 */

/** The most timers and calls that the code may have under way. The node's other protocols need its timers too. */
const MAX_PENDING = 2_000;

/** The code needn't answer a message. Once this many later messages have arrived, its answer is ignored. */
const MAX_UNANSWERED = 10_000;

/** The calls that the code may make, by name. Each checks its untrusted arguments, then calls the node's real host. */
export type CallTable = { readonly [name: string]: (...args: unknown[]) => unknown };

/** What one kind of student's code, a Raft or a lab's protocol, may do on one node. */
export interface HostContract {
  /** The members of the code's host that are plain data. */
  readonly hostFields: object;
  /** The types of the messages that the code may get. */
  readonly messageTypes: readonly string[];
  callsOf(dispatcher: Dispatcher): CallTable;
  /** Returns the code's answer to a message of this type, or throws a `Mistake` if it has the wrong shape. */
  checkedAnswer(type: string, body: unknown): object;
}

/**
 * Opens a transport to a fresh copy of the code, whose calls go to `dispatcher.dispatch`. The function that it returns
 * sends an event to the code's `Stub`, and returns the stub's result if the transport is synchronous.
 */
export type Connect = (dispatcher: Dispatcher) => (event: CodeEvent) => unknown;

type AnswerCallback = (body: never) => void;

/**
 * Serves one incarnation of a student's code: it carries out the code's calls, and sends it messages and callbacks.
 *
 * Invariant: the code's steps never nest. A step is the handling of one event. An event that one of the step's calls
 * causes waits until the step has ended, as it would if the code were on another thread.
 */
export class Dispatcher {
  /** `start`, and a handler for each type of message. The node calls them like those of a built-in protocol. */
  readonly handlers: object;
  readonly #contract: HostContract;
  readonly #calls: CallTable;
  readonly #sendEvent: ReturnType<Connect>;
  /** Has an entry for each timer or call under way. */
  readonly #cancelByCallbackId = new Map<unknown, Cancel>();
  readonly #unansweredMessages = new Map<unknown, { readonly type: string; readonly answer: AnswerCallback }>();
  readonly #waitingEvents: CodeEvent[] = [];
  #messageCount = 0;
  #isInStep = false;

  constructor(contract: HostContract, connect: Connect) {
    this.#contract = contract;
    this.#calls = {
      ...contract.callsOf(this),
      cancel: (id) => this.#cancel(id),
      answer: (messageId, body) => this.#answer(messageId, body),
    };
    const messageHandlers = contract.messageTypes.map((type) => [
      type,
      (from: NodeId, body: object, answer: AnswerCallback) => this.#deliverMessage(type, from, body, answer),
    ]);
    const start = () => {
      this.#deliver(['create', contract.hostFields]);
      this.#deliver(['start']);
    };
    this.handlers = { ...Object.fromEntries(messageHandlers), start };
    this.#sendEvent = connect(this);
  }

  /**
   * Carries out one call of the code. `UNREADABLE` is the error for a call that no honest stub makes. If this throws,
   * the transport must stop the code.
   */
  dispatch(name: string, args: readonly unknown[]): unknown {
    if (!Object.hasOwn(this.#calls, name)) throw new Mistake(UNREADABLE);
    return this.#calls[name]!(...args);
  }

  /** Cancels all of the code's timers and calls. */
  stop(): void {
    for (const id of [...this.#cancelByCallbackId.keys()]) this.#cancel(id);
  }

  /** Returns a function that runs the code's callback with this id. The callback itself stays in the sandbox. */
  remoteCallback(id: unknown): (...args: readonly unknown[]) => unknown {
    if (typeof id !== 'number' || this.#cancelByCallbackId.has(id)) throw new Mistake(UNREADABLE);
    return (...args) => this.#deliver(['callback', id, args]);
  }

  /**
   * Starts a timer or a call with `begin`. It's under way until it calls `onEnd`, which runs the code's callback with
   * this id, or until the code cancels it.
   */
  startCancellable(id: unknown, begin: (onEnd: (...args: readonly unknown[]) => void) => Cancel): void {
    if (this.#cancelByCallbackId.size >= MAX_PENDING)
      throw new Mistake(`It has more than ${MAX_PENDING} timers and calls under way at once.`);
    const callback = this.remoteCallback(id);
    const cancel = begin((...args) => {
      this.#cancelByCallbackId.delete(id);
      callback(...args);
    });
    this.#cancelByCallbackId.set(id, cancel);
  }

  /** The calls that both a Raft and a lab's protocol may make. */
  basicCalls(host: BasicHost): CallTable {
    return {
      random: () => host.random(),
      monotonic: () => host.monotonic(),
      after: (id, delayMs) => {
        // A timer that can never fire isn't set.
        if (delayMs !== Infinity)
          this.startCancellable(id, (onEnd) => host.after(checkedDelay('after', delayMs), onEnd));
      },
    };
  }

  #cancel(id: unknown): void {
    this.#cancelByCallbackId.get(id)?.();
    this.#cancelByCallbackId.delete(id);
  }

  /** Only the first answer to a message counts. */
  #answer(messageId: unknown, body: unknown): void {
    const message = this.#unansweredMessages.get(messageId);
    this.#unansweredMessages.delete(messageId);
    message?.answer(this.#contract.checkedAnswer(message.type, body) as never);
  }

  #deliverMessage(type: string, from: NodeId, body: object, answer: AnswerCallback): void {
    this.#messageCount += 1;
    this.#unansweredMessages.set(this.#messageCount, { type, answer });
    this.#unansweredMessages.delete(this.#messageCount - MAX_UNANSWERED);
    this.#deliver(['message', type, from, body, this.#messageCount]);
  }

  #deliver(event: CodeEvent): unknown {
    if (this.#isInStep) return void this.#waitingEvents.push(event);
    this.#isInStep = true;
    try {
      const result = this.#sendEvent(event);
      for (let next = this.#waitingEvents.shift(); next; next = this.#waitingEvents.shift()) this.#sendEvent(next);
      return result;
    } finally {
      this.#isInStep = false;
    }
  }
}

interface BasicHost {
  random(): number;
  monotonic(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
}
