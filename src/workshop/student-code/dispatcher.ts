import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { checkedDelay } from './checks.ts';
import { Mistake, UNREADABLE } from './mistake.ts';
import type { CodeEvent } from './stub.ts';

/** The most timers and calls that the code may have under way. It shares its node's timers with all other protocols. */
const MAX_PENDING = 2_000;

/** The code needn't answer a message. After this many later ones, it no longer can. */
const MAX_UNANSWERED = 10_000;

/** A table of calls, by name. Each row checks its arguments, which may be anything, and then calls the node's real host. */
export type Calls = { readonly [name: string]: (...args: unknown[]) => unknown };

/** What one kind of code may do on one node. */
export interface Contract {
  /** The members of the code's host that are plain data. */
  readonly hostFields: object;
  /** The types of the messages that the code may get. */
  readonly messageTypes: readonly string[];
  callsOf(dispatcher: Dispatcher): Calls;
  checkedAnswer(type: string, body: unknown): object;
}

/**
 * Opens a transport to a fresh copy of the code, whose calls go to `dispatch`. It returns a function that carries an event
 * to the code's `Stub`, and returns the result if the transport can wait for it.
 */
export type Connect = (dispatcher: Dispatcher) => (event: CodeEvent) => unknown;

type Answer = (body: never) => void;

/**
 * The node's end of the contract, for one incarnation of a student's code: it carries out the code's calls by a table,
 * and tells it what happens.
 *
 * Invariant: the code's steps never nest. An event that one of its calls causes waits until the step has ended, as it
 * must where the code is on another thread.
 */
export class Dispatcher {
  /** The handlers that the node calls, as it would call those of a built-in protocol. */
  readonly player: object;
  private readonly contract: Contract;
  private readonly calls: Calls;
  private readonly carry: ReturnType<Connect>;
  /** Cancels what is under way, by the id of its callback. */
  private readonly pending = new Map<unknown, Cancel>();
  private readonly unanswered = new Map<unknown, { readonly type: string; readonly answer: Answer }>();
  private readonly waitingEvents: CodeEvent[] = [];
  private messageCount = 0;
  private isInStep = false;

  constructor(contract: Contract, connect: Connect) {
    this.contract = contract;
    this.calls = {
      ...contract.callsOf(this),
      cancel: (id) => this.cancel(id),
      answer: (question, body) => this.answer(question, body),
    };
    const handlers = contract.messageTypes.map((type) => [
      type,
      (from: NodeId, body: object, answer: Answer) => this.deliverMessage(type, from, body, answer),
    ]);
    const start = () => {
      this.deliver(['create', contract.hostFields]);
      this.deliver(['start']);
    };
    this.player = { ...Object.fromEntries(handlers), start };
    this.carry = connect(this);
  }

  /** Carries out one call of the code. If this throws, the transport must stop the code. */
  dispatch(name: string, args: readonly unknown[]): unknown {
    if (!Object.hasOwn(this.calls, name)) throw new Mistake(UNREADABLE);
    return this.calls[name]!(...args);
  }

  /** Cancels all that the code has under way. */
  stop(): void {
    for (const id of [...this.pending.keys()]) this.cancel(id);
  }

  /** A function that runs the code's callback with this id. */
  callback(id: unknown): (...args: readonly unknown[]) => unknown {
    if (typeof id !== 'number' || this.pending.has(id)) throw new Mistake(UNREADABLE);
    return (...args) => this.deliver(['callback', id, args]);
  }

  /** Begins something that is under way until it calls `onEnd`, or until the code cancels it. */
  cancellable(id: unknown, begin: (onEnd: (...args: readonly unknown[]) => void) => Cancel): void {
    if (this.pending.size >= MAX_PENDING)
      throw new Mistake(`It has more than ${MAX_PENDING} timers and calls under way at once.`);
    const callback = this.callback(id);
    const cancel = begin((...args) => {
      this.pending.delete(id);
      callback(...args);
    });
    this.pending.set(id, cancel);
  }

  /** The rows that every table has. */
  basicCalls(host: BasicHost): Calls {
    return {
      random: () => host.random(),
      monotonic: () => host.monotonic(),
      after: (id, delayMs) => {
        // A class shortens and stretches a Raft's timers, so one that must never fire isn't set at all.
        if (delayMs !== Infinity) this.cancellable(id, (onEnd) => host.after(checkedDelay('after', delayMs), onEnd));
      },
    };
  }

  private cancel(id: unknown): void {
    this.pending.get(id)?.();
    this.pending.delete(id);
  }

  /** Only the first answer to a message counts. */
  private answer(question: unknown, body: unknown): void {
    const open = this.unanswered.get(question);
    this.unanswered.delete(question);
    open?.answer(this.contract.checkedAnswer(open.type, body) as never);
  }

  private deliverMessage(type: string, from: NodeId, body: object, answer: Answer): void {
    this.messageCount += 1;
    this.unanswered.set(this.messageCount, { type, answer });
    this.unanswered.delete(this.messageCount - MAX_UNANSWERED);
    this.deliver(['message', type, from, body, this.messageCount]);
  }

  private deliver(event: CodeEvent): unknown {
    if (this.isInStep) return void this.waitingEvents.push(event);
    this.isInStep = true;
    try {
      const result = this.carry(event);
      for (let next = this.waitingEvents.shift(); next; next = this.waitingEvents.shift()) this.carry(next);
      return result;
    } finally {
      this.isInStep = false;
    }
  }
}

interface BasicHost {
  random(): number;
  monotonic(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
}
