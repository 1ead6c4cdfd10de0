import type { Cancel } from '#src/runtime/host.ts';
import type { FromPlayer, ToPlayer } from './player-messages.ts';
import type { CodeProblem } from './protocol-code.ts';
import type { Sandbox } from './sandbox.ts';

/** Code that is still busy with one step after this time is stopped. */
const SILENT_MS = 3_000;

/** An old phone may need this long to load the sandbox. */
const LOADING_MS = 20_000;

/** The busiest lab makes a tenth of them. */
const MAX_CALLS_A_SECOND = 2_000;

/** The code shares the node's timers with all other protocols, and mustn't use them up. */
const MAX_PENDING = 2_000;

/** `callback` is the one to run, or what to cancel. */
export type Deeds = { readonly [call: string]: (callback: number, ...args: never[]) => unknown };

export interface LineOptions {
  readonly sandbox: Sandbox;
  readonly order: () => object | Promise<object>;
  readonly does: (line: Line) => Deeds;
  readonly clocks: () => ToPlayer['clocks'];
  /** Runs something as a step of the node. */
  readonly within: (act: () => void) => void;
  readonly onFailed: (problem: CodeProblem) => void;
}

/** Between a node and somebody's code in the sandbox. */
export interface Line {
  /** What the code has started, and may cancel. */
  readonly cancels: Map<number, Cancel>;
  readonly back: (callback: number) => (...args: readonly unknown[]) => void;
  /** A message for the code. `answer` gets its reply. */
  readonly tell: (event: string, args: readonly unknown[], answer?: (body: never) => void) => void;
  readonly end: () => void;
}

export function openLine({ sandbox, order, does, clocks, within, onFailed }: LineOptions): Line {
  const cancels: Line['cancels'] = new Map();
  const answers = new Map<number, (body: never) => void>();
  let questions = 0;
  let calls = { since: 0, count: 0 };
  /** Steps that the code hasn't finished. The first one is loading. */
  let steps = 1;
  let silence = 0;
  let isOver = false;

  const end = () => {
    isOver = true;
    clearTimeout(silence);
    for (const cancel of cancels.values()) cancel();
  };
  const fail = (problem: CodeProblem) => {
    if (isOver) return;
    end();
    sandbox.stop();
    within(() => onFailed(problem));
  };
  const expectAnswer = (withinMs = SILENT_MS) => {
    clearTimeout(silence);
    if (steps > 0)
      silence = window.setTimeout(
        () => fail(problem('It didn’t come back. Is there something that never ends?')),
        withinMs,
      );
  };
  const started = Promise.all([sandbox.start(), order()]).then(([port, first]) => {
    port.postMessage(first);
    port.onmessage = ({ data }: MessageEvent<FromPlayer>) => {
      const now = performance.now();
      if (now - calls.since > 1_000) calls = { since: now, count: 0 };
      calls.count += 1;
      if (calls.count > MAX_CALLS_A_SECOND)
        return fail(problem('It sends too much: more than 2,000 calls in a second.'));
      if (!isOver) within(() => obey(data));
    };
    return port;
  });
  const dispatch = (event: string | null, callback: number, args: readonly unknown[]) => {
    if (isOver) return;
    const now = clocks();
    void started.then((port) => {
      if (isOver) return;
      port.postMessage({ clocks: now, event, callback, args } satisfies ToPlayer);
      steps += 1;
      if (steps === 1) expectAnswer();
    });
  };
  const line: Line = {
    cancels,
    end,
    back:
      (callback) =>
      (...args) => {
        cancels.delete(callback);
        dispatch(null, callback, args);
      },
    tell: (event, args, answer) => {
      if (answer) answers.set(++questions, answer);
      dispatch(event, answer ? questions : 0, args);
    },
  };
  const deeds: Deeds = {
    ...does(line),
    cancel: (callback) => {
      cancels.get(callback)?.();
      cancels.delete(callback);
    },
    done: (callback, answer?: never) => {
      if (callback !== 0) {
        answers.get(callback)?.(answer!);
        return answers.delete(callback);
      }
      steps -= 1;
      expectAnswer();
    },
    failed: (_callback, problem: CodeProblem) => fail(problem),
  };
  const obey = ({ call, callback, args }: FromPlayer) => {
    try {
      if (!Object.hasOwn(deeds, call)) throw new Error('It sent something that I can’t read.');
      deeds[call]!(callback, ...(args as never[]));
      if (cancels.size > MAX_PENDING) throw new Error('It has more than 2,000 timers and calls under way at once.');
    } catch (error) {
      fail(problem((error as Error).message));
    }
  };
  expectAnswer(LOADING_MS);
  return line;
}

const problem = (message: string): CodeProblem => ({ message, file: null, line: null });
