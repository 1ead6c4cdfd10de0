import type { Cancel } from '#src/runtime/host.ts';
import type { FromPlayer, ToPlayer } from './player-messages.ts';
import type { CodeProblem } from './protocol-code.ts';
import type { Sandbox } from './sandbox.ts';

/** Code that is still busy with one step after this time is stopped. */
const STEP_TIMEOUT_MS = 3_000;

/** An old phone may need this long to load the sandbox. */
const LOAD_TIMEOUT_MS = 20_000;

/** Code that calls its host more often is stopped. The busiest built-in protocol makes a tenth as many calls. */
const MAX_CALLS_PER_SECOND = 2_000;

/** The most timers and calls that the code may have pending. It shares the node's timers with all other protocols. */
const MAX_PENDING = 2_000;

/**
 * Carry out the calls that sandboxed code makes, by the call's name. `callback` is the id of the callback to run when
 * the call is done or, for `cancel`, of the call to cancel.
 */
export type CallHandlers = { readonly [call: string]: (callback: number, ...args: never[]) => unknown };

/** As much of a sandbox as a node needs. A simulated student's is on another thread. */
export type CodeRunner = Pick<Sandbox, 'start' | 'stop' | 'remove'>;

export interface ChannelOptions {
  readonly sandbox: CodeRunner;
  /** Makes the first message to the sandbox, which has the code to run. */
  readonly order: () => object | Promise<object>;
  readonly handlersFor: (channel: Channel) => CallHandlers;
  readonly clocks: () => ToPlayer['clocks'];
  /** Runs something as a step of the node. */
  readonly within: (step: () => void) => void;
  readonly onFailed: (problem: CodeProblem) => void;
}

/**
 * The node's end of the message channel to a student's code in the sandbox; `sandboxed-channel.ts` is the other end. Code
 * that throws, hangs or floods the node is stopped, and the node goes on.
 */
export interface Channel {
  /** Cancels the code's pending timers and calls, by the id of their callback. */
  readonly cancels: Map<number, Cancel>;
  /** Returns a function that runs the code's callback with this id, inside the sandbox. */
  readonly callbackFor: (callback: number) => (...args: readonly unknown[]) => void;
  /** Hands the code an event: 'start', or a message. `answer` gets the code's reply. */
  readonly deliver: (event: string, args: readonly unknown[], answer?: (body: never) => void) => void;
  readonly end: () => void;
}

export function openChannel({ sandbox, order, handlersFor, clocks, within, onFailed }: ChannelOptions): Channel {
  const cancels: Channel['cancels'] = new Map();
  const replyHandlers = new Map<number, (body: never) => void>();
  let lastRequestId = 0;
  let callsThisSecond = { since: 0, count: 0 };
  /** Steps that the code hasn't finished. The first one is loading. */
  let unfinishedSteps = 1;
  let watchdog: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;

  const end = () => {
    isOver = true;
    clearTimeout(watchdog);
    for (const cancel of cancels.values()) cancel();
  };
  const fail = (problem: CodeProblem) => {
    if (isOver) return;
    end();
    sandbox.stop();
    within(() => onFailed(problem));
  };
  const resetWatchdog = (withinMs = STEP_TIMEOUT_MS) => {
    clearTimeout(watchdog);
    if (unfinishedSteps > 0)
      watchdog = setTimeout(() => fail(problem('It didn’t come back. Is there something that never ends?')), withinMs);
  };
  const started = Promise.all([sandbox.start(), order()]).then(([port, firstOrder]) => {
    port.postMessage(firstOrder);
    port.onmessage = ({ data }: MessageEvent<FromPlayer>) => {
      const now = performance.now();
      if (now - callsThisSecond.since > 1_000) callsThisSecond = { since: now, count: 0 };
      callsThisSecond.count += 1;
      if (callsThisSecond.count > MAX_CALLS_PER_SECOND)
        return fail(problem('It sends too much: more than 2,000 calls in a second.'));
      if (!isOver) within(() => handleCall(data));
    };
    return port;
  });
  const dispatch = (event: string | null, callback: number, args: readonly unknown[]) => {
    if (isOver) return;
    const now = clocks();
    void started.then((port) => {
      if (isOver) return;
      port.postMessage({ clocks: now, event, callback, args } satisfies ToPlayer);
      unfinishedSteps += 1;
      if (unfinishedSteps === 1) resetWatchdog();
    });
  };
  const channel: Channel = {
    cancels,
    end,
    callbackFor:
      (callback) =>
      (...args) => {
        cancels.delete(callback);
        dispatch(null, callback, args);
      },
    deliver: (event, args, answer) => {
      if (answer) replyHandlers.set(++lastRequestId, answer);
      dispatch(event, answer ? lastRequestId : 0, args);
    },
  };
  const handlers: CallHandlers = {
    ...handlersFor(channel),
    cancel: (callback) => {
      cancels.get(callback)?.();
      cancels.delete(callback);
    },
    done: (callback, answer?: never) => {
      if (callback !== 0) {
        replyHandlers.get(callback)?.(answer!);
        return replyHandlers.delete(callback);
      }
      unfinishedSteps -= 1;
      resetWatchdog();
    },
    failed: (_callback, problem: CodeProblem) => fail(problem),
  };
  const handleCall = ({ call, callback, args }: FromPlayer) => {
    try {
      if (!Object.hasOwn(handlers, call)) throw new Error('It sent something that I can’t read.');
      handlers[call]!(callback, ...(args as never[]));
      if (cancels.size > MAX_PENDING) throw new Error('It has more than 2,000 timers and calls under way at once.');
    } catch (error) {
      fail(problem((error as Error).message));
    }
  };
  resetWatchdog(LOAD_TIMEOUT_MS);
  return channel;
}

const problem = (message: string): CodeProblem => ({ message, file: null, line: null });
