import * as v from 'valibot';
import type { Connect } from '#src/workshop/student-code/dispatcher.ts';
import { decode } from '#src/workshop/student-code/json.ts';
import { UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import {
  MAX_CALLS_PER_SECOND,
  MAX_JSON_PER_SECOND,
  type PlayRequest,
  type RaftPlayRequest,
  type Step,
  stepSchema,
  type ToPlayer,
} from './player-messages.ts';
import { type CodeProblem, NO_ANSWER } from './protocol-code.ts';
import type { Sandbox } from './sandbox.ts';

/** Code that is still busy with one step after this time is stopped. */
const STEP_TIMEOUT_MS = 3_000;

/** An old phone may need this long to load the sandbox. */
const LOAD_TIMEOUT_MS = 20_000;

/** As much of a sandbox as a node needs. A simulated student's is on another thread. */
export type CodeRunner = Pick<Sandbox, 'start' | 'stop' | 'remove'>;

export interface ConnectionOptions {
  /** Makes the first message to the sandbox, which has the code to run. */
  readonly order: () => RaftPlayRequest | Promise<PlayRequest>;
  readonly clocks: () => ToPlayer['clocks'];
  /** Runs something as a step of the node. */
  readonly within: (step: () => void) => void;
  readonly onFailed: (problem: CodeProblem) => void;
}

/**
 * The transport of a live class, at the node's end: a message port to the code in its sandbox. `guest/port-transport.ts`
 * is the other end. Code that throws, hangs or floods the node is stopped, and the node goes on.
 */
export class PortTransport {
  readonly #sandbox: CodeRunner;
  #disconnect = () => {};

  constructor(sandbox: CodeRunner) {
    this.#sandbox = sandbox;
  }

  /** A sandbox runs one copy of the code, so each connection ends the one before. */
  connect({ order, clocks, within, onFailed }: ConnectionOptions): Connect {
    return (dispatcher) => {
      let callsThisSecond = { since: 0, count: 0, jsonLength: 0 };
      /** Steps that the code hasn't finished. The first one is loading. */
      let unfinishedSteps = 1;
      let watchdog: ReturnType<typeof setTimeout> | undefined;
      let isOver = false;

      this.#disconnect();
      this.#disconnect = () => {
        isOver = true;
        clearTimeout(watchdog);
        dispatcher.stop();
      };
      const fail = (message: string, { file, line }: Omit<CodeProblem, 'message'> = { file: null, line: null }) => {
        if (isOver) return;
        this.#disconnect();
        this.#sandbox.stop();
        within(() => onFailed({ message, file, line }));
      };
      const resetWatchdog = (withinMs = STEP_TIMEOUT_MS) => {
        clearTimeout(watchdog);
        if (unfinishedSteps > 0) watchdog = setTimeout(() => fail(NO_ANSWER), withinMs);
      };
      /** Counts these calls, and names the limit that they break, if any. */
      const limitBrokenBy = (calls: Step['calls']) => {
        const [now] = clocks();
        if (now - callsThisSecond.since > 1_000) callsThisSecond = { since: now, count: 0, jsonLength: 0 };
        callsThisSecond.count += calls.length;
        for (const { args } of calls) callsThisSecond.jsonLength += args.length;
        if (callsThisSecond.count > MAX_CALLS_PER_SECOND) return `${MAX_CALLS_PER_SECOND} calls`;
        return callsThisSecond.jsonLength > MAX_JSON_PER_SECOND ? `${MAX_JSON_PER_SECOND / 1e6} MB` : null;
      };

      /** One step of the code is one step of the node, as in the simulator, so its messages wait for all its writes. */
      const carryOut = ({ calls, problem }: Step) => {
        for (const call of calls) {
          if (isOver) return;
          try {
            dispatcher.dispatch(call.name, decode(call.args) as unknown[]);
          } catch (error) {
            fail((error as Error).message, call);
          }
        }
        if (problem) fail(problem.message, problem);
      };
      const receive = ({ data }: MessageEvent<unknown>) => {
        if (isOver) return;
        const step = v.safeParse(stepSchema, data);
        if (unfinishedSteps === 0 || !step.success) return fail(UNREADABLE);
        const limit = limitBrokenBy(step.output.calls);
        if (limit !== null) return fail(`It sends too much: more than ${limit} in a second.`);
        unfinishedSteps -= 1;
        resetWatchdog();
        within(() => carryOut(step.output));
      };

      resetWatchdog(LOAD_TIMEOUT_MS);
      const started = Promise.all([this.#sandbox.start(), order()]).then(([port, firstOrder]) => {
        port.onmessage = receive;
        port.postMessage(firstOrder);
        return port;
      });
      return (event) => {
        const message: ToPlayer = { clocks: clocks(), event };
        void started.then((port) => {
          if (isOver) return;
          port.postMessage(message);
          unfinishedSteps += 1;
          if (unfinishedSteps === 1) resetWatchdog();
        });
      };
    };
  }

  remove(): void {
    this.#disconnect();
    this.#sandbox.remove();
  }
}
