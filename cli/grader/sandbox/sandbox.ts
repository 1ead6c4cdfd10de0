import * as v from 'valibot';
import type { Connect, Dispatcher } from '#src/workshop/student-code/dispatcher.ts';
import { moduleSourceOf } from '#src/workshop/student-code/globals.ts';
import { decode } from '#src/workshop/student-code/json.ts';
import { NEVER_ENDS, UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { StudentCodeError, FILE_AND_LINE, STUDENTS_FOLDER, toScript } from '#client/sandbox/script.ts';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { QuickJsEngine, MAX_MEMORY_MB, type EngineHost, GuestError } from './quickjs.ts';

/**
 * The grader's sandbox: it runs a student's code in QuickJS, with an engine (an interpreter) for each simulated node.
 * The program inside an engine is the guest, and `../guest/transport.ts` is its end of the connection. Only JSON
 * crosses, and nothing that comes out is trusted, because the student's code can replace all of `guest/`. No limit here
 * depends on time or on the computer.
 */

/**
 * The calls and jumps that QuickJS may make for all nodes of one run together. The busiest runs of Netsplit's own Raft
 * take less than a million.
 */
const MAX_INTERPRETER_STEPS = 30_000_000;

/** Crossing into or out of QuickJS takes as long as this many steps. Each character that comes out costs a step. */
const STEPS_PER_CROSSING = 100;

/** Hands one node's guest an input, and returns its result. It does nothing once that node has restarted. */
export type CallGuest = (input: readonly unknown[]) => unknown;

/** One node from its start until it restarts. */
interface NodeInstance {
  readonly id: NodeId;
  /** Checks and carries out the code's calls, such as sending a message. Null for a CRDT, which may make none. */
  readonly dispatcher: Dispatcher | null;
}

/** What a guest sends out: its queued calls as `[name, stack trace, arguments]`, and perhaps a result. */
const outputSchema = v.tuple([
  v.array(v.tuple([v.string(), v.string(), v.array(v.unknown())])),
  v.optional(v.unknown()),
]);

export interface SandboxOptions {
  /** A program of `guest/`, as text. */
  readonly guestScript: string;
  readonly code: ProtocolCode;
  /** The arguments of the guest's entry point `load`, which runs once. Nodes start from a snapshot taken after it. */
  readonly loadArguments: readonly unknown[];
  readonly maxNodes: number;
}

export class QuickJsSandbox {
  /**
   * Whether nodes that start from now on pass on `console.log` and the source line of each call. That's slow, so it's
   * only used to explain a failure.
   */
  isTracing = false;
  /** What the nodes have printed in this run, while tracing. */
  printedLines: (readonly [id: NodeId, line: string])[] = [];
  readonly #options: SandboxOptions;
  readonly #scripts: readonly (readonly [file: string, script: string])[];
  #engines: readonly QuickJsEngine[] = [];
  /** What the guest's `load` returned, for the engines in which it has run. */
  readonly #loadResults = new Map<QuickJsEngine, unknown>();
  /** The nodes of this run. A node uses the engine at the same index in `engines`. */
  #nodeIds: NodeId[] = [];
  readonly #instances = new Map<QuickJsEngine, NodeInstance>();
  #stepCount = 0;
  /** The guest's stack trace for the call that is being carried out. */
  #stackTrace = '';
  /** The first thing that went wrong in this run. The code can't catch it: every later call throws it again. */
  #failure: Error | null = null;

  /** Throws if a file can't be compiled. */
  static async open(options: SandboxOptions): Promise<QuickJsSandbox> {
    const sandbox = new QuickJsSandbox(options);
    const engines: QuickJsEngine[] = await Promise.all(
      Array.from({ length: options.maxNodes }, (_, i) =>
        QuickJsEngine.create(sandbox.#engineHostOf(() => engines[i]!)),
      ),
    ).catch((cause: Error) => {
      throw new EngineStartError(`QuickJS can’t be started. ${cause.message}`, { cause });
    });
    sandbox.#engines = engines;
    return sandbox;
  }

  private constructor(options: SandboxOptions) {
    this.#options = options;
    this.#scripts = Object.entries(options.code).map(([file, text]) => [file, scriptOf(file, text)]);
  }

  loadResult(): unknown {
    return this.#ensureLoaded(this.#engines[0]!);
  }

  /** Starts a new run of the simulation: ends all nodes, and counts interpreter steps from zero. */
  beginRun(): void {
    this.#nodeIds = [];
    this.#instances.clear();
    this.printedLines = [];
    this.#stepCount = 0;
    this.#failure = null;
  }

  /** `startNode`, in the form that the simulator's side of a student's node expects. */
  connect(id: NodeId): Connect {
    return (dispatcher) => this.startNode(id, dispatcher);
  }

  /** Gives a node a fresh copy of the code, which shares nothing with other nodes or with earlier incarnations. */
  startNode(id: NodeId, dispatcher: Dispatcher | null): CallGuest {
    if (!this.#nodeIds.includes(id)) this.#nodeIds.push(id);
    const engine = this.#engines[this.#nodeIds.indexOf(id)];
    if (!engine) throw new RangeError(`This sandbox only has room for ${this.#engines.length} nodes.`);
    this.#ensureLoaded(engine);
    engine.restoreSnapshot();
    const instance = { id, dispatcher };
    this.#instances.set(engine, instance);
    const callGuest: CallGuest = (input) =>
      this.#instances.get(engine) === instance ? this.#callGuest(engine, input) : undefined;
    if (this.isTracing) callGuest(['trace']);
    return callGuest;
  }

  /** While tracing, the line of the call that is being carried out, such as `raft.ts:57`. */
  readonly currentSourceLine = (): string | null => FILE_AND_LINE.exec(this.#stackTrace)?.slice(1).join(':') ?? null;

  /**
   * The guest sends its calls in batches, so if the dispatcher refuses one, the error has no source line. This plays
   * the run again with tracing, to find it.
   */
  addSourceLine(error: unknown, playAgain: () => void): unknown {
    if (!(error instanceof StudentCodeError) || error.problem.line !== null) return error;
    this.isTracing = true;
    try {
      playAgain();
    } catch (tracedError) {
      if ((tracedError as Error).message === error.message) return tracedError;
    }
    return error;
  }

  #ensureLoaded(engine: QuickJsEngine): unknown {
    if (this.#loadResults.has(engine)) return this.#loadResults.get(engine);
    // An engine is loaded during the first run that needs it. The steps of loading don't count against that run.
    const stepsOfRun = this.#stepCount;
    this.#stepCount = 0;
    this.#failRunOnError(() => {
      engine.evaluate(this.#options.guestScript, 'guest.js');
      for (const [file, script] of this.#scripts) {
        const module = `define(${JSON.stringify(file)}, ${moduleSourceOf(script)})`;
        engine.evaluate(module, `${STUDENTS_FOLDER}${file}`);
      }
    });
    const loadResult = this.#callGuest(engine, ['load', ...this.#options.loadArguments]);
    engine.takeSnapshot();
    this.#loadResults.set(engine, loadResult);
    this.#stepCount = stepsOfRun;
    return loadResult;
  }

  #callGuest(engine: QuickJsEngine, input: readonly unknown[]): unknown {
    return this.#failRunOnError(() => this.#dispatchCalls(engine, engine.call(JSON.stringify(input))).result);
  }

  #engineHostOf(getEngine: () => QuickJsEngine): EngineHost {
    return {
      receive: (text) => this.#failRunOnError(() => JSON.stringify([this.#dispatchCalls(getEngine(), text).answer])),
      countSteps: (steps) => this.#countSteps(steps),
      onOutOfMemory: () => this.#fail(`It needs more than ${MAX_MEMORY_MB} MB of memory.`),
    };
  }

  /** @returns what the last call answered, and the result that came with the calls */
  #dispatchCalls(engine: QuickJsEngine, text: string): { readonly answer: unknown; readonly result: unknown } {
    if (!this.#countSteps(STEPS_PER_CROSSING + text.length)) throw this.#failure;
    const [calls, result] = parseOutput(text);
    const instance = this.#instances.get(engine);
    let answer: unknown;
    for (const [name, trace, args] of calls) {
      this.#stackTrace = trace;
      if (!instance?.dispatcher) throw new Error(UNREADABLE);
      if (name === 'print') this.printedLines.push([instance.id, String(args[0])]);
      else answer = instance.dispatcher.dispatch(name, args);
    }
    this.#stackTrace = '';
    return { answer, result };
  }

  /** Returns false if the code must stop. */
  #countSteps(steps: number): boolean {
    this.#stepCount += steps;
    if (this.#stepCount > MAX_INTERPRETER_STEPS) this.#fail(NEVER_ENDS);
    return this.#failure === null;
  }

  #fail(message: string): void {
    this.#failure ??= new StudentCodeError({ message, file: null, line: null });
  }

  /** Makes any error in `action` the run's failure, and throws it. Once the run has failed, `action` isn't called. */
  #failRunOnError<Result>(action: () => Result): Result {
    try {
      const result = this.#failure === null ? action() : undefined;
      if (this.#failure === null) return result as Result;
    } catch (error) {
      this.#failure = withSourceLine(
        this.#failure ?? (error as Error),
        error instanceof GuestError ? error.stackTrace : this.#stackTrace,
      );
    }
    throw this.#failure;
  }
}

