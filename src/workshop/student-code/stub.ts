import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Mistake } from './mistake.ts';

/** Carries the code's calls to its node's `Dispatcher`, in order. Each of the three places has one. */
export interface CallTransport {
  /** For a call without a result. It may arrive later, but with its arguments as they are now. */
  post(name: string, args: readonly unknown[]): void;
  call(name: string, args: readonly unknown[]): unknown;
}

/** What a node tells the code. The code handles each in one step. */
export type CodeEvent =
  | readonly [kind: 'create', hostFields: object]
  | readonly [kind: 'start']
  | readonly [kind: 'message', type: string, from: NodeId, body: object, question: number]
  | readonly [kind: 'callback', id: number, args: readonly unknown[]];

/** A student's Raft or protocol, with the host that it gets. */
export interface Program {
  /** Makes a host from its constant fields, and returns the student's handlers. */
  create(stub: Stub, hostFields: never): unknown;
  /** Sends an answer, if that takes more than to `post` it. */
  answer?(type: string, body: unknown, post: (body: unknown) => void): void;
}

type Callback = (...args: never[]) => unknown;

/**
 * The code's end of the contract, as in remote procedure calls: it turns calls into data, and events into calls.
 * Functions stay here, and cross as numbers. It runs beside the student's code, which can change it, so no node trusts it.
 */
export class Stub {
  readonly transport: CallTransport;
  private readonly program: Program;
  private readonly callbacks = new Map<number, Callback>();
  private lastCallbackId = 0;
  private player: { readonly [handler: string]: ((...args: unknown[]) => void) | undefined } = {};

  constructor(transport: CallTransport, program: Program) {
    this.transport = transport;
    this.program = program;
  }

  /** @returns what a lasting callback has returned */
  receive(event: CodeEvent): unknown {
    switch (event[0]) {
      case 'callback':
        return this.callbacks.get(event[1])?.(...(event[2] as never[]));
      case 'message':
        return this.handleMessage(event[1], event[2], event[3], event[4]);
      case 'start':
        return void this.player['start']?.();
      case 'create':
        return this.create(event[1]);
    }
  }

  /** Registers a callback that the node may call again and again, and returns its id. */
  lasting(callback: Callback): number {
    this.lastCallbackId += 1;
    this.callbacks.set(this.lastCallbackId, callback);
    return this.lastCallbackId;
  }

  /** Registers a callback of this call that runs at most once, and returns its id. */
  once(call: string, callback: Callback): number {
    checkCallback(call, callback);
    const id = this.lasting((...args) => {
      this.callbacks.delete(id);
      callback(...args);
    });
    return id;
  }

  /** Cancels the call that has this callback. It doesn't run afterwards, even if its event is already on its way. */
  cancelOf(id: number): Cancel {
    return () => {
      if (this.callbacks.delete(id)) this.transport.post('cancel', [id]);
    };
  }

  /** The members that every host has. */
  basicHost() {
    const { transport } = this;
    return {
      random: () => transport.call('random', []) as number,
      monotonic: () => transport.call('monotonic', []) as Milliseconds,
      after: (delayMs: Milliseconds, callback: () => void): Cancel => {
        const id = this.once('after', callback);
        transport.post('after', [id, delayMs]);
        return this.cancelOf(id);
      },
    };
  }

  private create(hostFields: object): void {
    const player = this.program.create(this, hostFields as never);
    if (typeof player !== 'object' || player === null)
      throw new Mistake('The function that gets the host must return an object, with a function for each message.');
    this.player = player as Stub['player'];
  }

  private handleMessage(type: string, from: NodeId, body: object, question: number): void {
    const { program, transport } = this;
    const post = (answer: unknown) => transport.post('answer', [question, answer]);
    this.player[type]?.(from, body, program.answer ? (answer: unknown) => program.answer?.(type, answer, post) : post);
  }
}

export function checkCallback(call: string, callback: unknown): void {
  if (typeof callback !== 'function') throw new Mistake(`host.${call} needs a function to call back.`);
}
