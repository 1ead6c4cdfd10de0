import * as v from 'valibot';
import { UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import { site } from '../route.ts';
import { type CodeProblem, type LoadRequest, NO_ANSWER_TEXT } from './requests.ts';
import workerScript from './guest/worker.ts?sandboxed';

/** Code that reports nothing for this long is stopped. */
const REPORT_TIMEOUT_MS = 8_000;

/** A busy old phone may need this long before the code can begin. */
const LOAD_TIMEOUT_MS = 30_000;

/**
 * Runs students' code in a worker, inside an iframe without an origin, so the code can't connect to anything.
 * `client/public/sandbox.html` is that iframe's page: it starts each script that it's sent, and ends the previous one.
 */
export class Sandbox {
  readonly #frame = document.createElement('iframe');
  readonly #frameLoaded: Promise<unknown>;
  /** Ends the wait for the current worker, whether that is loading or running a request. */
  #stopWaiting: (value?: unknown) => void = () => {};
  #lastRequestNumber = 0;

  constructor() {
    this.#frame.sandbox.add('allow-scripts');
    this.#frame.hidden = true;
    this.#frame.src = site.sandbox;
    this.#frameLoaded = new Promise((resolve) => (this.#frame.onload = resolve));
    document.body.append(this.#frame);
  }

  /** Stops the previous worker, and starts a new one. Resolves once that can take requests, or after a timeout. */
  async start(): Promise<MessagePort> {
    await this.#frameLoaded;
    this.#stopWaiting();
    const { port1, port2 } = new MessageChannel();
    this.#frame.contentWindow!.postMessage(workerScript, '*', [port2]);
    await new Promise((resolve) => {
      this.#stopWaiting = resolve;
      port1.onmessage = resolve;
      port1.postMessage({ kind: 'load' } satisfies LoadRequest);
      setTimeout(resolve, LOAD_TIMEOUT_MS);
    });
    return port1;
  }

  /**
   * Sends one request to a new worker. `onReport` gets each of its reports, or the problem that stopped it, and returns
   * true if no more reports are expected. A report that doesn't fit `schema` stops the worker.
   */
  async run<Report extends object>(
    request: object,
    schema: v.GenericSchema,
    onReport: (report: Report | { readonly problem: CodeProblem }) => boolean,
  ): Promise<void> {
    const requestNumber = (this.#lastRequestNumber += 1);
    const port = await this.start();
    await new Promise<void>((resolve) => {
      let watchdog = 0;
      const resetWatchdog = () => {
        clearTimeout(watchdog);
        watchdog = window.setTimeout(() => fail(NO_ANSWER_TEXT), REPORT_TIMEOUT_MS);
      };
      const end = (problemText?: string) => {
        clearTimeout(watchdog);
        port.close();
        if (requestNumber === this.#lastRequestNumber) this.#stopWaiting = () => {};
        if (problemText !== undefined) onReport({ problem: { message: problemText, file: null, line: null } });
        resolve();
      };
      const fail = (message: string) => {
        end(message);
        this.stop();
      };
      if (requestNumber !== this.#lastRequestNumber) return end('Stopped.');
      this.#stopWaiting = () => end('Stopped.');
      port.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (!v.is(schema, data)) return fail(UNREADABLE);
        resetWatchdog();
        if (onReport(data as Report)) end();
      };
      port.postMessage(request);
      resetWatchdog();
    });
  }

  /** Runs a request that has a single answer. Null if the code fails, or takes too long. */
  async ask<Answer extends object>(request: object, schema: v.GenericSchema): Promise<Answer | null> {
    let answer: Answer | null = null;
    await this.run<Answer>(request, schema, (report) => {
      if (!('problem' in report)) answer = report;
      return true;
    });
    return answer;
  }

  /** Terminates the worker, even during an endless loop. */
  stop(): void {
    this.#stopWaiting();
    // Null in place of a script makes the iframe end its worker, and start no other.
    this.#frame.contentWindow?.postMessage(null, '*');
  }

  remove(): void {
    this.#frame.remove();
  }
}