function scriptOf(file: string, text: string): string {
  try {
    return toScript(file, text);
  } catch (error) {
    throw error instanceof StudentCodeError && mayBeComputersFault(error.cause) ? error.cause : error;
  }
}

function parseOutput(text: string): v.InferOutput<typeof outputSchema> {
  try {
    return v.parse(outputSchema, decode(text));
  } catch {
    throw new Error(UNREADABLE);
  }
}

class EngineStartError extends Error {}

/**
 * Whether this error might not happen on another computer, so that it mustn't cost a mark. QuickJS's limits are the
 * same everywhere, but Node's own stack and memory differ.
 */
export const mayBeComputersFault = (error: unknown): boolean =>
  error instanceof EngineStartError ||
  (error instanceof RangeError && /call stack|allocation failed/.test(error.message));

/** Adds the student's line, if the error has none yet and the trace shows one. */
function withSourceLine(error: Error, trace: string): Error {
  if (mayBeComputersFault(error) || (error instanceof StudentCodeError && error.problem.file !== null)) return error;
  const [, file = null, line] = FILE_AND_LINE.exec(trace) ?? [];
  const message = error instanceof WebAssembly.RuntimeError ? 'It crashed the JavaScript engine.' : error.message;
  return new StudentCodeError({ message, file, line: line === undefined ? null : Number(line) });
}
