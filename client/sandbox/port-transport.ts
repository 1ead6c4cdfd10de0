import * as v from 'valibot';
import type { Connect } from '#src/workshop/student-code/dispatcher.ts';
import { decode } from '#src/workshop/student-code/json.ts';
import { UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import {
  MAX_CALLS_PER_SECOND,
  MAX_JSON_LENGTH_PER_SECOND,
  type PlayLabRequest,
  type PlayRaftRequest,
  type CodeStep,
  codeStepSchema,
  type NodeEventMessage,
} from './player-messages.ts';
import { type CodeProblem, NO_ANSWER_TEXT } from './requests.ts';
import type { Sandbox } from './sandbox.ts';

/** Code that is still busy with one step after this time is stopped. */
const STEP_TIMEOUT_MS = 3_000;

/** A busy old phone may need this long to start the sandbox, and to download the lab's files. */
export const START_TIMEOUT_MS = 30_000;

/** From then on, it may need this long to compile the code and load it. */
export const LOAD_TIMEOUT_MS = 20_000;

export const NOT_STARTED_TEXT = 'This device took too long to start it. Ask your teacher to try again.';

/** The part of a `Sandbox` that a node needs. A simulated student runs in a worker, and gets a proxy for it. */
export type CodeRunner = Pick<Sandbox, 'start' | 'stop' | 'remove'>;

export interface ConnectionOptions {
  /** Makes the first message to the sandbox, which has the code to run. */
  readonly createRequest: () => PlayRaftRequest | Promise<PlayLabRequest>;
  /** Reads the node's monotonic clock and its wall clock. */
  readonly readClocks: () => NodeEventMessage['clocks'];
  /** Runs a function as one step of the node, whose messages leave only after all its writes are stored. */
  readonly runAsStep: (step: () => void) => void;
  readonly onFailed: (problem: CodeProblem) => void;
}

/**
 * Connects a node of a live class to a student's code in its sandbox, through a message port. The node sends events,
 * and the code answers each with the calls that it made while handling it: one step. `guest/port-transport.ts` is the
 * other end. Code that throws, hangs or floods the node is stopped, and the node goes on.
 */
export class PortTransport {
  readonly #sandbox: CodeRunner;
  #disconnect = () => {};

  constructor(sandbox: CodeRunner) {
    this.#sandbox = sandbox;
  }

  /**
   * The result takes a dispatcher, which runs the code's calls on the node, and returns a function that sends an event
   * to the code. A sandbox runs one copy of the code, so each connection ends the one before.
   */
  connect({ createRequest, readClocks, runAsStep, onFailed }: ConnectionOptions): Connect {
    return (dispatcher) => {
      let callsThisSecond = { since: 0, count: 0, jsonLength: 0 };
      /** How many steps the code still has to answer. Loading the code counts as the first. */
      let unfinishedStepCount = 1;
      let watchdog: ReturnType<typeof setTimeout> | undefined;
      let isDisconnected = false;

      this.#disconnect();
      this.#disconnect = () => {
        isDisconnected = true;
        clearTimeout(watchdog);
        dispatcher.stop();
      };
      const fail = (message: string, { file, line }: Omit<CodeProblem, 'message'> = { file: null, line: null }) => {
        if (isDisconnected) return;
        this.#disconnect();
        this.#sandbox.stop();
        runAsStep(() => onFailed({ message, file, line }));
      };
      const resetWatchdog = (timeoutMs = STEP_TIMEOUT_MS) => {
        clearTimeout(watchdog);
        if (unfinishedStepCount > 0) watchdog = setTimeout(() => fail(NO_ANSWER_TEXT), timeoutMs);
      };
      /** Returns the limit that is now broken, in words, or null. */
      const countAgainstLimits = (calls: CodeStep['calls']) => {
        const [now] = readClocks();
        if (now - callsThisSecond.since > 1_000) callsThisSecond = { since: now, count: 0, jsonLength: 0 };
        callsThisSecond.count += calls.length;
        for (const { args } of calls) callsThisSecond.jsonLength += args.length;
        if (callsThisSecond.count > MAX_CALLS_PER_SECOND) return `${MAX_CALLS_PER_SECOND} calls`;
        return callsThisSecond.jsonLength > MAX_JSON_LENGTH_PER_SECOND
          ? `${MAX_JSON_LENGTH_PER_SECOND / 1e6} MB`
          : null;
      };

      /** One step of the code is one step of the node, as in the simulator, so its messages wait for all its writes. */
      const applyStep = ({ calls, problem }: CodeStep) => {
        for (const call of calls) {
          if (isDisconnected) return;
          try {
            dispatcher.dispatch(call.name, decode(call.args) as unknown[]);
          } catch (error) {
            fail((error as Error).message, call);
          }
        }
        if (problem) fail(problem.message, problem);
      };
      const receive = ({ data }: MessageEvent<unknown>) => {
        if (isDisconnected) return;
        const step = v.safeParse(codeStepSchema, data);
        if (unfinishedStepCount === 0 || !step.success) return fail(UNREADABLE);
        const brokenLimit = countAgainstLimits(step.output.calls);
        if (brokenLimit !== null) return fail(`It sends too much: more than ${brokenLimit} in a second.`);
        unfinishedStepCount -= 1;
        resetWatchdog();
        runAsStep(() => applyStep(step.output));
      };

      watchdog = setTimeout(() => fail(NOT_STARTED_TEXT), START_TIMEOUT_MS);
      const portReady = Promise.all([this.#sandbox.start(), createRequest()]).then(([port, firstRequest]) => {
        if (isDisconnected) return port;
        port.onmessage = receive;
        port.postMessage(firstRequest);
        // Only now can a delay be the code's fault.
        resetWatchdog(LOAD_TIMEOUT_MS);
        return port;
      });
      return (event) => {
        const message: NodeEventMessage = { clocks: readClocks(), event };
        void portReady.then((port) => {
          if (isDisconnected) return;
          port.postMessage(message);
          unfinishedStepCount += 1;
          if (unfinishedStepCount === 1) resetWatchdog();
        });
      };
    };
  }

  remove(): void {
    this.#disconnect();
    this.#sandbox.remove();
  }
}
