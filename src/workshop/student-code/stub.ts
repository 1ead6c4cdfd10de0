import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Mistake } from './mistake.ts';

/**
 * Carries the calls of a student's sandboxed code to its node's `Dispatcher`, in order. The page on which students test
 * the code, the command that grades it, and a real class each have their own transport.
 */
export interface CallTransport {
  /** For a call without a result. It may arrive later, but with its arguments as they are now. */
  post(name: string, args: readonly unknown[]): void;
  /** For a call with a result. */
  call(name: string, args: readonly unknown[]): unknown;
}

/** An event that a node sends to the code. `hostFields` are the members of the code's host that are plain data. */
export type CodeEvent =
  | readonly [kind: 'create', hostFields: object]
  | readonly [kind: 'start']
  | readonly [kind: 'message', type: string, from: NodeId, body: object, messageId: number]
  | readonly [kind: 'callback', id: number, args: readonly unknown[]];

/** A student's Raft or lab protocol, and how to build its host: its only access to time, the disk and the network. */
export interface StudentProgram {
  /** Makes a host from its constant fields, and returns the student's handlers. */
  create(stub: Stub, hostFields: never): unknown;
  /** Checks the code's answer to a message, and may `post` it. Without this method, every answer is posted as it is. */
  answer?(type: string, body: unknown, post: (body: unknown) => void): void;
}

type Callback = (...args: never[]) => unknown;

type StubHandlers = { readonly [handler: string]: ((...args: unknown[]) => void) | undefined };

/**
 * The client stub of the remote procedure calls between a student's code and its node: it turns the code's calls into
 * data, and the node's events into calls. Only a callback's id crosses to the node. The stub runs in the
 * sandbox, where the student's code can change it, so no node trusts it.
 */
export class Stub {
  readonly transport: CallTransport;
  readonly #program: StudentProgram;
  readonly #callbacks = new Map<number, Callback>();
  #lastCallbackId = 0;
  /** The student's handlers: `start`, and one for each type of message. */
  #handlers: StubHandlers = {};

  constructor(transport: CallTransport, program: StudentProgram) {
    this.transport = transport;
    this.#program = program;
  }

  /** @returns the callback's result, if the event runs a callback */
  receive(event: CodeEvent): unknown {
    switch (event[0]) {
      case 'callback':
        return this.#callbacks.get(event[1])?.(...(event[2] as never[]));
      case 'message':
        return this.#handleMessage(event[1], event[2], event[3], event[4]);
      case 'start':
        return void this.#handlers['start']?.();
      case 'create':
        return this.#create(event[1]);
    }
  }

  /** Registers a callback that the node may call again and again, and returns its id. */
  registerCallback(callback: Callback): number {
    this.#lastCallbackId += 1;
    this.#callbacks.set(this.#lastCallbackId, callback);
    return this.#lastCallbackId;
  }

  /** Registers a callback that runs at most once, and returns its id. `callName` is only for error messages. */
  registerOnce(callName: string, callback: Callback): number {
    checkCallback(callName, callback);
    const id = this.registerCallback((...args) => {
      this.#callbacks.delete(id);
      callback(...args);
    });
    return id;
  }

  /** After the cancellation, the callback doesn't run, even if its event is already on its way. */
  cancellerOf(id: number): Cancel {
    return () => {
      if (this.#callbacks.delete(id)) this.transport.post('cancel', [id]);
    };
  }

  /** The members that every host has. */
  basicHost() {
    const { transport } = this;
    return {
      random: () => transport.call('random', []) as number,
      monotonic: () => transport.call('monotonic', []) as Milliseconds,
      after: (delayMs: Milliseconds, callback: () => void): Cancel => {
        const id = this.registerOnce('after', callback);
        transport.post('after', [id, delayMs]);
        return this.cancellerOf(id);
      },
    };
  }

  #create(hostFields: object): void {
    const handlers = this.#program.create(this, hostFields as never);
    if (typeof handlers !== 'object' || handlers === null)
      throw new Mistake('The function that gets the host must return an object, with a function for each message.');
    this.#handlers = handlers as StubHandlers;
  }

  #handleMessage(type: string, from: NodeId, body: object, messageId: number): void {
    const { transport } = this;
    const program = this.#program;
    const post = (answer: unknown) => transport.post('answer', [messageId, answer]);
    this.#handlers[type]?.(
      from,
      body,
      program.answer ? (answer: unknown) => program.answer?.(type, answer, post) : post,
    );
  }
}

export function checkCallback(callName: string, callback: unknown): void {
  if (typeof callback !== 'function') throw new Mistake(`host.${callName} needs a function to call back.`);
}
