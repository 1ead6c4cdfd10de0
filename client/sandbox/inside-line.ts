import type { Cancel } from '#src/runtime/host.ts';
import { problemOf } from './compile.ts';
import { restartTurns } from './guard.ts';
import type { Call, FromPlayer, ToPlayer } from './player-messages.ts';

/** The other end of `line.ts`, inside the sandbox. */
export class InsideLine {
  private readonly port: MessagePort;
  private readonly callbacks = new Map<number, (...args: never[]) => void>();
  private lastCallback = 0;
  private clocks: ToPlayer['clocks'] = [0, 0];
  private since = 0;

  constructor(port: MessagePort) {
    this.port = port;
  }

  readonly monotonic = (): number => this.clocks[0] + performance.now() - this.since;
  readonly wallClock = (): number => this.clocks[1] + performance.now() - this.since;

  readonly call = (what: Call, callback: number, ...args: readonly unknown[]): void =>
    this.port.postMessage({ call: what, callback, args } satisfies FromPlayer);

  readonly callWith = (back: (...args: never[]) => void, what: Call, ...args: unknown[]): Cancel => {
    const id = ++this.lastCallback;
    this.callbacks.set(id, back);
    this.call(what, id, ...args);
    return () => {
      if (this.callbacks.delete(id)) this.call('cancel', id);
    };
  };

  run(create: () => object): void {
    const { port, callbacks, call } = this;
    let player: { readonly [event: string]: ((...args: never[]) => void) | undefined } = {};
    const attempt = (act: () => void) => {
      restartTurns();
      try {
        act();
      } catch (error) {
        call('failed', 0, problemOf(error));
      }
    };
    attempt(() => (player = create() as typeof player));
    call('done', 0);
    port.onmessage = ({ data }: MessageEvent<ToPlayer>) => {
      [this.clocks, this.since] = [data.clocks, performance.now()];
      attempt(() => {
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
