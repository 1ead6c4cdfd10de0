import type { Cancel } from '#src/runtime/host.ts';
import { problemOf } from '../compile.ts';
import { resetLoopGuard } from '../loop-guard.ts';
import type { Call, FromPlayer, ToPlayer } from '../player-messages.ts';

/** The sandbox's end of the message channel in `channel.ts`: sends the code's calls to the node, and runs its handlers. */
export class SandboxedChannel {
  private readonly port: MessagePort;
  private readonly callbacks = new Map<number, (...args: never[]) => void>();
  private lastCallbackId = 0;
  /** The node's clocks as of its latest message. They're advanced locally until the next one. */
  private clocks: ToPlayer['clocks'] = [0, 0];
  private clocksReceivedAt = 0;

  constructor(port: MessagePort) {
    this.port = port;
  }

  readonly monotonic = (): number => this.clocks[0] + performance.now() - this.clocksReceivedAt;
  readonly wallClock = (): number => this.clocks[1] + performance.now() - this.clocksReceivedAt;

  /** Calls a method of the node's host. `callback` is the id of the callback that the call concerns, or 0 for none. */
  readonly call = (method: Call, callback: number, ...args: readonly unknown[]): void =>
    this.port.postMessage({ call: method, callback, args } satisfies FromPlayer);

  /** Like `call`, but registers a callback, which runs at most once. */
  readonly callWith = (callback: (...args: never[]) => void, method: Call, ...args: unknown[]): Cancel => {
    const id = ++this.lastCallbackId;
    this.callbacks.set(id, callback);
    this.call(method, id, ...args);
    return () => {
      if (this.callbacks.delete(id)) this.call('cancel', id);
    };
  };

  /** Creates the student's protocol, and from then on hands it every event that the node sends. */
  run(create: () => object): void {
    const { port, callbacks, call } = this;
    let player: { readonly [event: string]: ((...args: never[]) => void) | undefined } = {};
    const runStep = (step: () => void) => {
      resetLoopGuard();
      try {
        step();
      } catch (error) {
        call('failed', 0, problemOf(error));
      }
    };
    runStep(() => (player = create() as typeof player));
    call('done', 0);
    port.onmessage = ({ data }: MessageEvent<ToPlayer>) => {
      [this.clocks, this.clocksReceivedAt] = [data.clocks, performance.now()];
      runStep(() => {
        if (data.event === null) {
          const callback = callbacks.get(data.callback);
          callbacks.delete(data.callback);
          return callback?.(...(data.args as never[]));
        }
        const answer = (body: object) => call('done', data.callback, body);
        player[data.event]?.(...(data.args as never[]), answer as never);
      });
      call('done', 0);
    };
  }
}
